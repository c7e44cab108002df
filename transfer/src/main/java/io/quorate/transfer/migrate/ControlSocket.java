package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.text;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Unix domain socket in the state directory, through which other commands reach a running migration. A connection
 * carries one request and its response, in JSON. Databases of Quorate are sent as their codes.
 */
final class ControlSocket implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 8;
    private static final int MAX_REQUEST_BYTES = 16 << 20;
    private static final long CLOSE_SECONDS = 60;

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Request {}

    record Describe() implements Request {}

    record Recheck(int database, List<byte[]> keys) implements Request {}

    /** Asks for the harm that blocking the source's writes would do. The response is a warning, or an empty string. */
    record Warn() implements Request {}

    record Cutover(boolean stopsWrites, long timeoutMillis) implements Request {}

    record Description(String identity, List<Integer> databases, Progress.Status status) {}

    interface Handler {
        Object handle(Request request) throws IOException, CommandFailedException;
    }

    private final ServerSocketChannel server;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    ControlSocket(Path directory, Handler handler) throws IOException {
        UnixDomainSocketAddress address = address(directory);
        Files.deleteIfExists(address.getPath());
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
        Files.setPosixFilePermissions(address.getPath(), PosixFilePermissions.fromString("rw-------"));
        Thread.ofPlatform().daemon().name("control").start(() -> {
            try {
                while (true) {
                    SocketChannel connection = server.accept();
                    connections.acquireUninterruptibly();
                    Thread.ofPlatform().daemon().start(() -> serve(connection, handler));
                }
            } catch (IOException closed) {
                // The migration has ended.
            }
        });
    }

    private void serve(SocketChannel connection, Handler handler) {
        try (connection) {
            Request request = JsonMapper.shared()
                    .readValue(Channels.newInputStream(connection).readNBytes(MAX_REQUEST_BYTES), Request.class);
            List<Object> response;
            try {
                response = List.of(ExitCode.OK, handler.handle(request));
            } catch (CommandFailedException e) {
                response = List.of(e.exitCode(), text(e.getMessage()));
            } catch (IOException e) {
                response = List.of(ExitCode.UNREACHABLE, "Nothing was changed: " + e.getMessage() + ".");
            }
            Channels.newOutputStream(connection).write(JsonMapper.shared().writeValueAsBytes(response));
        } catch (IOException | JacksonException gone) {
            // The other command was interrupted.
        } finally {
            connections.release();
        }
    }

    static UnixDomainSocketAddress address(Path directory) {
        return UnixDomainSocketAddress.of(directory.resolve("control"));
    }

    /** Waits for the responses to the current requests. */
    @Override
    public void close() throws IOException {
        server.close();
        try {
            var _ = connections.tryAcquire(MAX_CONNECTIONS, CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
