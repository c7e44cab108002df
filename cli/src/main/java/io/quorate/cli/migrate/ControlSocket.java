package io.quorate.cli.migrate;

import static io.quorate.cli.migrate.RespClient.text;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.Pause;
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
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Unix domain socket in the state directory, through which other commands reach a running migration. A connection
 * carries one request and its response, in JSON.
 */
public final class ControlSocket implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int MAX_CONNECTIONS = 8;
    private static final int MAX_REQUEST_BYTES = 16 << 20;
    private static final long CLOSE_SECONDS = 60;
    private static final long POLL_MILLIS = 200;
    private static final int POLLS_PER_NOTE = 50;

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Request {}

    record Describe() implements Request {}

    record Recheck(int database, List<byte[]> keys) implements Request {}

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
            Request request =
                    JSON.readValue(Channels.newInputStream(connection).readNBytes(MAX_REQUEST_BYTES), Request.class);
            List<Object> response;
            try {
                response = List.of(ExitCode.OK, handler.handle(request));
            } catch (CommandFailedException e) {
                response = List.of(e.exitCode(), text(e.getMessage()));
            } catch (IOException e) {
                response = List.of(ExitCode.UNREACHABLE, "Nothing was changed: " + e.getMessage() + ".");
            }
            Channels.newOutputStream(connection).write(JSON.writeValueAsBytes(response));
        } catch (IOException | JacksonException gone) {
            // The other command was interrupted.
        } finally {
            connections.release();
        }
    }

    private static UnixDomainSocketAddress address(Path directory) {
        return UnixDomainSocketAddress.of(directory.resolve("control"));
    }

    /** Returns the response; empty if no migration is running, or if it has ended without one. */
    static <T> Optional<T> ask(Path directory, Request request, Class<T> type) throws CommandFailedException {
        try (SocketChannel connection = SocketChannel.open(address(directory))) {
            Channels.newOutputStream(connection).write(JSON.writeValueAsBytes(request));
            connection.shutdownOutput();
            JsonNode response =
                    JSON.readValue(Channels.newInputStream(connection).readAllBytes(), JsonNode.class);
            if (response.path(0).asInt() != ExitCode.OK) {
                throw new CommandFailedException(
                        response.path(0).asInt(), response.path(1).asString());
            }
            return Optional.of(JSON.treeToValue(response.path(1), type));
        } catch (IOException | JacksonException notRunning) {
            return Optional.empty();
        }
    }

    static Description awaitSync(Path directory, Consumer<String> notes) throws CommandFailedException {
        for (long polls = 0; ; polls++) {
            Description now =
                    ask(directory, new Describe(), Description.class).orElseThrow(() -> notRunning(directory));
            if (now.status().inSync()) {
                return now;
            }
            if (polls % POLLS_PER_NOTE == 0) {
                notes.accept("Waiting for the migration: " + now.status().line());
            }
            Pause.millis(POLL_MILLIS);
        }
    }

    /** Waits until the migration is in sync, and ends it. Returns the milliseconds taken; empty if it had ended before. */
    public static Optional<Long> cutOver(
            Path directory, boolean stopsWrites, long timeoutMillis, Consumer<String> notes)
            throws IOException, CommandFailedException {
        if (new MigrationStateV1(directory).isCutOver()) {
            return Optional.empty();
        }
        awaitSync(directory, notes);
        return Optional.of(ask(directory, new Cutover(stopsWrites, timeoutMillis), Long.class)
                .orElseThrow(ControlSocket::interruptedCutover));
    }

    static CommandFailedException notRunning(Path directory) {
        return new CommandFailedException(
                ExitCode.UNREACHABLE,
                "No migration is running in " + directory
                        + ". Start 'quorate migrate follow', or specify its --state directory.");
    }

    static CommandFailedException interruptedCutover() {
        return new CommandFailedException(
                ExitCode.UNKNOWN,
                "The migration failed during the cutover, and the source may still reject writes."
                        + " Run 'quorate migrate follow' and the cutover again, or reset min-replicas-to-write on the source to keep using it.");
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
