package io.quorate.storage.backup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A server on loopback that rejects each request as soon as it has the headers. {@link MockS3} cannot, because the JDK's
 * server answers {@code Expect: 100-continue} by itself.
 */
final class RejectingS3 implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));

    /** @param readsBody whether it discards the request's body, instead of resetting the connection */
    RejectingS3(int status, String code, boolean readsBody) throws IOException {
        String body = "<Error><Code>%s</Code><Message>Rejected.</Message></Error>".formatted(code);
        String response = "HTTP/1.1 %d Error\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(status, body.length(), body);
        Thread.ofPlatform().daemon().start(() -> {
            while (!listener.isClosed()) {
                reject(response, readsBody);
            }
        });
    }

    private void reject(String response, boolean readsBody) {
        try (Socket socket = listener.accept()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            BufferedReader request =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
            request.lines().takeWhile(line -> !line.isEmpty()).forEach(_ -> {});
            socket.getOutputStream().write(response.getBytes(StandardCharsets.ISO_8859_1));
            if (readsBody) {
                socket.shutdownOutput();
                request.transferTo(Writer.nullWriter());
            }
        } catch (IOException closed) {
            // The client has left, or the test is over.
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
