package io.quorate.resp.command;

import io.quorate.api.Bytes;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Listeners;
import io.quorate.resp.execution.ServerOptions;
import io.quorate.resp.execution.ServerParameters;
import io.quorate.resp.execution.Snapshots;
import io.quorate.resp.stats.SlowLog;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** CONFIG: the parameters of Redis that describe a worker. {@link ConfigChanges} sets them. */
final class ConfigCommand {

    /** The parameters of Redis whose value describes every worker. */
    private static final Map<String, String> CONSTANTS = Stream.of("""
        activedefrag=no appendfsync=always appendonly=no cluster-enabled=no enable-debug-command=no
        enable-module-command=no enable-protected-configs=no latency-tracking=yes lazyfree-lazy-eviction=yes
        lazyfree-lazy-expire=yes lazyfree-lazy-server-del=yes lazyfree-lazy-user-del=yes lazyfree-lazy-user-flush=yes
        no-appendfsync-on-rewrite=no replica-priority=100 replica-read-only=no replica-serve-stale-data=no save=
        slave-priority=100 slave-read-only=no slave-serve-stale-data=no stop-writes-on-bgsave-error=no
        stream-node-max-bytes=4096 stream-node-max-entries=100\
        """.split("\\s+"))
            .map(pair -> pair.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

    private ConfigCommand() {}

    static Prepared of(Arguments arguments, ClientState client) throws CommandException {
        return switch (arguments.keyword(1)) {
            case "GET" -> get(arguments, client);
            case "SET" -> {
                Subcommands.requireArity(arguments, arguments.count() >= 4);
                client.require(client.permissions().admin(), "CONFIG SET");
                yield new ConfigChanges(client, values(client)).prepare(arguments);
            }
            case "REWRITE" -> rewrite(arguments, client);
            case "RESETSTAT" -> {
                client.require(client.permissions().admin(), "CONFIG RESETSTAT");
                yield Prepared.ofAction(() -> {
                    client.registry.resetStats();
                    client.shared().keyspace().reset();
                    client.shared().refusals().clear(false);
                });
            }
            default -> throw Errors.subcommand("CONFIG", arguments.at(1));
        };
    }

    /** Succeeds if every change with an effect would survive a restart, as those that the cluster stores do. */
    private static Prepared rewrite(Arguments arguments, ClientState client) throws CommandException {
        Subcommands.requireArity(arguments, arguments.count() == 2);
        client.require(client.permissions().admin(), "CONFIG REWRITE");
        ServerParameters parameters = client.shared().parameters();
        return new Prepared.Immediate(() -> parameters.changed().entrySet().stream()
                .filter(each -> !ConfigChanges.isWithoutEffect(each.getKey(), each.getValue())
                        && (each.getKey().equals("save")
                                || !each.getValue().equals(parameters.configured(each.getKey()))))
                .findFirst()
                .<Reply>map(each -> Errors.failure("ERR Rewriting config file: Quorate does not write it. Set "
                        + each.getKey() + " there, or a restart undoes that change"))
                .orElse(Reply.OK));
    }

    /** All but {@code notify-keyspace-events}, which a partition must be asked for. */
    private static Map<String, String> values(ClientState client) {
        Map<String, String> values = new HashMap<>(CONSTANTS);
        values.putAll(client.shared().parameters().changed());
        values.putAll(client.shared().rewrites().parameters);
        addConnections(client, values);
        values.put("daemonize", Boolean.getBoolean("quorate.daemon") ? "yes" : "no");
        values.put("databases", Integer.toString(Database.COUNT));
        if (client.settings.config().get().isRelaxed(client.database())) {
            values.replace(ConfigChanges.APPENDFSYNC, "always", "everysec");
        }
        SizeLimit limit = client.settings.config().get().limitOf(client.database());
        values.put(ConfigChanges.MAXMEMORY, Long.toString(limit.maxBytes()));
        values.put(ConfigChanges.POLICY, limit.policy().label());
        values.put("proto-max-bulk-len", Integer.toString(client.settings.maxValueBytes()));
        ServerParameters.Values own = client.settings.parameters();
        values.put(ServerParameters.SLOWLOG_MICROS, Integer.toString(own.slowMicros()));
        values.put(ServerParameters.SLOWLOG_LENGTH, Integer.toString(own.slowEntries()));
        values.put("latency-monitor-threshold", Long.toString(SlowLog.SPIKE_MILLIS));
        values.put("latency-tracking-info-percentiles", "50 99 99.9");
        String followers = Integer.toString(Math.max(0, client.gateway.map().writeQuorum() - 1));
        String master = client.settings
                .discovery()
                .replicaOf(client.settings.mode())
                .map(node -> node.host() + " " + node.port())
                .orElse("");
        values.put("min-replicas-to-write", followers);
        values.put("min-slaves-to-write", followers);
        values.put("replicaof", master);
        values.put("slaveof", master);
        if (client.settings.mode() == ServerMode.CLUSTER) {
            values.putAll(Map.of("databases", "1", "cluster-enabled", "yes", "cluster-require-full-coverage", "no"));
        }
        return values;
    }

    private static void addConnections(ClientState client, Map<String, String> values) {
        ServerOptions server = client.settings.server();
        Listeners listeners = server.listeners();
        boolean isMain = client.settings.mode() == ServerMode.STANDALONE;
        values.putAll(server.described());
        server.snapshots().map(Snapshots::parameters).ifPresent(values::putAll);
        values.put(
                "bind",
                isMain && !listeners.bind().isEmpty() ? String.join(" ", listeners.bind()) : client.settings.host());
        values.put("port", Integer.toString(isMain && !listeners.hasPort() ? 0 : client.settings.port()));
        values.put("tls-port", Integer.toString(listeners.tlsPort().orElse(0)));
        values.put("unixsocket", listeners.socket().map(Path::toString).orElse(""));
        values.put("unixsocketperm", Integer.toOctalString(listeners.socketMode()));
        values.put("tcp-keepalive", Integer.toString(client.settings.keepAliveSeconds()));
        values.put(
                ServerParameters.TIMEOUT,
                Integer.toString(client.settings.parameters().idleSeconds()));
        values.put(ServerParameters.MAX_CLIENTS, Integer.toString(client.settings.maxClients()));
        if (client.settings.access().rules().security() != Security.REQUIRED) {
            // Otherwise there is only a hash.
            values.put("requirepass", "");
        }
    }

    private static Prepared get(Arguments arguments, ClientState client) throws CommandException {
        Subcommands.requireArity(arguments, arguments.count() >= 3);
        Map<String, String> all = values(client);
        all.put(NotificationConfig.NAME, "");
        Map<String, String> values = new TreeMap<>();
        // One pattern at a time: parsed, thousands of them would outlive a young collection.
        for (Bytes pattern : arguments.from(2)) {
            String text = Arguments.keyword(pattern).toLowerCase(Locale.ROOT);
            if (all.containsKey(text)) {
                values.put(text, all.get(text));
            } else {
                Glob glob = new Glob(Bytes.utf8(text));
                all.forEach((name, value) -> {
                    if (glob.matches(Bytes.utf8(name))) {
                        values.put(name, value);
                    }
                });
            }
        }
        if (values.remove(NotificationConfig.NAME) == null
                || client.gateway.partitioning().isEmpty()
                || client.transaction().isPresent()) {
            return Prepared.ofReply(pairs(values));
        }
        return new Prepared.Exclusive(callback -> new NotificationConfig(client.gateway, callback).read(events -> {
            values.put(NotificationConfig.NAME, events.text());
            callback.accept(pairs(values));
        }));
    }

    private static Reply pairs(Map<String, String> values) {
        return new Reply.MapReply(values.entrySet().stream()
                .map(each -> Map.entry(Reply.bulk(each.getKey()), Reply.bulk(each.getValue())))
                .toList());
    }
}
