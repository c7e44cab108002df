package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.ClientThreads;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.platform.threads.Pause;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.history.Version;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * The clients of a run, each on its own thread with one operation in flight. Regular clients send random operations. In
 * addition, one probe per partition writes continuously to measure unavailability.
 */
public final class ClientWorkload implements AutoCloseable {
    private static final long MIN_PAUSE_MILLIS = 2;
    private static final long MAX_PAUSE_MILLIS = 40;
    private static final int BACKOFF_FACTOR = 10;
    private static final int IDEMPOTENT_PERCENT = 30;
    private static final int MAX_ATTEMPTS = 3;
    private static final long PROBE_PAUSE_MILLIS = 50;
    private static final int WRITES_PER_PROBE_KEY = 200;
    private static final int UNKNOWN_PER_PROBE_KEY = 4;

    private final KvClient kv;
    private final HistoryRecorder recorder;
    public final Availability availability = new Availability(RunPlan.PARTITIONS);
    private final KeySpace keys = new KeySpace();
    private final Set<String> probeKeys = ConcurrentHashMap.newKeySet();
    private final AtomicLong values = new AtomicLong();
    private final ClientThreads threads = new ClientThreads(Thread.ofVirtual());
    private volatile List<String> probed = RunPlan.WORKERS;

    /** Starts the clients. The seed determines their operations, but not the timing. */
    public ClientWorkload(KvClient kv, HistoryRecorder recorder, long seed, int clients) {
        this.kv = kv;
        this.recorder = recorder;
        SplittableRandom seeds = new SplittableRandom(seed);
        for (int client = 0; client < clients; client++) {
            int number = client;
            SplittableRandom random = seeds.split();
            threads.start(() -> runClient(number, random));
        }
        for (int partition = 0; partition < RunPlan.PARTITIONS; partition++) {
            int number = partition;
            threads.start(() -> probe(clients + number, number));
        }
    }

    private void runClient(int client, SplittableRandom random) {
        while (!threads.isStopped()) {
            KeySpace.ActiveKey activeKey = keys.pick(random);
            Call call = next(random, activeKey);
            Operation operation = call(client, workers(random, call), activeKey.key(), call);
            keys.onCompleted(activeKey, operation.result());
            activeKey.observe(operation);
            long pauseMillis = random.nextLong(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
            // Clients back off after a failure, so that they do not starve restarting nodes of CPU.
            Pause.millis(operation.isCompleted() ? pauseMillis : pauseMillis * BACKOFF_FACTOR);
        }
    }

    /** Some writes are idempotent and are retried on the next workers if their outcome is unknown. */
    private static List<String> workers(SplittableRandom random, Call call) {
        int first = random.nextInt(RunPlan.WORKERS.size());
        boolean idempotent = !(call instanceof Call.Read) && random.nextInt(100) < IDEMPOTENT_PERCENT;
        return IntStream.range(first, first + (idempotent ? MAX_ATTEMPTS : 1))
                .mapToObj(index -> RunPlan.WORKERS.get(index % RunPlan.WORKERS.size()))
                .toList();
    }

    private Call next(SplittableRandom random, KeySpace.ActiveKey activeKey) {
        int share = random.nextInt(100);
        if (activeKey.isCounter()) {
            return share < 30 ? new Call.Read() : new Call.Add(random.nextLong(-3, 10));
        }
        if (share >= 70) {
            Version expected = activeKey.lastSeen();
            return share < 95 ? new Call.PutIf(expected, value()) : new Call.DeleteIf(expected);
        }
        if (share < 45) {
            return new Call.Read();
        }
        return share < 90 ? new Call.Put(value()) : new Call.Delete();
    }

    private String value() {
        return "v" + values.incrementAndGet();
    }

    private Operation call(int client, List<String> workers, String key, Call call) {
        Operation operation = recorder.record("client-" + client, key, call, () -> kv.call(workers, key, call));
        availability.add(RunPlan.partitionOf(key), operation);
        return operation;
    }

    private void probe(int client, int partition) {
        String tag = tagOf(partition);
        int turn = partition;
        for (int generation = 0; !threads.isStopped(); generation++) {
            String key = "{" + tag + "}probe/" + generation;
            probeKeys.add(key);
            int unknown = 0;
            for (int i = 0; i < WRITES_PER_PROBE_KEY && unknown < UNKNOWN_PER_PROBE_KEY && !threads.isStopped(); i++) {
                Operation operation = call(client, List.of(probeTarget(turn++)), key, new Call.Put(value()));
                unknown += operation.result() instanceof Result.Unknown ? 1 : 0;
                Pause.millis(operation.isCompleted() ? PROBE_PAUSE_MILLIS : PROBE_PAUSE_MILLIS * 2);
            }
        }
    }

    private String probeTarget(int turn) {
        List<String> workers = probed;
        return workers.get(Math.floorMod(turn, workers.size()));
    }

    private String tagOf(int partition) {
        for (int i = 0; i < 100 * RunPlan.PARTITIONS; i++) {
            if (RunPlan.partitionOf("{p" + i + "}") == partition) {
                return "p" + i;
            }
        }
        throw new IllegalStateException("no tag for partition " + partition);
    }

    /** Makes the probes avoid these workers, as a real client would avoid an unresponsive worker. */
    public void avoid(Set<String> affected) {
        List<String> others = RunPlan.WORKERS.stream()
                .filter(worker -> !affected.contains(worker))
                .toList();
        probed = others.isEmpty() ? RunPlan.WORKERS : others;
    }

    /** Returns every key that was used. */
    public List<String> allKeys() {
        Set<String> all = keys.all();
        all.addAll(probeKeys);
        return List.copyOf(all);
    }

    /** Stops the clients and waits for their operations in flight. */
    @Override
    public void close() {
        threads.close();
    }
}
