package io.quorate.node.directory;

import io.quorate.api.Bytes;
import io.quorate.core.controller.state.DeclarationV1;
import io.quorate.core.wire.MalformedException;
import io.quorate.node.config.Role;
import io.quorate.node.directory.NodeState.Section;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.files.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The directory of a node of release 0.6.0, and its migration. There, {@code controller} and {@code worker} are data
 * directories of their own, and each section of the {@link NodeState} is a file. A node runs in that layout for as long as
 * a rollback is possible.
 *
 * <p>A migration only renames, and each step is derived from what is left, so that it continues after a crash. Release
 * 0.6.0 refuses a directory that has {@code .quorate}, which is created before the first step.
 */
public final class LegacyLayout {
    private static final String LOCK = "node.lock";

    /** Exists from the first step to the last. Without it, the files of both layouts are two different nodes. */
    private static final String MARKER = "migrating";

    /** Whatever else a worker has belongs to the JSON store. */
    private static final String BESIDE_JSON_STORE =
            "log|search|spool|loops|tls-required|(identity|settings|aside-|audit\\.log).*";

    private LegacyLayout() {}

    /** Whether the directory has such a node, or what a migration has left of it. */
    public static boolean isPresent(Path root) {
        return Files.isRegularFile(root.resolve(fileName(Section.IDENTITY)))
                && (Files.exists(root.resolve(LOCK)) || Files.isDirectory(root.resolve("worker")));
    }

    static boolean isInUse(Path root) {
        return isPresent(root) && !Occupant.hasBothRoles(root);
    }

    public static boolean isMigrating(Path root) {
        return Files.exists(root.resolve(DataDirectory.INTERNAL).resolve(MARKER));
    }

    public static DataDirectory paths(Path root) {
        DataDirectory worker = DataDirectory.of(root.resolve("worker"), Role.WORKER);
        Path controller = root.resolve("controller").resolve(DataDirectory.INTERNAL);
        return new DataDirectory(
                root, Role.NODE, root.resolve(LOCK), controller, worker.worker(), worker.keys(), worker.audit());
    }

    private static String fileName(Section section) {
        return switch (section) {
            case IDENTITY -> "node";
            case PARAMETERS -> "parameters";
            case USERS -> "users";
            case LOAD -> "redis-files";
            case SNAPSHOT -> "snapshot-state";
        };
    }

    /** Release 0.6.0 expects a checksum without leading zeros. */
    private static StateFile file(Path root, Section section) {
        String remedy = section == Section.LOAD
                ? "If the node has ever served clients, delete that file. Otherwise remove 'node', 'controller' and"
                        + " 'worker' too."
                : NodeState.REMEDY;
        return new StateFile(root.resolve(fileName(section)), "format=", 1, "checksum=%x", remedy);
    }

    static SortedMap<String, String> readState(Path root) throws IOException, StartupException {
        SortedMap<String, String> all = new TreeMap<>();
        for (Section section : Section.values()) {
            if (Files.exists(file(root, section).path())) {
                read(file(root, section), section).forEach((name, value) -> all.put(section.prefix() + name, value));
            }
        }
        return all;
    }

    private static Map<String, String> read(StateFile file, Section section) throws IOException, StartupException {
        try {
            if (section == Section.USERS) {
                byte[] declaration = Files.readAllBytes(file.path());
                var _ = DeclarationV1.decode(Bytes.wrap(declaration));
                return Map.of("declaration", Base64.getEncoder().encodeToString(declaration));
            }
            Map<String, String> fields = file.read().orElseThrow().fields();
            if (section == Section.LOAD) {
                fields.put(
                        "time",
                        Files.getLastModifiedTime(file.path()).toInstant().toString());
            }
            return fields;
        } catch (MalformedException unreadable) {
            throw new StartupException(
                    "File " + file.path() + " cannot be read (" + unreadable.getMessage() + "). Delete it;"
                            + " the cluster then keeps its current passwords.",
                    unreadable);
        } catch (StateFile.UnreadableException unreadable) {
            return switch (section) {
                case PARAMETERS -> Map.of("maxmemory", "unknown");
                // No snapshot then counts as the node's, which is safe.
                case SNAPSHOT -> Map.of();
                case IDENTITY, USERS, LOAD -> throw unreadable;
            };
        }
    }

    /** Release 0.6.0 expects the fields in its order, and ignores the record of snapshots. */
    static void writeState(Path root, Section section, Map<String, String> fields) throws IOException {
        StateFile file = file(root, section);
        if (fields.isEmpty()) {
            Files.deleteIfExists(file.path());
            Directories.sync(root);
        } else if (section == Section.USERS) {
            DurableFiles.replaceDurably(
                    file.path(), Bytes.wrap(Base64.getDecoder().decode(fields.get("declaration"))));
        } else {
            Map<String, String> ordered = new LinkedHashMap<>();
            (section == Section.IDENTITY ? List.of("id", "controller", "founder", "controllers") : fields.keySet())
                    .forEach(name -> ordered.put(name, fields.getOrDefault(name, "")));
            file.write(1, ordered);
        }
    }

    /** Whether no role has its files behind a link or on a file system of its own, from which they cannot be renamed. */
    public static boolean isMovable(Path root) throws IOException {
        DataDirectory old = paths(root);
        for (Path each : List.of(root.resolve("controller"), old.controller(), old.keys(), old.worker())) {
            if (Files.isSymbolicLink(each)
                    || (Files.exists(each) && !Files.getFileStore(each).equals(Files.getFileStore(root)))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Moves a node to the current layout, or completes that. The caller has the lock of the current layout, and that of
     * this one unless the migration has begun.
     *
     * @param afterStep runs whenever a change has become durable
     */
    public static void migrate(Path root, Runnable afterStep) throws IOException, StartupException {
        DataDirectory old = paths(root);
        DataDirectory current = DataDirectory.of(root, Role.NODE);
        Path marker = current.worker().resolve(MARKER);
        DurableFiles.replaceDurably(marker, Bytes.EMPTY);
        afterStep.run();
        if (isPresent(root)) {
            NodeState.read(old).copyTo(current);
            afterStep.run();
        }
        // The identity is the first to go, so that the state is never copied in part.
        for (Section section : Section.values()) {
            writeState(root, section, Map.of());
            afterStep.run();
        }
        Files.deleteIfExists(old.controller().resolve(DataDirectory.LOCK));
        Files.deleteIfExists(old.worker().resolve(DataDirectory.LOCK));
        for (Map.Entry<Path, String> move : moves(old).entrySet()) {
            DurableFiles.moveDurably(move.getKey(), current.worker().resolve(move.getValue()));
            afterStep.run();
        }
        // A directory stays if somebody has put files of their own there.
        for (Path each :
                List.of(old.controller(), root.resolve("controller"), old.worker(), old.keys(), old.lockFile())) {
            var _ = each.toFile().delete();
            afterStep.run();
        }
        Directories.sync(root);
        Files.delete(marker);
        Directories.sync(current.worker());
    }

    /** Returns each file that is still in its old place, with its new name. */
    private static Map<Path, String> moves(DataDirectory old) throws IOException {
        Map<Path, String> moves = new LinkedHashMap<>();
        entries(old.root(), DataDirectory.GENERATION + "\\d+")
                .forEach(name -> moves.put(old.root().resolve(name), name));
        for (String name : entries(old.controller(), ".*")) {
            moves.put(
                    old.controller().resolve(name), name.startsWith(DataDirectory.AUDIT) ? "controller-" + name : name);
        }
        boolean isJson = Files.exists(old.worker().resolve("store.format"));
        entries(old.worker(), isJson ? BESIDE_JSON_STORE : ".*")
                .forEach(name -> moves.put(old.worker().resolve(name), name));
        if (isJson) {
            moves.put(old.keys(), DataDirectory.KEYS);
        }
        return moves;
    }

    private static List<String> entries(Path directory, String pattern) throws IOException {
        return Files.notExists(directory)
                ? List.of()
                : DurableFiles.names(directory).stream()
                        .filter(name -> name.matches(pattern))
                        .toList();
    }
}
