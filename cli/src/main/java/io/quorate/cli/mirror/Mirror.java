package io.quorate.cli.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.ScanRequest;
import io.quorate.api.WriteRequest;
import io.quorate.cli.ExitCode;
import io.quorate.cli.Pause;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.transfer.Patience;
import io.quorate.client.ListOptions;
import io.quorate.client.ListingEndedException;
import io.quorate.client.Watch;
import io.quorate.client.WatchEndedException;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Watches both clusters and works the backlog off. It waits out whatever may pass, for as long as it takes. */
public final class Mirror {
    private static final int BATCHES_AT_ONCE = 16;
    private static final int ROUND_KEYS = BATCHES_AT_ONCE * WriteRequest.MAX_COMMANDS;
    private static final long PAUSE_MILLIS = 1_000;

    private final ClusterSite from;
    private final ClusterSite to;
    private final Bytes prefix;
    private final LedgerV1 ledger;
    private final Reconciler reconciler;
    private final Backlog backlog = new Backlog(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private final CompletableFuture<AnswerRefusedException> end = new CompletableFuture<>();

    private volatile String trouble = "";

    /**
     * How a mirror stands.
     *
     * @param copied writes and deletions since its start
     * @param trouble what it waits for; empty for nothing
     */
    public record Standing(long lagMillis, long copied, String trouble) {}

    public Mirror(ClusterSite from, ClusterSite to, Bytes prefix, boolean bothWays, LedgerV1 ledger) {
        this.from = from;
        this.to = to;
        this.prefix = prefix;
        this.ledger = ledger;
        this.reconciler = new Reconciler(from, to, ledger, bothWays, System::currentTimeMillis);
    }

    public Standing standing() {
        long lagMillis = backlog.lagMillis();
        return new Standing(lagMillis, reconciler.copied.get(), lagMillis == 0 ? "" : trouble);
    }

    /** Begins on threads of its own; the answer completes with the reason if it cannot go on. */
    public CompletableFuture<AnswerRefusedException> start() {
        Thread.Builder builder = Thread.ofPlatform()
                .daemon()
                .name("mirror")
                .uncaughtExceptionHandler((_, failure) -> end.complete(AnswerRefusedException.notApplied(
                        Problem.INTERNAL, "The mirror cannot go on, and loses nothing: " + failure.getMessage())));
        Stream.of(Side.values()).forEach(side -> builder.start(() -> watch(side)));
        builder.start(this::work);
        return end;
    }

    private void watch(Side side) {
        while (!end.isDone()) {
            try (Watch watch =
                    side.pick(from, to).client().watch(WatchOptions.of(prefix).withoutValues())) {
                for (WatchEvent event : watch) {
                    backlog.heard(
                            side,
                            event instanceof WatchEvent.Change change ? Optional.of(change.key()) : Optional.empty());
                }
            } catch (WatchEndedException ended) {
                backlog.watchEnded(side);
                if (!ended.why().is(Problem.POSITION_GONE)) {
                    waitOut(AnswerRefusedException.notApplied(ended.why()));
                }
            }
        }
    }

    private void work() {
        try {
            while (!end.isDone()) {
                Backlog.Work work = backlog.take(ROUND_KEYS);
                round(work.keys());
                work.sides().forEach(this::compare);
                trouble = "";
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void compare(Side side) {
        while (!end.isDone()) {
            List<Bytes> differing = new ArrayList<>();
            try {
                ClusterSite site = side.pick(from, to);
                reconciler.confirm(side);
                ledger.compare(
                        side, site.client().list(ListOptions.of(prefix).pageSize(ScanRequest.MAX_LIMIT)), key -> {
                            differing.add(key);
                            if (differing.size() == ROUND_KEYS) {
                                round(differing);
                                differing.clear();
                            }
                        });
                round(differing);
                return;
            } catch (ListingEndedException ended) {
                waitOut(AnswerRefusedException.notApplied(ended.why()));
            } catch (AnswerRefusedException refused) {
                waitOut(refused);
            }
        }
    }

    private void round(List<Bytes> keys) {
        keys.stream()
                .gather(Gatherers.windowFixed(WriteRequest.MAX_COMMANDS))
                .gather(Gatherers.mapConcurrent(BATCHES_AT_ONCE, this::reconcile))
                .forEach(backlog::again);
    }

    /** A batch whose values are too large together is done in halves. */
    private List<Bytes> reconcile(List<Bytes> keys) {
        while (!end.isDone()) {
            try {
                return reconciler.reconcile(keys);
            } catch (AnswerRefusedException refused) {
                if (refused.exitCode() == ExitCode.USAGE && keys.size() > 1) {
                    return keys.stream()
                            .gather(Gatherers.windowFixed(Math.ceilDiv(keys.size(), 2)))
                            .flatMap(half -> reconcile(half).stream())
                            .toList();
                }
                waitOut(
                        refused.exitCode() == ExitCode.USAGE
                                ? refused.advising("The key is " + keys.getFirst() + ".")
                                : refused);
            }
        }
        return List.of();
    }

    private void waitOut(AnswerRefusedException refused) {
        if (Patience.passes(refused.exitCode()) || refused.exitCode() == Problem.DISK_FULL.exitCode()) {
            // Without the advice behind the cause, which is for whoever repeats things by hand.
            trouble = String.valueOf(refused.getMessage()).replaceFirst("\\): [^)]*$", ")");
            Pause.millis(PAUSE_MILLIS);
        } else {
            end.complete(refused);
        }
    }
}
