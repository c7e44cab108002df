package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.core.backup.RoundId;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a page of a listing so that it shows every transaction across partitions wholly or not at all.
 *
 * <p>The first attempt is an ordinary {@link MergedScan}, which a leader refuses if it has ever taken part in a
 * transaction. Later ones first pause the transactions on the prefix in all partitions, and count only if every pause has
 * lasted until the end. Not thread-safe.
 */
public final class AtomicPage {

    private static final int MAX_IN_FLIGHT = 128;
    private static final ScanOutcome ABANDONED = new ScanOutcome.NotServed(Problem.DEADLINE, "the client has gone");

    /** The worker on which the listing runs. */
    public interface Host {
        long RETRY_MILLIS = 10;

        void send(ClientRequest request, Consumer<ClientReply> callback);

        long nanos();

        /** Runs the step after about {@link #RETRY_MILLIS}. */
        void later(Runnable step);

        /** Whether the client has gone. */
        boolean isAbandoned();
    }

    private final Host host;
    private final Partitioning partitioning;
    private final Bytes prefix;
    private final Supplier<MergedScan> scans;
    private final Consumer<MergedScan> callback;
    private long deadlineNanos;

    /** @param callback receives a finished scan */
    public AtomicPage(
            Host host,
            Partitioning partitioning,
            Bytes prefix,
            Supplier<MergedScan> scans,
            Consumer<MergedScan> callback) {
        this.host = host;
        this.partitioning = partitioning;
        this.prefix = prefix;
        this.scans = scans;
        this.callback = callback;
    }

    /** @param timeoutNanos for how long failed pauses are repeated */
    public void start(long timeoutNanos) {
        boolean isAtRisk = PartitionScans.partitionsWith(prefix, partitioning).length > 1;
        deadlineNanos = host.nanos() + timeoutNanos;
        MergedScan scan = scans.get();
        scan(scan, isAtRisk, () -> {
            boolean isRefused = scan.failure()
                    .filter(failure -> failure.problem() == Problem.CONDITION_FAILED)
                    .isPresent();
            if (isRefused) {
                pause();
            } else {
                callback.accept(scan);
            }
        });
    }

    private void scan(MergedScan scan, boolean avoidsTransactions, Runnable then) {
        for (ScanRequest request : scan.nextRequests()) {
            host.send(new ClientRequest.Scan(request, avoidsTransactions), reply -> {
                if (!scan.isFinished()) {
                    scan.onReply(
                            request.partition(),
                            host.isAbandoned() ? ABANDONED : ((ClientReply.Scanned) reply).outcome());
                    if (scan.isFinished()) {
                        then.run();
                    } else {
                        scan(scan, avoidsTransactions, then);
                    }
                }
            });
        }
    }

    private void pause() {
        Map<Integer, TransactionRequest> requests = new TreeMap<>();
        IntStream.range(0, partitioning.partitions())
                .forEach(partition -> requests.put(partition, new TransactionRequest.Pause(prefix)));
        new Round(requests, replies -> {
                    MergedScan scan = scans.get();
                    if (replies.values().stream().allMatch(TransactionReply.Paused.class::isInstance)) {
                        scan(scan, false, () -> resume(replies, scan));
                    } else {
                        resume(replies, scan);
                    }
                })
                .send();
    }

    private void resume(Map<Integer, TransactionReply> pauses, MergedScan scan) {
        Map<Integer, TransactionRequest> requests = new TreeMap<>();
        pauses.forEach((partition, reply) -> {
            if (reply instanceof TransactionReply.Paused pause) {
                requests.put(partition, new TransactionRequest.Resume(pause));
            }
        });
        new Round(requests, replies -> {
                    pauses.putAll(replies);
                    finish(pauses.values(), scan);
                })
                .send();
    }

    private void finish(Collection<TransactionReply> replies, MergedScan scan) {
        if (scan.isFinished() && replies.stream().allMatch(TransactionReply.Done.class::isInstance)) {
            callback.accept(scan);
            return;
        }
        Optional<ScanOutcome.NotServed> failure = replies.stream()
                .flatMap(reply -> reply instanceof TransactionReply.NotServed(Problem problem, String detail)
                        ? Stream.of(new ScanOutcome.NotServed(problem, detail))
                        : Stream.empty())
                .findFirst();
        if (failure.isEmpty() && host.nanos() < deadlineNanos && !host.isAbandoned()) {
            host.later(this::pause);
        } else {
            MergedScan failed = scans.get();
            failed.onReply(
                    0,
                    failure.orElse(
                            new ScanOutcome.NotServed(
                                    Problem.OVERLOADED,
                                    "transactions on the listed keys could not be paused for long enough; retry, or lower the limit")));
            callback.accept(failed);
        }
    }

    /** Sends one request to each of some partitions. */
    private final class Round {
        private final Iterator<Map.Entry<Integer, TransactionRequest>> unsent;
        private final Consumer<Map<Integer, TransactionReply>> then;
        private final Map<Integer, TransactionReply> replies = new TreeMap<>();
        private int inFlight;

        Round(Map<Integer, TransactionRequest> requests, Consumer<Map<Integer, TransactionReply>> then) {
            this.unsent = requests.entrySet().iterator();
            this.then = then;
        }

        void send() {
            while (unsent.hasNext() && inFlight < MAX_IN_FLIGHT) {
                Map.Entry<Integer, TransactionRequest> next = unsent.next();
                inFlight++;
                host.send(new ClientRequest.Step(next.getKey(), RoundId.NONE, next.getValue()), reply -> {
                    inFlight--;
                    replies.put(next.getKey(), ((ClientReply.Stepped) reply).reply());
                    send();
                });
            }
            if (inFlight == 0) {
                then.accept(replies);
            }
        }
    }
}
