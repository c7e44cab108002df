package io.quorate.benchmarks.peers;

import io.quorate.benchmarks.load.Generator;
import io.quorate.benchmarks.load.LeaderMap;
import io.quorate.benchmarks.load.Spread;
import io.quorate.benchmarks.load.WireKind;
import io.quorate.benchmarks.wire.HttpWire;
import io.quorate.benchmarks.wire.RedisWire;
import io.quorate.benchmarks.wire.Wait;
import io.quorate.cli.Main;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A controller and workers, as {@code quorate up} starts them. */
public final class QuorateStore implements Store {
    /** The JVM's own limits for what is compiled into one method. */
    private static final String JVM_DEFAULTS = "-XX:MaxInlineLevel=15 -XX:InlineSmallCode=2500 -XX:FreqInlineSize=325 ";

    /** Thousands of partitions take a while to start. */
    private static final Duration READY_LIMIT = Duration.ofMinutes(5);

    private static final int MAX_WORKERS = 18;

    /** From a worker's HTTP port to its port for Redis clients. */
    private static final int REDIS_OFFSET = -1_000;

    private static final int PEER_OFFSET = 1_000;

    private final Workspace workspace;
    private final int workers;
    private final StoreKind kind;
    private final List<String> flags;
    private final int port;
    private final Path data;
    private final Generator generator;
    private ServerProcess process;
    private long startNanos;

    /**
     * Starts a cluster that is ready on return.
     *
     * @param workers 1 to 18
     * @param kind one of Quorate; each process has the JVM's options of this process's environment, too
     * @param flags further ones of {@code quorate up}
     */
    public QuorateStore(Workspace workspace, int workers, StoreKind kind, String... flags) {
        if (workers < 1 || workers > MAX_WORKERS) {
            throw new IllegalStateException("A cluster has 1 to " + MAX_WORKERS + " workers here.");
        }
        this.workspace = workspace;
        this.workers = workers;
        this.kind = kind;
        this.flags = List.of(flags);
        this.port = workspace.ports().take(workers + 1, REDIS_OFFSET, PEER_OFFSET);
        this.data = workspace.folder().resolve("data-" + port);
        this.generator = Generator.over(any(REDIS_OFFSET), redis(), workspace.keys());
        this.process = start();
    }

    private ServerProcess start() {
        long beginNanos = System.nanoTime();
        ServerProcess started = workspace.start("quorate", command());
        started.await(READY_LIMIT, () -> started.output().contains("\"event\":\"ready\""));
        startNanos = System.nanoTime() - beginNanos;
        return started;
    }

    /** Stops all of it in order and starts it again with its data; it is ready on return. */
    public void restart() {
        process.close();
        process = start();
    }

    /** Runs a verb of {@code quorate} on the cluster, and waits until it has succeeded. */
    public void run(Duration limit, String... words) {
        List<String> command = new ArrayList<>(List.of(script().toString()));
        command.addAll(List.of(words));
        command.add("--controller=" + controller());
        workspace.start(words[0], command).awaitSuccess(limit);
    }

    /** How long its last start took until it served every key. */
    public Duration startTime() {
        return Duration.ofNanos(startNanos);
    }

    /** The folder of the cluster, with one for each part in it. */
    public Path data() {
        return data;
    }

    /** Where its controller is reached over HTTP. */
    public String controller() {
        return http(0);
    }

    /** Where a worker is reached over HTTP. */
    public String worker(int number) {
        return http(number);
    }

    private String http(int part) {
        return "http://127.0.0.1:" + (port + part);
    }

    /** How many workers it was started with; their numbers begin with 1. */
    public int workers() {
        return workers;
    }

    private List<String> command() {
        Stream<String> own = Stream.of(
                "env",
                "QUORATE_JAVA_OPTS=" + (kind == StoreKind.TUNED ? JVM_DEFAULTS : "")
                        + System.getenv().getOrDefault("QUORATE_JAVA_OPTS", ""),
                script().toString(),
                "up",
                "--workers=" + workers,
                "--port=" + port,
                "--data=" + data,
                "--output=json");
        Stream<String> form = kind == StoreKind.QUORATE ? Stream.of() : Stream.of("--processes");
        return Stream.of(own, form, flags.stream()).flatMap(Function.identity()).toList();
    }

    /** The command of the distribution, whose jars this program uses. */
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
        throw new IllegalStateException("The distribution is not there: start this with './quorate bench'.");
    }

    private WireKind redis() {
        return places -> new RedisWire(workspace.content(), Wait.NOTHING);
    }

    private Spread any(int portOffset) {
        return some(IntStream.rangeClosed(1, workers), portOffset);
    }

    private Spread some(IntStream numbers, int portOffset) {
        return Spread.any(numbers.mapToObj(
                        worker -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port + worker + portOffset))
                .toList());
    }

    /** Connects to the first workers alone, whoever leads; remembers in the same place as all others. */
    public Generator throughFirst(int count) {
        return generator.asking(some(IntStream.rangeClosed(1, count), REDIS_OFFSET), redis());
    }

    /** Connects to another cluster, and expects there what was written to this one. */
    public Generator through(QuorateStore other) {
        return generator.asking(other.any(REDIS_OFFSET), redis());
    }

    /** Connects to the workers that answer now. */
    public Generator throughLiving() {
        IntStream living = IntStream.rangeClosed(1, workers)
                .filter(worker ->
                        Probe.redis(port + worker + REDIS_OFFSET, "PING").startsWith("+"));
        return generator.asking(some(living, REDIS_OFFSET), redis());
    }

    @Override
    public Generator generator(Subject subject) {
        return switch (subject) {
            case LEADER -> generator.asking(LeaderMap.spread(controller(), REDIS_OFFSET, workspace.keys()), redis());
            case HTTP -> generator.asking(any(0), places -> new HttpWire(workspace.content()));
            case QUORATE, PROCESSES, TUNED, ETCD, REDIS -> generator;
        };
    }

    @Override
    public List<ProcessHandle> processes() {
        return process.processes();
    }

    @Override
    public String version() {
        return "Quorate " + System.getenv().getOrDefault("QUORATE_COMMIT", "of an unknown commit");
    }

    @Override
    public void close() {
        process.close();
    }
}
