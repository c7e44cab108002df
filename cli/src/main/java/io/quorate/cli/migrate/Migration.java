package io.quorate.cli.migrate;

import static io.quorate.cli.migrate.RespClient.text;

import io.quorate.api.Bytes;
import io.quorate.cli.CommandFailedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.Pause;
import io.quorate.cli.source.RedisAddress;
import io.quorate.server.files.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** {@code quorate migrate follow}: owns the state directory, restarts what fails, and performs the cutover. */
public final class Migration {
    /** Unlike CLIENT PAUSE, this parameter does not block Sentinel's messages, which would cause a failover. */
    private static final String MIN_REPLICAS = "min-replicas-to-write";

    private static final int UNREACHABLE_REPLICAS = 1_000;
    private static final long RELEASE_SECONDS = 60;

    private final Route route;
    private final Path directory;
    private final Progress progress;
    private final Consumer<String> notes;
    private final MigrationStateV1 state;
    private final KeyHistory history = new KeyHistory();
    private final FileChannel historyFile;
    private final CompletableFuture<Boolean> isReleased = new CompletableFuture<>();

    private Migration(Route route, Path directory, FileChannel historyFile, Progress progress, Consumer<String> notes)
            throws IOException {
        this.route = route;
        this.directory = directory;
        this.historyFile = historyFile;
        this.progress = progress;
        this.notes = notes;
        this.state = new MigrationStateV1(directory);
        history.load(historyFile);
    }

    /**
     * Follows the source until the cutover.
     *
     * @param resync whether to begin with a new snapshot
     */
    public static void follow(Route route, Path directory, boolean resync, Progress progress, Consumer<String> notes)
            throws IOException, CommandFailedException {
        try (FileChannel history = FileChannel.open(
                Directories.createPrivate(directory).resolve("history"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            if (history.tryLock() == null) {
                throw new CommandFailedException("Another migration is running in " + directory
                        + ". Stop it, or specify another directory with --state.");
            }
            new Migration(route, directory, history, progress, notes).run(resync);
        }
    }

    private void run(boolean resync) throws IOException, CommandFailedException {
        if (state.isCutOver()) {
            release();
            throw new CommandFailedException(
                    "The migration in " + directory + " was cut over at " + state.value("cutover")
                            + ", so nothing was copied. A new migration needs another --state directory.");
        }
        prepare(resync);
        try (ControlSocket _ = new ControlSocket(directory, this::handle)) {
            try {
                followUntilDrained();
                state.put("cutover", Instant.now().truncatedTo(ChronoUnit.SECONDS));
                release();
                isReleased.complete(true);
            } finally {
                isReleased.complete(false);
            }
        }
    }

    /** Claims the target's databases before the source has to make a snapshot. */
    private void prepare(boolean resync) throws IOException, CommandFailedException {
        boolean isOther = !state.value("origin").equals(route.origin());
        if (isOther && !resync && !state.databases().isEmpty()) {
            throw CommandFailedException.usage(directory + " belongs to the migration of " + state.value("origin")
                    + ". Specify another directory with --state, or replace what it has copied with --resync.");
        }
        if (!state.has("id")) {
            state.put("id", UUID.randomUUID());
        }
        if (isOther || resync) {
            state.nextGeneration();
            state.put("origin", route.origin());
        }
        try (RespClient worker = route.target().connect()) {
            TargetWriter target = new TargetWriter(worker, state, history, historyFile);
            for (int database : route.source().databases()) {
                Optional<Integer> stored = route.targetOf(database);
                if (stored.isPresent()) {
                    target.claim(stored.get());
                }
                notes.accept(route.describe(database));
            }
        }
    }

    private void followUntilDrained() throws IOException, CommandFailedException {
        while (true) {
            try (Replication replication = new Replication(route.source(), state, directory, progress)) {
                while (!apply(replication)) {
                    Pause.millis(Replication.RETRY_MILLIS);
                    replication.check();
                }
                return;
            } catch (ResyncException e) {
                progress.update(Progress.Phase.RECEIVING, 0);
                notes.accept("Starting again with a new snapshot, because " + e.getMessage() + ".");
                state.nextGeneration();
            } catch (UnavailableException e) {
                progress.waiting(e);
            }
            Pause.millis(Replication.RETRY_MILLIS);
        }
    }

    private boolean apply(Replication replication) throws IOException, CommandFailedException {
        try (RespClient worker = route.target().connect()) {
            // A worker that is cut off still accepts connections, so the next attempt uses another.
            route.target().avoid(worker.address());
            try (Applier applier = new Applier(
                    route, replication, new TargetWriter(worker, state, history, historyFile), state, progress)) {
                applier.run();
            }
            return true;
        } catch (UnavailableException e) {
            progress.waiting(e);
            return false;
        }
    }

    private void release() throws IOException, CommandFailedException {
        try (RespClient worker = route.target().connect()) {
            new TargetWriter(worker, state, history, historyFile).release();
        }
        Replication.discard(directory);
    }

    private Object handle(ControlSocket.Request request) throws IOException, CommandFailedException {
        return switch (request) {
            case ControlSocket.Describe _ ->
                new ControlSocket.Description(route.identity(), state.databases(), progress.status());
            case ControlSocket.Cutover cutover -> cutOver(cutover);
            case ControlSocket.Recheck(int database, List<byte[]> keys) -> {
                List<Progress.Recheck> rechecks = keys.stream()
                        .map(key -> new Progress.Recheck(
                                new DatabaseKey(database, Bytes.wrap(key)), new CompletableFuture<>()))
                        .toList();
                progress.rechecks.addAll(rechecks);
                List<String> differences = new ArrayList<>();
                for (Progress.Recheck each : rechecks) {
                    if (!(CompletableFuture.anyOf(each.result(), isReleased).join() instanceof String difference)) {
                        throw new CommandFailedException("The migration ended during the comparison.");
                    }
                    differences.add(difference);
                }
                yield differences;
            }
        };
    }

    /** Returns for how many milliseconds writes have been stopped. */
    private synchronized long cutOver(ControlSocket.Cutover request) throws IOException, CommandFailedException {
        Servers.Topology topology = route.source().settledTopology();
        Map<RedisAddress, String> previous = new LinkedHashMap<>();
        long startNanos = System.nanoTime();
        try {
            for (RedisAddress primary : request.stopsWrites() ? topology.primaries() : List.<RedisAddress>of()) {
                stopWrites(primary, previous);
            }
            Progress.Drain drain = new Progress.Drain(topology, new CompletableFuture<>());
            progress.request(drain);
            if (!state.isCutOver()
                    && !drain.isDrained()
                            .completeOnTimeout(false, request.timeoutMillis(), TimeUnit.MILLISECONDS)
                            .join()) {
                throw new UnavailableException("Quorate did not catch up within --timeout, or the source failed over");
            }
        } catch (IOException | CommandFailedException e) {
            throw new CommandFailedException(
                    e instanceof CommandFailedException failed ? failed.exitCode() : ExitCode.UNREACHABLE,
                    "The cutover was canceled: " + text(e.getMessage()).replaceFirst("\\.$", "")
                            + ". Keep the applications on the source." + allowWrites(previous));
        }
        if (!isReleased
                .copy()
                .completeOnTimeout(false, RELEASE_SECONDS, TimeUnit.SECONDS)
                .join()) {
            throw ControlSocket.interruptedCutover();
        }
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    private void stopWrites(RedisAddress primary, Map<RedisAddress, String> previous)
            throws IOException, CommandFailedException {
        try (RespClient client = route.source().connect(primary)) {
            Optional<String> current = client.config(MIN_REPLICAS);
            if (current.isEmpty()
                    || client.config("min-replicas-max-lag").orElse("0").equals("0")) {
                throw new CommandFailedException(
                        primary
                                + " denies CONFIG, or has min-replicas-max-lag 0. Stop all writers yourself, and add --writes-stopped.");
            }
            previous.put(primary, current.get());
            client.call("CONFIG", "SET", MIN_REPLICAS, UNREACHABLE_REPLICAS);
        }
    }

    /** Returns a sentence for each server that may still reject writes. */
    private String allowWrites(Map<RedisAddress, String> previous) {
        StringBuilder advice = new StringBuilder();
        previous.forEach((primary, value) -> {
            try (RespClient client = route.source().connect(primary)) {
                client.call("CONFIG", "SET", MIN_REPLICAS, value);
            } catch (IOException | CommandFailedException e) {
                advice.append(
                        " If %s rejects writes, run 'CONFIG SET %s %s' there.".formatted(primary, MIN_REPLICAS, value));
            }
        });
        return advice.toString();
    }
}
