package io.quorate.cli.load;

import static io.quorate.cli.load.CommandPipeline.command;

import io.quorate.cli.FileFailure;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.server.wiring.StartupException;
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
import java.util.regex.Matcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The load of Redis's files that a node has to complete before it serves anybody. It is recorded before the node has any
 * data, and marked as complete before the gate opens. In between, each start removes what has been written, and begins again.
 */
public final class Load {
    private static final Logger LOG = LoggerFactory.getLogger(Load.class);
    private static final long PROGRESS_NANOS = 5_000_000_000L;

    /** What the data directory says about a node. */
    public enum Node {
        /** It creates its cluster, and has no data yet. */
        NEW_FOUNDER,
        FOUNDER,
        JOINER
    }

    private final RedisFiles config;
    private final Path directory;
    private final Dataset dataset;
    private final long digest;
    private final boolean isRepeated;

    private Load(RedisFiles config, Path directory, Dataset dataset, boolean isRepeated) throws IOException {
        this.config = config;
        this.directory = directory;
        this.dataset = dataset;
        this.digest = dataset.digest();
        this.isRepeated = isRepeated;
    }

    /**
     * Decides what a node loads. Call it before the node's controller and worker have created their directories.
     *
     * @param directory the node's locked data directory
     */
    public static Optional<Load> prepare(RedisFiles config, Path directory, Node node) throws StartupException {
        return prepare(config, directory, node, LOG::warn);
    }

    static Optional<Load> prepare(RedisFiles config, Path directory, Node node, Consumer<String> warnings)
            throws StartupException {
        Consumer<String> explained = warning -> warnings.accept(explained(warning, directory));
        try {
            Optional<LoadStateV1> state = node == Node.FOUNDER ? LoadStateV1.read(directory) : Optional.empty();
            boolean isRepeated = state.filter(stored -> !stored.isComplete()).isPresent();
            if (node != Node.NEW_FOUNDER && !isRepeated) {
                unused(config, node, state).ifPresent(explained);
                return Optional.empty();
            }
            Optional<Dataset> dataset = Dataset.choose(config, explained);
            if (dataset.isEmpty() && isRepeated) {
                throw new LoadException("This node has not finished loading Redis's files, and " + config.directory()
                        + " no longer has them. Put them back, or for an empty node, start over.");
            } else if (dataset.isEmpty()) {
                LoadStateV1.delete(directory);
                return Optional.empty();
            }
            checkNoServer(config.directory());
            Load load = new Load(config, directory, dataset.get(), isRepeated);
            new LoadStateV1(false, load.digest).write(directory);
            return Optional.of(load);
        } catch (IOException failure) {
            throw stopped(failure, config, directory);
        }
    }

    /** Returns why files are not loaded, unless they have been. */
    private static Optional<String> unused(RedisFiles config, Node node, Optional<LoadStateV1> state) {
        try {
            Dataset dataset = Dataset.choose(config, _ -> {}).orElse(null);
            if (dataset == null || (state.isPresent() && state.get().digest() == dataset.digest())) {
                return Optional.empty();
            }
            return Optional.of(
                    node == Node.JOINER
                            ? dataset + " is ignored, because this node joins a cluster and gets its data from there."
                            : dataset
                                    + (state.isPresent()
                                            ? " has changed since this node loaded it, so Redis has run again. Its later writes are"
                                            : " was not loaded at this node's first start. It is")
                                    + " ignored. See docs/redis-files.md.");
        } catch (IOException unusable) {
            LOG.debug("Redis's files are unusable, and not needed", unusable);
            return Optional.empty();
        }
    }

    /** Redis works in its directory. A server in another container or of another user shows only by changing the files. */
    private static void checkNoServer(Path directory) throws LoadException {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[1-9]*")) {
            for (Path process : processes) {
                if (isServer(process, directory)) {
                    throw new LoadException("Redis is still running in " + directory + ", as process "
                            + process.getFileName() + ", and its later writes would be lost. Stop it first.");
                }
            }
        } catch (LoadException running) {
            throw running;
        } catch (IOException | DirectoryIteratorException unknown) {
            LOG.debug("Cannot list the processes", unknown);
        }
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
     */
    public void run(Function<List<Arguments>, CompletableFuture<List<Reply>>> node) throws StartupException {
        ProgressLog progress = new ProgressLog();
        LOG.info(
                "Loading {}{}",
                dataset,
                isRepeated ? " from the beginning, because the last attempt did not finish" : "");
        try {
            ReplayPlan plan = ReplayPlan.of(dataset, config.loadsTruncated(), LOG::warn);
            progress.totalBytes = plan.bytes();
            CommandPipeline pipeline = new CommandPipeline(node);
            if (isRepeated) {
                pipeline.call(0, List.of(command("FLUSHALL"), command("FUNCTION", "FLUSH")));
            }
            new Replay(plan, pipeline, directory, System::currentTimeMillis, progress).run();
            Optional<Dataset> current = Dataset.choose(config, _ -> {});
            if (!current.equals(Optional.of(dataset)) || dataset.digest() != digest) {
                throw new LoadException(dataset + " has changed while it was loaded, so Redis is still running."
                        + " Stop it, and start this node again.");
            }
            new LoadStateV1(true, digest).write(directory);
            progress.finished();
        } catch (IOException failure) {
            throw stopped(failure, config, directory);
        } catch (UncheckedIOException failure) {
            throw stopped(new IOException(failure.getMessage(), failure), config, directory);
        }
    }

    private static StartupException stopped(IOException failure, RedisFiles config, Path directory) {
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
                explained(message, directory) + " The node has not served any client, and Redis's files are unchanged.",
                failure);
    }

    private static String explained(String message, Path directory) {
        return message.replaceFirst(
                "start over\\.$",
                Matcher.quoteReplacement(
                        "start over: with the node stopped, remove 'node', 'controller' and 'worker' from " + directory
                                + "."));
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
            LOG.info("Loaded {} in {} s. Redis's files are no longer read or written.", counts(), seconds);
        }

        private String counts() {
            return String.format(Locale.ROOT, "%,d keys and %,d commands", keys, commands);
        }
    }
}
