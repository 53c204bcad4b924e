package io.vapscan.object;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON objects into trees as Kubernetes reads them: whole numbers of 64 bits become Long and all others Double; of a
 * key that is there several times the last counts. Nothing is kept of where values stand.
 */
public final class JsonTree {

    /** Deep enough for any manifest, and fit for a small stack. */
    private static final int DEPTH = 500;

    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DEPTH).build())
            // Interned keys would stay for good, and keys may be anybody's.
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private JsonTree() {}

    /** A text is no JSON object; the message says why, in one line. */
    public static final class Unreadable extends IOException {

        private static final long serialVersionUID = 1L;

        private Unreadable(String message) {
            super(message);
        }
    }

    /**
     * The object of a text.
     *
     * @throws Unreadable when it is anything but one JSON object
     */
    public static Map<String, @Nullable Object> of(String text) throws Unreadable {
        try (JsonParser parser = JSON.createParser(text)) {
            return whole(parser);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * The object of a text in UTF-8.
     *
     * @throws Unreadable when it is anything but one JSON object
     */
    public static Map<String, @Nullable Object> of(byte[] content) throws Unreadable {
        try (JsonParser parser = JSON.createParser(content)) {
            return whole(parser);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * The object of a text in UTF-8 that may be too long to be held.
     *
     * @param field where the object has a list of this name, it is left empty
     * @param elements takes that list's elements instead, one by one
     * @throws Unreadable when it is anything but one JSON object, or has that field twice
     */
    public static Map<String, @Nullable Object> of(InputStream in, String field, Consumer<@Nullable Object> elements)
            throws Unreadable {
        try (JsonParser parser = JSON.createParser(in)) {
            return whole(parser, field, elements);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * The value that a text begins with, of whatever kind.
     *
     * @throws JsonProcessingException with the place of what is no JSON
     * @throws Unreadable for a text without a value, and for a number that no double holds
     */
    public static @Nullable Object first(byte[] content) throws IOException {
        try (JsonParser parser = JSON.createParser(content)) {
            if (parser.nextToken() == null) {
                throw new Unreadable("the file is empty");
            }
            return value(parser);
        }
    }

    /** What a parser found wrong, without what it says of its own settings. */
    public static String problem(JsonProcessingException problem) {
        String message = String.valueOf(problem.getOriginalMessage());
        int settings = message.indexOf(" (start marker at [Source");
        return settings < 0 ? message : message.substring(0, settings);
    }

    private static Unreadable unreadable(IOException problem) {
        if (problem instanceof Unreadable known) {
            return known;
        }
        String text = problem instanceof JsonProcessingException json
                ? "not JSON: " + problem(json)
                : String.valueOf(problem.getMessage());
        return new Unreadable(text);
    }

    private static Map<String, @Nullable Object> whole(JsonParser parser) throws IOException {
        return whole(parser, null, element -> {});
    }

    private static Map<String, @Nullable Object> whole(
            JsonParser parser, @Nullable String field, Consumer<@Nullable Object> elements) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new Unreadable("not a JSON object");
        }
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            if (name.equals(field) && object.containsKey(name)) {
                throw new Unreadable(name + " is there twice");
            }
            if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(field)) {
                array(parser, elements);
                object.put(name, List.of());
            } else {
                object.put(name, value(parser));
            }
        }
        if (parser.nextToken() != null) {
            throw new Unreadable("more than one JSON object");
        }
        return object;
    }

    private static @Nullable Object value(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> {
                List<@Nullable Object> elements = new ArrayList<>();
                array(parser, elements::add);
                yield elements;
            }
            case VALUE_STRING -> WellFormed.of(parser.getText());
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? (Object) number(parser)
                        : (Object) parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> number(parser);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            default -> throw new Unreadable("unexpected " + token);
        };
    }

    private static void array(JsonParser parser, Consumer<@Nullable Object> elements) throws IOException {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.accept(value(parser));
        }
    }

    private static double number(JsonParser parser) throws IOException {
        double number = parser.getDoubleValue();
        if (Double.isInfinite(number)) {
            throw new Unreadable(
                    "json: cannot unmarshal number " + parser.getText() + " into Go value of type float64");
        }
        return number;
    }

    private static Map<String, @Nullable Object> object(JsonParser parser) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            fields.put(name, value(parser));
        }
        return fields;
    }
}
