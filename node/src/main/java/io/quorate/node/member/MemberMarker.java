package io.quorate.node.member;

import io.quorate.api.Bytes;
import io.quorate.node.config.NodeConfig;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * A file beside the data directory, which says that the node there is one of several. Without JOIN, nothing else tells a
 * node whose directory was emptied from a new one while the others are stopped. Its content is only for people.
 */
final class MemberMarker {
    private static final String TEXT = "The Quorate node in this directory is one of several, so it must not create a"
            + " cluster if it is emptied: ";

    private MemberMarker() {}

    /** Returns the markers that exist. */
    static List<String> found(NodeConfig config) {
        return places(config).stream().filter(Files::exists).map(Path::toString).toList();
    }

    /** Whoever empties a node of {@code redis-server} may well empty all of Redis's directory. */
    private static List<Path> places(NodeConfig config) {
        String name = "." + config.directory().getFileName() + ".member";
        Path beside = config.directory().resolveSibling(name);
        Path home = config.member().redisFiles().directory().toAbsolutePath().normalize();
        return home.equals(beside.getParent()) && home.getParent() != null
                ? List.of(beside, home.resolveSibling("." + home.getFileName() + name))
                : List.of(beside);
    }

    static void write(NodeConfig config) {
        if (!config.member().seeds().stream().allMatch(config.network()::isOwn)) {
            return;
        }
        for (Path file : places(config)) {
            try {
                if (Files.notExists(file)) {
                    DurableFiles.write(file, Bytes.utf8(TEXT + config.directory() + "\n"));
                    Directories.sync(file.resolveSibling("."));
                }
            } catch (IOException e) {
                LoggerFactory.getLogger(MemberMarker.class)
                        .warn(
                                "Cannot write {}. Restart this node with the URLs of all nodes in --join, its own first, or it"
                                        + " may create a second cluster if it loses its data while the others are stopped.",
                                file);
            }
        }
    }
}
