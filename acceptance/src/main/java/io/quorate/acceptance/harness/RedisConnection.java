package io.quorate.acceptance.harness;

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

/** A minimal Redis client, limited to ASCII strings whose lines end in CRLF. */
public final class RedisConnection implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

    private final Socket socket;
    private final BufferedReader replies;

    /**
     * @param socket an unconnected socket, with or without TLS; closed if it cannot connect
     * @param timeout the limit for each reply
     */
    public RedisConnection(Socket socket, InetSocketAddress address, Duration timeout) throws IOException {
        this.socket = socket;
        try {
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
            socket.setSoTimeout((int) timeout.toMillis());
            socket.setTcpNoDelay(true);
            this.replies =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a command and {@linkplain #read reads} its reply. */
    public String call(String... arguments) throws IOException {
        send(1, arguments);
        return read();
    }

    /** Sends a command with ASCII arguments several times, as one pipeline. */
    public void send(int times, String... arguments) throws IOException {
        socket.getOutputStream().write(encode(arguments).repeat(times).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns a command with ASCII arguments in RESP. */
    public static String encode(String... arguments) {
        StringBuilder command = new StringBuilder("*" + arguments.length + "\r\n");
        for (String argument : arguments) {
            command.append('$')
                    .append(argument.length())
                    .append("\r\n")
                    .append(argument)
                    .append("\r\n");
        }
        return command.toString();
    }

    /** Returns the next reply: the content of a bulk string, an array as a list prints it, or else the line itself. */
    public String read() throws IOException {
        String line = readLine();
        if (line.startsWith("*")) {
            List<String> items = new ArrayList<>();
            for (int left = Integer.parseInt(line.substring(1)); left > 0; left--) {
                items.add(read());
            }
            return items.toString();
        }
        if (!line.startsWith("$") || line.equals("$-1")) {
            return line;
        }
        StringBuilder text = new StringBuilder(readLine());
        while (text.length() < Integer.parseInt(line.substring(1))) {
            text.append("\r\n").append(readLine());
        }
        return text.toString();
    }

    private String readLine() throws IOException {
        String line = replies.readLine();
        if (line == null) {
            throw new EOFException("the server closed the connection");
        }
        return line;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
