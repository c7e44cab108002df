package io.quorate.transfer.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where Redis has its files, by the directives of its configuration.
 *
 * @param appendOnly empty if that is unknown, so that append-only files are preferred if they exist
 * @param loadsTruncated the directive aof-load-truncated
 */
public record RedisFiles(
        Path directory,
        String dbFilename,
        Optional<Boolean> appendOnly,
        String appendFilename,
        String appendDirname,
        boolean loadsTruncated) {
    /** The {@link #owner} of files whose configuration is unknown. */
    public static final String SERVE = "serve";

    /** Returns Redis's default names in a directory whose configuration is unknown. */
    public static RedisFiles in(Path directory) {
        return new RedisFiles(directory, "dump.rdb", Optional.empty(), "appendonly.aof", "appendonlydir", true);
    }

    /** Returns the same names in another directory. */
    public RedisFiles movedTo(Path other) {
        return new RedisFiles(other, dbFilename, appendOnly, appendFilename, appendDirname, loadsTruncated);
    }

    /** Whether the command is {@code serve}, which does not know Redis's configuration. */
    public boolean isServe() {
        return appendOnly.isEmpty();
    }

    public Path snapshot() {
        return directory.resolve(dbFilename);
    }

    /** Returns a number that depends on the content of a snapshot, but not on its name. */
    public long digest(Path snapshot) throws IOException {
        return Dataset.digest(List.of(snapshot), _ -> dbFilename);
    }

    public Path manifest() {
        return directory.resolve(appendDirname).resolve(appendFilename + ".manifest");
    }

    /** See {@link FoundFiles#GUARD_BASE}. Instances with different manifests may share its directory. */
    public Path guardBase() {
        return manifest().resolveSibling(FoundFiles.GUARD_BASE + appendFilename.replaceAll("[^\\w.-]", "_") + ".rdb");
    }

    /** Returns the line of a manifest that lists {@link #guardBase}. */
    public String guardBaseLine() {
        return "file " + guardBase().getFileName() + " seq 1 type b\n";
    }

    /** Whether the manifest is one that a node has written. */
    public boolean hasGuard() throws IOException {
        return Files.exists(manifest()) && FoundFiles.isGuard(manifest());
    }

    /** Whether the append-only files are those of a node's shutdown, with a copy of its snapshot. */
    public boolean hasGuardBase() throws IOException {
        return hasGuard()
                && Files.isRegularFile(guardBase())
                && Files.readString(manifest()).endsWith(guardBaseLine());
    }

    /** The default data directory of {@code redis-server}. Instances that share a directory have different file names. */
    public Path dataDirectory() {
        String instance = dbFilename.replaceFirst("\\.rdb$", "");
        return directory.resolve(instance.equals("dump") ? "quorate" : "quorate-" + instance);
    }

    /** Names the command that uses these files: {@code serve}, or {@code redis-server} and any append-only file. */
    public String owner() {
        return appendOnly
                .map(isOn -> "redis-server" + (isOn ? " " + appendDirname + "/" + appendFilename : ""))
                .orElse(SERVE);
    }
}
