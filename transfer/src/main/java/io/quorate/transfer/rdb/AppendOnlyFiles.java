package io.quorate.transfer.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the snapshot in the append-only files of Redis. Since Redis 7, a manifest names a base file, which is a snapshot, and
 * increments, which have the later writes as commands. An import does not replay those, so it refuses a snapshot that lacks any.
 */
public final class AppendOnlyFiles {
    private static final String REMEDY = ". To get a complete file, copy the server's data directory to COPY, start"
            + " 'redis-server --port 6390 --dir COPY --appendonly yes', and run 'redis-cli -p 6390 --rdb all.rdb'";
    private static final String REMEDY_OR_BASE = REMEDY + ". To import only the snapshot, add --base-only";

    public static final String ONLY_COMMANDS = "it consists of Redis commands, which cannot be imported" + REMEDY;
    static final String LATER_COMMANDS =
            "its snapshot is followed by later writes, which cannot be imported" + REMEDY_OR_BASE;
    static final String LONE_BASE = "it is the base file of an append-only directory, and may lack later writes."
            + " Import the whole directory, or add --base-only to import only this file";

    private static final int MAX_MANIFEST_BYTES = 1 << 20;
    private static final Pattern ENTRY =
            Pattern.compile("file \"?([^\"/\\\\\\p{Cntrl}]+)\"? seq \\d+ type ([bhi])( .*)?");

    /** What is known or asked about the writes that follow a snapshot. */
    public enum LaterWrites {
        UNKNOWN,
        /** The manifest shows that no other file has any. */
        NONE_ELSEWHERE,
        IGNORED
    }

    /** The file to read for an import. */
    public record Snapshot(Path file, LaterWrites laterWrites) {}

    private record Manifest(Optional<Path> base, List<Path> increments) {}

    private AppendOnlyFiles() {}

    /** Resolves an append-only directory, its manifest or its base file. Any other file is returned as it is. */
    public static Snapshot resolve(Path path, LaterWrites given) throws IOException {
        List<Path> manifests = manifests(path);
        if (manifests.size() > 1) {
            throw new IOException("it has several manifests. Name one, such as " + manifests.getFirst());
        }
        if (!manifests.isEmpty()) {
            return base(path, manifests.getFirst(), given);
        }
        if (Files.isDirectory(path)) {
            throw new IOException("it is a directory, but has no manifest of append-only files. Name the dump.rdb or"
                    + " appendonlydir in it, or use --folder if it has one JSON file per key");
        }
        if (given == LaterWrites.UNKNOWN
                && name(path).matches(".*\\.\\d+\\.base\\.rdb(\\.gz)?")
                && Files.exists(path)) {
            throw new IOException(LONE_BASE);
        }
        return new Snapshot(path, given);
    }

    /** Whether a directory has append-only files. An unreadable one is reported when it is imported. */
    public static boolean hasManifest(Path directory) {
        try {
            return !manifests(directory).isEmpty();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns the manifests in a directory, or the one to which a file belongs. */
    private static List<Path> manifests(Path path) throws IOException {
        List<Path> candidates = Files.isDirectory(path)
                ? list(path, "*.manifest")
                : List.of(path.resolveSibling(
                        name(path).replaceFirst("\\.(manifest|\\d+\\.(base|incr)\\.(rdb|aof))$", "") + ".manifest"));
        List<Path> manifests = new ArrayList<>();
        for (Path file : candidates) {
            if (Files.isRegularFile(file) && lines(file).stream().anyMatch(ENTRY.asMatchPredicate())) {
                manifests.add(file);
            }
        }
        return manifests;
    }

    /** Returns the files that a manifest lists, in the order in which Redis loads them. */
    public static List<Path> listed(Path manifest) throws IOException {
        Manifest parsed = parse(manifest);
        return Stream.concat(parsed.base().stream(), parsed.increments().stream())
                .toList();
    }

    private static Manifest parse(Path manifest) throws IOException {
        Optional<Path> found = Optional.empty();
        List<Path> increments = new ArrayList<>();
        List<String> lines = lines(manifest);
        for (int index = 0; index < lines.size(); index++) {
            Matcher entry = ENTRY.matcher(lines.get(index));
            if (!entry.matches()) {
                if (!lines.get(index).matches("#.*|\\s*")) {
                    throw new IOException("line " + (index + 1) + " of " + name(manifest) + " is invalid");
                }
            } else if (entry.group(2).equals("b")) {
                found = Optional.of(manifest.resolveSibling(entry.group(1)));
            } else if (entry.group(2).equals("i")) {
                increments.add(manifest.resolveSibling(entry.group(1)));
            }
        }
        return new Manifest(found, increments);
    }

    private static Snapshot base(Path path, Path manifest, LaterWrites given) throws IOException {
        Manifest parsed = parse(manifest);
        Path base = parsed.base().orElseThrow(() -> new IOException(ONLY_COMMANDS));
        if (!Files.isDirectory(path) && !path.equals(manifest) && !path.equals(base)) {
            throw new IOException("it is not the current base file of " + name(manifest) + ". Import the directory");
        }
        if (given == LaterWrites.IGNORED) {
            return new Snapshot(base, given);
        }
        for (Path increment : parsed.increments()) {
            if (Files.size(increment) > 0) {
                throw new IOException(name(increment) + " has later writes, which cannot be imported"
                        + (name(base).endsWith(".base.aof") ? REMEDY : REMEDY_OR_BASE));
            }
        }
        return new Snapshot(base, LaterWrites.NONE_ELSEWHERE);
    }

    /** Returns a warning if the server that saved a {@code dump.rdb} has written to its append-only files since. */
    public static Optional<String> staleness(Path snapshot) throws IOException {
        if (!name(snapshot).equals("dump.rdb")) {
            return Optional.empty();
        }
        Path directory = snapshot.resolveSibling("appendonlydir");
        List<Path> files = Files.isDirectory(directory) && Files.isReadable(directory)
                ? list(directory, "*.{aof,rdb}")
                : List.of(snapshot.resolveSibling("appendonly.aof"));
        long savedMillis = snapshot.toFile().lastModified();
        return files.stream()
                .filter(file -> file.toFile().length() > 0 && file.toFile().lastModified() > savedMillis)
                .findFirst()
                .map(file -> "Warning: " + file + " is newer than dump.rdb, which may lack its writes" + REMEDY + ".");
    }

    private static List<String> lines(Path manifest) throws IOException {
        try (InputStream in = Files.newInputStream(manifest)) {
            return new String(in.readNBytes(MAX_MANIFEST_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(files::add);
        }
        return files;
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
