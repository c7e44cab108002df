package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.ScanRequest;
import io.quorate.api.WriteRequest;
import io.quorate.client.ListOptions;
import io.quorate.client.WatchEndedException;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.LongKeys;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.key.Warnings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a mirror. One thread per cluster watches for changes and fills the {@link Backlog}; a third drains it through
 * the {@link Reconciler}, and leaves large collections to further threads. Transient failures are retried indefinitely.
 */
public final class Mirror {
    private static final int CONCURRENT_BATCHES = 16;
    private static final int ROUND_KEYS = CONCURRENT_BATCHES * WriteRequest.MAX_COMMANDS;
    private static final int CONCURRENT_COLLECTIONS = 8;
    private static final long PAUSE_MILLIS = 1_000;
    private static final long DEFINITIONS_MILLIS = 2_000;

    private final ClusterSite from;
    private final ClusterSite to;
    private final KeyPrefix scope;
    private final Numbering numbering;
    private final LedgerV1 ledger;
    private final Reconciler reconciler;
    private final Warnings warnings;
    private final MirroredDefinitions definitions;
    private final Backlog backlog = new Backlog(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private final CompletableFuture<RequestFailedException> stopped = new CompletableFuture<>();

    private volatile String lastError = "";

    /**
     * The progress of a mirror.
     *
     * @param copied the writes and deletions replicated since it started
     * @param trouble the error that currently blocks it; empty if there is none
     * @param evicting the target's databases that lack keys because they evict
     */
    public record Status(long lagMillis, long copied, String trouble, List<Integer> evicting) {}

    /**
     * @param scope also selects the database of the target, so the sharded database goes to the sharded one
     * @param state the directory of the ledger
     * @param notes receives warnings, from any thread
     */
    public Mirror(
            ClusterSite from, ClusterSite to, KeyPrefix scope, boolean bothWays, Path state, Consumer<String> notes)
            throws CommandFailedException {
        this.from = from;
        this.to = to;
        this.scope = scope;
        numbering = from.numbering();
        ledger = LedgerV1.open(
                state,
                from.id() + " " + to.id() + " " + scope.encode().asUtf8().orElseThrow(),
                from.rollbacks(),
                to.rollbacks());
        warnings = new Warnings(notes);
        definitions = new MirroredDefinitions(from.cluster(), to.cluster(), scope, bothWays, warnings);
        reconciler = new Reconciler(from, to, ledger, bothWays, System::currentTimeMillis);
    }

    public Status status() {
        long lagMillis = backlog.lagMillis();

        return new Status(
                lagMillis,
                reconciler.copied.get(),
                lagMillis == 0 ? "" : lastError,
                List.copyOf(reconciler.incomplete));
    }

    /** Copies the search indexes and libraries of functions once, and returns whether none is missing. */
    public boolean copyDefinitions() {
        definitions.update();
        return !warnings.hasLoss();
    }

    /** Starts a thread that keeps copying them. */
    public void followDefinitions() {
        Thread.startVirtualThread(() -> {
            do {
                definitions.update();
            } while (Pause.millis(DEFINITIONS_MILLIS));
        });
    }

    /** Starts the threads that copy keys. The future completes with the cause if the mirror stops. */
    public CompletableFuture<RequestFailedException> start() {
        Thread.Builder builder = Thread.ofPlatform()
                .daemon()
                .name("mirror")
                .uncaughtExceptionHandler((_, failure) -> stopped.complete(RequestFailedException.notApplied(
                        Problem.INTERNAL, "The mirror stopped; no data is lost: " + failure.getMessage())));
        Stream.of(Side.values()).forEach(side -> builder.start(() -> watch(side)));
        builder.start(this::work);
        IntStream.range(0, CONCURRENT_COLLECTIONS).forEach(_ -> builder.start(this::copyCollections));
        return stopped;
    }

    private void watch(Side side) {
        while (!stopped.isDone()) {
            try {
                side.pick(from, to).watch(scope, changed -> backlog.onWatchEvent(side, changed));
            } catch (RequestFailedException failure) {
                pauseOrStop(failure);
            } catch (WatchEndedException ended) {
                backlog.watchEnded(side);
                if (!ended.why().is(Problem.POSITION_GONE)) {
                    pauseOrStop(RequestFailedException.of(ended.why()));
                }
            }
        }
    }

    private void work() {
        try {
            while (!stopped.isDone()) {
                Backlog.Work work = backlog.take(ROUND_KEYS);
                round(work.keys());
                work.sides().forEach(this::compare);
                lastError = "";
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void copyCollections() {
        try {
            while (!stopped.isDone()) {
                Bytes key = backlog.takeCollection();
                backlog.finishCollection(key, copyCollection(key));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean copyCollection(Bytes key) {
        try {
            if (reconciler.copyCollection(key)) {
                return true;
            }
            lastError =
                    "the collection " + Printable.of(numbering.describe(key)) + " changes faster than it can be read";
        } catch (RequestFailedException failure) {
            pauseOrStop(
                    failure.isInvalidRequest()
                            ? failure.withAdvice("The key is " + numbering.describe(key) + ".")
                            : failure);
        }
        return false;
    }

    private void compare(Side side) {
        while (!stopped.isDone()) {
            try {
                reconciler.requireNoRollback(side);
                compare(side, side.pick(from, to).cluster().keys());
                return;
            } catch (RequestFailedException failure) {
                pauseOrStop(failure);
            }
        }
    }

    private void compare(Side side, ClusterKeys keys) throws RequestFailedException {
        List<Bytes> differing = new ArrayList<>();
        AtomicLong weight = new AtomicLong();
        Optional<String> cursor = Optional.empty();
        Bytes last = Bytes.EMPTY;
        do {
            ClusterReads.Page page =
                    keys.list(scope, new ListOptions(scope.name(), ScanRequest.MAX_LIMIT, cursor, false));
            ledger.compare(side, last, page, key -> {
                differing.add(key);
                if (weight.addAndGet(LongKeys.weight(key)) >= ROUND_KEYS) {
                    round(differing);
                    weight.set(0);
                    differing.clear();
                }
            });
            last = page.records().isEmpty() ? last : page.records().getLast().key();
            cursor = page.cursor();
        } while (cursor.isPresent());
        round(differing);
    }

    private void round(List<Bytes> keys) {
        List<List<Bytes>> batches = new ArrayList<>();
        for (int at = 0; at < keys.size(); at += batches.getLast().size()) {
            batches.add(Backlog.first(keys.subList(at, keys.size()), WriteRequest.MAX_COMMANDS));
        }
        batches.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_BATCHES, this::reconcile))
                .forEach(backlog::requeue);
    }

    /** Reconciles the keys, splitting the batch in half if it is too large. */
    private List<Bytes> reconcile(List<Bytes> keys) {
        while (!stopped.isDone()) {
            try {
                List<Bytes> own = backlog.withoutCollections(keys);
                return own.isEmpty() ? own : reconciler.reconcile(own, backlog::addCollection);
            } catch (RequestFailedException failure) {
                if (failure.isInvalidRequest() && keys.size() > 1) {
                    return keys.stream()
                            .gather(Gatherers.windowFixed(Math.ceilDiv(keys.size(), 2)))
                            .flatMap(half -> reconcile(half).stream())
                            .toList();
                }
                pauseOrStop(
                        failure.isInvalidRequest()
                                ? failure.withAdvice("The key is " + numbering.describe(keys.getFirst()) + ".")
                                : failure);
            }
        }
        return List.of();
    }

    private void pauseOrStop(RequestFailedException failure) {
        if (failure.isRetryable()) {
            // Strips the advice after the cause, since the mirror retries by itself.
            lastError = String.valueOf(failure.getMessage()).replaceFirst("\\): [^)]*$", ")");
            Pause.millis(PAUSE_MILLIS);
        } else {
            stopped.complete(failure);
        }
    }
}
