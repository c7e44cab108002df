package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.port.WorkerService.WorkerStatus;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.Reply;
import io.quorate.server.redis.execution.Cluster;
import io.quorate.server.redis.execution.RedisLimits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** INFO: worker and cluster statistics, using Redis's section and field names. */
final class InfoCommand {
    private static final List<String> ALL = List.of("all", "default", "everything");
    private static final String KEYSPACE = "keyspace";
    private static final double MIB = 1 << 20;

    /** The unit in which Linux counts CPU time. */
    private static final double TICKS_PER_SECOND = 100;

    private final List<String> wanted;
    private final StringBuilder text = new StringBuilder();

    /** @param wanted the sections in lower case; empty for all */
    private InfoCommand(List<String> wanted) {
        this.wanted = wanted;
    }

    static Prepared of(Arguments arguments, ClientState client) {
        List<String> wanted = arguments.from(1).stream()
                .map(each -> Arguments.keyword(each).toLowerCase(Locale.ROOT))
                .toList();
        return new Prepared.Exclusive((cluster, ackTracker, callback) -> {
            InfoCommand info = new InfoCommand(wanted);
            info.process(client, cluster.status());
            info.cluster(cluster.map(), cluster.status());
            info.countKeys(
                    client, counts -> callback.accept(info.keyspace(counts)), () -> callback.accept(info.reply()));
        });
    }

    /** Only an explicit INFO keyspace bypasses the cache. The cached counts are for users who may read all keys. */
    private void countKeys(ClientState client, Consumer<Optional<List<KeyCount.Count>>> onCounted, Runnable otherwise) {
        ClientRegistry registry = client.registry();
        Cluster cluster = client.cluster();
        Permissions permissions = client.permissions();
        if (!permissions.canRead(Bytes.EMPTY)) {
            List<Integer> readable = IntStream.range(1, Databases.COUNT)
                    .filter(database -> permissions.canRead(Databases.prefix(database)))
                    .boxed()
                    .toList();
            if (!wanted.contains(KEYSPACE)
                    || readable.isEmpty()
                    || cluster.partitioning().isEmpty()) {
                otherwise.run();
            } else {
                registry.listings.run(
                        client, done -> KeyCount.countEach(cluster, readable, new ArrayList<>(), done), onCounted);
            }
        } else if (wanted.contains(KEYSPACE)) {
            registry.listings.run(client, done -> registry.keyCount().count(cluster, done), onCounted);
        } else if (isWanted(KEYSPACE)) {
            registry.keyCount().recent(cluster, onCounted);
        } else {
            otherwise.run();
        }
    }

    private boolean isWanted(String section) {
        return wanted.isEmpty() || wanted.contains(section) || wanted.stream().anyMatch(ALL::contains);
    }

    private void section(String title, String lines) {
        if (isWanted(title.toLowerCase(Locale.ROOT))) {
            text.append("# ").append(title).append('\n').append(lines).append('\n');
        }
    }

    private Reply reply() {
        return new Reply.Verbatim(text.toString().replace("\n", "\r\n"));
    }

    private void process(ClientState client, WorkerStatus status) {
        ClientRegistry registry = client.registry();
        long uptimeMillis = ManagementFactory.getRuntimeMXBean().getUptime();
        section("Server", """
                redis_version:%s
                redis_mode:standalone
                server_name:quorate
                quorate_version:%s
                quorate_worker:%s
                process_id:%d
                tcp_port:%d
                uptime_in_seconds:%d
                uptime_in_days:%d
                """.formatted(
                        ServerCommands.REDIS_VERSION,
                        status.software().version(),
                        status.worker(),
                        ProcessHandle.current().pid(),
                        client.settings().port(),
                        TimeUnit.MILLISECONDS.toSeconds(uptimeMillis),
                        TimeUnit.MILLISECONDS.toDays(uptimeMillis)));
        section("Clients", """
                connected_clients:%d
                maxclients:%d
                blocked_clients:%d
                """.formatted(registry.all().size(), RedisLimits.DEFAULT.connections(), registry.blocked()));
        section(
                "Memory",
                memory() + "mem_clients_normal:"
                        + client.settings().memory().usage().bytes() + "\n");
        section("Persistence", """
                loading:0
                rdb_bgsave_in_progress:0
                aof_enabled:1
                aof_rewrite_in_progress:0
                """);
        section("Stats", """
                total_connections_received:%d
                total_commands_processed:%d
                """.formatted(registry.opened(), registry.commands()));
        section("CPU", cpu());
    }

    /** Reports the whole process, which under {@code quorate up} includes other nodes. */
    private static String memory() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        long bytes = memory.getHeapMemoryUsage().getUsed()
                + memory.getNonHeapMemoryUsage().getUsed();
        return String.format(Locale.ROOT, """
                used_memory:%d
                used_memory_human:%.2fM
                maxmemory:0
                maxmemory_policy:noeviction
                """, bytes, bytes / MIB);
    }

    /** The CPU time, or nothing on systems other than Linux. */
    private static String cpu() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return String.format(
                    Locale.ROOT,
                    """
                    used_cpu_sys:%.2f
                    used_cpu_user:%.2f
                    """,
                    Long.parseLong(afterName[12]) / TICKS_PER_SECOND,
                    Long.parseLong(afterName[11]) / TICKS_PER_SECOND);
        } catch (IOException notLinux) {
            return "";
        }
    }

    private void cluster(ClusterMap map, WorkerStatus status) {
        // Clients pass this number to WAIT, which must not stall while a replica is down.
        section("Replication", """
                role:master
                connected_slaves:%d
                """.formatted(Math.max(0, map.writeQuorum() - 1)));
        section("Cluster", "cluster_enabled:0\n");
        section("Quorate", """
                partitions:%d
                partitions_held:%d
                partitions_led:%d
                replicas:%d
                write_quorum:%d
                map_version:%d
                """.formatted(
                        map.partitions(),
                        status.partitionsHeld(),
                        status.partitionsLed(),
                        map.replicas(),
                        map.writeQuorum(),
                        map.version()));
    }

    private Reply keyspace(Optional<List<KeyCount.Count>> counts) {
        section(
                "Keyspace",
                counts.orElse(List.of()).stream()
                        .filter(count -> count.keys() > 0)
                        .map(count -> "db" + count.database() + ":keys=" + count.keys() + ",expires=" + count.expiring()
                                + ",avg_ttl=0\n")
                        .collect(Collectors.joining()));
        return reply();
    }
}
