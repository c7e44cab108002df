package io.quorate.http.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.http.message.ProblemException;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.redis.search.FieldType.Vector.Element;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Translates the body of {@code POST /search} to {@code FT.SEARCH}. The leader checks the query and the limits. */
final class SearchRequest {
    private static final List<String> MEMBERS =
            List.of("index", "query", "limit", "offset", "sort", "descending", "fields", "params", "vectorType");
    private static final int DEFAULT_LIMIT = 10;

    /** Limits the returned fields, and the parameters. */
    private static final int MAX_NAMES = 256;

    private final JsonNode body;
    private final List<Bytes> command = new ArrayList<>();

    private SearchRequest(JsonNode body) {
        this.body = body;
    }

    static Arguments toCommand(Bytes body) {
        try {
            return new SearchRequest(JsonMapper.shared().readTree(body.toArray())).toCommand();
        } catch (JacksonException malformed) {
            throw ProblemException.badRequest("The JSON body is malformed: "
                    + ProblemException.abbreviate(MalformedJsonException.reason(malformed)) + ".");
        }
    }

    private Arguments toCommand() {
        require(body.isObject(), "The body must be an object, such as {\"index\":\"books\",\"query\":\"*\"}.");
        for (String name : body.propertyNames()) {
            require(
                    MEMBERS.contains(name),
                    "Unknown member '" + ProblemException.abbreviate(name) + "'. Supported members: "
                            + String.join(", ", MEMBERS) + ".");
        }
        add("FT.SEARCH", text("index", body.path("index")), text("query", body.path("query")));
        add("WITHSCORES", "DIALECT", 2, "LIMIT", count("offset", 0), count("limit", DEFAULT_LIMIT));
        JsonNode descending = body.path("descending");
        require(
                descending.isMissingNode() || (descending.isBoolean() && body.has("sort")),
                "descending must be true or false, and requires sort.");
        if (body.has("sort")) {
            add("SORTBY", text("sort", body.path("sort")), descending.booleanValue(false) ? "DESC" : "ASC");
        }
        if (body.has("fields")) {
            JsonNode fields = body.path("fields");
            require(
                    fields.isArray() && fields.size() <= MAX_NAMES,
                    "fields must be an array of at most " + MAX_NAMES + " names.");
            add("RETURN", fields.size());
            fields.forEach(field -> add(text("Each field", field)));
        }
        addParameters(body.path("params"), vectorType());
        return new Arguments(command);
    }

    private void addParameters(JsonNode parameters, Element vectorType) {
        require(
                parameters.isMissingNode() || (parameters.isObject() && parameters.size() <= MAX_NAMES),
                "params must be an object with at most " + MAX_NAMES + " members.");
        if (!parameters.isEmpty()) {
            add("PARAMS", 2 * parameters.size());
        }
        for (var parameter : parameters.properties()) {
            JsonNode value = parameter.getValue();
            String subject = "Parameter '" + ProblemException.abbreviate(parameter.getKey()) + "'";
            require(
                    value.isArray()
                            ? value.valueStream().allMatch(JsonNode::isNumber)
                            : value.isString() || value.isNumber(),
                    subject + " must be a string, a number, or an array of numbers.");
            add(parameter.getKey());
            command.add(
                    value.isArray()
                            ? vector(value, vectorType)
                            : Bytes.utf8(value.isString() ? text(subject, value) : value.toString()));
        }
    }

    private Element vectorType() {
        String name = body.has("vectorType") ? text("vectorType", body.path("vectorType")) : Element.FLOAT32.name();
        return Stream.of(Element.values())
                .filter(type -> type.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() ->
                        ProblemException.badRequest("vectorType must be one of " + List.of(Element.values()) + "."));
    }

    private static Bytes vector(JsonNode numbers, Element type) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.size() * type.bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (JsonNode element : numbers) {
            double number = element.doubleValue();
            bytes = switch (type) {
                case FLOAT64 -> bytes.putDouble(number);
                case FLOAT32 -> bytes.putFloat((float) number);
                case FLOAT16 -> bytes.putShort(Float.floatToFloat16((float) number));
                // The upper half of a float, rounded to the nearest.
                case BFLOAT16 ->
                    bytes.putShort((short) ((Float.floatToIntBits((float) number) + 0x8000) >>> Short.SIZE));
                case INT8, UINT8 -> {
                    byte low = (byte) number;
                    require(
                            number == (type == Element.INT8 ? low : Byte.toUnsignedInt(low)),
                            "A vector has an element that its vectorType cannot hold.");
                    yield bytes.put(low);
                }
            };
        }
        return Bytes.wrap(bytes.array());
    }

    private int count(String name, int byDefault) {
        JsonNode number = body.path(name);
        require(
                number.isMissingNode() || (number.isInt() && number.intValue() >= 0),
                name + " must be an integer from 0 to " + Integer.MAX_VALUE + ".");
        return number.intValue(byDefault);
    }

    private static String text(String subject, JsonNode text) {
        require(
                text.isString() && StandardCharsets.UTF_8.newEncoder().canEncode(text.stringValue()),
                subject + " must be a string of Unicode characters.");
        return text.stringValue();
    }

    private void add(Object... words) {
        Stream.of(words).forEach(word -> command.add(Bytes.utf8(word.toString())));
    }

    private static void require(boolean isValid, String message) {
        if (!isValid) {
            throw ProblemException.badRequest(message);
        }
    }
}
