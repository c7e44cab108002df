package io.quorate.node.wiring.store;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Space;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.StoreView;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.worker.WorkerCore;
import io.quorate.node.wiring.Clock;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.resp.peers.SharedScripts;
import io.quorate.resp.peers.SharedScripts.Killed;
import io.quorate.resp.peers.SharedScripts.Running;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a worker's long Redis requests on background threads, each on its own view of the store, and accounts for their
 * memory. Thread-safe.
 */
public final class LongTaskRunner {

    private static final int THREADS = 8;
    /** More than there are cores, so that slow queries leave threads for quick ones. */
    private static final int QUERY_THREADS = 16;

    private static final long WAIT_SECONDS = 10;

    /** The channels whose subscriber counts one task remembers. */
    private static final int MAX_CHANNELS = 4_096;

    /** The workers of a process share it, as they share the heap. */
    private static final AtomicLong FREE_BYTES = new AtomicLong(HeapLimits.LONG_REQUEST_BYTES);

    private final KeyValueStore store;
    private final StoreExecutor.Core core;
    private final long maxWork;
    private final ExecutorService threads;
    private final ExecutorService queryThreads;
    private final Map<LongTask, Run> runs = new ConcurrentHashMap<>();
    public final LongAdder started = new LongAdder();
    private volatile RedisEnvironment onLoop = RedisEnvironment.NONE;

    LongTaskRunner(String name, KeyValueStore store, StoreExecutor.Core core, long maxWork) {
        this.store = store;
        this.core = core;
        this.maxWork = maxWork;
        this.threads = Executors.newFixedThreadPool(THREADS, BackgroundThreads.named(name + "-long"));
        this.queryThreads = Executors.newFixedThreadPool(QUERY_THREADS, BackgroundThreads.named(name + "-search"));
    }

    public void attach(WorkerRedisEnvironment environment) {
        onLoop = environment;
        SharedScripts scripts = environment.shared.scripts();
        scripts.onKill((functions, user) -> runs.values().stream()
                .map(run -> run.kill(functions, user))
                .reduce(Killed.NOTHING, BinaryOperator.maxBy(Comparator.naturalOrder())));
        scripts.onStats(user -> runs.values().stream()
                .flatMap(run -> run.function(user).stream())
                .max(Comparator.comparingLong(Running::millis)));
    }

    /** Called on the store's writer thread, so that the task sees exactly the writes that were queued before it. */
    void start(int partition, LongTask task, Consumer<CorruptionException> onCorruption) {
        Consumer<WorkerCore> ended = running -> running.taskEnded(partition, task, Clock.SYSTEM.now());
        Run run;
        try {
            Run previous = runs.get(task);
            run = new Run(previous == null ? store.openView(partition) : previous.view);
        } catch (CorruptionException corruption) {
            onCorruption.accept(corruption);
            core.post(ended);
            return;
        }
        runs.put(task, run);
        started.add(task.keepsSnapshot() ? 0 : 1);
        threads.execute(() -> {
            try (var _ = task.keepsSnapshot() ? null : run.view) {
                task.run(run);
            } catch (CorruptionException corruption) {
                onCorruption.accept(corruption);
            } catch (RuntimeException | Error e) {
                // A task that is cancelled loses its view.
                if (!run.isCancelled) {
                    core.failed(e);
                }
            }
            if (task.keepsSnapshot()) {
                run.releaseMemory();
            } else {
                run.hasEnded = true;
            }
            core.post(ended);
        });
    }

    /** Runs a task on the snapshot that another one keeps. Called on the event loop. */
    public void query(Effect.RunQuery query, Consumer<CorruptionException> onCorruption) {
        Run owner = Objects.requireNonNull(runs.get(query.snapshot()));
        queryThreads.execute(() -> {
            Run run = new Run(owner.view) {
                @Override
                public boolean isCancelled() {
                    return owner.isCancelled;
                }
            };
            try {
                // Only a replica that is read outside of a snapshot caches its records (ADR 76).
                store.readCached(query.partition(), Space.KEYS, InternalRecord.INDEXES.in(Database.SHARDED));
                query.task().run(run);
            } catch (CorruptionException corruption) {
                onCorruption.accept(corruption);
            } catch (RuntimeException | Error e) {
                if (!owner.isCancelled) {
                    core.failed(e);
                }
            }
            run.releaseMemory();
            core.post(running -> running.taskEnded(query.partition(), query.task(), Clock.SYSTEM.now()));
        });
    }

    /** Whether no task has a view of the store. */
    boolean isIdle() {
        return runs.values().stream().allMatch(run -> run.hasEnded);
    }

    void release(LongTask task) {
        Optional.ofNullable(runs.remove(task)).ifPresent(Run::cancel);
    }

    void close() throws InterruptedException {
        runs.keySet().forEach(this::release);
        threads.shutdownNow();
        queryThreads.shutdown();
        threads.awaitTermination(WAIT_SECONDS, TimeUnit.SECONDS);
    }

    private record Channel(Bytes name, boolean isShard) {}

    private record Script(String user, Optional<Bytes> function, long startNanos) {
        boolean isOf(Optional<String> wanted) {
            return wanted.orElse(user).equals(user);
        }
    }

    private class Run implements LongTask.Host, RedisEnvironment {
        private final StoreView view;
        private final Map<Channel, Long> subscribers = new HashMap<>();
        private final Set<String> deniedCommands = new HashSet<>();
        private volatile boolean isCancelled;
        private volatile boolean hasEnded;
        private volatile @Nullable String killedBy;
        private @Nullable Script script;
        private long reservedBytes;

        Run(StoreView view) {
            this.view = view;
        }

        void cancel() {
            isCancelled = true;
            releaseMemory();
            view.close();
        }

        synchronized void releaseMemory() {
            FREE_BYTES.addAndGet(reservedBytes);
            reservedBytes = 0;
        }

        @Override
        public synchronized boolean reserve(long bytes) {
            boolean isGranted =
                    !isCancelled && FREE_BYTES.getAndUpdate(free -> free < bytes ? free : free - bytes) >= bytes;
            reservedBytes += isGranted ? bytes : 0;
            return isGranted;
        }

        @Override
        public boolean isCancelled() {
            return isCancelled || killedBy != null;
        }

        @Override
        public String cancellation() {
            return killedBy == null ? LongTask.Host.super.cancellation() : "Script killed by user with " + killedBy;
        }

        @Override
        public synchronized void scriptStarted(String user, Optional<Bytes> function) {
            script = new Script(user, function, System.nanoTime());
        }

        @Override
        public synchronized void scriptEnded() {
            script = null;
        }

        synchronized Optional<Running> function(Optional<String> user) {
            return Optional.ofNullable(script)
                    .filter(own -> own.isOf(user))
                    .flatMap(own -> own.function()
                            .map(name -> new Running(
                                    name, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - own.startNanos()))));
        }

        synchronized Killed kill(boolean functions, Optional<String> user) {
            if (script == null || !script.isOf(user)) {
                return Killed.NOTHING;
            }
            if (script.function().isPresent() != functions) {
                return Killed.OTHER_KIND;
            }
            killedBy = functions ? "FUNCTION KILL" : "SCRIPT KILL";
            return Killed.SOME;
        }

        @Override
        public long maxWork() {
            return maxWork;
        }

        @Override
        public StoreView store() {
            return view;
        }

        @Override
        public RedisEnvironment environment() {
            return this;
        }

        @Override
        public KeyUse useOf(Bytes storedKey) {
            return onLoop.useOf(storedKey);
        }

        @Override
        public int randomSeed() {
            return onLoop.randomSeed();
        }

        @Override
        public boolean acceptsCollections() {
            return onLoop.acceptsCollections();
        }

        @Override
        public int chunkStringsAboveBytes() {
            return onLoop.chunkStringsAboveBytes();
        }

        @Override
        public int maxArgumentBytes() {
            return onLoop.maxArgumentBytes();
        }

        @Override
        public long maxMessageBytes() {
            return onLoop.maxMessageBytes();
        }

        @Override
        public void lookedUp(long hits, long misses) {
            core.post(_ -> onLoop.lookedUp(hits, misses));
        }

        @Override
        public void budgetExceeded() {
            if (!isCancelled()) {
                core.post(_ -> onLoop.budgetExceeded());
            }
        }

        @Override
        public void denied(String user, String command) {
            if (deniedCommands.add(command)) {
                core.post(_ -> onLoop.denied(user, command));
            }
        }

        @Override
        public long subscribers(Bytes channel, boolean isShard) {
            if (subscribers.size() == MAX_CHANNELS) {
                subscribers.clear();
            }
            return subscribers.computeIfAbsent(
                    new Channel(channel, isShard), _ -> askEventLoop(() -> onLoop.subscribers(channel, isShard), 0L));
        }

        @Override
        public boolean allowsFlush() {
            return onLoop.allowsFlush();
        }

        @Override
        public Optional<ServerReply> serve(Arguments command, Permissions permissions) {
            return askEventLoop(
                    () -> onLoop.serve(command, permissions),
                    Optional.of(new ServerReply(Errors.failure("TRYAGAIN the worker is busy"), 0)));
        }

        @Override
        public Numbering numbering() {
            return onLoop.numbering();
        }

        @Override
        public Optional<Bytes> scanPosition(Database database, long cursor) {
            return askEventLoop(() -> onLoop.scanPosition(database, cursor), Optional.empty());
        }

        @Override
        public Optional<Long> scanCursor(Database database, long previous, Optional<Bytes> next) {
            return askEventLoop(() -> onLoop.scanCursor(database, previous, next), Optional.empty());
        }

        private <T> T askEventLoop(Supplier<T> question, T onTimeout) {
            CompletableFuture<T> answer = new CompletableFuture<>();
            core.post(_ -> answer.complete(question.get()));
            return answer.completeOnTimeout(onTimeout, WAIT_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }
}
