package io.quorate.benchmarks;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** An in-process store with a minimal Redis protocol and configurable faults. */
public final class LoopbackStore implements AutoCloseable {
    private static final String DEFAULT_OPTIONS = "";

    private final Map<String, String> values = new ConcurrentHashMap<>();
    private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();
    private final AtomicInteger commands = new AtomicInteger();
    private final ServerSocket server;
    private final String forgotten;
    private final int lastCommand;

    private LoopbackStore(String forgotten, int lastCommand) throws IOException {
        this.forgotten = forgotten;
        this.lastCommand = lastCommand;
        this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** A store that keeps what it acknowledges. */
    public static LoopbackStore honest() throws IOException {
        return new LoopbackStore(DEFAULT_OPTIONS, Integer.MAX_VALUE);
    }

    /** A store that acknowledges but drops the writes to one key. */
    public static LoopbackStore forgetting(String key) throws IOException {
        return new LoopbackStore(key, Integer.MAX_VALUE);
    }

    /** A store that closes its connections after the given number of commands. */
    public static LoopbackStore endingAfter(int commands) throws IOException {
        return new LoopbackStore(DEFAULT_OPTIONS, commands);
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    public int commands() {
        return commands.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = server.accept();
                connections.add(connection);
                Thread.ofVirtual().start(() -> serve(connection));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            InputStream in = new BufferedInputStream(connection.getInputStream());
            OutputStream out = connection.getOutputStream();
            List<String> words = command(in);
            while (!words.isEmpty() && commands.incrementAndGet() <= lastCommand) {
                out.write(response(words).getBytes(StandardCharsets.US_ASCII));
                words = command(in);
            }
        } catch (IOException gone) {
            // The client has disconnected.
        }
    }

    private String response(List<String> words) {
        if (!List.of("SET", "GET").contains(words.getFirst())) {
            return "+OK\r\n";
        }
        String key = words.get(1);
        if (words.getFirst().equals("SET")) {
            if (!key.equals(forgotten)) {
                values.put(key, words.get(2));
            }
            return "+OK\r\n";
        }
        @Nullable String value = values.get(key);
        return value == null ? "$-1\r\n" : "$" + value.length() + "\r\n" + value + "\r\n";
    }

    private static List<String> command(InputStream in) throws IOException {
        String count = line(in);
        List<String> words = new ArrayList<>();
        for (int i = 0; !count.isEmpty() && i < Integer.parseInt(count.substring(1)); i++) {
            line(in);
            words.add(line(in));
        }
        return words;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int read = in.read(); read >= 0 && read != '\n'; read = in.read()) {
            line.append((char) read);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
