package io.quorate.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.http.message.ProblemException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tells a caller who has found nothing in the sharded database that database 0, where Redis clients start, has it.
 *
 * @param isWanted whether the request has left the choice of the database to the worker
 */
public record DatabaseHints(WorkerCalls calls, boolean isWanted) {
    /** A hint is not worth a long wait for another partition. */
    private static final long TIMEOUT_MILLIS = 250;

    /** The first may be an internal record of a leader of release 0.6.0. */
    private static final int SCANNED_KEYS = 2;

    /** Passes on the error for a missing key. */
    public void keyNotFound(Bytes storedKey, Consumer<ProblemException> next) {
        ProblemException plain = ProblemException.keyNotFound(storedKey);
        Bytes name = Database.of(storedKey).name(storedKey);
        Optional<Bytes> other = first().map(database -> database.stored(name))
                .filter(calls.exchange().permissions()::canRead);
        if (other.isEmpty()) {
            next.accept(plain);
            return;
        }
        calls.read(
                ReadRequest.linearizable(other.get()),
                TIMEOUT_MILLIS,
                outcome -> next.accept(
                        outcome instanceof ReadOutcome.Found
                                ? plain.withDetail(
                                        "Key '%s' does not exist in database %d, but it does in database 0. Add db=0."
                                                .formatted(Key.text(storedKey), sharded()))
                                : plain));
    }

    /** Passes on the hint for a prefix, if there is one. */
    public void ofPrefix(KeyPrefix empty, Consumer<Optional<String>> next) {
        Optional<KeyPrefix> other = first().map(database -> KeyPrefix.of(database, empty.name()))
                .filter(calls.exchange().permissions()::canRead);
        if (other.isEmpty()) {
            next.accept(Optional.empty());
            return;
        }
        KeyPrefix prefix = other.get();
        int partition = prefix.database().partition(calls.partitioning());
        var scan = new ScanRequest(
                partition, prefix.stored(), Bytes.EMPTY, SCANNED_KEYS, ScanRequest.MAX_BYTES, ScanDetail.KEYS);
        Consumer<ClientReply> onReply = reply -> next.accept(
                reply instanceof ClientReply.Scanned(ScanOutcome.Page page)
                                && page.records().stream().anyMatch(each -> prefix.contains(each.key()))
                        ? Optional.of(hint(empty))
                        : Optional.empty());
        calls.send(new ClientRequest.Scan(scan), TIMEOUT_MILLIS, onReply);
    }

    private String hint(KeyPrefix prefix) {
        return prefix.name().isEmpty()
                ? "Database %d has no keys, but database 0 has some. Add db=0.".formatted(sharded())
                : "No key in database %d has the prefix '%s', but some in database 0 do. Add db=0."
                        .formatted(sharded(), Key.text(prefix.stored()));
    }

    /** Returns database 0 if it is worth a request. */
    private Optional<Database> first() {
        Exchange exchange = calls.exchange();
        return isWanted
                        && calls.service().knowsRedisConfig()
                        && sharded() != 0
                        && !exchange.method().equals("HEAD")
                        && !exchange.prefers("no-hint")
                ? Optional.of(calls.service().numbering().database(0))
                : Optional.empty();
    }

    private int sharded() {
        return calls.service().numbering().sharded();
    }
}
