package io.quorate.node.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;

/** Starts {@code redis-server} at the end of the AOT training run, so that the cache covers the startup of a node. */
public final class NodeTraining {
    /** Within the ports that the training cluster has to itself. */
    private static final int PORT_OFFSET = 10;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String REPLIES = "+OK\r\n+OK\r\n";

    private NodeTraining() {}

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
            "--dir", directory.toString(),
            "--requirepass", password
        };
        Thread node = Thread.ofPlatform().daemon().start(() -> redisServer.accept(arguments));
        return Signals.await(() -> !node.isAlive() || writes(redisPort, password), TIMEOUT) && node.isAlive();
    }

    private static boolean writes(int port, String password) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            String commands = "AUTH " + password + "\r\nSET key value\r\n";
            socket.getOutputStream().write(commands.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(REPLIES.length()), StandardCharsets.US_ASCII)
                    .equals(REPLIES);
        } catch (IOException notYet) {
            return false;
        }
    }
}
