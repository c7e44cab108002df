package io.quorate.transfer.migrate;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.files.Closing;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.migrate.ControlSocket.Description;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends requests to the {@link ControlSocket} of a running migration.
 *
 * @param timeoutMillis limits each wait
 */
public record ControlClient(Path directory, long timeoutMillis) {
    /** A timeout that never ends, and still leaves room for additions. */
    static final long FOREVER_MILLIS = Long.MAX_VALUE / 2;

    /** What a response may take beyond the timeout, which the migration applies itself. */
    private static final long RESPONSE_MILLIS = Migration.UNDO_MILLIS + 1_000;

    private static final long POLL_MILLIS = 200;
    private static final int POLLS_PER_NOTE = 50;

    /** Returns the response; empty if no migration is running, or if it has ended without one. */
    <T> Optional<T> ask(ControlSocket.Request request, Class<T> type) throws CommandFailedException {
        byte[] message = JsonMapper.shared().writeValueAsBytes(request);
        CompletableFuture<Boolean> isLate = new CompletableFuture<Boolean>()
                .completeOnTimeout(true, timeoutMillis + RESPONSE_MILLIS, TimeUnit.MILLISECONDS);
        try (SocketChannel connection = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            var _ = isLate.thenRun(() -> Closing.quietly(connection));
            connection.connect(ControlSocket.address(directory));
            Channels.newOutputStream(connection).write(message);
            connection.shutdownOutput();
            JsonNode response = JsonMapper.shared()
                    .readValue(Channels.newInputStream(connection).readAllBytes(), JsonNode.class);
            if (response.path(0).asInt() != ExitCode.OK) {
                throw new CommandFailedException(
                        response.path(0).asInt(), response.path(1).asString());
            }
            return Optional.of(JsonMapper.shared().treeToValue(response.path(1), type));
        } catch (IOException | JacksonException failed) {
            if (isLate.getNow(false) && !(request instanceof ControlSocket.Cutover)) {
                throw canceled(
                        ExitCode.UNREACHABLE, "'migrate follow' or the source did not respond within --timeout", "");
            }
            return Optional.empty();
        } finally {
            isLate.complete(false);
        }
    }

    Description awaitSync(Consumer<String> notes) throws CommandFailedException {
        Description now = describe();
        long startNanos = System.nanoTime();
        for (long polls = 0; !now.status().inSync(); polls++) {
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) >= timeoutMillis) {
                throw canceled(
                        ExitCode.UNREACHABLE,
                        "the migration was not in sync within --timeout ("
                                + now.status().line() + ")",
                        "");
            }
            if (polls % POLLS_PER_NOTE == 0) {
                notes.accept("Waiting for the migration: " + now.status().line());
            }
            Pause.millis(POLL_MILLIS);
            now = describe();
        }
        return now;
    }

    private Description describe() throws CommandFailedException {
        return ask(new ControlSocket.Describe(), Description.class).orElseThrow(this::notRunning);
    }

    /**
     * Waits until the migration is in sync, and ends it. Returns the milliseconds taken; empty if it had ended before.
     *
     * @param limitsSync whether the timeout also applies to that wait
     * @param accepts decides on a warning, before anything is changed
     */
    public Optional<Long> cutOver(
            boolean stopsWrites, boolean limitsSync, Consumer<String> notes, Predicate<String> accepts)
            throws IOException, CommandFailedException {
        if (new MigrationStateV1(directory).isCutOver()) {
            return Optional.empty();
        }
        (limitsSync ? this : new ControlClient(directory, FOREVER_MILLIS)).awaitSync(notes);
        String warning =
                stopsWrites ? ask(new ControlSocket.Warn(), String.class).orElse("") : "";
        if (!warning.isEmpty() && !accepts.test(warning)) {
            throw canceled(ExitCode.FAILED, "it was not confirmed", "");
        }
        return Optional.of(ask(new ControlSocket.Cutover(stopsWrites, timeoutMillis), Long.class)
                .orElseThrow(ControlClient::interruptedCutover));
    }

    public static boolean isReverse(Path directory) throws IOException {
        return new MigrationStateV1(directory).has("cluster");
    }

    public static boolean isForward(Path directory) throws IOException {
        return new MigrationStateV1(directory).has("id") && !isReverse(directory);
    }

    /** Returns how many keys the target had evicted when the cutover was complete. */
    public long evictedKeys() throws IOException {
        return Long.parseLong("0" + new MigrationStateV1(directory).value("evicted"));
    }

    CommandFailedException notRunning() {
        return new CommandFailedException(
                ExitCode.UNREACHABLE,
                "No migration is running in " + directory
                        + ". Start 'quorate migrate follow', or specify its --state directory.");
    }

    static CommandFailedException canceled(int exitCode, String reason, String advice) {
        return new CommandFailedException(
                exitCode,
                "The cutover was canceled: " + reason.replaceFirst("\\.$", "")
                        + ". Keep the applications on the source." + advice);
    }

    static CommandFailedException interruptedCutover() {
        return new CommandFailedException(
                ExitCode.UNKNOWN,
                "The migration failed or stopped responding during the cutover, and the source may still reject writes."
                        + " Restart 'quorate migrate follow', which allows them again unless the cutover is complete, and repeat the cutover.");
    }
}
