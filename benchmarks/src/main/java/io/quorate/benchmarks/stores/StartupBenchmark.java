package io.quorate.benchmarks.stores;

import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures how long one process takes to start and to stop, and how much memory it needs while it is idle. */
public final class StartupBenchmark {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(20);
    private static final Duration LOAD_POLL_INTERVAL = Duration.ofMillis(50);
    private static final String PASSWORD = "a password of the benchmark";
    private static final double MEBI = 1 << 20;

    /** The offset from the first port of {@code quorate up} to its worker's Redis port. */
    private static final int UP_REDIS_OFFSET = -999;

    /** A way to run one worker. */
    public enum Subject {
        SERVE("serve"),
        REDIS_SERVER("redis-server --requirepass"),
        UP("up --workers 1");

        private final String title;

        Subject(String title) {
            this.title = title;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /**
     * One run of a process.
     *
     * @param writeMillis from its launch until it has acknowledged a write
     * @param cpuMillis its CPU time until then
     * @param rssMebibytes its resident set after the idle period
     * @param anonymousMebibytes the same without the pages of files, which the kernel can reclaim
     */
    public record Run(
            double writeMillis, double cpuMillis, double rssMebibytes, double anonymousMebibytes, double stopMillis) {}

    private final Workspace workspace;
    private final Subject subject;
    private final List<String> command = new ArrayList<>();
    private final int redisPort;

    /**
     * Chooses ports and an empty data directory.
     *
     * @param launcher that of another build, if any
     */
    public StartupBenchmark(Workspace workspace, Subject subject, Optional<Path> launcher) {
        this.workspace = workspace;
        this.subject = subject;
        int port = subject == Subject.UP
                ? workspace.ports().take(2, UP_REDIS_OFFSET, -UP_REDIS_OFFSET + 1)
                : ServeStore.takePorts(workspace);
        this.redisPort = port + (subject == Subject.UP ? UP_REDIS_OFFSET : ServeStore.REDIS_OFFSET);
        // Redis's dir must exist.
        String data = (subject == Subject.REDIS_SERVER
                        ? workspace.directory()
                        : workspace.directory().resolve("data-" + port))
                .toString();
        command.add(launcher.orElseGet(QuorateStore::script).toString());
        command.addAll(
                switch (subject) {
                    case SERVE -> List.of("serve", "--port=" + port, "--data-dir=" + data);
                    case REDIS_SERVER ->
                        List.of("redis-server", "--port", "" + redisPort, "--dir", data, "--requirepass", PASSWORD);
                    case UP ->
                        List.of(
                                "up",
                                "--workers=1",
                                "--replicas=1",
                                "--write-quorum=1",
                                "--port=" + port,
                                "--data=" + data);
                });
    }

    /** Starts the process, leaves it idle, and shuts it down. A further call is a restart with the same data. */
    public Run run(Duration idle) {
        long startNanos = System.nanoTime();
        try (ChildProcess process = workspace.start("quorate", command)) {
            process.await(TIMEOUT, POLL_INTERVAL, this::writes);
            double writeMillis = millisSince(startNanos);
            long pid = process.process().pid();
            double cpuMillis = ProcessStats.cpuMicros(pid) / 1e3;
            Pause.millis(idle.toMillis());
            double rss = ProcessStats.mappedBytes(pid, "Rss") / MEBI;
            double anonymous = ProcessStats.mappedBytes(pid, "Anonymous") / MEBI;
            long stopNanos = System.nanoTime();
            process.process().destroy();
            process.awaitSuccess(TIMEOUT);
            return new Run(writeMillis, cpuMillis, rss, anonymous, millisSince(stopNanos));
        }
    }

    /**
     * Lets Valkey save so many small strings, and returns the seconds from the launch until it, and then a node, serves them.
     */
    public static List<Double> takeOver(Workspace workspace, int keys, boolean hasTtls) {
        int port = ServeStore.takePorts(workspace) + ServeStore.REDIS_OFFSET;
        List<String> flags =
                List.of("--port", "" + port, "--bind", "127.0.0.1", "--dir", "" + workspace.directory(), "--save", "");
        List<String> valkey = List.of(RedisStore.program().path().toString());
        List<Double> seconds = new ArrayList<>();
        for (List<String> program :
                List.of(valkey, valkey, List.of(QuorateStore.script().toString(), "redis-server"))) {
            long startNanos = System.nanoTime();
            try (ChildProcess server = workspace.start(
                    "server", Stream.concat(program.stream(), flags.stream()).toList())) {
                server.await(
                        LOAD_TIMEOUT,
                        LOAD_POLL_INTERVAL,
                        () -> RedisStore.probe(port, "PING").equals("+PONG"));
                seconds.add(millisSince(startNanos) / 1e3);
                if (seconds.size() == 1) {
                    fill(port, keys, hasTtls);
                }
                server.await(
                        LOAD_TIMEOUT,
                        LOAD_POLL_INTERVAL,
                        () -> RedisStore.probe(port, "DBSIZE").equals(":" + keys));
                server.process().destroyForcibly().onExit().join();
            }
        }
        return seconds.subList(1, seconds.size());
    }

    private static void fill(int port, int keys, boolean hasTtls) {
        String script =
                "for i = 1, ARGV[1] do redis.call('SET', 'key:' .. i, 'value:' .. i%s) end return redis.status_reply('OK')"
                        .formatted(hasTtls ? ", 'EX', 86400 + i * 7919 % 86400" : "");
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (RedisConnection connection = new RedisConnection(new Socket(), address, LOAD_TIMEOUT)) {
            connection.call("EVAL", script, "0", "" + keys);
            connection.call("SAVE");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private boolean writes() {
        try (RedisConnection connection = new RedisConnection(redisPort)) {
            return (subject != Subject.REDIS_SERVER
                            || connection.call("AUTH", PASSWORD).equals("+OK"))
                    && connection.call("SET", "key", "value").equals("+OK");
        } catch (IOException notYet) {
            return false;
        }
    }

    private static double millisSince(long nanos) {
        return (double) (System.nanoTime() - nanos) / TimeUnit.MILLISECONDS.toNanos(1);
    }
}
