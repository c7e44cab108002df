package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.torture.cluster.SecureRun;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A minimal Redis client, limited to single-line strings. */
final class RedisConnection implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

    private final Socket socket;
    private final BufferedReader replies;

    private RedisConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /** Connects to a worker, authenticates if the run is secure, and selects the database. */
    static RedisConnection open(TorturedCluster cluster, String worker, int database, Duration timeout)
            throws IOException {
        Optional<SecureRun> secure = cluster.secure();
        Socket socket =
                secure.isPresent() ? secure.get().tls().getSocketFactory().createSocket() : new Socket();
        try {
            InetSocketAddress address = cluster.redisAddress(worker);
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
            socket.setSoTimeout((int) timeout.toMillis());
            RedisConnection connection = new RedisConnection(socket);
            if (secure.isPresent()) {
                // While security is off this fails, and is not needed.
                connection.send(1, "AUTH", SecureRun.USER, SecureRun.PASSWORD);
                String _ = connection.read();
            }
            connection.send(1, "SELECT", Integer.toString(database));
            String selected = connection.read();
            if (!selected.equals("+OK")) {
                throw new IOException("SELECT returned " + selected);
            }
            return connection;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a command with ASCII arguments several times, as one pipeline. */
    void send(int times, String... arguments) throws IOException {
        StringBuilder command = new StringBuilder("*" + arguments.length + "\r\n");
        for (String argument : arguments) {
            command.append('$')
                    .append(argument.length())
                    .append("\r\n")
                    .append(argument)
                    .append("\r\n");
        }
        socket.getOutputStream().write(command.toString().repeat(times).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the next reply: the content of a bulk string, an array as a list prints it, or else the line itself. */
    String read() throws IOException {
        String line = readLine();
        if (line.startsWith("*")) {
            List<String> items = new ArrayList<>();
            for (int left = Integer.parseInt(line.substring(1)); left > 0; left--) {
                items.add(read());
            }
            return items.toString();
        }
        return line.startsWith("$") && !line.equals("$-1") ? readLine() : line;
    }

    private String readLine() throws IOException {
        String line = replies.readLine();
        if (line == null) {
            throw new EOFException("the worker closed the connection");
        }
        return line;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
