package io.quorate.acceptance.cluster;

import io.quorate.acceptance.harness.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;

/** A process of {@code quorate serve} or {@code quorate redis-server}, which can be killed and started again. */
public final class ServedNode implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final int REDIS_OFFSET = 8_000 - 6_379;
    private static final int REDIS_TIMEOUT_MILLIS = 30_000;

    private final int port;
    private final Path directory;
    private final List<String> arguments;
    private final Map<String, String> environment;
    private String program;
    private ChildProcess process;

    /** Starts any command line. The port and the directory must be those that it uses. */
    public ServedNode(int port, Path directory, List<String> arguments) {
        this("quorate", port, directory, arguments, Map.of());
    }

    private ServedNode(
            String program, int port, Path directory, List<String> arguments, Map<String, String> environment) {
        this.program = program;
        this.environment = environment;
        this.port = port;
        this.directory = directory;
        this.arguments = List.copyOf(arguments);
        this.process = launch();
    }

    /** Starts {@code quorate serve} on free ports and a new directory, without waiting for it. */
    public static ServedNode serve(String... flags) {
        return serve(Map.of(), flags);
    }

    public static ServedNode serve(Map<String, String> environment, String... flags) {
        return serve("quorate", environment, flags);
    }

    /** Runs another distribution. */
    public static ServedNode serve(Path dist, String... flags) {
        return serve(launcher(dist), Map.of(), flags);
    }

    private static String launcher(Path dist) {
        return dist.resolve("bin/quorate").toAbsolutePath().toString();
    }

    private static ServedNode serve(String program, Map<String, String> environment, String[] flags) {
        int port = PortBlock.free();
        Path directory = Quorate.freshDirectory("serve");
        List<String> arguments = new ArrayList<>(List.of("serve", "--port=" + port, "--data-dir=" + directory));
        arguments.addAll(List.of(flags));
        return new ServedNode(program, port, directory, arguments, environment);
    }

    private ChildProcess launch() {
        return Quorate.start(program, Quorate.freshDirectory("output").resolve("log.txt"), environment, arguments);
    }

    public ServedNode awaitReady() {
        process.await(READY_TIMEOUT, () -> output().lines().anyMatch("ready"::equals));
        return this;
    }

    /** Starts the same command again, without waiting for it. */
    public ServedNode restart() {
        close();
        process = launch();
        return this;
    }

    /** Like {@link #restart()}, with this distribution from now on. */
    public ServedNode restart(Path dist) {
        program = launcher(dist);
        return restart();
    }

    public void kill() {
        process.process().destroyForcibly();
        process.awaitExit(READY_TIMEOUT);
    }

    public ChildProcess process() {
        return process;
    }

    /** The output since the last start. */
    public String output() {
        return process.output();
    }

    public Path directory() {
        return directory;
    }

    public int port() {
        return port;
    }

    public int redisPort() {
        return port - REDIS_OFFSET;
    }

    /** The URL of the controller, as for {@code --join}. */
    public String address() {
        return "http://127.0.0.1:" + port;
    }

    public Jedis redis() {
        return new Jedis("127.0.0.1", redisPort(), REDIS_TIMEOUT_MILLIS);
    }

    /** Shuts the node down gracefully. */
    @Override
    public void close() {
        process.close();
    }
}
