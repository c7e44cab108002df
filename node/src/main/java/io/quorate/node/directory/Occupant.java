package io.quorate.node.directory;

import io.quorate.node.config.Role;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A command whose data a directory has. No command starts empty beside the data of another. */
public enum Occupant {
    UP("up"),
    CONTROLLER("controller"),
    WORKER("worker"),
    /** A node with both roles, whichever command has started it. */
    NODE("serve"),
    /** The same in a subdirectory, as {@code redis-server} has it by default. */
    NESTED_NODE("redis-server");

    private final String command;

    Occupant(String command) {
        this.command = command;
    }

    public boolean isIn(Path root) {
        DataDirectory own = DataDirectory.of(root, Role.WORKER);
        return switch (this) {
            case UP -> Files.exists(root.resolve("cluster.json"));
            case CONTROLLER -> !hasBothRoles(root) && Files.exists(own.metadata());
            case WORKER ->
                !hasBothRoles(root)
                        && (Files.exists(own.identity()) || Files.exists(own.log()) || Files.exists(own.loops()));
            case NODE -> hasBothRoles(root) || LegacyLayout.isPresent(root);
            case NESTED_NODE -> !nestedNodes(root).isEmpty();
        };
    }

    /** The state file is missing for a moment during a restore, and at the start of a migration. */
    static boolean hasBothRoles(Path root) {
        return Files.exists(root.resolve(DataDirectory.INTERNAL).resolve(DataDirectory.STATE))
                || Files.isDirectory(root.resolve(DataDirectory.REPLACING).resolve(DataDirectory.INTERNAL))
                || LegacyLayout.isMigrating(root);
    }

    /** Returns the data directories of {@code redis-server} in Redis's directory, as far as that is readable. */
    public static List<Path> nestedNodes(Path root) {
        try {
            return DurableFiles.list(root).stream()
                    .filter(each -> String.valueOf(each.getFileName()).matches("quorate(-.*)?") && NODE.isIn(each))
                    .toList();
        } catch (IOException missingOrUnreadable) {
            return List.of();
        }
    }

    /** Throws if a command with this role would overlook data in the directory. Changes nothing. */
    public static void check(Path root, Role role) throws StartupException {
        Optional<String> refusal = switch (role) {
            case CLUSTER -> UP.refusal(root);
            case CONTROLLER -> CONTROLLER.refusal(root);
            case WORKER -> WORKER.refusal(root);
            // Such a node loads Redis's files, and has rules of its own for the other nodes in Redis's directory.
            case NODE ->
                CONTROLLER.isIn(root) && WORKER.isIn(root)
                        ? Optional.of(missingState(root, DataDirectory.INTERNAL + "/" + DataDirectory.STATE))
                        : firstOf(root, UP, CONTROLLER, WORKER);
        };
        if (refusal.isPresent()) {
            throw new StartupException(refusal.get());
        }
    }

    public static String missingState(Path root, String name) {
        return "The data directory " + root + " has the data of a node, but no file '" + name + "'. Restore that file,"
                + " or choose another directory with --data-dir or DATA_DIR.";
    }

    private Optional<String> refusal(Path root) {
        return isIn(root) ? Optional.empty() : firstOf(root, values()).or(() -> redisFiles(root));
    }

    private static Optional<String> firstOf(Path root, Occupant... others) {
        return Arrays.stream(others)
                .filter(other -> other.isIn(root))
                .findFirst()
                .map(other -> "The directory " + root + " has the data of 'quorate " + other.command
                        + "', which this command would not use. Start that command, or choose another directory.");
    }

    private static Optional<String> redisFiles(Path root) {
        return Stream.of("dump.rdb", "appendonlydir", "appendonly.aof")
                .filter(name -> Files.exists(root.resolve(name)))
                .findFirst()
                .map(name -> "The directory " + root + " has Redis's " + name + ", which this command would not load."
                        + " Load it with 'quorate serve' or 'quorate redis-server', or choose another directory and use"
                        + " 'quorate import'.");
    }
}
