package io.quorate.resp.discovery;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Masters;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.cluster.RedisEndpoints;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The workers that have one kind of port, and the {@link Masters} among them.
 * The slots of Redis Cluster are divided among the partitions in equal ranges. Immutable.
 *
 * @param nodes the workers that have the port, by ID
 * @param owners by partition; empty if no worker has the port
 */
public record Topology(NavigableMap<ProcessId, Node> nodes, List<Node> owners) {
    public static final Topology EMPTY = new Topology(Collections.emptyNavigableMap(), List.of());

    /** Consecutive slots, including the last. */
    public record SlotRange(int first, int last, Node owner) {}

    static Topology of(ClusterMap map, ServerMode mode, Topology previous) {
        NavigableMap<ProcessId, Node> nodes = nodes(map, mode);
        List<ProcessId> masters = Masters.choose(
                map,
                nodes.navigableKeySet(),
                previous.owners.stream().map(Node::process).toList());
        return new Topology(
                nodes,
                masters.stream()
                        .map(master -> Objects.requireNonNull(nodes.get(master)))
                        .toList());
    }

    private static NavigableMap<ProcessId, Node> nodes(ClusterMap map, ServerMode mode) {
        NavigableMap<ProcessId, Node> nodes = new TreeMap<>();
        map.workers().forEach((worker, addresses) -> {
            LoopId loop = LoopId.of(worker);
            address(addresses.redis(), mode)
                    .filter(_ -> loop.isFirst())
                    .ifPresent(address -> nodes.put(loop.process(), node(map, loop.process(), address)));
        });
        return Collections.unmodifiableNavigableMap(nodes);
    }

    private static Optional<String> address(RedisEndpoints endpoints, ServerMode mode) {
        return switch (mode) {
            case STANDALONE, REPLICA -> endpoints.standalone();
            case SENTINEL -> endpoints.sentinel();
            case CLUSTER -> endpoints.cluster();
        };
    }

    private static Node node(ClusterMap map, ProcessId process, String address) {
        int cluster = map.cluster().map(UUID::hashCode).orElse(0);
        UUID name = UUID.nameUUIDFromBytes(Bytes.utf8(process.id()).toArray());
        String id = name.toString().replace("-", "") + HexFormat.of().toHexDigits(cluster);
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replace("[", "").replace("]", "");
        return new Node(process, id, host, Integer.parseInt(address.substring(colon + 1)));
    }

    public Optional<Node> owner(int partition) {
        return owners.isEmpty() ? Optional.empty() : Optional.of(owners.get(partition));
    }

    /**
     * Returns the master that reports the connections of a worker's loop. Most clients know only the masters that have slots,
     * so the owner of the first slot reports the other workers too.
     */
    public Optional<Node> reporterOf(String worker) {
        return Optional.ofNullable(nodes.get(LoopId.processOf(worker)))
                .filter(owners::contains)
                .or(() -> owner(0));
    }

    /** Returns the partition whose owner has the slot. With CRC16, it also stores the slot's keys. */
    int partitionOf(int slot) {
        return slot * owners.size() / Partitioning.SLOTS;
    }

    boolean hasSlot(ProcessId process, int slot) {
        return !owners.isEmpty() && owners.get(partitionOf(slot)).process().equals(process);
    }

    /** Returns the longest ranges with one owner, in order. */
    public List<SlotRange> ranges() {
        List<SlotRange> ranges = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= owners.size(); next++) {
            if (next == owners.size() || !owners.get(next).equals(owners.get(next - 1))) {
                int end = next * Partitioning.SLOTS / owners.size();
                ranges.add(new SlotRange(first, end - 1, owners.get(next - 1)));
                first = end;
            }
        }
        return ranges;
    }

    BitSet slots(ProcessId process) {
        BitSet slots = new BitSet();
        ranges().stream()
                .filter(range -> range.owner().process().equals(process))
                .forEach(range -> slots.set(range.first(), range.last() + 1));
        return slots;
    }

    /** Returns a checksum of the owners. */
    public short layout() {
        CRC32C crc = new CRC32C();
        owners.forEach(owner -> crc.update(Bytes.utf8(owner.id()).asBuffer()));
        return (short) crc.getValue();
    }
}
