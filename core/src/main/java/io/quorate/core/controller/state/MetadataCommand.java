package io.quorate.core.controller.state;

import io.quorate.core.cluster.FeatureLevel;
import java.util.List;

/**
 * One entry of the metadata log.
 *
 * @param epoch the controller epoch in which it was proposed; it has no effect if it is appended in another
 * @param records applied atomically, in this order
 */
public record MetadataCommand(long epoch, List<MetadataRecord> records) {
    /** Returns the feature level that a controller needs to read this command. */
    public int level() {
        return records.stream().mapToInt(MetadataRecord::level).max().orElse(FeatureLevel.OLDEST_PEER);
    }
}
