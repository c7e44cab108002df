package io.quorate.core.scan;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ScanOutcome;
import io.quorate.core.backup.RoundId;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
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
        scan.run(
                (request, answer) -> host.send(
                        new ClientRequest.Scan(request, avoidsTransactions),
                        reply -> answer.accept(
                                host.isAbandoned() ? ABANDONED : ((ClientReply.Scanned) reply).outcome())),
                then);
    }

    private void pause() {
        Map<Integer, TransactionReply> replies = new TreeMap<>();
        sendToEach(
                IntStream.range(0, partitioning.partitions()).boxed(),
                _ -> new TransactionRequest.Pause(prefix),
                replies,
                () -> {
                    MergedScan scan = scans.get();
                    if (replies.values().stream().allMatch(TransactionReply.Paused.class::isInstance)) {
                        scan(scan, false, () -> resume(replies, scan));
                    } else {
                        resume(replies, scan);
                    }
                });
    }

    private void resume(Map<Integer, TransactionReply> replies, MergedScan scan) {
        sendToEach(
                replies.keySet().stream()
                        .filter(partition -> replies.get(partition) instanceof TransactionReply.Paused),
                partition -> new TransactionRequest.Resume(
                        (TransactionReply.Paused) Objects.requireNonNull(replies.get(partition))),
                replies,
                () -> finish(replies.values(), scan));
    }

    /** @param replies receives the reply of each partition */
    private void sendToEach(
            Stream<Integer> partitions,
            IntFunction<TransactionRequest> request,
            Map<Integer, TransactionReply> replies,
            Runnable then) {
        FanOut.run(
                partitions,
                MAX_IN_FLIGHT,
                (partition, done) ->
                        host.send(new ClientRequest.Step(partition, RoundId.NONE, request.apply(partition)), reply -> {
                            replies.put(partition, ((ClientReply.Stepped) reply).reply());
                            done.run();
                        }),
                then);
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
}
