package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.LISTING;
import static io.quorate.redis.command.CommandFamily.SERVER;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Masters;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.Node;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.discovery.Topology;
import io.quorate.resp.discovery.Topology.SlotRange;
import io.quorate.resp.keyspace.ListingCommands;
import io.quorate.resp.keyspace.ScanCommand;
import io.quorate.resp.scan.DatabaseScans;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands and redirections of Redis Cluster. Each worker appears as a master without replicas. */
public final class ClusterCommands {
    private static final Reply NONE = Reply.array();

    private ClusterCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                SERVER.keyless(
                        "CLUSTER", -2, "Returns the workers and their slots.", onClusterPort(ClusterCommands::cluster)),
                SERVER.keyless(
                        "ASKING",
                        1,
                        "Has no effect: a slot moves at once.",
                        onClusterPort((_, _) -> Prepared.ofReply(Reply.OK))),
                LISTING.keyless(
                        "CLUSTERSCAN",
                        -2,
                        "Iterates over the keys of all masters.",
                        onClusterPort(ClusterCommands::scan)));
    }

    private static Preparation onClusterPort(Preparation handler) {
        return (arguments, client) -> {
            if (client.settings.mode() != ServerMode.CLUSTER) {
                // Clients detect a standalone server by this text.
                throw new CommandException("ERR This instance has cluster support disabled");
            }
            return handler.of(arguments, client);
        };
    }

    /** Returns MOVED if another worker has the first key's slot. A transaction that has begun here stays here. */
    public static Optional<Reply> redirect(CommandSpec<?> spec, Arguments arguments, ClientState client) {
        List<Bytes> keys = spec.keys(arguments);
        if (keys.isEmpty()
                || !client.watched().partitions.isEmpty()
                || client.transaction().filter(open -> !open.commands.isEmpty()).isPresent()) {
            return Optional.empty();
        }
        int slot = Partitioning.slot(keys.getFirst());
        Optional<Node> owner = client.settings.discovery().redirect(slot);
        return owner.isEmpty()
                ? Optional.empty()
                : Optional.of(Errors.failure("MOVED " + slot + " " + owner.get().address()));
    }

    private static Prepared cluster(Arguments arguments, ClientState client) throws CommandException {
        String subcommand = arguments.keyword(1);
        int arity = switch (subcommand) {
            case "SLOTS", "SHARDS", "NODES", "INFO", "MYID", "MYSHARDID", "LINKS" -> 2;
            case "KEYSLOT", "COUNTKEYSINSLOT", "REPLICAS", "SLAVES", "COUNT-FAILURE-REPORTS" -> 3;
            case "GETKEYSINSLOT" -> 4;
            default -> throw Errors.subcommand("CLUSTER", arguments.at(1));
        };
        Subcommands.requireArity(arguments, arguments.count() == arity);
        if (subcommand.endsWith("KEYSINSLOT")) {
            DatabaseScans scans = client.scans(slot(arguments, 2));
            if (arity == 4 && arguments.integer(3) < 0) {
                throw new CommandException("ERR Invalid slot or number of keys");
            }
            return arity == 3
                    ? ListingCommands.count(client, scans)
                    : ListingCommands.keys(client, scans, new Glob(Bytes.utf8("*")), arguments.integer(3));
        }
        Discovery discovery = client.settings.discovery();
        Topology topology = discovery.topology(ServerMode.CLUSTER);
        long epoch = client.gateway.map().version();
        if (subcommand.equals("SHARDS")) {
            return Prepared.deferredReply(
                    callback -> discovery.offsets.refresh(() -> callback.accept(shards(topology, discovery))));
        }
        return Prepared.ofReply(
                switch (subcommand) {
                    case "SLOTS" -> Reply.array(topology.ranges(), ClusterCommands::slots);
                    case "NODES" -> nodes(topology, discovery, epoch);
                    case "INFO" -> info(topology, discovery, client.gateway.map());
                    case "MYID", "MYSHARDID" ->
                        discovery
                                .self(ServerMode.CLUSTER)
                                .map(self -> Reply.bulk(self.id()))
                                .orElse(Reply.NULL);
                    case "KEYSLOT" -> new Reply.Int(Partitioning.slot(arguments.at(2)));
                    case "COUNT-FAILURE-REPORTS" -> Reply.ZERO;
                    default -> NONE;
                });
    }

    private static Optional<BitSet> slot(Arguments arguments, int index) throws CommandException {
        long slot = arguments.integer(index);
        if (slot < 0 || slot >= Partitioning.SLOTS) {
            throw new CommandException("ERR Invalid slot");
        }
        BitSet only = new BitSet();
        only.set((int) slot);
        return Optional.of(only);
    }

    /** A cursor is valid at every worker, so it does not matter where a client routes it. */
    private static Prepared scan(Arguments arguments, ClientState client) throws CommandException {
        List<Bytes> others = new ArrayList<>(arguments.argv());
        Optional<BitSet> slots = Optional.empty();
        for (int index = 2; slots.isEmpty() && index + 1 < arguments.count(); index += 2) {
            if (arguments.keyword(index).equals("SLOT")) {
                slots = slot(arguments, index + 1);
                others.subList(index, index + 2).clear();
            }
        }
        return ScanCommand.of(new Arguments(others), client, client.scans(slots), (short) 0);
    }

    private static Reply slots(SlotRange range) {
        Node owner = range.owner();
        Reply node = Reply.array(
                Reply.bulk(owner.host()),
                new Reply.Int(owner.port()),
                Reply.bulk(owner.id()),
                new Reply.MapReply(List.of()));
        return Reply.array(new Reply.Int(range.first()), new Reply.Int(range.last()), node);
    }

    /** Omits a failed worker without slots. Lettuce would keep its connection, whose backoff outlasts the worker's return. */
    private static Map<Node, List<SlotRange>> byNode(Topology topology, Discovery discovery) {
        Map<Node, List<SlotRange>> ranges = new LinkedHashMap<>();
        topology.nodes().values().forEach(node -> ranges.put(node, new ArrayList<>()));
        topology.ranges()
                .forEach(range ->
                        Objects.requireNonNull(ranges.get(range.owner())).add(range));
        ranges.entrySet().removeIf(each -> each.getValue().isEmpty() && discovery.isDown(each.getKey()));
        return ranges;
    }

    private static Reply shards(Topology topology, Discovery discovery) {
        List<Reply> shards = new ArrayList<>();
        byNode(topology, discovery).forEach((node, ranges) -> {
            Reply host = Reply.bulk(node.host());
            Reply master = Reply.map(
                    "id port ip endpoint role replication-offset health",
                    Reply.bulk(node.id()),
                    new Reply.Int(node.port()),
                    host,
                    host,
                    Reply.bulk("master"),
                    new Reply.Int(discovery.offsets.entriesOf(node)),
                    Reply.bulk(discovery.isDown(node) ? "fail" : "online"));
            List<Reply> bounds = ranges.stream()
                    .flatMap(range -> Stream.<Reply>of(new Reply.Int(range.first()), new Reply.Int(range.last())))
                    .toList();
            shards.add(Reply.map("slots nodes", new Reply.Array(bounds), Reply.array(master)));
        });
        return new Reply.Array(shards);
    }

    private static Reply nodes(Topology topology, Discovery discovery, long epoch) {
        StringBuilder text = new StringBuilder();
        byNode(topology, discovery).forEach((node, ranges) -> {
            boolean isDown = discovery.isDown(node);
            String flags = (discovery.isSelf(node) ? "myself," : "") + (isDown ? "master,fail" : "master");
            text.append("%s %s@0 %s - 0 %s %s %s"
                    .formatted(
                            node.id(),
                            node.address(),
                            flags,
                            discovery.isSelf(node) ? 0 : System.currentTimeMillis() - discovery.silentMillis(node),
                            epoch,
                            isDown ? "disconnected" : "connected"));
            ranges.forEach(
                    range -> text.append(' ').append(range.first()).append('-').append(range.last()));
            text.append('\n');
        });
        return new Reply.Verbatim(text.toString());
    }

    /** As in Redis without {@code cluster-require-full-coverage}, the state is ok while any slot is served. */
    private static Reply info(Topology topology, Discovery discovery, ClusterMap map) {
        List<Node> owners = topology.owners();
        int served = IntStream.range(0, owners.size())
                .filter(each -> Masters.leader(map, each).isPresent() && !discovery.isDown(owners.get(each)))
                .map(each ->
                        (each + 1) * Partitioning.SLOTS / owners.size() - each * Partitioning.SLOTS / owners.size())
                .sum();
        return new Reply.Verbatim("""
            cluster_state:%5$s
            cluster_slots_assigned:%1$s
            cluster_slots_ok:%6$s
            cluster_slots_pfail:0
            cluster_slots_fail:%7$s
            cluster_known_nodes:%2$s
            cluster_size:%3$s
            cluster_current_epoch:%4$s
            cluster_my_epoch:%4$s
            """.formatted(
                        Partitioning.SLOTS,
                        topology.nodes().size(),
                        Set.copyOf(topology.owners()).size(),
                        map.version(),
                        served > 0 ? "ok" : "fail",
                        served,
                        Partitioning.SLOTS - served)
                .replace("\n", "\r\n"));
    }
}
