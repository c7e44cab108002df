package io.quorate.http.monitor;

import io.quorate.api.Bytes;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.outgoing.NodeHttpClient;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Converts the records of this package and of {@code core.activity} to and from JSON. */
public final class MonitorJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private MonitorJson() {}

    public static void respond(Exchange exchange, Object body) {

        exchange.json(200, Bytes.wrap(MAPPER.writeValueAsBytes(body)));
    }

    /** Returns a worker's response; empty if it failed or is invalid. */
    static <T> Optional<T> read(NodeHttpClient.Result result, Class<T> type) {
        try {
            return result instanceof NodeHttpClient.Result.Response response && response.status() == 200
                    ? Optional.ofNullable(MAPPER.readValue(response.body().toArray(), type))
                    : Optional.empty();
        } catch (JacksonException invalid) {
            return Optional.empty();
        }
    }
}
