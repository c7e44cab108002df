package io.quorate.transfer.migrate;

import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.files.Directories;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.migrate.translate.KeyHistory;
import io.quorate.transfer.migrate.translate.ResyncException;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.Servers;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code quorate migrate follow}: owns the state directory, restarts what fails, and performs the cutover. */
public final class Migration {
    /** How long after its timeout a cutover may take to allow writes again. */
    static final long UNDO_MILLIS = 1_000;

    private final Route route;
    private final Path directory;
    private final Progress progress;
    private final MigrationStateV1 state;
    private final KeyHistory history = new KeyHistory();
    private final WriteBlock block;

    /** Completes when the migration ends, with whether a cutover has been stored. */
    private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

    private Migration(Route route, Path directory, FileChannel historyFile, Progress progress) throws IOException {
        this.route = route;
        this.directory = directory;
        this.progress = progress;
        this.state = new MigrationStateV1(directory);
        this.block = new WriteBlock(route, state, progress);
        history.load(historyFile);
    }

    /**
     * Follows the source until the cutover.
     *
     * @param resync whether to begin with a new snapshot
     * @param overwrites whether a reverse migration may replace keys that it has not written
     */
    public static void follow(Route route, Path directory, boolean resync, boolean overwrites, Progress progress)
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
            new Migration(route, directory, history, progress).run(resync, overwrites);
        }
    }

    private void run(boolean resync, boolean overwrites) throws IOException, CommandFailedException {
        if (state.isCutOver()) {
            release();
            throw new CommandFailedException(
                    "The migration in " + directory + " was cut over at " + state.value("cutover")
                            + ", so nothing was copied. A new migration needs another --state directory.");
        }
        prepare(resync);
        var reverse = route.isReverse() ? new ReverseCopier(route, state, history, overwrites, progress) : null;
        if (reverse == null) {
            claimQuorate();
        }
        try (ControlSocket _ = new ControlSocket(directory, this::handle)) {
            Thread.ofPlatform().daemon().name("unblock").start(() -> {
                while (Pause.millis(Replication.RETRY_MILLIS) && !outcome.isDone()) {
                    block.lift();
                }
            });
            Thread.ofPlatform().daemon().name("report").start(this::report);
            try {
                if (reverse != null) {
                    retry(worker -> {
                        try (Primaries redis = new Primaries(route)) {
                            reverse.run(worker, redis);
                        }
                    });
                } else {
                    followRedis();
                }
            } finally {
                outcome.complete(false);
            }
            release();
        }
    }

    private void prepare(boolean resync) throws IOException, CommandFailedException {
        block.lift();
        boolean isReverse = route.isReverse() || state.has("cluster");
        boolean isOther = !state.value("origin").equals(route.origin());
        if (isOther && (isReverse || !resync) && !state.databases().isEmpty()) {
            throw CommandFailedException.usage(
                    directory + " belongs to the migration of " + route.describeOrigin(state.value("origin"))
                            + ". Specify another directory with --state"
                            + (isReverse ? "." : ", or replace what it has copied with --resync."));
        }
        if (!state.has("id")) {
            state.put("id", UUID.randomUUID());
        }
        if (isOther || resync) {
            state.nextGeneration();
            state.put("origin", route.origin());
        }
    }

    /** Claims the target's databases before the source has to make a snapshot. */
    private void claimQuorate() throws IOException, CommandFailedException {
        try (RespClient worker = route.quorate().connect()) {
            TargetWriter target = new TargetWriter(worker, state, history);
            for (int database : route.redis().databases()) {
                Optional<Database> destination = route.quorateOf(database);
                if (destination.isPresent()) {
                    target.claim(destination.get());
                }
                progress.notes.accept(route.describe(database));
            }
        }
        route.sharedSourceWarning().ifPresent(progress.notes);
        route.redis()
                .forEach(
                        route.redis().topology(),
                        source -> Compatibility.ofBacklog(source.section("default"))
                                .filter(Compatibility.Finding::isProblem)
                                .ifPresent(finding -> progress.notes.accept(finding.text())));
    }

    /** Repeats a copy that returns when the source is drained, and then stores the cutover. */
    private void retry(RespClient.Sink<RespClient> copy) throws IOException, CommandFailedException {
        while (!outcome.isDone()) {
            try (RespClient worker = route.quorate().connect()) {
                // A worker that is cut off still accepts connections, so the next attempt uses another.
                route.quorate().avoid(worker.address());
                copy.accept(worker);
                state.put("evicted", progress.status().evictedKeys());
                state.put("cutover", Instant.now().truncatedTo(ChronoUnit.SECONDS));
                outcome.complete(true);
            } catch (UnavailableException e) {
                // A new leader knows only its last changes, so the first retry does not wait.
                boolean isFirst = progress.status().trouble().isEmpty();
                progress.waiting(text(e.getMessage()));
                Pause.millis(isFirst ? 0 : Replication.RETRY_MILLIS);
            }
        }
    }

    /** Shows the migration in a worker's metrics, and in the console.  */
    private void report() {
        while (!outcome.isDone()) {
            try (RespClient worker = route.quorate().connect()) {
                worker.select(state.databases().stream().findFirst().orElse(Database.SHARDED));
                do {
                    Progress.Status now = progress.status();
                    worker.attempt(
                            "QUORATE.REPORT",
                            route.isReverse() ? "reverse" : "forward",
                            now.phase(),
                            now.lagMillis(),
                            now.keys());
                } while (Pause.millis(Replication.RETRY_MILLIS) && !outcome.isDone());
            } catch (IOException | CommandFailedException unavailable) {
                Pause.millis(Replication.RETRY_MILLIS);
            }
        }
    }

    private void followRedis() throws IOException, CommandFailedException {
        while (true) {
            try (Replication replication = new Replication(route.redis(), state, directory, progress)) {
                retry(worker -> {
                    replication.check();
                    TargetWriter target = new TargetWriter(worker, state, history);
                    try (Applier applier = new Applier(route, replication, target, state, progress)) {
                        applier.run();
                    }
                });
                return;
            } catch (ResyncException e) {
                progress.update(Progress.Phase.RECEIVING, 0);
                progress.notes.accept("Starting again with a new snapshot, because " + e.getMessage() + ".");
                state.nextGeneration();
            } catch (UnavailableException e) {
                progress.waiting(text(e.getMessage()));
            }
            Pause.millis(Replication.RETRY_MILLIS);
        }
    }

    private void release() throws IOException, CommandFailedException {
        if (state.has("cluster")) {
            return;
        }
        try (RespClient worker = route.quorate().connect()) {
            new TargetWriter(worker, state, history).release();
        }
        Replication.discard(directory);
    }

    private Object handle(ControlSocket.Request request) throws IOException, CommandFailedException {
        return switch (request) {
            case ControlSocket.Describe _ ->
                new ControlSocket.Description(
                        route.identity(),
                        state.databases().stream().map(Database::code).toList(),
                        progress.status());
            case ControlSocket.Warn _ -> route.sharedSourceWarning().orElse("");
            case ControlSocket.Cutover cutover -> cutOver(cutover);
            case ControlSocket.Recheck(int database, List<byte[]> keys) -> {
                List<Progress.Recheck> rechecks = keys.stream()
                        .map(key -> new Progress.Recheck(
                                new Key(new Database(database), Bytes.wrap(key)), new CompletableFuture<>()))
                        .toList();
                progress.rechecks.addAll(rechecks);
                List<String> differences = new ArrayList<>();
                for (Progress.Recheck each : rechecks) {
                    if (!(CompletableFuture.anyOf(each.result(), outcome).join() instanceof String difference)) {
                        throw new CommandFailedException("The migration ended during the comparison.");
                    }
                    differences.add(difference);
                }
                yield differences;
            }
        };
    }

    /** Returns for how many milliseconds writes have been stopped. Another thread waits for the servers, which may hang. */
    private long cutOver(ControlSocket.Cutover request) throws CommandFailedException {
        long startNanos = System.nanoTime();
        CompletableFuture<Boolean> isDrained = new CompletableFuture<Boolean>()
                .completeOnTimeout(false, request.timeoutMillis(), TimeUnit.MILLISECONDS);
        var _ = outcome.thenRun(() -> isDrained.complete(false));
        Optional<Exception> failure = CompletableFuture.supplyAsync(
                        () -> drain(request.stopsWrites(), isDrained),
                        Thread.ofPlatform().daemon().name("cutover")::start)
                .completeOnTimeout(
                        Optional.of(new UnavailableException("the source did not respond within --timeout")),
                        request.timeoutMillis() + UNDO_MILLIS,
                        TimeUnit.MILLISECONDS)
                .join();
        if (outcome.getNow(false)) {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        }
        if (failure.isEmpty() || isDrained.join()) {
            throw ControlClient.interruptedCutover();
        }
        String advice = block.advice();
        int exitCode =
                failure.get() instanceof CommandFailedException failed ? failed.exitCode() : ExitCode.UNREACHABLE;
        throw ControlClient.canceled(
                advice.isEmpty() ? exitCode : ExitCode.UNKNOWN,
                text(failure.get().getMessage()),
                advice);
    }

    /** Returns why the target has not received the last changes, after trying to allow writes again. */
    private Optional<Exception> drain(boolean stopsWrites, CompletableFuture<Boolean> isDrained) {
        try {
            Servers.Topology topology = route.redis().settledTopology();
            synchronized (block) {
                block.impose(topology, stopsWrites, isDrained);
                progress.request(new Progress.Drain(topology, isDrained));
                if (!isDrained.join()) {
                    String trouble = progress.status().trouble();
                    throw new UnavailableException((route.isReverse()
                                    ? "Redis did not catch up within --timeout"
                                    : "Quorate did not catch up within --timeout, or the source failed over")
                            + (trouble.isEmpty() ? "" : " (" + trouble + ")"));
                }
                outcome.join();
                return Optional.empty();
            }
        } catch (IOException | CommandFailedException e) {
            isDrained.complete(false);
            block.lift();
            return Optional.of(e);
        }
    }
}
