package io.quorate.transfer.importer;

import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.rdb.AppendOnlyFiles.LaterWrites;
import io.quorate.transfer.rdb.PayloadPipeline;
import io.quorate.transfer.source.DatabaseMapping;
import java.util.Optional;

/**
 * How an input is imported if it turns out to be an RDB file.
 *
 * @param databases called only then, because it may ask the cluster
 * @param isRequired whether any other format is an error
 * @param laterWrites applies if it belongs to an append-only file
 * @param pipeline is closed with the source
 */
public record RdbOptions(
        AdminClient.Call<DatabaseMapping> databases,
        boolean isRequired,
        LaterWrites laterWrites,
        Optional<PayloadPipeline> pipeline) {
    public static final RdbOptions DEFAULT = new RdbOptions(
            () -> DatabaseMapping.of(Optional.empty(), false), false, LaterWrites.UNKNOWN, Optional.empty());

    RdbOptions with(LaterWrites known) {
        return new RdbOptions(databases, isRequired, known, pipeline);
    }
}
