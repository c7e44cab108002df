package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.SERVER;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.KeylessCommands;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.Node;
import io.quorate.resp.discovery.ServerMode;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The commands of the Sentinel port. It may be open to clients without credentials, so none of them reaches any data. */
final class SentinelCommands {
    private static final Set<String> SHARED = Set.of(
            "AUTH",
            "HELLO",
            "PING",
            "QUIT",
            "RESET",
            "CLIENT",
            "SUBSCRIBE",
            "PSUBSCRIBE",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE");
    private static final Set<String> CLIENT_SUBCOMMANDS = Set.of("SETNAME", "GETNAME", "SETINFO", "ID", "INFO", "CAPA");

    private final Discovery discovery;
    private final long epoch;

    private SentinelCommands(ClientState client) {
        this.discovery = client.settings.discovery();
        this.epoch = client.gateway.map().version();
    }

    /** @param others the commands of the other ports */
    static List<CommandSpec<Preparation>> all(List<CommandSpec<Preparation>> others) {
        Stream<CommandSpec<Preparation>> own = Stream.of(
                Subcommands.withHelp(SERVER.keyless(
                        "SENTINEL",
                        -2,
                        "Resolves master names.",
                        (arguments, client) -> new SentinelCommands(client).prepare(arguments))),
                ServerCommands.answer(
                        "INFO",
                        -1,
                        "Returns the masters.",
                        client -> new SentinelCommands(client).info(client.settings.port())),
                ServerCommands.answer(
                        "ROLE", 1, "Returns the master names.", client -> new SentinelCommands(client).role()));
        return Stream.concat(
                        own,
                        others.stream()
                                .filter(spec -> SHARED.contains(spec.name()))
                                .map(SentinelCommands::restricted))
                .toList();
    }

    private static CommandSpec<Preparation> restricted(CommandSpec<Preparation> spec) {
        return spec.withHandler((arguments, client) -> {
            if (spec.name().equals("CLIENT") && !CLIENT_SUBCOMMANDS.contains(arguments.keyword(1))) {
                throw Errors.subcommand("CLIENT", arguments.at(1));
            }
            return spec.handler().of(arguments, client);
        });
    }

    private Prepared prepare(Arguments arguments) throws CommandException {
        if (!Set.of("REPLICAS", "SLAVES").contains(arguments.keyword(1))) {
            return Prepared.ofReply(sentinel(arguments));
        }
        Node master = resolve(arguments);
        return Prepared.deferredReply(callback -> discovery.offsets.refresh(
                () -> callback.accept(Reply.array(discovery.replicas(), replica -> replica(replica, master)))));
    }

    private Reply sentinel(Arguments arguments) throws CommandException {
        return switch (arguments.keyword(1)) {
            case "GET-MASTER-ADDR-BY-NAME", "GET-PRIMARY-ADDR-BY-NAME" ->
                discovery
                        .master(name(arguments))
                        .map(master ->
                                Reply.array(Reply.bulk(master.host()), Reply.bulk(Integer.toString(master.port()))))
                        .orElse(new Reply.NullArray());
            case "MASTERS", "PRIMARIES" ->
                Reply.array(discovery.masters().entrySet(), each -> master(each.getKey(), each.getValue()));
            case "MASTER", "PRIMARY" -> master(name(arguments), resolve(arguments));
            case "SENTINELS" -> {
                resolve(arguments);
                yield Reply.array(otherSentinels(), other -> instance(other.id(), other, "sentinel", ""));
            }
            case "CKQUORUM" -> {
                resolve(arguments);
                long usable = 1
                        + otherSentinels().stream()
                                .filter(other -> !discovery.isDown(other))
                                .count();
                yield 2 * usable > otherSentinels().size() + 1
                        ? new Reply.Simple("OK " + usable + " usable Sentinels. The controllers decide failovers")
                        : Errors.failure("NOQUORUM " + usable + " usable Sentinels, which is no majority");
            }
            case "PENDING-SCRIPTS" -> Reply.array();
            case "MYID" ->
                discovery
                        .self(ServerMode.SENTINEL)
                        .map(self -> Reply.bulk(self.id()))
                        .orElse(Reply.NULL);
            case "FAILOVER", "MONITOR", "REMOVE", "RESET", "SET" ->
                throw new CommandException(
                        "ERR the controllers decide failovers, and SENTINEL_MASTERS has the names. To move a master, stop or drain its worker");
            default -> throw Errors.subcommand("SENTINEL", arguments.at(1));
        };
    }

    private static String name(Arguments arguments) throws CommandException {
        Subcommands.requireArity(arguments, arguments.count() == 3);
        return arguments.at(2).asUtf8().orElse("");
    }

    private Node resolve(Arguments arguments) throws CommandException {
        return discovery
                .master(name(arguments))
                .orElseThrow(() -> new CommandException("ERR No such master with that name"));
    }

    private List<Node> otherSentinels() {
        return discovery.topology(ServerMode.SENTINEL).nodes().values().stream()
                .filter(node -> !discovery.isSelf(node))
                .toList();
    }

    private Reply master(String name, Node master) {
        return instance(
                name,
                master,
                "master",
                " role-reported master config-epoch %s num-slaves %s num-other-sentinels %s quorum 1"
                        .formatted(
                                epoch,
                                discovery.replicas().size(),
                                otherSentinels().size()));
    }

    private Reply replica(Node replica, Node master) {
        return instance(
                replica.address(),
                replica,
                "slave",
                " role-reported slave master-link-status %s master-host %s master-port %s slave-priority 100 slave-repl-offset %s"
                        .formatted(
                                discovery.isDown(replica) ? "err" : "ok",
                                master.host(),
                                master.port(),
                                discovery.offsets.entriesOf(replica)));
    }

    /** @param more further names and values, each after a space */
    private Reply instance(String name, Node node, String role, String more) {
        String flags = discovery.isDown(node) ? "s_down," + role + ",disconnected" : role;
        String[] words = "name %s ip %s port %s runid %s flags %s%s"
                .formatted(name, node.host(), node.port(), node.id(), flags, more)
                .split(" ", -1);
        return new Reply.MapReply(IntStream.range(0, words.length / 2)
                .mapToObj(field -> Map.entry(Reply.bulk(words[2 * field]), Reply.bulk(words[2 * field + 1])))
                .toList());
    }

    private Reply role() {
        return Reply.array(
                Reply.bulk("sentinel"), Reply.array(discovery.masters().keySet(), Reply::bulk));
    }

    private Reply info(int port) {
        List<String> lines = new ArrayList<>();
        discovery
                .masters()
                .forEach((name, master) -> lines.add("master%s:name=%s,status=%s,address=%s,slaves=%s,sentinels=%s"
                        .formatted(
                                lines.size(),
                                name,
                                discovery.isDown(master) ? "sdown" : "ok",
                                master.address(),
                                discovery.replicas().size(),
                                otherSentinels().size() + 1)));
        return new Reply.Verbatim("""
            # Server
            redis_version:%s
            redis_mode:sentinel
            server_name:quorate
            run_id:%s
            tcp_port:%s
            uptime_in_seconds:%s

            # Sentinel
            sentinel_masters:%s
            sentinel_tilt:0
            sentinel_running_scripts:0
            sentinel_scripts_queue_length:0
            %s
            """.formatted(
                        KeylessCommands.REDIS_VERSION,
                        discovery.self(ServerMode.SENTINEL).map(Node::id).orElse(""),
                        port,
                        TimeUnit.MILLISECONDS.toSeconds(
                                ManagementFactory.getRuntimeMXBean().getUptime()),
                        lines.size(),
                        String.join("\n", lines))
                .replace("\n", "\r\n"));
    }
}
