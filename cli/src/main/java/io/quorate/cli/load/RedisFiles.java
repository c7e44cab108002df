package io.quorate.cli.load;

import java.nio.file.Path;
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
    /** Returns Redis's default names in a directory whose configuration is unknown. */
    public static RedisFiles in(Path directory) {
        return new RedisFiles(directory, "dump.rdb", Optional.empty(), "appendonly.aof", "appendonlydir", true);
    }

    /**
     * Describes the Redis server for which a node stands: {@code serve}, or for the default data directory of {@code
     * redis-server}, that word and any append-only file.
     */
    public String owner(Path dataDirectory) {
        if (appendOnly.isEmpty() || !directory.toAbsolutePath().normalize().equals(dataDirectory.getParent())) {
            return "serve";
        }
        return "redis-server" + (appendOnly.get() ? " " + appendDirname + "/" + appendFilename : "");
    }
}
