package io.quorate.http.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.MergedScan;
import io.quorate.http.message.Cursors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Takes the snapshots of all partitions with a prefix, so that they have each transaction across partitions wholly or not at
 * all. It runs an {@link AtomicPage} whose scans take snapshots instead of reading (ADR 86). Confined to the event loop.
 */
public final class AtomicSnapshot implements AtomicPage.Host {
    /** A snapshot cannot tell whether its partition takes part in transactions, so they are always paused. */
    private static final ClientReply NEEDS_PAUSE =
            new ClientReply.Scanned(new ScanOutcome.NotServed(Problem.CONDITION_FAILED, "transactions are not paused"));

    private final AtomicPage.Host worker;
    private final Partitioning partitioning;

    /** Each attempt has its own ID, because a leader keeps the first snapshot with an ID. */
    private Cursors.Snapshot attempt = Cursors.Snapshot.create();

    public AtomicSnapshot(AtomicPage.Host worker, Partitioning partitioning) {
        this.worker = worker;
        this.partitioning = partitioning;
    }

    /** @param callback receives the snapshot, and a scan without records, which has the failure if there is one */
    public void take(Bytes prefix, long timeoutMillis, BiConsumer<Cursors.Snapshot, MergedScan> callback) {
        new AtomicPage(this, partitioning, prefix, () -> nextAttempt(prefix), scan -> callback.accept(attempt, scan))
                .start(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
    }

    private MergedScan nextAttempt(Bytes prefix) {
        attempt = Cursors.Snapshot.create();
        return new MergedScan(partitioning, prefix, Bytes.EMPTY, 1, ScanDetail.VALUES);
    }

    @Override
    public void send(ClientRequest request, Consumer<ClientReply> callback) {
        switch (request) {
            case ClientRequest.Scan scan when scan.avoidsTransactions() -> callback.accept(NEEDS_PAUSE);
            case ClientRequest.Scan scan ->
                worker.send(
                        attempt.request(scan.request(), partitioning.partitions()),
                        reply -> callback.accept(new ClientReply.Scanned(Cursors.Snapshot.page(reply))));
            default -> worker.send(request, callback);
        }
    }

    @Override
    public long nanos() {
        return worker.nanos();
    }

    @Override
    public void later(Runnable step) {
        worker.later(step);
    }

    @Override
    public boolean isAbandoned() {
        return worker.isAbandoned();
    }
}
