package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.ControllerView;
import io.quorate.benchmarks.load.CodecFactory;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.cli.Main;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A controller and workers, as {@code quorate up} starts them. */
public final class QuorateStore implements Store {

    /** Thousands of partitions take a while to start. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);

    /** The offset from a worker's HTTP port to its Redis port. */
    private static final int REDIS_OFFSET = -1_000;

    private static final int PEER_OFFSET = 1_000;

    private final Workspace workspace;
    private final int workers;
    private final List<String> flags;
    private final int port;
    private final Path data;
    private final LoadGenerator generator;
    private final ControllerView view;
    private ChildProcess process;
    private long startupNanos;

    /**
     * Starts a cluster and waits until it is ready.
     *
     * @param workers 1 to 18
     * @param flags additional flags for {@code quorate up}
     */
    public QuorateStore(Workspace workspace, int workers, String... flags) {
        this.workspace = workspace;
        this.workers = workers;
        this.flags = List.of(flags);
        this.port = workspace.ports().take(workers + 1, REDIS_OFFSET, PEER_OFFSET);
        this.data = workspace.directory().resolve("data-" + port);
        this.generator = LoadGenerator.over(some(IntStream.rangeClosed(1, workers)), redis(), workspace.keys());
        this.view = new ControllerView(controller());
        this.process = start();
    }

    private ChildProcess start() {
        long startNanos = System.nanoTime();
        ChildProcess started = workspace.start("quorate", command());
        started.await(READY_TIMEOUT, () -> started.output().contains("\"event\":\"ready\""));
        startupNanos = System.nanoTime() - startNanos;
        return started;
    }

    /** Shuts the cluster down gracefully, restarts it with its data, and waits until it is ready. */
    public void restart() {
        process.close();
        process = start();
    }

    /** Returns the time from the last start until every key was served. */
    public double startSeconds() {
        return startupNanos / 1e9;
    }

    /** Returns the cluster directory, which has one subdirectory per node. */
    public Path data() {
        return data;
    }

    /** Returns the controller's HTTP address. */
    private String controller() {
        return "http://127.0.0.1:" + port;
    }

    public ControllerView view() {
        return view;
    }

    /** Returns a worker's HTTP address. */
    public String worker(int number) {
        return "http://127.0.0.1:" + (port + number);
    }

    /** Returns a worker's Redis address. */
    @Override
    public InetSocketAddress address(int worker) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port + worker + REDIS_OFFSET);
    }

    /** Returns the number of workers, which are numbered from 1. */
    public int workers() {
        return workers;
    }

    private List<String> command() {
        Stream<String> baseCommand = Stream.of(
                script().toString(), "up", "--workers=" + workers, "--port=" + port, "--data=" + data, "--output=json");
        return Stream.concat(baseCommand, flags.stream()).toList();
    }

    /** Returns the launcher of the distribution on this program's class path. */
    static Path script() {
        try {
            Path jar = Path.of(Main.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Path script = jar.resolveSibling("../bin/quorate").normalize();
            if (Files.isExecutable(script)) {
                return script;
            }
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
        throw new IllegalStateException("The distribution was not found. Run this program with './quorate bench'.");
    }

    private CodecFactory redis() {
        return slots -> new RedisCodec(workspace.content(), Wait.NOTHING);
    }

    private Routing some(IntStream numbers) {
        return Routing.local(numbers.map(worker -> port + worker + REDIS_OFFSET));
    }

    /**
     * Returns a generator that connects only to the first {@code count} workers. All generators share the acknowledged
     * writes.
     */
    public LoadGenerator viaFirstWorkers(int count) {
        return generator.withRouting(some(IntStream.rangeClosed(1, count)), redis());
    }

    /** Returns a generator that connects to the workers that currently respond. */
    public LoadGenerator throughLiveWorkers() {
        IntStream live = IntStream.rangeClosed(1, workers)
                .filter(worker ->
                        RedisStore.probe(port + worker + REDIS_OFFSET, "PING").startsWith("+"));
        return generator.withRouting(some(live), redis());
    }

    @Override
    public LoadGenerator generator() {
        return generator;
    }

    @Override
    public List<ProcessHandle> processes() {
        return process.processes();
    }

    @Override
    public String version() {
        return commit();
    }

    static String commit() {
        return "Quorate " + System.getenv().getOrDefault("QUORATE_COMMIT", "(unknown commit)");
    }

    @Override
    public void close() {
        view.close();
        process.close();
    }
}
