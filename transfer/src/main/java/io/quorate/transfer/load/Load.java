package io.quorate.transfer.load;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.failure.StartupException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The load of Redis's files that a node has to complete before it serves anybody. It is recorded before the node has any
 * data. Before the gate opens, it is marked as complete, and the files are moved aside.
 */
public final class Load {
    private static final Logger LOG = LoggerFactory.getLogger(Load.class);
    private static final long PROGRESS_NANOS = 5_000_000_000L;

    /** Makes a complete load final. */
    public interface Commit {
        void run() throws IOException;
    }

    private final FoundFiles found;
    private final RedisFiles config;
    private final Path directory;
    private final Dataset dataset;
    private final long digest;
    private final Commit commit;

    private Load(FoundFiles found, Path directory, Dataset dataset, Commit commit) throws IOException {
        this.found = found;
        this.config = found.config();
        this.directory = directory;
        this.dataset = dataset;
        this.digest = dataset.digest();
        this.commit = commit;
    }

    /**
     * Records a load. Call it before the node's controller and worker have any data.
     *
     * @param directory the node's locked data directory
     * @param commit runs after all checks, while the files are still in place
     */
    public static Load prepare(FoundFiles found, Path directory, Commit commit) throws StartupException {
        return prepare(found, directory, commit, LOG::warn);
    }

    static Load prepare(FoundFiles found, Path directory, Commit commit, Consumer<String> warnings)
            throws StartupException {
        try {
            Load load = new Load(found, directory, found.dataset(warnings), commit);
            new LoadStateV1(false, load.digest).write(directory);
            return load;
        } catch (IOException failure) {
            throw stopped(failure, found.config());
        }
    }

    /** Whether the node in a data directory has begun a load, and so has served nobody. */
    public static boolean isUnfinished(Path directory) throws IOException {
        return LoadStateV1.read(directory).filter(state -> !state.isComplete()).isPresent();
    }

    /** Removes the record of any load. */
    public static void forget(Path directory) throws IOException {
        LoadStateV1.delete(directory);
    }

    /**
     * Returns the process of a Redis that works in its directory. A server in another container or of another user shows
     * only by changing the files.
     */
    public static Optional<String> runningServer(RedisFiles config) {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[1-9]*")) {
            for (Path process : processes) {
                if (isServer(process, config.directory())) {
                    return Optional.of(String.valueOf(process.getFileName()));
                }
            }
        } catch (IOException | DirectoryIteratorException unknown) {
            LOG.debug("Cannot list the processes", unknown);
        }
        return Optional.empty();
    }

    private static boolean isServer(Path process, Path directory) {
        try {
            // A launcher script may have the same name as the server, but not the same executable.
            return Files.isSameFile(process.resolve("cwd"), directory)
                    && Files.readSymbolicLink(process.resolve("exe"))
                            .toString()
                            .matches(".*/(redis|valkey)-(server|check-rdb).*");
        } catch (IOException endedOrForeign) {
            return false;
        }
    }

    /**
     * Loads the files completely, or throws.
     *
     * @param node runs commands as the loader of the node's closed gate
     * @param acceptsLoss whether to do without the indexes that the node refuses
     */
    public void run(
            Function<List<Arguments>, CompletableFuture<List<Reply>>> node, SizeCheck sizes, boolean acceptsLoss)
            throws StartupException {
        ProgressLog progress = new ProgressLog();
        LOG.info("Loading {}", dataset);
        try {
            ReplayPlan plan = ReplayPlan.of(dataset, config.loadsTruncated(), LOG::warn);
            progress.totalBytes = plan.bytes();
            CommandPipeline pipeline = new CommandPipeline(node);
            new Replay(plan, pipeline, directory, System::currentTimeMillis, progress).run(acceptsLoss);
            sizes.run();
            if (!FoundFiles.find(config, true).paths().containsAll(found.paths())
                    || !found.dataset(_ -> {}).equals(dataset)
                    || dataset.digest() != digest) {
                throw new LoadException(dataset + " has changed while it was loaded, so Redis is still running."
                        + " Stop it, and start this node again.");
            }
            new LoadStateV1(true, digest).write(directory);
            commit.run();
            progress.finished();
            found.moveAside(directory);
        } catch (IOException failure) {
            throw stopped(failure, config);
        } catch (UncheckedIOException failure) {
            throw stopped(new IOException(failure.getMessage(), failure), config);
        }
    }

    /** Explains a failure to read the files. */
    public static StartupException stopped(IOException failure, RedisFiles config) {
        String message = switch (failure) {
            case LoadException known -> String.valueOf(known.getMessage());
            case AccessDeniedException denied ->
                "Cannot access " + denied.getFile()
                        + ": permission denied. Run the node as Redis's user, or allow the user "
                        + System.getProperty("user.name") + " to read Redis's files.";
            case NoSuchFileException missing ->
                "Cannot load " + missing.getFile()
                        + ": the file is missing. Restore it, and make sure that Redis has stopped.";
            default ->
                "Cannot load Redis's files in " + config.directory() + ": " + FileFailure.reason(failure)
                        + ". Remove the cause, and start again.";
        };
        return new StartupException(
                message + " The node has not served any client, and Redis's files are unchanged.", failure);
    }

    private static final class ProgressLog implements Replay.Progress {
        private final long startNanos = System.nanoTime();
        private long loggedNanos = startNanos;
        private long totalBytes;
        private long keys;
        private long commands;

        @Override
        public void loaded(long bytes, long loadedKeys, long loadedCommands) {
            keys = loadedKeys;
            commands = loadedCommands;
            if (System.nanoTime() - loggedNanos > PROGRESS_NANOS) {
                loggedNanos = System.nanoTime();
                LOG.info("Loading: {}%, {}", 100 * bytes / totalBytes, counts());
            }
        }

        @Override
        public void restoresTimes() {
            LOG.info("Loading: 100%, applying the TTLs");
        }

        @Override
        public void warn(String warning) {
            LOG.warn("Loading: {}", warning.replaceFirst("^Warning: ", ""));
        }

        void finished() {
            String seconds = String.format(Locale.ROOT, "%.1f", (System.nanoTime() - startNanos) / 1e9);
            LOG.info("Loaded {} in {} s", counts(), seconds);
        }

        private String counts() {
            return String.format(Locale.ROOT, "%,d keys and %,d commands", keys, commands);
        }
    }
}
