package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioner;
import io.quorate.api.Problem;
import io.quorate.api.Session;
import io.quorate.api.WriteRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.message.KvHeaders;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.RequestKeys;
import java.util.List;

/** {@code POST /sessions?key={key}}: opens a write session on the key's partition. */
public final class SessionHandler {
    private static final String KEY = "key";
    private static final String PARTITION = "Quorate-Partition";

    private final WorkerService service;
    private final HttpSettings settings;

    public SessionHandler(WorkerService service, HttpSettings settings) {
        this.service = service;
        this.settings = settings;
    }

    public void handle(Exchange exchange) {
        Bytes key = exchange.query(List.of(KEY))
                .bytes(KEY)
                .filter(given -> !given.isEmpty())
                .map(RequestKeys::checked)
                .orElseThrow(() ->
                        ProblemException.badRequest("A session belongs to one partition. Specify any of its keys, as in"
                                + " /sessions?key=mykey."));
        int partitions = service.map().partitions();
        if (partitions == 0) {
            throw ProblemException.withoutMap();
        }
        int partition = service.map().partitioning().of(key);
        // A client that assumes SHA-256 would use the session for keys of other partitions. After this error, the Java
        // clients up to 0.3.0 use idempotency keys instead.
        if (service.map().partitioner() != Partitioner.SHA256
                && !Integer.toString(partition).equals(exchange.header(PARTITION))) {
            throw ProblemException.of(
                    Problem.NO_SUCH_PATH,
                    "This cluster's partitioner is " + service.map().partitioner()
                            + ", so it has sessions only for clients that know the key's partition. Send the header "
                            + PARTITION + ": " + partition + ", or use an Idempotency-Key.");
        }
        service.as(exchange.caller())
                .write(
                        WriteRequest.of(new Command.OpenSession(key)),
                        settings.requestTimeoutMillis(),
                        exchange.guarded(outcome -> respond(exchange, partition, outcome)));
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
