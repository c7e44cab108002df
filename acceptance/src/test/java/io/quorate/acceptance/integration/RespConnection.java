package io.quorate.acceptance.integration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A Redis connection that returns replies exactly as they were sent, with one character for each byte. */
final class RespConnection implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 40_000;

    private final Socket socket;
    private final InputStream in;

    RespConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends a space-separated command, and returns its reply. */
    String call(String line) throws IOException {
        return pipeline(List.of(List.of(line.split(" ")))).getFirst();
    }

    /** Sends the commands together, and returns one reply for each. */
    List<String> pipeline(List<List<String>> commands) throws IOException {
        StringBuilder request = new StringBuilder();
        for (List<String> command : commands) {
            request.append("*" + command.size() + "\r\n");
            command.forEach(word -> request.append("$" + word.length() + "\r\n" + word + "\r\n"));
        }
        socket.getOutputStream().write(request.toString().getBytes(ISO_8859_1));
        List<String> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(read());
        }
        return replies;
    }

    String read() throws IOException {
        StringBuilder reply = new StringBuilder();
        for (long pending = 1; pending > 0; pending--) {
            String line = line();
            reply.append(line);
            char type = line.charAt(0);
            int count = "$=*~>%".indexOf(type) < 0
                    ? -1
                    : Integer.parseInt(line.substring(1).strip());
            if (count >= 0 && (type == '$' || type == '=')) {
                reply.append(new String(in.readNBytes(count + 2), ISO_8859_1));
            } else if (count >= 0) {
                pending += type == '%' ? 2L * count : count;
            }
        }
        return reply.toString();
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = 0; next != '\n'; ) {
            next = in.read();
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            }
            line.append((char) next);
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
