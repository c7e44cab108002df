package io.quorate.node.cluster;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Closing;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The loopback port on which {@code up} accepts stop, start and down requests. A connection carries one JSON line in
 * each direction; a request with the wrong token gets no response.
 */
final class ControlPort implements AutoCloseable {
    private static final int MAX_LINE_CHARS = 4_096;
    private static final int READ_MILLIS = 5_000;
    private static final int BACKLOG = 16;
    private static final int TOKEN_BYTES = 32;

    record Request(String token, String action, String id) {}

    record Response(boolean done, String line) {}

    @FunctionalInterface
    interface Handler {
        /** Performs the action and returns a line for the user. */
        String handle(String action, String id) throws CommandFailedException;
    }

    private final ServerSocket server;
    final String token;
    private final Handler handler;

    /** Opens the port, with a new token. */
    ControlPort(Handler handler) throws IOException {
        byte[] secret = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(secret);
        this.token = HexFormat.of().formatHex(secret);
        this.handler = handler;
        this.server = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().name("control-port").start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                Thread.ofVirtual().name("control").start(() -> serve(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    void serve(Socket socket) {
        try (socket) {
            socket.setSoTimeout(READ_MILLIS);
            JsonNode request = JsonMapper.shared().readTree(readLine(socket));
            boolean authenticated = MessageDigest.isEqual(
                    request.path("token").asString("").getBytes(StandardCharsets.UTF_8),
                    token.getBytes(StandardCharsets.UTF_8));
            if (authenticated) {
                write(socket, respond(request));
            }
        } catch (IOException | JacksonException unreadable) {
            org.slf4j.LoggerFactory.getLogger(ControlPort.class).debug("Could not read a control request", unreadable);
        }
    }

    private Response respond(JsonNode request) {
        try {
            return new Response(
                    true,
                    handler.handle(
                            request.path("action").asString(""),
                            request.path("id").asString("")));
        } catch (CommandFailedException rejected) {
            return new Response(false, String.valueOf(rejected.getMessage()));
        }
    }

    private static void write(Socket socket, Object message) throws IOException {
        String line = JsonMapper.shared().writeValueAsString(message) + "\n";
        socket.getOutputStream().write(line.getBytes(StandardCharsets.UTF_8));
    }

    private static String readLine(Socket socket) throws IOException {
        Reader reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        StringBuilder line = new StringBuilder();
        int next = reader.read();
        while (next >= 0 && next != '\n' && line.length() < MAX_LINE_CHARS) {
            line.append((char) next);
            next = reader.read();
        }
        return line.toString();
    }

    /** Sends a request to the running {@code up} and returns the line of its response. */
    static String call(ControlFile control, String action, String id, int timeoutMillis) throws CommandFailedException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), control.port())) {
            socket.setSoTimeout(timeoutMillis);
            write(socket, new Request(control.token(), action, id));
            String line = readLine(socket);
            if (line.isEmpty()) {
                throw new IOException("connection closed");
            }
            Response response = JsonMapper.shared().readValue(line, Response.class);
            if (!response.done()) {
                throw new CommandFailedException(response.line());
            }
            return response.line();
        } catch (IOException | JacksonException e) {
            throw new CommandFailedException("'quorate up' (process "
                    + control.process().pid() + ") is not responding (" + e.getMessage() + "). Try again.");
        }
    }

    @Override
    public void close() {
        Closing.quietly(server);
    }
}
