package io.quorate.http.controller;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quorate.api.Bytes;
import io.quorate.core.port.AdminRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/** Converts the records of {@link AdminApi} to and from JSON. A missing member is never replaced by a default. */
public final class AdminJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .withConfigOverride(List.class, list -> list.setNullHandling(JsonSetter.Value.forContentNulls(Nulls.FAIL)))
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    private AdminJson() {}

    public static String write(Object body) {
        return MAPPER.writeValueAsString(body);
    }

    /**
     * Parses a response, ignoring unknown members.
     *
     * @throws JacksonException if a member is missing or has the wrong type
     */
    public static <T> T readResponse(JsonNode json, Class<T> type) {
        return MAPPER.treeToValue(json, type);
    }

    /** Parses a JSON object; empty if the text is anything else. */
    static Optional<JsonNode> object(Bytes json) {
        try {
            return Optional.of(MAPPER.readTree(json.toArray())).filter(JsonNode::isObject);
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }

    /** Converts a request; empty if it is invalid. Unknown members are invalid, except in an {@link AdminRequest}. */
    static <T> Optional<T> readRequest(JsonNode object, Class<T> type) {
        boolean open = AdminRequest.class.isAssignableFrom(type);
        ObjectReader reader = MAPPER.readerFor(type);
        try {
            return open || object.valueStream().noneMatch(JsonNode::isNull)
                    ? Optional.of((open ? reader : reader.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES))
                            .readValue(object))
                    : Optional.empty();
        } catch (JacksonException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the JSON value of an enum constant. */
    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
