package io.quorate.benchmarks.stores;

import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.FirstMinute;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The stores that are currently running, by kind. */
public final class Stores implements AutoCloseable {
    /** The default of {@code quorate up}. */
    static final int WORKERS = 4;

    private static final int LARGE_VALUE_BYTES = 100_000;
    private static final int LARGE_KEYS = 1_000;

    private static final Timing SLICE = new Timing(Duration.ZERO, Duration.ofSeconds(FirstMinute.SLICE_SECONDS), 0);

    private final Workspace workspace;
    private final int slices;
    private final Consumer<String> events;
    private final Map<StoreKind, Store> running = new EnumMap<>(StoreKind.class);
    private final List<FirstMinute> firstMinutes = new ArrayList<>();
    private final List<CommandLineCost> commandLine = new ArrayList<>();
    private final Set<String> versions = new LinkedHashSet<>();

    /**
     * @param slices the number of intervals to measure after Quorate starts
     * @param events receives progress messages
     */
    public Stores(Workspace workspace, int slices, Consumer<String> events) {
        this.workspace = workspace;
        this.slices = slices;
        this.events = events;
    }

    /**
     * Stops the running stores, then starts and fills the given ones in order.
     *
     * @throws IllegalStateException if a store cannot be started or filled
     */
    public void replace(List<StoreKind> kinds) {
        close();
        kinds.forEach(this::start);
    }

    private void start(StoreKind kind) {
        events.accept("Starting and filling %s…".formatted(kind.title()));
        Store store = started(kind, workspace);
        running.put(kind, store);
        versions.add(store.version());
        if (store instanceof QuorateStore cluster) {
            FirstMinute first = firstMinute(kind, cluster, slices);
            events.accept(first.text());
            firstMinutes.add(first);
        }
        store.generator(kind.subject()).fill();
        if (kind == StoreKind.QUORATE && store instanceof QuorateStore cluster) {
            commandLine.addAll(CommandLineCost.measure(cluster));
        }
    }

    private static Store started(StoreKind kind, Workspace workspace) {
        return switch (kind) {
            case QUORATE, PROCESSES, TUNED -> new QuorateStore(workspace, WORKERS, kind);
            case ETCD -> EtcdStore.start(workspace);
            case REDIS -> RedisStore.start(workspace, RedisStore.REPLICAS, RedisStore.strongestWait());
        };
    }

    private static FirstMinute firstMinute(StoreKind kind, QuorateStore cluster, int slices) {
        List<Double> perSecond = IntStream.range(0, slices)
                .mapToObj(slice ->
                        cluster.generator(kind.subject()).run(FirstMinute.LOAD, SLICE, MeasurementListener.NONE))
                .map(LoadResult::perSecond)
                .toList();
        return new FirstMinute(kind, cluster.startTime().toMillis() / 1e3, perSecond);
    }

    /** Returns the running store of a subject. */
    Store of(Subject subject) {
        return Objects.requireNonNull(running.get(subject.store()));
    }

    /** Returns the load generator of a subject whose store is running. */
    LoadGenerator generator(Subject subject) {
        LoadGenerator generator = of(subject).generator(subject);
        return switch (subject) {
            case REDIS_ASYNC ->
                generator.withRouting(generator.routing(), _ -> new RedisCodec(workspace.content(), Wait.NOTHING));
            case LARGE, REDIS_LARGE -> {
                Content large = new Content(LARGE_VALUE_BYTES, workspace.keys());
                yield generator.withOwnKeys(_ -> new RedisCodec(large, Wait.NOTHING), LARGE_KEYS);
            }
            default -> generator;
        };
    }

    /** Returns the warm-up measurements of each Quorate configuration. */
    public List<FirstMinute> firstMinutes() {
        return List.copyOf(firstMinutes);
    }

    /** Returns the CLI measurements, or an empty list if {@code quorate up} was not measured. */
    public List<CommandLineCost> commandLine() {
        return List.copyOf(commandLine);
    }

    public List<String> versions() {
        return List.copyOf(versions);
    }

    @Override
    public void close() {
        running.values().forEach(Store::close);
        running.clear();
    }
}
