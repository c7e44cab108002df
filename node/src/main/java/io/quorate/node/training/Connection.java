package io.quorate.node.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Reply;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;

/** A RESP2 client that skips replies. Decoding them would add the same time to both stores, and flatter the slower one. */
public final class Connection implements Data.Server<IOException>, AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;

    /** Longer than a worker retries a command. */
    private static final int TIMEOUT_MILLIS = 60_000;

    /** A reply was an error. The connection can still be used. */
    public static final class ErrorReply extends IOException {
        private static final long serialVersionUID = 1;

        ErrorReply(String message) {
            super(message);
        }
    }

    private final Socket socket = new Socket();
    private final byte[] skipped = new byte[BUFFER_BYTES];
    private final RespReader in;

    Connection(InetSocketAddress address) throws IOException {
        socket.connect(address, TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        in = new RespReader(socket.getInputStream());
    }

    static byte[] encode(List<List<String>> commands) {
        StringBuilder text = new StringBuilder();
        for (List<String> command : commands) {
            text.append('*').append(command.size()).append("\r\n");
            for (String word : command) {
                text.append('$')
                        .append(word.length())
                        .append("\r\n")
                        .append(word)
                        .append("\r\n");
            }
        }
        return text.toString().getBytes(ISO_8859_1);
    }

    @Override
    public void run(List<List<String>> commands) throws IOException {
        exchange(encode(commands), commands.size());
    }

    /** Sends the bytes, and waits for so many replies. */
    void exchange(byte[] request, int replies) throws IOException {
        socket.getOutputStream().write(request);
        String error = null;
        for (long left = replies; left > 0; left--) {
            switch (in.next()) {
                case '*' -> left += Math.max(0, in.number());
                case '$' -> skipBulk(in.number());
                case '-' -> error = Objects.requireNonNullElse(error, in.line());
                case ':' -> in.number();
                default -> in.line();
            }
        }
        if (error != null) {
            throw new ErrorReply(error);
        }
    }

    @Override
    public String bulk(List<String> command) throws IOException {
        socket.getOutputStream().write(encode(List.of(command)));
        Reply reply = in.reply();
        if (!(reply instanceof Reply.Bulk(Bytes value))) {
            throw new ErrorReply(Resp.text(reply));
        }
        return new String(value.toArray(), ISO_8859_1);
    }

    private void skipBulk(long bytes) throws IOException {
        for (long left = bytes < 0 ? 0 : bytes + 2; left > 0; ) {
            left -= in.read(skipped, 0, (int) Math.min(left, skipped.length));
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
