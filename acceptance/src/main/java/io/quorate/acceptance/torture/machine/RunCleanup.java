package io.quorate.acceptance.torture.machine;

import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.harness.Unchecked;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.Signals;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Cleans up after killed runs: processes, network namespaces, mounts and the data in the run directory. */
public final class RunCleanup {
    private static final Path MOUNTS = Path.of("/proc/mounts");
    private static final Path NAMESPACES = Path.of("/var/run/netns");
    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final String MARKER_FILE = "torture.run";
    private static final String ENDED = "ended";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private RunCleanup() {}

    /** Cleans up after earlier runs and claims the directory for this run. */
    public static void remove(Path directory) {
        try {
            Files.createDirectories(directory);
            if (Files.exists(directory.resolve(MARKER_FILE))) {
                refuseIfInUse(directory);
                killProcesses(directory);
            } else if (!DurableFiles.list(directory).isEmpty()) {
                throw new IllegalStateException(directory
                        + " contains files that are not from a torture run. Choose another directory with --data.");
            }
            if (SystemCommand.isRoot()) {
                removeNamespaces();
                leftovers(INTERFACES).forEach(name -> SystemCommand.run("ip", "link", "del", name));
                unmount();
            }
            deleteAllIn(directory);
            Files.writeString(
                    directory.resolve(MARKER_FILE), ProcessHandle.current().pid() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Marks the run as finished and cleaned up. */
    public static void markFinished(Path directory) {
        Unchecked.io(() -> Files.writeString(directory.resolve(MARKER_FILE), ENDED + "\n"));
    }

    private static void refuseIfInUse(Path directory) throws IOException {
        String owner = Files.readString(directory.resolve(MARKER_FILE)).strip();
        if (!owner.equals(ENDED) && !new RunTag(Long.parseLong(owner)).hasExited()) {
            throw new IllegalStateException("Process " + owner + " is using " + directory
                    + ". Wait for it to exit, or choose another directory with --data.");
        }
    }

    private static void killProcesses(Path directory) throws IOException {
        ClusterDirectory cluster = new ClusterDirectory(directory);
        for (String node : DurableFiles.names(directory)) {
            cluster.node(node).liveProcess().ifPresent(process -> {
                try {
                    Signals.send(process, Signals.Signal.KILL);
                } catch (CommandFailedException ended) {
                    return;
                }
                Signals.awaitExit(process, STOP_TIMEOUT);
            });
        }
    }

    /** Every process in a run's namespace was started by that run, so it is safe to kill. */
    private static void removeNamespaces() throws IOException {
        for (String name : leftovers(NAMESPACES)) {
            SystemCommand.run("ip", "netns", "pids", name)
                    .output()
                    .lines()
                    .forEach(pid -> SystemCommand.run("/bin/sh", "-c", "kill -KILL " + pid));
            SystemCommand.run("ip", "netns", "del", name);
        }
    }

    /** Returns the names in the directory that belong to runs that have exited. */
    private static List<String> leftovers(Path directory) throws IOException {
        return Files.isDirectory(directory)
                ? DurableFiles.names(directory).stream()
                        .filter(RunCleanup::isLeftover)
                        .toList()
                : List.of();
    }

    private static boolean isLeftover(String name) {
        return RunTag.in(name).filter(RunTag::hasExited).isPresent();
    }

    private static void unmount() throws IOException {
        for (String line : Files.readAllLines(MOUNTS)) {
            String[] fields = line.split(" ", -1);
            if (isLeftover(fields[0])) {
                SystemCommand.run("umount", "-l", fields[1].replace("\\040", " "));
            }
        }
    }

    /** Deletes the contents of a directory. */
    public static void deleteAllIn(Path directory) {
        if (Files.isDirectory(directory)) {
            descendants(directory).reversed().forEach(file -> Unchecked.io(() -> Files.deleteIfExists(file)));
        }
    }

    /** Returns each directory before its contents. */
    private static List<Path> descendants(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.skip(1).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies the contents of a directory into an empty directory. */
    public static void copyAllIn(Path from, Path to) {
        descendants(from).forEach(file -> Unchecked.io(() -> Files.copy(file, to.resolve(from.relativize(file)))));
    }
}
