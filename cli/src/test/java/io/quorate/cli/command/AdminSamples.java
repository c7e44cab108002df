package io.quorate.cli.command;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Builds admin API records from partial JSON. Omitted members are zero or empty. */
public final class AdminSamples {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .changeDefaultNullHandling(_ -> JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private AdminSamples() {}

    public static <T> T parse(String json, Class<T> type) {
        return MAPPER.readValue(json, type);
    }

    public static <T> List<T> list(String json, Class<T> type) {
        return MAPPER.readerForListOf(type).readValue(json);
    }
}
