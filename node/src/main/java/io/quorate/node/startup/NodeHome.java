package io.quorate.node.startup;

import io.quorate.transfer.load.RedisFiles;
import java.nio.file.Path;

/**
 * Where a node with both roles has its data.
 *
 * @param directory the data directory, absolute and normalized
 * @param files what the node loads if it creates its cluster, and where it writes its snapshot
 * @param isChosen whether DATA_DIR is set
 */
public record NodeHome(Path directory, RedisFiles files, boolean isChosen) {
    /** The file by which an operator passes a node from {@code redis-server} to {@code serve}. */
    static final String SERVE_SIGNAL = "serve.signal";

    /** The file by which an operator asks for one restore. */
    Path restoreSignal() {
        return directory.resolve("restore.signal");
    }

    Path serveSignal() {
        return directory.resolve(SERVE_SIGNAL);
    }

    /** The data directory of {@code redis-server} unless another is chosen. */
    Path usual() {
        return files.dataDirectory().toAbsolutePath().normalize();
    }
}
