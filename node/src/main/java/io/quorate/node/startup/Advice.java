package io.quorate.node.startup;

import io.quorate.node.directory.DataDirectory;
import io.quorate.platform.text.ShellLine;
import io.quorate.transfer.load.FoundFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The messages of a start that cannot tell which data is wanted. A command that resolves it comes last, on a line of its own. */
public final class Advice {
    private Advice() {}

    static String foreign(NodeHome home, FoundFiles files) {
        return "This node has data, but did not write " + files + ". Either that is a restore, or Redis has run here."
                + " Nothing was changed. To keep the node's data, move Redis's files away. "
                + restore(home, files);
    }

    static String overwritten(NodeHome home, FoundFiles files) {
        return "An earlier copy of " + home.directory()
                + " was written over it, so it has files of two states. Nothing was"
                + " changed. For the state of that copy, move the directory away, and unpack the copy again. "
                + (files.isEmpty() ? moveAway(home.directory()) : restore(home, files));
    }

    /** For a node that has the only copy of its data, and cannot use it. */
    public static String unusable(NodeHome home) {
        String start = "If its files are damaged, or were copied while it ran, restore a backup. ";
        try {
            FoundFiles files = FoundFiles.find(home.files(), true);
            return start
                    + (files.isEmpty()
                            ? "To start with a snapshot, put it at "
                                    + home.files().snapshot() + " first."
                            : restore(home, files));
        } catch (IOException unreadable) {
            return start + "Redis's files are unreadable: " + unreadable + ".";
        }
    }

    static String overwrittenMember(NodeHome home) {
        return "An earlier copy of " + home.directory()
                + " was written over it, but the node belongs to a cluster of several"
                + " nodes, which have the data. Nothing was changed. To restore all of them, use 'quorate restore' or"
                + " 'quorate import'. An empty node that is started with --join gets the data again. "
                + moveAway(home.directory());
    }

    static String member(NodeHome home, FoundFiles files) {
        String start = "This node gets its data from a cluster of several nodes, so it cannot restore ";
        if (files.isEmpty()) {
            return start + "a snapshot. " + removeSignal(home);
        }
        Path aside = home.files().directory().resolve(FoundFiles.timestamped("redis-files-"));
        String move = ShellLine.of(Stream.concat(
                        Stream.of("mv"),
                        Stream.concat(files.paths().stream(), Stream.of(aside)).map(Path::toString))
                .toList());
        return start + files + ". Nothing was changed. To add a snapshot to the running cluster, use 'quorate import"
                + " FILE', after FLUSHALL if it is to replace the data. "
                + command("To move the files away", ShellLine.of("mkdir", aside.toString()) + " && " + move);
    }

    static String nothingToRestore(NodeHome home) {
        return home.restoreSignal().getFileName() + " asks for a restore, but "
                + home.files().snapshot() + " is missing. Nothing was changed. " + removeSignal(home);
    }

    static String unfinishedLoad(NodeHome home) {
        return "This node has not finished loading Redis's files, and "
                + home.files().directory()
                + " no longer has them. Put them back, or for an empty node, remove " + entries(home.directory())
                + " from " + home.directory() + ".";
    }

    static String loneGuard(NodeHome home) {
        String manifest = home.files().manifest().toString();
        return manifest + " is from a running node, and has none of its data, and " + home.directory() + " is empty."
                + " Put that directory back, or a snapshot at " + home.files().snapshot() + ". "
                + command("For an empty node", ShellLine.of("rm", manifest));
    }

    static String ofRedisServer(NodeHome home) {
        return "The node in " + home.directory() + " was started with 'quorate redis-server', whose users and limits"
                + " 'serve' would remove. Nothing was changed. Start it with that command and the same configuration. To"
                + " use 'serve' from now on, move the directory elsewhere, and create the file '"
                + NodeHome.SERVE_SIGNAL
                + "' in it.";
    }

    static String twoLayouts(Path directory) {
        return "A copy from release 0.6.0 was written over " + directory
                + ", so it has two nodes. Nothing was changed. To"
                + " keep the later one, move 'node', 'controller' and 'worker' away. For the state of the copy, the later node has to go. "
                + moveAway(directory);
    }

    static String immovable(Path directory) {
        return "This start needs to move the subdirectories 'controller' and 'worker' of " + directory + ", but one is"
                + " behind a link or on another file system. Nothing was changed. Replace it by a copy.";
    }

    /** Names the entries of a data directory that make up its node. */
    static String entries(Path directory) {
        return DataDirectory.ofNode(directory).isLegacy() ? "'node' 'controller' 'worker'" : "'.quorate'";
    }

    private static String restore(NodeHome home, FoundFiles files) {
        return command(
                "To serve the data of " + files + " with the same users and settings, and keep the node's data aside",
                ShellLine.of("touch", home.restoreSignal().toString()));
    }

    private static String removeSignal(NodeHome home) {
        return command(
                "To start without a restore",
                ShellLine.of("rm", home.restoreSignal().toString()));
    }

    /** The directory itself may be a mount point. */
    private static String moveAway(Path directory) {
        String aside = FoundFiles.timestamped("replaced-");
        return command(
                "To move its data away",
                "(" + ShellLine.of("cd", directory.toString()) + " && mkdir " + aside + " && mv " + entries(directory)
                        + " " + aside + ")");
    }

    private static String command(String purpose, String line) {
        return purpose + ", run this command, and start the node again:\n  " + line;
    }
}
