package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.WorkerCalls;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.RequestKeys;

/** {@code POST /sessions?key={key}}: opens a write session on the key's partition. */
public final class SessionHandler {
    private static final String KEY = "key";

    private SessionHandler() {}

    public static void handle(WorkerCalls calls) {
        Exchange exchange = calls.exchange();
        RequestKeys keys = calls.keys(RequestKeys.parametersWith(KEY));
        Bytes key = keys.query()
                .bytes(KEY)
                .map(keys::inUrl)
                .orElseThrow(() ->
                        ProblemException.badRequest("A session belongs to one partition. Specify any of its keys, as in"
                                + " /sessions?key=mykey."));
        int partition = calls.partitioning().of(key);
        calls.write(WriteRequest.of(new Command.OpenSession(key)), outcome -> respond(exchange, partition, outcome));
    }

    private static void respond(Exchange exchange, int partition, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            exchange.with(KvHeaders.OUTCOME, Problems.APPLIED).json(201, json -> {
                json.writeStringProperty("session", new Session(partition, applied.revision()).toString());
                json.writeNumberProperty("partition", partition);
                json.writeNumberProperty("idleMillis", Session.IDLE_MILLIS);
            });
        } else {
            WriteResponses.reject(exchange, outcome);
        }
    }
}
