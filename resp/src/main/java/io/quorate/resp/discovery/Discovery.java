package io.quorate.resp.discovery;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.Masters;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.ProcessId;
import io.quorate.resp.peers.PeerQueries;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A worker's current {@link Topology} for each kind of port, and its changes. Confined to the event loop. */
public final class Discovery {
    public static final long TICK_MILLIS = 200;

    /** A worker serves the slots that it has lost for this long, while their new owner may still redirect to it. */
    static final int GRACE_TICKS = 3;

    /** A partition that still has no leader when the map is this old leaves its last owner. */
    static final int ELECTION_TICKS = 15;

    /** Receives what a tick has found. */
    public interface Listener {
        /** Publishes an event of Sentinel. */
        void announce(String channel, String message);

        /** The worker has lost most of the cluster, or has regained it. */
        void cutOff(boolean isCutOff);

        /** The worker has become unfit, and its clients should ask for their master again. */
        void demoted();
    }

    /** What a worker says of itself. */
    public enum Fitness {
        FIT,
        DEGRADED,
        /** It has no controller, and others have a newer map. */
        STALE
    }

    public final DiscoverySettings settings;
    private final Supplier<ClusterMap> maps;
    private final PeerQueries peers;
    private final ProcessId self;
    private final Function<ProcessId, Fitness> fitness;
    private final Reachability reachability;
    private final ReplicaPorts replicaPorts;
    public final Offsets offsets;
    private final Map<ServerMode, Topology> topologies = new EnumMap<>(ServerMode.class);
    private final Deque<Topology> recentSlots = new ArrayDeque<>();
    private final Map<String, Node> announcedMasters = new HashMap<>();
    private final Map<String, Node> announcedReplicas = new HashMap<>();
    private final Set<String> announcedDown = new HashSet<>();

    /** Any thread may read this counter, the next one and {@link #isCutOff()}. */
    public final LongAdder forwarded = new LongAdder();

    public final LongAdder switches = new LongAdder();

    private ClusterMap map = ClusterMap.EMPTY;
    private long mapTicks;
    private boolean isDemoted;
    private volatile boolean isCutOff;

    public Discovery(
            DiscoverySettings settings,
            Supplier<ClusterMap> maps,
            PeerQueries peers,
            Function<ProcessId, Fitness> fitness) {
        this.fitness = fitness;
        this.settings = settings;
        this.maps = maps;
        this.peers = peers;
        this.self = LoopId.processOf(peers.self);
        this.reachability = new Reachability(peers);
        this.replicaPorts = new ReplicaPorts(peers);
        this.offsets = new Offsets(peers, reachability);
    }

    /** Announces the replica port that the worker's first loop has bound, or 0 if it has none. */
    public void replicaPort(int port) {
        replicaPorts.bound(port);
    }

    /** Whether the worker has a replica that is still being copied, and none that is complete. */
    public boolean isCopying(Node node) {
        Predicate<List<Member>> hasNode =
                all -> all.stream().map(Member::process).anyMatch(node.process()::equals);
        return map.routes().values().stream().map(PartitionRoute::learners).anyMatch(hasNode)
                && map.routes().values().stream()
                        .map(route -> route.configuration().members())
                        .noneMatch(hasNode);
    }

    /** The time since the worker was last heard, to within {@link #TICK_MILLIS}. */
    public long silentMillis(Node node) {
        return reachability.silentTicks(node.process()) * TICK_MILLIS;
    }

    public Topology topology(ServerMode mode) {
        if (maps.get().version() != map.version()) {
            map = maps.get();
            mapTicks = 0;
            topologies.replaceAll((each, previous) -> Topology.of(map, each, previous));
        }
        Topology known = topologies.get(mode);
        return known != null ? known : topologies.computeIfAbsent(mode, _ -> Topology.of(map, mode, Topology.EMPTY));
    }

    /** Returns this worker's port, once the map has it. */
    public Optional<Node> self(ServerMode mode) {
        return Optional.ofNullable(topology(mode).nodes().get(self));
    }

    public boolean isSelf(Node node) {
        return node.process().equals(self);
    }

    public boolean isDown(Node node) {
        return reachability.isSilent(node.process()) || isDemoted(node.process());
    }

    /** A degraded worker keeps its roles while it leads a partition, because clients have no alternative. */
    private boolean isDemoted(ProcessId process) {
        return switch (fitness.apply(process)) {
            case FIT -> false;
            case STALE -> true;
            case DEGRADED ->
                topology(ServerMode.STANDALONE).owners().stream()
                        .map(Node::process)
                        .noneMatch(process::equals);
        };
    }

    /** Whether a port takes connections. Clients try another worker after a closed connection, but not after an error. */
    public boolean accepts(ServerMode mode) {
        return !isCutOff && (mode.isStandalone() || (self(mode).isPresent() && !isDemoted));
    }

    /** Resolves a master name. That of the sharded database is hashed like a key. */
    public Optional<Node> master(String name) {
        Topology topology = topology(ServerMode.STANDALONE);
        return Optional.ofNullable(settings.masters().get(name))
                .filter(_ -> map.partitions() > 0)
                .map(number -> settings.numbering().get().database(number).stored(Bytes.utf8(name)))
                .flatMap(key -> topology.owner(map.partitioning().of(key)));
    }

    public SortedMap<String, Node> masters() {
        SortedMap<String, Node> masters = new TreeMap<>();
        settings.masters().keySet().forEach(name -> master(name).ifPresent(master -> masters.put(name, master)));
        return masters;
    }

    /** Returns the replica ports of the workers to which no master name resolves. */
    public List<Node> replicas() {
        Collection<Node> masters = masters().values();
        return topology(ServerMode.STANDALONE).nodes().values().stream()
                .filter(node -> !masters.contains(node))
                .map(replicaPorts::asReplica)
                .toList();
    }

    /** Returns a master if Sentinel lists this port as a replica. Clients check that the port has the role that they asked for. */
    public Optional<Node> replicaOf(ServerMode mode) {
        boolean hasReplicaPort = settings.ports().containsKey(ServerMode.REPLICA);
        return mode == ServerMode.REPLICA || (mode == ServerMode.STANDALONE && !hasReplicaPort)
                ? otherMaster()
                : Optional.empty();
    }

    /** Like {@link #replicaOf(ServerMode)}, but the Redis port is a replica too for the clients of {@link AddressLists}. */
    public void replicaOf(
            ServerMode mode,
            String command,
            AddressLists.Connection connection,
            BiConsumer<Long, Runnable> timer,
            Consumer<Optional<Node>> callback) {
        if (mode != ServerMode.STANDALONE
                || !AddressLists.mayHaveList(command, connection)
                || replicaOf(mode).equals(otherMaster())) {
            callback.accept(replicaOf(mode));
            return;
        }
        Set<ProcessId> others = topology(mode).nodes().values().stream()
                .filter(node -> !isSelf(node)
                        && !isDown(node)
                        && peers.isConnected(node.process().id()))
                .map(Node::process)
                .collect(Collectors.toSet());
        new AddressLists(peers, others, timer)
                .hasList(
                        connection,
                        hasList -> callback.accept(otherMaster().filter(_ -> hasList && !others.isEmpty())));
    }

    /** Returns a master of Sentinel, unless this worker is one. */
    private Optional<Node> otherMaster() {
        Collection<Node> masters =
                settings.ports().containsKey(ServerMode.SENTINEL) ? masters().values() : List.of();
        return masters.stream().anyMatch(this::isSelf)
                ? Optional.empty()
                : masters.stream().findFirst();
    }

    /**
     * Returns the live workers that a master names as its replicas. Clients pass their number to WAIT, so there are at most as
     * many as every partition has live followers. Leaders come first, because they are evidently alive.
     */
    public List<Node> connectedReplicas(ServerMode mode) {
        if (!mode.isStandalone()) {
            return List.of();
        }
        Topology topology = topology(ServerMode.STANDALONE);
        Set<ProcessId> leaders = topology.owners().stream().map(Node::process).collect(Collectors.toSet());
        Set<ProcessId> live = topology.nodes().values().stream()
                .filter(node -> !isDown(node))
                .map(Node::process)
                .filter(process -> leaders.contains(process) || peers.isResponsive(process.id()))
                .collect(Collectors.toSet());
        long members = map.routes().values().stream()
                .mapToLong(route -> route.configuration().members().stream()
                        .map(Member::process)
                        .filter(process -> process.equals(self) || live.contains(process))
                        .count())
                .min()
                .orElse(0);
        Collection<Node> candidates = settings.ports().containsKey(ServerMode.SENTINEL)
                ? replicas()
                : topology.nodes().values();
        return candidates.stream()
                .filter(node -> !isSelf(node) && live.contains(node.process()))
                .sorted(Comparator.comparing(node -> !leaders.contains(node.process())))
                .limit(Math.max(0, Math.max(members, map.writeQuorum()) - 1))
                .toList();
    }

    public BitSet slots() {
        return topology(ServerMode.CLUSTER).slots(self);
    }

    public boolean hasSlot(int slot) {
        return topology(ServerMode.CLUSTER).hasSlot(self, slot);
    }

    /** Returns the worker to which MOVED sends a client, or empty if this one serves the slot. It does so during a failover too. */
    public Optional<Node> redirect(int slot) {
        if (hasSlot(slot) || recentSlots.stream().anyMatch(recent -> recent.hasSlot(self, slot))) {
            return Optional.empty();
        }
        Topology topology = topology(ServerMode.CLUSTER);
        int partition = topology.partitionOf(slot);
        return topology.owner(partition)
                .filter(owner -> Masters.leader(map, partition).isPresent()
                        && peers.isConnected(owner.process().id())
                        && !isDown(owner));
    }

    /** Must be called every {@link #TICK_MILLIS} while the Sentinel port or the cluster port is on. */
    public void tick(Listener listener) {
        recentSlots.addLast(topology(ServerMode.CLUSTER));
        if (recentSlots.size() > GRACE_TICKS) {
            recentSlots.removeFirst();
        }
        if (++mapTicks == ELECTION_TICKS) {
            topologies.clear();
        }
        reachability.tick(map);
        boolean wasCutOff = isCutOff;
        isCutOff = reachability.isCutOff(map);
        if (isCutOff != wasCutOff) {
            listener.cutOff(isCutOff);
        }
        if (settings.ports().containsKey(ServerMode.SENTINEL)) {
            replicaPorts.tick(topology(ServerMode.STANDALONE).nodes().keySet());
            masters().forEach((name, master) -> announce(name, master, listener));
        }
        boolean wasDemoted = isDemoted;
        isDemoted = isDemoted(self);
        if (isDemoted && !wasDemoted) {
            listener.demoted();
        }
    }

    private void announce(String name, Node master, Listener listener) {
        Node before = announcedMasters.put(name, master);
        if (before != null && !before.equals(master)) {
            switches.increment();
            listener.announce("+switch-master", name + " " + words(before) + " " + words(master));
            listener.announce("+slave", describe(replicaPorts.asReplica(before), name, master));
        }
        for (Node replica : replicas()) {
            String key = replica.process() + " " + name;
            Node earlier = announcedReplicas.put(key, replica);
            if (earlier != null && !earlier.equals(replica)) {
                listener.announce("+slave", describe(replica, name, master));
            }
            if (isDown(replica) ? announcedDown.add(key) : announcedDown.remove(key)) {
                listener.announce(isDown(replica) ? "+sdown" : "-sdown", describe(replica, name, master));
            }
        }
    }

    private static String describe(Node replica, String name, Node master) {
        return "slave " + replica.address() + " " + words(replica) + " @ " + name + " " + words(master);
    }

    private static String words(Node node) {
        return node.host() + " " + node.port();
    }

    /** Counts commands as forwarded unless this process leads their partition. */
    public void sent(int partition, int commands) {
        PartitionRoute route = maps.get().routes().get(partition);
        if (route == null
                || route.leader().isEmpty()
                || !LoopId.shareProcess(route.leader().get().worker(), self.id())) {
            forwarded.add(commands);
        }
    }

    public boolean isCutOff() {
        return isCutOff;
    }
}
