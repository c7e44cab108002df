package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.harness.Tasks;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** Sends each burst over a new connection. */
final class FuzzConnection {
    /** A replica comparison ({@code /pull}) that is superseded by another responds only after 20 s. */
    private static final int RESPONSE_TIMEOUT_MILLIS = 30_000;

    private static final int IDLE_TIMEOUT_MILLIS = 40;

    /** An unbounded watch is abandoned after this time. */
    private static final long MAX_WATCH_NANOS = 2_000_000_000L;

    private static final int BUFFER_BYTES = 16_384;

    private FuzzConnection() {}

    /** @throws IOException if the connection cannot be established */
    static Received send(Burst burst, int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            // Close with a reset to avoid TIME_WAIT.
            socket.setSoLinger(true, 0);
            socket.setTcpNoDelay(true);
            if (burst.kind() == RequestKind.CUT) {
                write(socket, burst);
                return Received.parse("", false);
            }
            var received = CompletableFuture.supplyAsync(() -> read(socket, burst), Thread.ofVirtual()::start);
            write(socket, burst);
            return Tasks.join(received);
        }
    }

    /** Ignores write errors, because the server may respond and close before it has read everything. */
    private static void write(Socket socket, Burst burst) {
        try {
            socket.getOutputStream().write(burst.text().getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException closed) {
            // The response received so far gives the reason.
        }
    }

    /** Reads until the server closes the connection or the read times out. */
    private static Received read(Socket socket, Burst burst) {
        StringBuilder text = new StringBuilder();
        byte[] buffer = new byte[BUFFER_BYTES];
        long startedNanos = System.nanoTime();
        try {
            socket.setSoTimeout(burst.kind().isWellFramed() ? RESPONSE_TIMEOUT_MILLIS : IDLE_TIMEOUT_MILLIS);
            InputStream in = socket.getInputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                text.append(new String(buffer, 0, read, StandardCharsets.ISO_8859_1));
                boolean isLong = System.nanoTime() - startedNanos > MAX_WATCH_NANOS;
                if (isLong && Received.parse(text.toString(), false).isOpenWatch()) {
                    return Received.parse(text.toString(), false);
                }
            }
            return Received.parse(text.toString(), true);
        } catch (IOException timeoutOrReset) {
            return Received.parse(text.toString(), !(timeoutOrReset instanceof SocketTimeoutException));
        }
    }
}
