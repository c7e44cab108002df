package io.quorate.transfer.load;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.IoErrors;
import io.quorate.transfer.redis.Resp;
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

/** The load of Redis's files that a node has to complete before it serves anybody. */
public final class Load {
    private static final Logger LOG = LoggerFactory.getLogger(Load.class);

    /** What the node does once the data is in its cluster. */
    public interface Step {
        void run(long digest) throws IOException;
    }

    private final FoundFiles found;
    private final RedisFiles config;
    private final Path directory;
    private final Dataset dataset;
    private final long digest;
    private final Step commit;
    private final Step cleanUp;

    Load(FoundFiles found, Path directory, Step commit, Step cleanUp, Consumer<String> warnings)
            throws StartupException {
        this.found = found;
        this.config = found.config();
        this.directory = directory;
        this.commit = commit;
        this.cleanUp = cleanUp;
        try {
            this.dataset = found.dataset(warnings);
            this.digest = dataset.digest();
        } catch (IOException failure) {
            throw stopped(failure, config);
        }
    }

    /**
     * Chooses among the files, and changes nothing.
     *
     * @param directory for temporary files
     * @param commit makes the load final, after all checks and while the files are still in place
     * @param cleanUp moves the files aside
     */
    public static Load prepare(FoundFiles found, Path directory, Step commit, Step cleanUp) throws StartupException {
        return new Load(found, directory, commit, cleanUp, LOG::warn);
    }

    /** Returns a number that changes when Redis writes to the files, but not when they are copied. */
    public long digest() {
        return digest;
    }

    /** Throws if it is evident at once that the files cannot be loaded. Changes nothing. */
    public static void check(FoundFiles files) throws StartupException {
        Optional<String> process = runningServer(files.config());
        if (process.isPresent()) {
            throw new StartupException(
                    "Redis is still running in " + files.config().directory() + ", as process " + process.get()
                            + ", and its later writes would be lost. Stop it first. Its files are unchanged.");
        }
        try {
            files.checkHeader();
        } catch (IOException unusable) {
            throw stopped(unusable, files.config());
        }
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
     * @param bulk takes the keys of the snapshot; if it is empty, commands write them
     * @param acceptsLoss whether to do without the indexes that the node refuses
     */
    public void run(
            Function<List<Arguments>, CompletableFuture<List<Reply>>> node,
            Optional<BulkLoad.Target> bulk,
            SizeCheck sizes,
            boolean acceptsLoss)
            throws StartupException {
        long startNanos = System.nanoTime();
        LOG.info("Loading {}", dataset);
        try {
            ReplayPlan plan = ReplayPlan.of(dataset, config.loadsTruncated(), LOG::warn);
            CommandPipeline pipeline = new CommandPipeline(node);
            Replay replay = new Replay(plan, pipeline, directory, startNanos);
            replay.run(bulk, acceptsLoss);
            // The reply to a write in a relaxed database precedes its sync.
            pipeline.add(0, Resp.arguments("WAITAOF", 1, 0, 0));
            pipeline.flush();
            sizes.run();
            if (!FoundFiles.find(config, true).paths().containsAll(found.paths())
                    || !found.dataset(_ -> {}).equals(dataset)
                    || dataset.digest() != digest) {
                throw new LoadException(dataset + " has changed while it was loaded, so Redis is still running."
                        + " Stop it, and start this node again.");
            }
            commit.run(digest);
            String seconds = String.format(Locale.ROOT, "%.1f", (System.nanoTime() - startNanos) / 1e9);
            LOG.info("Loaded {} in {} s", replay.counts(), seconds);
            cleanUp.run(digest);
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
                        + (IoErrors.isDiskFull(String.valueOf(failure.getMessage()))
                                ? ". To continue, free disk space."
                                : ". Remove the cause, and start again.");
        };
        return new StartupException(
                message + " The node has not served any client, and Redis's files are unchanged.", failure);
    }
}
