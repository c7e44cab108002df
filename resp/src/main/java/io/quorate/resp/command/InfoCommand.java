package io.quorate.resp.command;

import io.quorate.core.access.Permissions;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.port.WorkerService.WorkerStatus;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.replica.response.Responder;
import io.quorate.redis.KeylessCommands;
import io.quorate.resp.client.ClientRegistry;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.discovery.Node;
import io.quorate.resp.discovery.Replication;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.pubsub.SubscriptionCounts;
import io.quorate.resp.pubsub.Topic;
import io.quorate.resp.scan.KeyCount;
import io.quorate.resp.stats.CommandStats;
import io.quorate.resp.stats.ProcessUsage;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** INFO: worker and cluster statistics, using Redis's section and field names. */
final class InfoCommand {
    private static final List<String> ALL = List.of("all", "everything");
    private static final List<String> ON_REQUEST = List.of("commandstats", "latencystats");
    private static final String KEYSPACE = "keyspace";

    private static final String EXECUTABLE =
            ProcessHandle.current().info().command().orElse("");

    /** The readiness check that fails while writes get MISCONF. */
    private static final String DISK_CHECK = "disk has room";

    /** With the next three, the fields for mechanisms that Quorate lacks, as Redis shows them while they are unused. */
    private static final String ABSENT_MEMORY = zeros("""
        mem_replication_backlog mem_total_replication_buffers mem_clients_slaves mem_cluster_links mem_aof_buffer
        active_defrag_running\
        """) + "mem_allocator:jvm\n";

    private static final String ABSENT_PERSISTENCE = zeros("""
        current_cow_peak current_cow_size current_cow_size_age rdb_last_cow_size
        aof_rewrites aof_rewrites_consecutive_failures aof_last_cow_size aof_pending_rewrite aof_delayed_fsync
        module_fork_in_progress module_fork_last_cow_size\
        """);

    private static final String ABSENT_STATS = zeros("""
        total_forks latest_fork_usec sync_partial_ok sync_partial_err migrate_cached_sockets
        slave_expires_tracked_keys active_defrag_hits active_defrag_misses active_defrag_key_hits
        active_defrag_key_misses total_active_defrag_time current_active_defrag_time io_threaded_reads_processed
        io_threaded_writes_processed\
        """);

    private static final String ABSENT_REPLICATION = zeros("""
        repl_backlog_active repl_backlog_size repl_backlog_first_byte_offset repl_backlog_histlen\
        """)
            + "master_failover_state:no-failover\nmaster_replid2:" + "0".repeat(40) + "\nsecond_repl_offset:-1\n";

    private final List<String> wanted;
    private final StringBuilder text = new StringBuilder();

    /** Maps the memory of the process to used_memory, which is empty if it is unknown. */
    private LongFunction<Optional<Long>> usedBytes = Optional::of;

    /** @param wanted the sections in lower case; empty for all */
    private InfoCommand(List<String> wanted) {
        this.wanted = wanted;
    }

    private static String zeros(String names) {
        return names.replaceAll("\\s+", ":0\n") + ":0\n";
    }

    static Prepared of(Arguments arguments, ClientState client) throws CommandException {
        List<String> wanted = arguments.from(1).stream()
                .map(each -> Arguments.keyword(each).toLowerCase(Locale.ROOT))
                .toList();
        InfoCommand info = new InfoCommand(wanted);
        if (!info.isWanted("persistence")) {
            // Only that section tells the client that the cluster's settings are still unknown.
            client.gateway.requirePartitioning();
        }
        String question = wanted.contains("replication") ? "INFO" : "";
        return Prepared.deferredReply(callback -> client.replicaOf(
                question,
                master -> info.askWorkers(
                        client, () -> info.measureDatabase(client, () -> info.collect(client, master, callback)))));
    }

    private void askWorkers(ClientState client, Runnable next) {
        if (isWanted("replication")) {
            client.settings.discovery().offsets.refresh(next);
        } else {
            next.run();
        }
    }

    private void collect(ClientState client, Optional<Node> replicaOf, Consumer<Reply> callback) {
        GatewayClient gateway = client.gateway;
        WorkerStatus status = gateway.service().status();
        process(client, status);
        clients(client);
        resources(client, status);
        statistics(client);
        replication(client.settings, gateway.map(), replicaOf);
        cluster(client.settings, gateway.map(), status);
        if (isLoading(client)) {
            callback.accept(reply());
            return;
        }
        countKeys(client, counts -> callback.accept(keyspace(client.settings, counts)), () -> callback.accept(reply()));
    }

    private static boolean isLoading(ClientState client) {
        return client.gateway.partitioning().isEmpty()
                || client.settings.access().gate().isLoading();
    }

    /** Operators divide used_memory by maxmemory, so both describe the selected database if it has a limit. */
    private void measureDatabase(ClientState client, Runnable next) {
        if (isWanted("memory")
                && !isLoading(client)
                && client.settings.config().get().limitOf(client.database()).maxBytes() > 0) {
            KeyCount.bytes(client.gateway, client.database(), bytes -> {
                usedBytes = _ -> bytes;
                next.run();
            });
        } else {
            next.run();
        }
    }

    /** Only an explicit INFO keyspace waits without a limit. The shared counts are for users who may read all keys. */
    private void countKeys(ClientState client, Consumer<Optional<List<KeyCount.Count>>> onCounted, Runnable otherwise) {
        ClientRegistry registry = client.registry;
        GatewayClient gateway = client.gateway;
        KeyCount.Turn turn = (scan, callback) -> registry.listings.run(client.id, scan, callback);
        Permissions permissions = client.permissions();
        if (!permissions.canRead(KeyPrefix.ALL)) {
            List<Database> readable = Database.ALL.stream()
                    .filter(database -> permissions.canRead(database.prefix()))
                    .toList();
            if (!wanted.contains(KEYSPACE) || readable.isEmpty() || client.settings.mode() == ServerMode.CLUSTER) {
                otherwise.run();
            } else {
                KeyCount.countEach(gateway, readable, turn, onCounted);
            }
        } else if (wanted.contains(KEYSPACE)) {
            KeyCount.countEach(gateway, Database.ALL, turn, onCounted);
        } else if (isWanted(KEYSPACE)) {
            registry.keyCount(client.settings.mode()).recent(gateway, onCounted);
        } else {
            otherwise.run();
        }
    }

    private boolean isWanted(String section) {
        return ((wanted.isEmpty() || wanted.contains("default")) && !ON_REQUEST.contains(section))
                || wanted.contains(section)
                || wanted.stream().anyMatch(ALL::contains);
    }

    private void section(String title, Supplier<String> lines) {
        if (isWanted(title.toLowerCase(Locale.ROOT))) {
            text.append("# ").append(title).append('\n').append(lines.get()).append('\n');
        }
    }

    private Reply reply() {
        return new Reply.Verbatim(text.toString().replace("\n", "\r\n"));
    }

    private void process(ClientState client, WorkerStatus status) {
        ClientRegistry registry = client.registry;
        long uptimeMillis = ManagementFactory.getRuntimeMXBean().getUptime();
        section("Server", () -> """
            redis_version:%s
            redis_git_sha1:00000000
            redis_git_dirty:0
            redis_mode:%s
            server_name:quorate
            quorate_version:%s
            quorate_worker:%s
            quorate_partitions:%d
            quorate_partitioner:%s
            quorate_redis_database:%d
            quorate_redis_profile:%d
            os:%s
            arch_bits:%s
            process_id:%d
            run_id:%s
            tcp_port:%d
            server_time_usec:%d
            uptime_in_seconds:%d
            uptime_in_days:%d
            executable:%s
            config_file:%s
            io_threads_active:0
            """.formatted(
                        KeylessCommands.REDIS_VERSION,
                        client.settings.mode().label(),
                        status.software().version(),
                        status.worker(),
                        client.gateway.map().partitions(),
                        client.gateway.map().partitioner(),
                        client.settings.numbering().sharded(),
                        client.settings.config().get().profile() ? 1 : 0,
                        System.getProperty("os.name"),
                        System.getProperty("sun.arch.data.model"),
                        ProcessHandle.current().pid(),
                        registry.runId,
                        client.settings.port(),
                        ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()),
                        TimeUnit.MILLISECONDS.toSeconds(uptimeMillis),
                        TimeUnit.MILLISECONDS.toDays(uptimeMillis),
                        EXECUTABLE,
                        System.getProperty("quorate.config.file", "")));
    }

    private void clients(ClientState client) {
        ClientRegistry registry = client.registry;
        section("Clients", () -> """
            connected_clients:%d
            maxclients:%d
            blocked_clients:%d
            pubsub_clients:%d
            watching_clients:%d
            tracking_clients:%d
            total_watched_keys:%d
            cluster_connections:0
            """.formatted(
                        registry.all().size(),
                        client.settings.maxClients(),
                        registry.blocked(),
                        registry.all().stream()
                                .filter(each -> each.subscriber.isSubscribed())
                                .count(),
                        registry.all().stream()
                                .filter(each -> !each.watched().partitions.isEmpty())
                                .count(),
                        client.shared().tracking().clients(),
                        registry.all().stream()
                                .mapToLong(each -> each.watched().revisions.size())
                                .sum()));
    }

    private void resources(ClientState client, WorkerStatus status) {
        RedisConfig config = client.settings.config().get();
        SizeLimit limit = config.limitOf(client.database());
        section(
                "Memory",
                () -> client.registry.usage.memory(usedBytes)
                        + ProcessUsage.size("maxmemory", limit.maxBytes()) + "maxmemory_policy:"
                        + limit.policy().label() + "\nmem_clients_normal:"
                        + client.settings.memory().usage().bytes() + "\n"
                        + scripts(client.shared().scripts().engine) + ABSENT_MEMORY);
        section(
                "Persistence",
                () -> """
                loading:%d
                async_loading:0
                aof_enabled:0
                aof_rewrite_in_progress:0
                aof_rewrite_scheduled:0
                aof_last_rewrite_time_sec:-1
                aof_current_rewrite_time_sec:-1
                aof_last_bgrewrite_status:ok
                aof_last_write_status:%s
                durability:%s
                relaxed_databases:%s
                """.formatted(
                                isLoading(client) ? 1 : 0,
                                status.checks().getOrDefault(DISK_CHECK, true) ? "ok" : "err",
                                config.durability().of(client.database()).label(),
                                config.relaxedRanges())
                        + SnapshotCommands.info(client)
                        + ABSENT_PERSISTENCE);
        section("CPU", () -> client.registry.usage.cpu());
    }

    /** Programs take used_memory_lua for the sign that scripts work. */
    private static String scripts(ScriptEngine engine) {
        return ProcessUsage.size("used_memory_lua", engine.memoryBytes())
                + ProcessUsage.size("used_memory_vm_total", engine.memoryBytes())
                + "used_memory_vm_eval:" + engine.memoryBytes() + "\n"
                + ProcessUsage.size("used_memory_scripts", engine.cachedBytes())
                + "used_memory_scripts_eval:" + engine.cachedBytes() + "\n"
                + "number_of_cached_scripts:" + engine.cachedScripts() + "\n";
    }

    private void statistics(ClientState client) {
        CommandStats stats = client.registry.stats();
        SharedState shared = client.shared();
        SubscriptionCounts counts = shared.subscriptions().counts;
        section(
                "Stats",
                () -> stats.info()
                        + shared.keyspace().info()
                        + """
                        pubsub_channels:%d
                        pubsub_patterns:%d
                        pubsubshard_channels:%d
                        tracking_total_keys:%d
                        """.formatted(
                                        counts.countLocal(Topic.Kind.CHANNEL),
                                        counts.countLocal(Topic.Kind.PATTERN),
                                        counts.countLocal(Topic.Kind.SHARD_CHANNEL),
                                        shared.tracking().keys())
                        + "sync_full:" + stats.successes("SYNC") + "\n"
                        + ABSENT_STATS);
        section("Commandstats", () -> stats.commandInfo());
        section("Errorstats", () -> stats.errorInfo());
        section("Latencystats", () -> stats.latencyInfo());
    }

    private void replication(RedisSettings settings, ClusterMap map, Optional<Node> replicaOf) {
        Replication state = new Replication(settings.discovery(), settings.mode(), replicaOf);
        String id = map.cluster().orElse(new UUID(0, 0)).toString().replace("-", "") + "00000000";
        section("Replication", () -> state.info() + "master_replid:" + id + "\n" + ABSENT_REPLICATION);
    }

    private void cluster(RedisSettings settings, ClusterMap map, WorkerStatus status) {
        section(
                "Modules",
                () -> ServerCommands.BUILT_IN.stream()
                        .map(module -> "module:name=%s,ver=%s,api=1,filters=0,usedby=[],using=[],options=[]\n"
                                .formatted(module.getKey(), module.getValue()))
                        .collect(Collectors.joining()));
        section("Cluster", () -> "cluster_enabled:" + (settings.mode() == ServerMode.CLUSTER ? 1 : 0) + "\n");
        section("Quorate", () -> """
            partitions:%d
            partitions_held:%d
            partitions_led:%d
            replicas:%d
            write_quorum:%d
            map_version:%d
            cluster_id:%s
            """.formatted(
                        map.partitions(),
                        status.partitionsHeld(),
                        status.partitionsLed(),
                        map.replicas(),
                        map.writeQuorum(),
                        map.version(),
                        map.cluster().map(UUID::toString).orElse("")));
    }

    /** An empty section would mean that there are no keys. The average TTL is not measured. */
    private Reply keyspace(RedisSettings settings, Optional<List<KeyCount.Count>> counts) {
        if (counts.isEmpty()) {
            return wanted.contains(KEYSPACE)
                    ? Errors.failure("TRYAGAIN the keys cannot be counted now" + Responder.SEE_STATUS)
                    : reply();
        }
        section(
                "Keyspace",
                () -> counts.get().stream()
                        .filter(count -> count.keys() > 0)
                        .sorted(Comparator.comparingInt(
                                count -> settings.numbering().number(count.database())))
                        .map(count -> "db" + settings.numbering().number(count.database()) + ":keys=" + count.keys()
                                + ",expires=" + count.expiring() + (count.expiring() == 0 ? ",avg_ttl=0\n" : "\n"))
                        .collect(Collectors.joining()));
        return reply();
    }
}
