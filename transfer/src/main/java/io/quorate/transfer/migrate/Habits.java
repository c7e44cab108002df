package io.quorate.transfer.migrate;

import io.quorate.core.key.Database;
import io.quorate.core.redis.KeyspaceEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names what the applications and operators of a source may rely on, and what Quorate will not continue by itself. None of
 * it hinders the migration, so each is a warning. It performs no I/O.
 */
final class Habits {
    /** The parameters that are read from both sides. */
    static final List<String> PARAMETERS = List.of(
            "appendonly",
            "busy-reply-threshold",
            "client-output-buffer-limit",
            "databases",
            "latency-monitor-threshold",
            "locale-collate",
            "lua-time-limit",
            "maxclients",
            "notify-keyspace-events",
            "proto-max-bulk-len",
            "save",
            "slowlog-log-slower-than",
            "tcp-keepalive",
            "timeout",
            "tls-port",
            "unixsocket");

    /** Operators commonly take these away with {@code rename-command}. */
    static final List<String> GUARDED_COMMANDS = List.of("KEYS", "FLUSHDB", "FLUSHALL", "MONITOR", "EVAL");

    private static final long DEFAULT_BULK_BYTES = 512 << 20;
    private static final long SUBSCRIBER_BYTES = 32 << 20;

    /** An operator's preparations for a migration stay below this number of changes. */
    private static final long MAX_MANUAL_CHANGES = 10;

    private static final int MAX_NAMED_USERS = 20;

    /**
     * What a server has revealed. A part that it withholds is empty.
     *
     * @param facts the fields of INFO, and the {@link #PARAMETERS}
     * @param users the lines of ACL LIST
     * @param clients the lines of CLIENT LIST
     * @param renamed those of the {@link #GUARDED_COMMANDS} that it does not know by that name
     */
    record Source(Map<String, String> facts, List<String> users, List<String> clients, List<String> renamed) {}

    private final Source source;
    private final Map<String, String> target;
    private final List<String> warnings = new ArrayList<>();

    private Habits(Source source, Map<String, String> target) {
        this.source = source;
        this.target = target;
    }

    /** @param target its fields of {@code INFO server}, and its parameters for a migrated database */
    static List<String> of(Source source, Map<String, String> target) {
        Habits habits = new Habits(source, target);
        habits.connections();
        habits.access();
        habits.data();
        habits.notifications();
        habits.operation();
        habits.unread();
        return habits.warnings;
    }

    private void connections() {
        warn(
                number("timeout") > 0 && ofTarget("timeout") == 0,
                "The source closes connections after %s s without a command (timeout), and Quorate does not. Set REDIS_IDLE_TIMEOUT on the workers.",
                text("timeout"));
        warn(
                number("tcp-keepalive") > 0 && number("tcp-keepalive") < ofTarget("tcp-keepalive"),
                "The source probes silent connections after %s s (tcp-keepalive), and Quorate after %s s. Set REDIS_KEEPALIVE on the workers.",
                text("tcp-keepalive"),
                ofTarget("tcp-keepalive"));
        long maxClients = ofTarget("maxclients");
        warn(
                maxClients > 0
                        && (number("connected_clients") > maxClients
                                || (isChanged("maxclients", "10000") && number("maxclients") > maxClients)),
                "The source accepts %s connections (maxclients), and a worker %s. Spread the clients over the workers, or raise REDIS_MAX_CLIENTS.",
                source.facts().getOrDefault("maxclients", "more"),
                maxClients);
        warn(
                (!text("unixsocket").isEmpty() || clientFields("flags").anyMatch(flags -> flags.contains("U")))
                        && target.getOrDefault("unixsocket", "").isEmpty(),
                "The source has a Unix socket, and Quorate has none. Set REDIS_SOCKET, or give the clients of that socket a host and a port.");
        warn(
                number("tls-port") > 0,
                "The source accepts TLS, and its certificates are not copied. Enable TLS in Quorate, and give the clients its CA.");
        List<String> buffers = List.of(text("client-output-buffer-limit").split(" "));
        int at = buffers.indexOf("pubsub") + 1;
        warn(
                at > 0 && (parse(buffers.get(at)) == 0 || parse(buffers.get(at)) > SUBSCRIBER_BYTES),
                "The source lets subscribers fall further behind (client-output-buffer-limit) than Quorate, which disconnects one at 32 MiB. Make them reconnect, or use streams.");
        warn(
                text("cluster_enabled").equals("1") && !"crc16".equals(target.get("quorate_partitioner")),
                "The source is a Redis Cluster. Its clients need a Quorate cluster that was created with PARTITIONER=crc16, and has a CLUSTER_PORT.");
    }

    private void access() {
        List<List<String>> enabled = source.users().stream()
                .map(line -> List.of(line.split(" ")))
                .filter(rules ->
                        rules.size() > 2 && rules.subList(2, rules.size()).contains("on"))
                .toList();
        Set<String> named = users(enabled, _ -> true);
        clientFields("user").forEach(named::add);
        named.removeAll(Set.of("default", "", "(superuser)"));
        warn(
                !named.isEmpty(),
                "Users are not copied. Create %s with ACL SETUSER, and require authentication.",
                list(named));
        warn(
                users(enabled, rule -> rule.startsWith("#")).contains("default"),
                "The source requires a password, which is not copied. Give it to the user default with 'quorate user set', and require authentication.");
        warn(
                !source.renamed().isEmpty(),
                "The source has renamed or disabled %s. In Quorate, they have their usual names, and only roles and ALLOW_FLUSH restrict them.",
                String.join(", ", source.renamed()));
    }

    private void data() {
        String policy = source.facts().getOrDefault("maxmemory_policy", "noeviction");
        warn(
                number("maxmemory") > 0 && ofTarget("maxmemory") == 0,
                "The source %s at its maxmemory, and Quorate does so only with a limit for a database. Run 'quorate database limit N %s --policy %s' for the database N that needs it.",
                policy.equals("noeviction") ? "rejects writes" : "evicts keys",
                text("maxmemory"),
                policy);
        long bulkBytes = ofTarget("proto-max-bulk-len");
        warn(
                bulkBytes > 0 && number("proto-max-bulk-len") > Math.max(bulkBytes, DEFAULT_BULK_BYTES),
                "The source accepts values of %s bytes (proto-max-bulk-len), and Quorate of %s. Divide larger values.",
                text("proto-max-bulk-len"),
                bulkBytes);
        warn(
                number("databases") > Database.COUNT,
                "The source has %s databases, and Quorate %s. Give the applications lower numbers, and map them with --db.",
                text("databases"),
                Database.COUNT);
        warn(
                !text("locale-collate").matches("|C|POSIX"),
                "The source sorts by the locale %s (locale-collate). In Quorate, SORT ALPHA compares bytes, so sort in the application.",
                text("locale-collate"));
        warn(
                calls("evalsha") + calls("evalsha_ro") > 0,
                "Cached scripts are not copied. An application that does not send its script again after NOSCRIPT must be restarted at the cutover.");
        warn(
                isChanged("busy-reply-threshold", "5000") || isChanged("lua-time-limit", "5000"),
                "The source has its own time limit for scripts. Quorate stops a script and undoes it after SCRIPT_STEPS, so raise that if scripts run for seconds.");
        warn(
                calls("migrate") > 0 && !text("cluster_enabled").equals("1"),
                "The source has run MIGRATE, which Quorate does not support. Use DUMP and RESTORE.");
    }

    private void notifications() {
        String wanted = text("notify-keyspace-events");
        Map<Boolean, String> classes = wanted.chars()
                .mapToObj(Character::toString)
                .collect(Collectors.partitioningBy(
                        letter -> !letter.equals("m")
                                && KeyspaceEvents.parse(letter).isPresent(),
                        Collectors.joining()));
        String supported = classes.getOrDefault(true, "");
        warn(
                !supported.isEmpty()
                        && !KeyspaceEvents.parse(supported)
                                .equals(KeyspaceEvents.parse(target.getOrDefault("notify-keyspace-events", ""))),
                "Parameters are not copied. Run 'CONFIG SET notify-keyspace-events %s' in Quorate.",
                supported);
        warn(
                !wanted.equals(supported),
                "Quorate does not publish the classes '%s' of notify-keyspace-events. Change the subscribers that need them.",
                classes.getOrDefault(false, ""));
    }

    private void operation() {
        boolean isVolatile =
                "".equals(source.facts().get("save")) && text("appendonly").equals("no");
        warn(
                isVolatile,
                "The source keeps nothing on disk. Quorate stores every write, so it needs the disk space, and a restart does not empty it. Use FLUSHALL for that.");
        warn(
                !text("save").isEmpty()
                        || text("appendonly").equals("yes")
                        || calls("save") + calls("bgsave") + calls("bgrewriteaof") + calls("sync") > 0,
                "The source writes RDB or append-only files, but Quorate writes an RDB file only on a node of 'serve' or 'redis-server', and no append-only file. See docs/backup.md#rdb-snapshots for the jobs that copy them, or use 'quorate backup'.");
        warn(
                source.facts().entrySet().stream()
                        .anyMatch(field -> field.getKey().matches("slave\\d+")
                                && !field.getValue().contains(",port=0,")),
                "The source has replicas, and nothing can be a replica of Quorate. Send their readers to the workers, and feed another site with 'quorate mirror'.");
        warn(
                calls("debug") > 0,
                "The source has run DEBUG, which Quorate does not support. Remove it from the jobs that send it.");
        warn(
                calls("shutdown") > 0,
                "The source has run SHUTDOWN, which stops only a node of 'quorate serve'. Send SIGTERM to any other.");
        warn(
                calls("config|set") > MAX_MANUAL_CHANGES,
                "The source has often run CONFIG SET, which in Quorate changes only maxmemory, its policy, notify-keyspace-events, timeout, maxclients and the limits of SLOWLOG. Remove other parameters from the programs that set them.");
        warn(
                number("latency-monitor-threshold") > 0,
                "The source has its own threshold for LATENCY. In Quorate, it is always 100 ms, so base alerts on the metrics.");
        warn(
                isChanged("slowlog-log-slower-than", "10000")
                        && !text("slowlog-log-slower-than").equals(target.get("slowlog-log-slower-than")),
                "The source has its own threshold for SLOWLOG. Set SLOWLOG_LOG_SLOWER_THAN=%s on the nodes.",
                text("slowlog-log-slower-than"));
    }

    private void unread() {
        List<String> denied = new ArrayList<>();
        if (source.users().isEmpty() && !text("redis_version").matches("[1-5]\\..*")) {
            denied.add("ACL LIST");
        }
        if (source.clients().isEmpty()) {
            denied.add("CLIENT LIST");
        }
        if (!source.facts().containsKey("timeout")) {
            denied.add("CONFIG GET");
        }
        warn(
                !denied.isEmpty(),
                "The source denies %s, so some of its parameters, users or clients were not checked. Allow that, or review them yourself.",
                String.join(", ", denied));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void warn(boolean applies, String format, Object... arguments) {
        if (applies) {
            warnings.add(format.formatted(arguments));
        }
    }

    /** Returns the names of the users that have such a rule. */
    private static Set<String> users(List<List<String>> users, Predicate<String> rule) {
        return users.stream()
                .filter(words -> words.stream().skip(2).anyMatch(rule))
                .map(words -> words.get(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String list(Set<String> users) {
        return users.stream().limit(MAX_NAMED_USERS).collect(Collectors.joining(", "))
                + (users.size() > MAX_NAMED_USERS ? " and others" : "");
    }

    private Stream<String> clientFields(String name) {
        return source.clients().stream()
                .flatMap(line -> Stream.of(line.split(" ")))
                .filter(field -> field.startsWith(name + "="))
                .map(field -> field.substring(name.length() + 1));
    }

    private boolean isChanged(String parameter, String defaultValue) {
        return !source.facts().getOrDefault(parameter, defaultValue).equals(defaultValue);
    }

    /** Omits the calls that have failed, such as those with which a check tries its permissions. */
    private long calls(String command) {
        String statistics = text("cmdstat_" + command);
        return parse(statistics.replaceFirst("calls=(\\d+).*", "$1"))
                - parse(statistics.replaceFirst(".*failed_calls=(\\d+).*", "$1"));
    }

    private String text(String name) {
        return source.facts().getOrDefault(name, "");
    }

    private long number(String name) {
        return parse(text(name));
    }

    private long ofTarget(String name) {
        return parse(target.getOrDefault(name, ""));
    }

    private static long parse(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
