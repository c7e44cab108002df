package io.quorate.platform.text;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.core.Base64Variants;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

/**
 * Reads a sequence of JSON documents, or the elements of a top-level array. A non-string member {@code value} is
 * returned as a string with its verbatim JSON text, which is how it is stored. Not thread-safe.
 */
public final class JsonDocuments implements AutoCloseable {
    /** Limits the members and elements per document in {@link #next}, because a tree is much larger than its text. */
    private static final int MAX_NODES = 20_000;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final RecordingReader text;
    private final JsonParser parser;
    private boolean decodesBase64;
    private boolean begun;
    private boolean inArray;
    private long nodesLeft = Long.MAX_VALUE;

    /**
     * Takes ownership of the reader.
     *
     * @param maxChars the maximum length of a document
     */
    public JsonDocuments(Reader reader, int maxChars) {
        this.text = new RecordingReader(reader, maxChars);
        this.parser = FACTORY.createParser(ObjectReadContext.empty(), text);
    }

    /** Parses text that contains exactly one document. */
    public static JsonNode only(String text) throws MalformedJsonException {
        return only(new JsonDocuments(new StringReader(text), Integer.MAX_VALUE));
    }

    /**
     * Reads UTF-8 text with the elements of a collection. The members of nested objects whose names end in {@code Base64}
     * become binary nodes, which takes a third of the memory that their text would.
     */
    public static JsonDocuments ofElements(Bytes text) {
        var reader = new InputStreamReader(
                new ByteBufferBackedInputStream(text.asBuffer()), StandardCharsets.UTF_8.newDecoder());
        JsonDocuments json = new JsonDocuments(reader, Integer.MAX_VALUE);
        json.decodesBase64 = true;
        return json;
    }

    /** Like {@link #only(String)}; closes the input. */
    public static JsonNode only(JsonDocuments json) throws MalformedJsonException {
        try (json) {
            if (json.parser.nextToken() == null) {
                throw new MalformedJsonException("the input is empty");
            }
            JsonNode document = json.node();
            if (json.parser.nextToken() != null) {
                throw new MalformedJsonException("unexpected content after the document");
            }
            return document;
        } catch (JacksonException malformed) {
            throw new MalformedJsonException(malformed);
        }
    }

    /** Returns the next document or element; empty at the end of the input. */
    public Optional<JsonNode> next() throws IOException, MalformedJsonException {
        try {
            JsonToken token = parser.nextToken();
            if (!begun && token == JsonToken.START_ARRAY) {
                inArray = true;
                token = parser.nextToken();
            }
            begun = true;
            if (inArray && token == JsonToken.END_ARRAY) {
                inArray = false;
                token = parser.nextToken();
            }
            if (token == null) {
                return Optional.empty();
            }
            text.discardBefore(parser.currentTokenLocation().getCharOffset());
            nodesLeft = MAX_NODES;
            return Optional.of(node());
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException malformed) {
            throw new MalformedJsonException(malformed);
        }
    }

    /** Returns the line on which the last document ends, from 1. */
    public int line() {
        return parser.currentLocation().getLineNr();
    }

    private JsonNode node() throws MalformedJsonException {
        if (nodesLeft-- == 0) {
            throw JacksonIOException.construct(new IOException("a JSON object is too large, with more than " + MAX_NODES
                    + " members and elements; write one item per line"));
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> NODES.stringNode(parser.getString());
            case VALUE_NUMBER_INT -> NODES.numberNode(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE -> NODES.booleanNode(true);
            case VALUE_FALSE -> NODES.booleanNode(false);
            default -> NODES.nullNode();
        };
    }

    private ObjectNode object() throws MalformedJsonException {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (object.replace(name, member(name)) != null) {
                throw new MalformedJsonException("duplicate member '" + name + "'");
            }
        }
        return object;
    }

    private JsonNode member(String name) throws MalformedJsonException {
        if (decodesBase64
                && name.endsWith("Base64")
                && parser.currentToken() == JsonToken.VALUE_STRING
                && parser.streamReadContext().getNestingDepth() > 1) {
            text.keepsEarlier(false);
            byte[] bytes =
                    parser.getBinaryValue(Base64Variants.getDefaultVariant().withPaddingAllowed());
            text.keepsEarlier(true);
            return NODES.binaryNode(bytes);
        }
        return name.equals("value") ? value() : node();
    }

    private ArrayNode array() throws MalformedJsonException {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(node());
        }
        return array;
    }

    private JsonNode value() {
        if (parser.currentToken() == JsonToken.VALUE_STRING) {
            return NODES.stringNode(parser.getString());
        }
        long from = parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        parser.finishToken();
        return NODES.stringNode(text.between(from, parser.currentLocation().getCharOffset()));
    }

    @Override
    public void close() {
        parser.close();
    }
}
