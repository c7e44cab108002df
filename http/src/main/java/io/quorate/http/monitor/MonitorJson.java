package io.quorate.http.monitor;

import io.quorate.http.outgoing.NodeHttpClient;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads the records of this package and of {@code core.activity} from JSON. */
final class MonitorJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private MonitorJson() {}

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
