package io.quorate.node.training;

import io.quorate.platform.threads.Pause;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.command.CommandTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * The second half of the AOT training run. It starts a relaxed {@code redis-server} and sends it every command, so that the
 * cache covers the startup of a node and the first call of each.
 */
public final class NodeTraining {
    /** Within the ports that the training cluster has to itself. */
    private static final int PORT_OFFSET = 10;

    private static final int MAX_POLLS = 3_000;
    private static final long POLL_MILLIS = 20;

    private static final int WARM_UP_PASSES = 3;
    private static final int LARGE_SIZE = 5_000;

    /** A transaction that walks through the large data this often becomes a long request. */
    private static final int WALKS = 4;

    private static final int MAX_CALLS = 64;

    /** A batch has as many calls as would take this long one by one. */
    private static final long BATCH_NANOS = 20_000_000;

    private static final List<Shape> BATCHES = List.of(Shape.PIPELINE, Shape.TRANSACTION, Shape.SCRIPT);

    private final InetSocketAddress address;
    private final List<String> login;
    private long seed;

    private NodeTraining(int port, String password) {
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        login = List.of("AUTH", password);
    }

    /**
     * Returns whether the node has acknowledged a write. It shuts down when the process exits.
     *
     * @param redisServer runs that command with the given arguments
     */
    public static boolean run(int clusterPort, Path clusterDirectory, Consumer<String[]> redisServer) {
        Path directory = clusterDirectory.resolve("redis");
        if (!directory.toFile().mkdir()) {
            return false;
        }
        int httpPort = clusterPort + PORT_OFFSET;
        int redisPort = httpPort + 2;
        String password = UUID.randomUUID().toString();
        String[] arguments = {
            "--port", Integer.toString(redisPort),
            "--http-port", Integer.toString(httpPort),
            "--sentinel-port", Integer.toString(redisPort + 1),
            "--bind", "127.0.0.1",
            "--durability", "relaxed",
            "--dir", directory.toString(),
            "--requirepass", password
        };
        Thread node = Thread.ofPlatform().daemon().start(() -> redisServer.accept(arguments));
        // The node first listens for a cluster, which leaves time for this.
        WarmUp warmUp = new WarmUp();
        for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
            warmUp.pass();
        }
        NodeTraining training = new NodeTraining(redisPort, password);
        for (int polls = 0; !training.answers(List.of("SET", "key", "value")); polls++) {
            if (polls == MAX_POLLS || !node.isAlive() || !Pause.millis(POLL_MILLIS)) {
                return false;
            }
        }
        try {
            training.runSamples();
        } catch (IOException e) {
            // At idle priority, a call may time out. The cache is useful all the same.
            LoggerFactory.getLogger(NodeTraining.class).warn("The training run has skipped some commands", e);
        }
        training.runOmitted();
        return node.isAlive();
    }

    private void runSamples() throws IOException {
        try (SampleClient small = new SampleClient(address, login, 1, SampleClient.SMALL_SIZE);
                SampleClient large = new SampleClient(address, login, 2, LARGE_SIZE)) {
            for (Sample sample : Sample.all()) {
                try {
                    runSample(sample, small, large);
                } catch (Connection.ErrorReply expected) {
                    // Some calls succeed only once, such as the creation of an index.
                }
            }
        }
    }

    private void runSample(Sample sample, SampleClient small, SampleClient large) throws IOException {
        small.nanos(sample, Shape.ALONE, 1, ++seed);
        long startNanos = System.nanoTime();
        large.nanos(sample, sample.isWalk() ? Shape.TRANSACTION : Shape.ALONE, sample.isWalk() ? WALKS : 1, seed);
        int calls = (int) Math.min(MAX_CALLS, BATCH_NANOS / (System.nanoTime() - startNanos));
        Shape batch = BATCHES.get((int) (seed % BATCHES.size()));
        if (calls > 1) {
            large.nanos(sample, sample.allows(batch) ? batch : Shape.PIPELINE, calls, seed);
        }
    }

    /** Calls each command that has no sample, with as many arguments as its row of the table requires. */
    private void runOmitted() {
        List<String> omitted = Sample.omitted();
        for (CommandSpec<?> spec : CommandTable.all()) {
            if (omitted.contains(spec.name()) && !spec.name().equals("SHUTDOWN")) {
                List<String> call = new ArrayList<>(Collections.nCopies(Math.abs(spec.arity()), "1"));
                call.set(0, spec.name());
                answers(call);
            }
        }
    }

    /** Returns whether a call succeeds on a new connection. Another server on the port rejects the password, and gets no call. */
    private boolean answers(List<String> call) {
        try (Connection connection = new Connection(address)) {
            connection.run(List.of(login));
            connection.run(List.of(call));
            return true;
        } catch (IOException failed) {
            return false;
        }
    }
}
