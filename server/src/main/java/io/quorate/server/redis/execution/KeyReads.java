package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads keys of one partition concurrently and reports whether the results form a consistent snapshot. */
final class KeyReads {
    private static final int MAX_IN_FLIGHT = 8;

    sealed interface Result {
        /** @param isSnapshot whether the records are known to have coexisted at one revision */
        record Records(Map<Bytes, Optional<Record>> records, boolean isSnapshot) implements Result {}

        /** A key could not be read. */
        record Failed(Reply.ErrorReply why) implements Result {}
    }

    private final Cluster cluster;
    private final List<Bytes> keys;
    private final Consumer<Result> callback;
    private final Map<Bytes, Optional<Record>> records = new LinkedHashMap<>();
    /** The applied revision reported by the previous read. */
    private @Nullable Revision appliedRevision;
    /** Whether the reads reported different applied revisions, or a record newer than its applied revision. */
    private boolean sawConcurrentWrite;

    private long bytes;
    private int started;
    private int inFlight;
    private Optional<Reply.ErrorReply> failure = Optional.empty();
    private boolean ended;

    /** @param keys must be distinct */
    KeyReads(Cluster cluster, List<Bytes> keys, Consumer<Result> callback) {
        this.cluster = cluster;
        this.keys = keys;
        this.callback = callback;
        keys.forEach(key -> records.put(key, Optional.empty()));
    }

    void start() {
        while (failure.isEmpty() && inFlight < MAX_IN_FLIGHT && started < keys.size()) {
            inFlight++;
            Bytes key = keys.get(started++);
            cluster.read(key, outcome -> {
                inFlight--;
                handleOutcome(key, outcome);
                start();
            });
        }
        if (inFlight == 0 && !ended) {
            ended = true;
            callback.accept(failure.<Result>map(Result.Failed::new)
                    .orElseGet(() -> new Result.Records(records, keys.size() == 1 || !sawConcurrentWrite)));
        }
    }

    private void handleOutcome(Bytes key, ReadOutcome outcome) {
        switch (outcome) {
            case ReadOutcome.Found(Record record, var served) -> {
                records.put(key, Optional.of(record));
                observe(served.applied());
                sawConcurrentWrite |= record.revision().compareTo(served.applied()) > 0;
                bytes += record.value().bytes().length();
                if (bytes > Budget.MAX_READ_BYTES) {
                    failure = Optional.of(Errors.failure("ERR " + Budget.READS_TOO_MUCH));
                }
            }
            case ReadOutcome.Missing(var served) -> observe(served.applied());
            case ReadOutcome.NotServed(Problem problem, String detail) ->
                failure = failure.or(() -> Optional.of(Errors.ofRead(problem, detail)));
        }
    }

    private void observe(Revision applied) {
        sawConcurrentWrite |= appliedRevision != null && !appliedRevision.equals(applied);
        appliedRevision = applied;
    }
}
