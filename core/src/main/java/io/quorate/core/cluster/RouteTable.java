package io.quorate.core.cluster;

import io.quorate.api.Limits;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from partitions to routes, in ascending order. It is an array of chunks, which successive versions
 * share, so a lookup takes constant time and an update copies only what it changes.
 */
final class RouteTable extends AbstractMap<Integer, PartitionRoute> {

    private static final int CHUNK_ROUTES = 128;
    private static final @Nullable PartitionRoute[] EMPTY_CHUNK = new PartitionRoute[CHUNK_ROUTES];
    private static final RouteTable EMPTY = new RouteTable(new PartitionRoute[0][], 0);

    private final @Nullable PartitionRoute[][] chunks;
    private final int size;

    private RouteTable(@Nullable PartitionRoute[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    static RouteTable of(Map<Integer, PartitionRoute> routes) {
        return routes instanceof RouteTable table ? table : EMPTY.with(routes);
    }

    RouteTable with(Map<Integer, PartitionRoute> changes) {
        @Nullable PartitionRoute[][] updated = chunks.clone();
        BitSet copied = new BitSet();
        int added = 0;
        for (Map.Entry<Integer, PartitionRoute> change : changes.entrySet()) {
            int partition = change.getKey();
            if (partition < 0 || partition >= Limits.MAX_PARTITIONS) {
                throw new IllegalArgumentException("there is no partition " + partition);
            }
            int chunk = partition / CHUNK_ROUTES;
            if (chunk >= updated.length) {
                int length = updated.length;
                updated = Arrays.copyOf(updated, chunk + 1);
                Arrays.fill(updated, length, chunk + 1, EMPTY_CHUNK);
            }
            if (!copied.get(chunk)) {
                copied.set(chunk);
                updated[chunk] = updated[chunk].clone();
            }
            added += updated[chunk][partition % CHUNK_ROUTES] == null ? 1 : 0;
            updated[chunk][partition % CHUNK_ROUTES] = change.getValue();
        }
        return new RouteTable(updated, size + added);
    }

    @Override
    public @Nullable PartitionRoute get(Object key) {
        return key instanceof Integer partition ? at(partition) : null;
    }

    @Nullable PartitionRoute at(int partition) {
        return partition >= 0 && partition / CHUNK_ROUTES < chunks.length
                ? chunks[partition / CHUNK_ROUTES][partition % CHUNK_ROUTES]
                : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<Integer, PartitionRoute>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<Integer, PartitionRoute>> iterator() {
                return IntStream.range(0, chunks.length * CHUNK_ROUTES)
                        .filter(partition -> at(partition) != null)
                        .mapToObj(partition -> Map.entry(partition, Objects.requireNonNull(at(partition))))
                        .iterator();
            }

            @Override
            public int size() {
                return size;
            }
        };
    }
}
