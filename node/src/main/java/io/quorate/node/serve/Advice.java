package io.quorate.node.serve;

import io.quorate.platform.text.ShellLine;
import io.quorate.transfer.load.FoundFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The messages of a start that cannot tell which data is wanted. A command that resolves it comes last, on a line of its own. */
final class Advice {
    private Advice() {}

    static String foreign(Path directory, FoundFiles files) {
        return "This node has data, but did not write " + files + ". Either that is a restore, or Redis has run here."
                + " Nothing was changed. To keep the node's data, move Redis's files away. "
                + restore(directory, files);
    }

    static String overwritten(Path directory, FoundFiles files) {
        return "An earlier copy of " + directory + " was written over it, so it has files of two states. Nothing was"
                + " changed. For the state of that copy, move the directory away, and unpack the copy again. "
                + (files.isEmpty() ? moveAway(directory) : restore(directory, files));
    }

    /** For a node that has the only copy of its data, and cannot use it. */
    static String unusable(ServePlan plan) {
        String start = "If its files are damaged, or were copied while it ran, restore a backup. ";
        try {
            FoundFiles files = FoundFiles.find(plan.redisFiles(), true);
            return start
                    + (files.isEmpty()
                            ? "To start with a snapshot, put it at " + snapshot(plan) + " first."
                            : restore(plan.directory(), files));
        } catch (IOException unreadable) {
            return start + "Redis's files are unreadable: " + unreadable + ".";
        }
    }

    static String overwrittenMember(Path directory) {
        return "An earlier copy of " + directory + " was written over it, but the node belongs to a cluster of several"
                + " nodes, which have the data. Nothing was changed. To restore all of them, use 'quorate restore' or"
                + " 'quorate import'. An empty node that is started with --join gets the data again. "
                + moveAway(directory);
    }

    static String member(ServePlan plan, FoundFiles files) {
        String start = "This node gets its data from a cluster of several nodes, so it cannot restore ";
        if (files.isEmpty()) {
            return start + "a snapshot. " + removeSignal(plan);
        }
        Path aside = plan.redisFiles().directory().resolve(FoundFiles.timestamped("redis-files-"));
        String move = ShellLine.of(Stream.concat(
                        Stream.of("mv"),
                        Stream.concat(files.paths().stream(), Stream.of(aside)).map(Path::toString))
                .toList());
        return start + files + ". Nothing was changed. To add a snapshot to the running cluster, use 'quorate import"
                + " FILE', after FLUSHALL if it is to replace the data. "
                + command("To move the files away", ShellLine.of("mkdir", aside.toString()) + " && " + move);
    }

    static String nothingToRestore(ServePlan plan) {
        return Replacement.SIGNAL + " asks for a restore, but " + snapshot(plan) + " is missing. Nothing was changed. "
                + removeSignal(plan);
    }

    static String unfinishedLoad(ServePlan plan) {
        return "This node has not finished loading Redis's files, and "
                + plan.redisFiles().directory()
                + " no longer has them. Put them back, or for an empty node, remove 'node', 'controller' and 'worker'"
                + " from " + plan.directory() + ".";
    }

    static String loneGuard(ServePlan plan) {
        String manifest = plan.redisFiles().manifest().toString();
        return manifest + " is from a running node, and has none of its data, and " + plan.directory() + " is empty."
                + " Put that directory back, or a snapshot at " + snapshot(plan) + ". "
                + command("For an empty node", ShellLine.of("rm", manifest));
    }

    static String missingNodeFile(Path directory) {
        return "The data directory " + directory + " has the data of a node, but no file 'node'. Restore that file, or"
                + " choose another directory with --data-dir or DATA_DIR.";
    }

    private static Path snapshot(ServePlan plan) {
        return plan.redisFiles().directory().resolve(plan.redisFiles().dbFilename());
    }

    private static String restore(Path directory, FoundFiles files) {
        return command(
                "To serve the data of " + files + " with the same users and settings, and keep the node's data aside",
                ShellLine.of("touch", directory.resolve(Replacement.SIGNAL).toString()));
    }

    private static String removeSignal(ServePlan plan) {
        return command(
                "To start without a restore",
                ShellLine.of("rm", plan.directory().resolve(Replacement.SIGNAL).toString()));
    }

    /** The directory itself may be a mount point. */
    private static String moveAway(Path directory) {
        String aside = FoundFiles.timestamped("replaced-");
        return command(
                "To move its data away",
                "(" + ShellLine.of("cd", directory.toString()) + " && mkdir " + aside
                        + " && mv node controller worker generation-* " + aside + ")");
    }

    private static String command(String purpose, String line) {
        return purpose + ", run this command, and start the node again:\n  " + line;
    }
}
