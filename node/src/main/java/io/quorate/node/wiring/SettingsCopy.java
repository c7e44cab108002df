package io.quorate.node.wiring;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.Growth;
import io.quorate.core.controller.state.MetadataCodec;
import io.quorate.core.controller.state.MetadataCommand;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.node.directory.DataDirectory;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's copy of the cluster's settings and access rules, in the format of the metadata state. It has no workers or
 * partitions, which a salvage rebuilds. With it, a node without a vote can be recovered after all voters are lost.
 */
public final class SettingsCopy {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsCopy.class);

    private final Path file;
    private volatile List<MetadataRecord> latest = List.of();

    public SettingsCopy(DataDirectory directory) {
        this.file = directory.worker().resolve("settings");
    }

    /** Stores any change in the background. A node that is alone needs no copy, because it has the vote. */
    public void update(HeartbeatResponse.Accepted response, ClusterMap map, AccessRules rules) {
        if (map.processes() < 2 || rules.version() == AccessRules.UNKNOWN.version()) {
            return;
        }
        List<MetadataRecord> records = List.of(
                new MetadataRecord.ClusterCreated(
                        response.cluster(),
                        new ClusterSettings(
                                map.partitions(), map.replicas(), Optional.of(map.writeQuorum()), map.partitioner())),
                new MetadataRecord.LevelRaised(response.level()),
                new MetadataRecord.RedisConfigured(response.redis()),
                new MetadataRecord.AccessChanged(rules.succeeding(AccessRules.NONE)),
                new MetadataRecord.GrowthChanged(Growth.initial(true, true)));
        if (!records.equals(latest)) {
            latest = records;
            Thread.startVirtualThread(this::store);
        }
    }

    private synchronized void store() {
        ClusterState state = new ClusterState();
        var _ = state.apply(new MetadataCommand(0, latest), 0);
        try {
            DurableFiles.replaceDurably(file, MetadataCodec.encode(state));
        } catch (IOException e) {
            LOG.warn("Cannot store the copy of the cluster's settings in {}: {}", file, e.toString());
        }
    }

    /** Whether the node has ever been one of several. */
    public boolean exists() {
        return Files.exists(file);
    }

    /** Returns empty if there is no copy. */
    public Optional<ClusterState> read() throws IOException {
        return Files.exists(file)
                ? Optional.of(MetadataCodec.decodeState(Bytes.wrap(Files.readAllBytes(file))))
                : Optional.empty();
    }
}
