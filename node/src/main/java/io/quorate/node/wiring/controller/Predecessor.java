package io.quorate.node.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.wire.MalformedException;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.metadata.MetadataLogException;
import io.quorate.node.metadata.ratis.ControllerRecovery;
import io.quorate.platform.failure.StartupException;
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
    public static Optional<ClusterState> stateOf(DataDirectory directory) {
        MetadataRelay relay = new MetadataRelay(_ -> {}, _ -> Optional.empty());
        try {
            ControllerRecovery.read(directory.metadata(), relay);
        } catch (IOException | MetadataLogException | MalformedException incomplete) {
            LoggerFactory.getLogger(Predecessor.class).debug("The log in {} ends early", directory.root(), incomplete);
        }
        return Optional.of(relay.state()).filter(state -> state.cluster().isPresent());
    }

    /** Call it before the new controller starts. */
    public static void write(ClusterState state, DataDirectory directory) throws IOException {
        DurableFiles.replaceDurably(directory.controller().resolve(NAME), MetadataCodec.encode(state));
    }

    /** Returns it only at the first start, because the log has the cluster afterwards. */
    static Optional<ClusterState> read(DataDirectory directory) throws StartupException {
        Path file = directory.controller().resolve(NAME);
        if (Files.notExists(file) || Files.exists(directory.metadata())) {
            return Optional.empty();
        }
        try {
            return Optional.of(MetadataCodec.decodeState(Bytes.wrap(Files.readAllBytes(file))));
        } catch (IOException | MalformedException unreadable) {
            throw new StartupException("Cannot read " + file + " (" + unreadable + "). Start again.", unreadable);
        }
    }
}
