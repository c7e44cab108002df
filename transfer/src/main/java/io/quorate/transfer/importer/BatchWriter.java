package io.quorate.transfer.importer;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.BulkResult;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.cluster.PayloadPipeline;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Writes the batches of an import to a cluster, each key in the first of two ways that gives it a result. Not thread-safe. */
final class BatchWriter implements AutoCloseable {

    /** Fewer keys are not worth another connection. */
    private static final int MIN_PIPELINED_KEYS = 1_000;

    /** Known once the input is open. */
    boolean isRdbFile;

    private final ImportOptions options;
    private final ClusterKeys keys;
    private final PayloadPipeline pipeline;
    private final LongSupplier clockMillis;

    BatchWriter(ImportOptions options, Cluster cluster, LongSupplier clockMillis, Warnings warnings) {
        this.options = options;
        this.keys = cluster.keys();
        this.clockMillis = clockMillis;

        this.pipeline = new PayloadPipeline(cluster::redis, warnings::note);
    }

    /** Returns the result of each key. */
    Map<Bytes, BulkResult> write(List<WholeKey> batch) throws RequestFailedException {
        if (options.dryRun()) {
            return batch.stream().collect(Collectors.toMap(WholeKey::key, _ -> new BulkResult.Applied(Revision.NONE)));
        }
        Map<Bytes, BulkResult> results = new HashMap<>();
        List<WholeKey> rest = new ArrayList<>(batch);
        boolean isLarge = batch.size() >= MIN_PIPELINED_KEYS;
        results.putAll(pipeline.restore(
                batch.stream().filter(each -> isPipelined(each, isLarge)).toList(),
                !options.onlyAbsent(),
                this::lifetime));
        rest.removeIf(
                each -> results.containsKey(each.key()) && !(results.get(each.key()) instanceof BulkResult.Unknown));
        Iterator<BulkResult> written = keys.write(rest.stream()
                        .map(each -> new ClusterKeys.Write(() -> put(each), each.elements()))
                        .toList())
                .iterator();
        // After a command without a result, a key that exists may be the import's own.
        rest.forEach(each -> results.merge(
                each.key(),
                written.next(),
                (_, result) ->
                        result instanceof BulkResult.ConditionFailed ? new BulkResult.ConditionFailed(true) : result));
        return results;
    }

    /** Only from an RDB file are the parts of streams and the times of fields known to fit a payload. */
    private boolean isPipelined(WholeKey whole, boolean isLargeBatch) {
        ElementSpool elements = whole.elements().orElse(null);
        if (elements == null) {
            return isLargeBatch && whole.record().value().contentType().equals(Value.OCTET_STREAM);
        }
        return isRdbFile
                || (isLargeBatch
                        && !elements.hasExpiringField()
                        && !Set.of("stream", "string")
                                .contains(elements.summary().type()));
    }

    /**
     * A TTL does not depend on the cluster's clock, but has a maximum, which an expiry time does not have. The keys of an RDB file
     * keep their exact times, as in Redis.
     */
    private Lifetime lifetime(WholeKey whole) {
        long expiresMillis = whole.record().expiresMillis();
        long ttlMillis = Math.max(1, expiresMillis - clockMillis.getAsLong());
        return isRdbFile || ttlMillis > Lifetime.MAX_MILLIS
                ? ClusterKeys.until(expiresMillis)
                : new Lifetime.For(ttlMillis);
    }

    private Command put(WholeKey whole) {
        Condition condition = options.onlyAbsent() ? new Condition.Absent() : Condition.ALWAYS;
        return new Command.Put(whole.key(), whole.record().value(), condition, lifetime(whole));
    }

    @Override
    public void close() {
        pipeline.close();
    }
}
