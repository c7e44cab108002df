package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.http.exchange.DatabaseHints;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.Problems;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * A request whose path is a route and a name, such as {@code /kv/user:42}.
 *
 * @param key the stored key
 */
record KeyRequest(WorkerCalls calls, RequestKeys keys, Bytes key) {
    static KeyRequest of(WorkerCalls calls, List<String> parameters) {
        RequestKeys keys = calls.keys(parameters);
        String path = calls.exchange().path();
        return new KeyRequest(calls, keys, keys.inPath(path.substring(path.indexOf('/', 1) + 1)));
    }

    Exchange exchange() {
        return calls.exchange();
    }

    Query query() {
        return keys.query();
    }

    /** Responds that the key does not exist, with these further members. */
    void notFound(Consumer<JsonGenerator> more) {
        new DatabaseHints(calls, keys.isDefault())
                .keyNotFound(key, rejection -> exchange().reject(rejection, Problems.NOT_APPLIED, more));
    }
}
