package io.quorate.node.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.wire.MalformedException;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.ratis.ControllerRecovery;
import io.quorate.node.wiring.DataDirectory;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Passes the metadata of a stopped controller to one that will create a cluster in its place, in the file {@code predecessor}. */
public final class Predecessor {
    private static final String NAME = "predecessor";

    private Predecessor() {}

    /** Returns the state of a stopped controller as far as its log is readable, or empty if that has no cluster. */
    public static Optional<ClusterState> stateOf(Path dataDir) {
        MetadataRelay relay = new MetadataRelay(_ -> {}, _ -> Optional.empty());
        try {
            ControllerRecovery.read(DataDirectory.internal(dataDir, DataDirectory.METADATA), relay);
        } catch (IOException | MetadataLogException | MalformedException incomplete) {
            LoggerFactory.getLogger(Predecessor.class).debug("The log in {} ends early", dataDir, incomplete);
        }
        return Optional.of(relay.state()).filter(state -> state.cluster().isPresent());
    }

    /** @param dataDir that of the new controller, which has not started yet */
    public static void write(ClusterState state, Path dataDir) throws IOException {
        Path file = DataDirectory.internal(Directories.createPrivate(dataDir), NAME);
        Path internal = Directories.createPrivate(dataDir.resolve(".quorate"));
        DurableFiles.replace(file, MetadataCodec.encode(state));
        Directories.sync(internal);
    }

    /** Returns it only at the first start, because the log has the cluster afterwards. */
    static Optional<ClusterState> read(Path dataDir) throws StartupException {
        Path file = DataDirectory.internal(dataDir, NAME);
        if (Files.notExists(file) || Files.exists(file.resolveSibling(DataDirectory.METADATA))) {
            return Optional.empty();
        }
        try {
            return Optional.of(MetadataCodec.decodeState(Bytes.wrap(Files.readAllBytes(file))));
        } catch (IOException | MalformedException unreadable) {
            throw new StartupException("Cannot read " + file + " (" + unreadable + "). Start again.", unreadable);
        }
    }
}
