package io.quorate.node.config;

import static io.quorate.node.config.Role.CLUSTER;
import static io.quorate.node.config.Role.CONTROLLER;
import static io.quorate.node.config.Role.WORKER;
import static io.quorate.node.config.SettingType.bool;
import static io.quorate.node.config.SettingType.choice;
import static io.quorate.node.config.SettingType.controller;
import static io.quorate.node.config.SettingType.either;
import static io.quorate.node.config.SettingType.hostAndPort;
import static io.quorate.node.config.SettingType.listOf;
import static io.quorate.node.config.SettingType.nodeId;
import static io.quorate.node.config.SettingType.port;
import static io.quorate.node.config.SettingType.powerOfTwo;
import static io.quorate.node.config.SettingType.range;
import static io.quorate.node.config.SettingType.size;
import static io.quorate.node.config.SettingType.text;
import static io.quorate.node.config.SettingType.time;
import static io.quorate.node.config.SettingType.url;
import static io.quorate.node.config.SettingType.userName;

import io.quorate.api.Limits;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.SizeLimit;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Declares every setting: its type, default, description and the processes that accept it. The flag, the environment
 * variable, validation, {@code --help} and the table in the manual are derived from the declaration.
 */
@SuppressWarnings("ImmutableEnumChecker")
public enum Setting {
    CONTROLLER_ADDRESSES(
            listOf(url(true), 6),
            "http://127.0.0.1:8000",
            "Comma-separated URLs of the controllers. With https, the worker never falls back to plaintext.",
            WORKER),
    CONTROLLERS(
            listOf(controller(), 5),
            "",
            "Initial controller group, including this controller: 3 or 5 comma-separated entries of the form "
                    + "id@host:http-port:peer-port. Default: this controller alone.",
            CONTROLLER),
    JOIN(
            new SettingType(
                    "up to six URLs of nodes, such as http://10.0.0.1:8000, or yes, no or auto",
                    either(either(bool(), choice("auto")), listOf(url(true), 6))::accepts),
            "no",
            "Comma-separated URLs of nodes of the cluster to join, or 'no' to create one without listening for an existing one first. "
                    + "A separate controller with an empty directory waits for 'quorate controller add' with 'yes', and with "
                    + "'auto' creates a cluster only if all of CONTROLLERS are empty too.",
            CONTROLLER),
    ID(
            nodeId(),
            "",
            "Node ID. Default: c1 for a controller; otherwise the stored ID, or a generated one.",
            CONTROLLER,
            WORKER),
    ADDRESS(
            url(false),
            "",
            "URL advertised to clients and other nodes. Its port is bound unless PORT is set. Default: the "
                    + "bound address.",
            CONTROLLER,
            WORKER),
    HOST(
            text(),
            "127.0.0.1",
            "Address to bind to; 0.0.0.0 is every IPv4 address, and :: every IPv6 one.",
            Role.values()),
    PORT(
            port(),
            "",
            "HTTP port. Default: the port of ADDRESS, otherwise 8000 for a controller and 8001 for a worker. "
                    + "For 'serve', the controller's port, with which all others move.",
            CONTROLLER,
            WORKER),
    PEER_PORT(port(), "", "Port for traffic between nodes. Default: PORT + 1000.", CONTROLLER, WORKER),
    REDIS_PROFILE(
            bool(),
            "no",
            "Whether to behave as Redis users expect: any keys go together in database 0, flushing and redelivery are on, and "
                    + "the ports are 6379 and 26379. The cluster stores all of this but the ports.",
            Role.values()),
    REDIS_PORT(
            either(port(), choice("off")),
            "",
            "Port for Redis clients, or 'off'; for 'up', the port of the first worker. Default: 6379 with the profile, and "
                    + "otherwise 7001. It moves with PORT, and is off if that is too low.",
            WORKER,
            CLUSTER),
    REDIS_BIND(
            listOf(SettingType.bindAddress(), 16),
            "",
            "Comma-separated addresses to which REDIS_PORT and REDIS_TLS_PORT are bound instead of HOST. '*' is every IPv4 "
                    + "address and '::*' every IPv6 one. One with a leading '-' is skipped if the machine lacks it.",
            WORKER),
    REDIS_TLS_PORT(
            either(port(), choice("off")),
            "off",
            "Port for Redis clients that accepts only TLS, or 'off'. REDIS_PORT then accepts plaintext.",
            WORKER),
    REDIS_SOCKET(text(), "", "Path of a Unix domain socket for Redis clients.", WORKER),
    REDIS_SOCKET_MODE(SettingType.fileMode(), "700", "Permissions of REDIS_SOCKET, in octal.", WORKER),
    REDIS_DATABASE(
            range(0, 255),
            "0",
            "Number of the sharded database; the profile makes it 16. The cluster stores it. Another value on a node changes it "
                    + "if no keys would get another number, or once all nodes have that value.",
            WORKER,
            CLUSTER),

    SENTINEL_PORT(
            either(port(), choice("off")),
            "off",
            "Port for the Redis Sentinel protocol, or 'off'; for 'up', the port of the first worker.",
            WORKER,
            CLUSTER),

    SENTINEL_MASTERS(
            listOf(SettingType.master(), 256),
            "mymaster",
            "Comma-separated master names for Sentinel clients. 'jobs=2' ties a name to the clients' database 2, and a "
                    + "bare name is tied to their database 0.",
            WORKER,
            CLUSTER),

    SENTINEL_AUTH(
            bool(), "yes", "Whether SENTINEL_PORT requires credentials while authentication is on.", WORKER, CLUSTER),

    SENTINEL_USER(
            userName(), "default", "User of a client that sends only a password to SENTINEL_PORT.", WORKER, CLUSTER),

    REPLICA_PORT(
            either(port(), choice("any")),
            "any",
            "Port at which Sentinel lists the worker as a replica, or 'any' for a free one; for 'up', the port of the first worker.",
            WORKER,
            CLUSTER),

    CLUSTER_PORT(
            either(port(), choice("off")),
            "off",
            "Port for Redis Cluster clients, or 'off'; for 'up', the port of the first worker.",
            WORKER,
            CLUSTER),

    ADVERTISE_REDIS(
            SettingType.endpoint(),
            "",
            "Host, or host and port, at which Sentinel clients reach REDIS_PORT; for 'up', only a host. Default: the host "
                    + "of ADDRESS.",
            WORKER,
            CLUSTER),

    ADVERTISE_SENTINEL(
            SettingType.endpoint(),
            "",
            "Host, or host and port, at which clients reach SENTINEL_PORT. Default: the host of ADVERTISE_REDIS.",
            WORKER),

    ADVERTISE_CLUSTER(
            SettingType.endpoint(),
            "",
            "Host, or host and port, at which clients reach CLUSTER_PORT. Default: the host of ADVERTISE_REDIS.",
            WORKER),

    STRICT_MULTIKEY(
            bool(),
            "no",
            "Whether to reject a Redis command or transaction whose keys span partitions.",
            WORKER,
            CLUSTER),
    REDIS_TIMEOUT(
            time(50, 300_000),
            "30",
            "Seconds for which a worker retries a Redis command, for example during a failover.",
            WORKER,
            CLUSTER),
    REDIS_KEEPALIVE(
            range(1, 7_200),
            "60",
            "Seconds of silence after which a worker probes a Redis connection, which it closes after as many again.",
            WORKER,
            CLUSTER),
    REDIS_IDLE_TIMEOUT(
            range(0, 999_999_999),
            "0",
            "Seconds after which an idle Redis connection is closed, unless it is subscribed, blocked or monitoring; 0 for never.",
            WORKER,
            CLUSTER),
    REDIS_MAX_CLIENTS(
            range(1, 999_999_999),
            "10000",
            "Maximum number of Redis connections of a worker. The limit on file descriptors may lower it.",
            WORKER,
            CLUSTER),
    SLOWLOG_LOG_SLOWER_THAN(
            range(-1, 999_999_999),
            "100000",
            "Microseconds from which SLOWLOG keeps a command, counted from its arrival to its reply; -1 for none.",
            Role.NODE),
    SLOWLOG_MAX_LEN(
            range(0, 999_999_999),
            "128",
            "Number of commands that SLOWLOG keeps, of which 8 MiB are the most.",
            Role.NODE),
    MAXMEMORY(
            size(0, SizeLimit.MAX_BYTES),
            "",
            "Size limit of each Redis database that has none of its own, in the whole cluster; 0 for none.",
            Role.NODE),
    MAXMEMORY_POLICY(
            choice(Arrays.stream(SizeLimit.Policy.values())
                    .map(SizeLimit.Policy::label)
                    .toArray(String[]::new)),
            "",
            "What a database evicts at MAXMEMORY, such as 'allkeys-lru'. Default: 'noeviction'.",
            Role.NODE),
    ACCEPT_LOSS(
            bool(),
            "no",
            "Whether to load Redis's files without the indexes and other data of modules that Quorate cannot keep.",
            Role.NODE),
    NOTIFY_KEYSPACE_EVENTS(
            SettingType.keyspaceEvents(),
            "",
            "Keyspace notifications of the whole cluster, in the letters of Redis, such as 'Ex'.",
            Role.NODE),
    REDELIVER(
            listOf(range(0, 255), 256),
            "",
            "Comma-separated numbers of unsharded databases in which a popped element is put back if its client may not have received it. Overrides the cluster's setting, which with the profile is all of them.",
            WORKER,
            CLUSTER),
    SCRIPT_STEPS(
            range(3_000_000, 999_999_999),
            "500000000",
            "Work after which a Redis script is stopped and rolled back. A step is about one Lua instruction.",
            WORKER,
            CLUSTER),
    ALLOW_FLUSH(
            bool(),
            "no",
            "Whether Redis clients may delete all keys with FLUSHALL and FLUSHDB. Overrides the cluster's setting.",
            WORKER,
            CLUSTER),
    RENAMED_COMMANDS(
            text(),
            "",
            "Redis commands that have another name on this node, or none, such as 'CONFIG=other KEYS='.",
            Role.NODE),
    SEARCH_DIALECT(range(1, 4), "1", "Dialect of the Redis search queries that name none.", Role.NODE),
    SEARCH_SCORER(
            choice("tfidf", "tfidf.docnorm", "bm25", "bm25std", "dismax", "docscore"),
            "tfidf",
            "Scorer of the Redis search queries that name none.",
            Role.NODE),
    ADVERTISE_PEER(
            hostAndPort(),
            "",
            "Peer host and port advertised to other nodes. Default: the bound host and port, with the host of "
                    + "ADDRESS if HOST is a wildcard.",
            WORKER),
    ALLOWED_HOSTS(
            listOf(text(), 64),
            "",
            "Additional comma-separated host names that clients may use for this node. IP addresses, localhost "
                    + "and the host of ADDRESS are always allowed.",
            Role.values()),
    PROTECTED_MODE(
            bool(),
            "yes",
            "Whether the node refuses other machines, on every port, while it requires no authentication. 'no' gives "
                    + "anyone who can reach it full access without a password.",
            Role.values()),
    TLS_DIR(
            text(),
            "",
            "Directory with the certificate (tls.crt), its key (tls.key) and the trusted CA (ca.crt). Enables "
                    + "TLS for clients and mTLS between nodes. A subdirectory named after the node's ID takes precedence.",
            Role.values()),
    AUDIT(
            choice("off", "on", "all"),
            "on",
            "Audit log: 'off' disables it; 'on' records logins, denied requests and configuration changes; 'all' adds every "
                    + "read and write.",
            Role.values()),
    ACCESS_LIFETIME(
            time(1_000, 30L * 24 * 3_600 * 1_000),
            "1h",
            "How long a worker uses its cached users and roles while no controller is reachable.",
            WORKER,
            CLUSTER),
    ADMIN_PASSWORD_FILE(
            text(),
            "",
            "File with the initial password of the user admin, who is given full access if the cluster has no "
                    + "administrator.",
            CONTROLLER,
            CLUSTER),
    REQUIRE_AUTH(
            bool(),
            "no",
            "Whether the node rejects anonymous clients from its start, whatever the cluster has stored. A controller also "
                    + "sets security to required. Needs TLS_DIR, and on a controller ADMIN_PASSWORD_FILE.",
            CONTROLLER,
            WORKER),
    START_TIMEOUT(
            time(0, 86_400_000),
            "60",
            "Seconds after which a starting node exits if it makes no progress, for example because no other node answers; 0 for no limit.",
            Role.NODE),
    PASSWORD(
            text(),
            "",
            "Password of the user default, who has full access. With it, no port serves anonymous clients.",
            Role.NODE),
    PASSWORD_FILE(text(), "", "File with the value of PASSWORD.", Role.NODE),
    SECRET(
            text(),
            "",
            "Secret from 'quorate secret', from which the nodes derive their certificates for mTLS. A second one, after a comma, is accepted from other nodes too. Default: the stored secret.",
            Role.NODE),
    SECRET_FILE(text(), "", "File with the value of SECRET.", Role.NODE),
    TLS_CERT_FILE(
            text(),
            "",
            "Certificate, with any subject, that the node presents to clients. Replaces TLS_DIR, and needs TLS_KEY_FILE.",
            Role.NODE),
    TLS_KEY_FILE(text(), "", "Private key of TLS_CERT_FILE.", Role.NODE),
    TLS_CA_FILE(text(), "", "CAs whose client certificates are accepted with TLS_CERT_FILE.", Role.NODE),
    TLS_AUTH_CLIENTS(
            choice("yes", "no", "optional"),
            "optional",
            "Whether a TLS client needs a certificate from a trusted CA: 'yes', 'no', or 'optional' to verify only one that it presents.",
            Role.NODE),
    REQUIRE_TLS(bool(), "no", "Whether all ports reject plaintext. Needs TLS_CERT_FILE or TLS_DIR.", Role.NODE),
    BACKUP_KEY_FILE(
            text(),
            "",
            "File with the backup encryption key, which must be the same on every node. Default: no encryption.",
            Role.values()),
    BACKUP_S3_FILE(
            text(), "", "File with the credentials and the region or endpoint of the S3 backup target.", Role.values()),
    BACKUP_SPOOL(
            size(1L << 20, 1L << 40),
            "1GiB",
            "Maximum backup data buffered on a worker's disk while waiting for the backup target.",
            WORKER,
            CLUSTER),
    DATA_DIR(
            text(),
            "",
            "Data directory. Default: ./quorate-data/node for 'serve', otherwise ./quorate-data/<id>, and /app/data in the container image.",
            CONTROLLER,
            WORKER),
    ZONE(
            text(),
            "",
            "Zone of the worker, as zone or region/zone. Replicas are spread across zones where possible.",
            WORKER),
    MACHINE(
            text(),
            "",
            "Name of the machine. Replicas are spread across named machines where possible. Default: 'quorate status' tells machines apart by their kernels.",
            CONTROLLER,
            WORKER),
    DETECT_DEGRADED(
            bool(),
            "yes",
            "Whether a worker with a slow disk or a broken link is marked as degraded and loses its leaders.",
            CONTROLLER,
            CLUSTER),
    LEADER_REGION(
            text(), "", "Preferred region for partition leaders. Must be the same on all controllers.", CONTROLLER),
    WORKERS(
            either(range(1, 1_000), listOf(url(false), 1_000)),
            "",
            "Workers to wait for when the cluster is created: a number, or their comma-separated URLs. Default:"
                    + " the workers that register.",
            CONTROLLER),
    PARTITIONS(
            powerOfTwo(Limits.MAX_PARTITIONS),
            "64",
            "Number of partitions of a new cluster, a power of two. Cannot be changed later.",
            CONTROLLER,
            CLUSTER),
    PARTITIONER(
            choice("sha256", "crc16"),
            "sha256",
            "Hash function of a new cluster: 'sha256', or 'crc16' for the slots of Redis Cluster. Cannot be changed "
                    + "later. A worker only checks it.",
            Role.values()),

    REPLICAS(
            range(1, Limits.MAX_REPLICAS),
            "3",
            "Replicas per partition in a new cluster; without it, 'serve' grows to 3. Change it later with 'quorate config set'.",
            CONTROLLER,
            CLUSTER),
    WRITE_QUORUM(
            range(1, Limits.MAX_REPLICAS),
            "2",
            "Replicas that must have a write before it is acknowledged, in a new cluster; without it, "
                    + "'serve' grows to 2. Change it later with 'quorate config set'.",
            Role.values()),
    DURABILITY(
            choice("durable", "relaxed"),
            "durable",
            "The default of the cluster's databases. A relaxed one does not wait for the disk, and may lose its last second in a "
                    + "power failure. 'up' and separate controllers apply it only to a new cluster.",
            CONTROLLER,
            CLUSTER),
    LOOPS(
            either(range(1, LoopId.MAX_LOOPS), choice("auto")),
            "1",
            "Event loops of the worker, or 'auto' for one per two cores. They use consecutive ports from PEER_PORT.",
            WORKER),
    STORAGE(
            choice("rocksdb", "json"),
            "rocksdb",
            "Storage engine: 'rocksdb', or 'json', which stores one JSON file per key.",
            WORKER,
            CLUSTER),
    MEMORY(
            size(16L << 20, 1L << 40),
            "",
            "Memory per worker for recently written keys and read caches. Default: 1/32 of the machine's memory,"
                    + " between 128MiB and 1GiB. Reduced if the heap is too small.",
            WORKER,
            CLUSTER),
    CLIENT_MEMORY(
            size(16L << 20, 1L << 40),
            "",
            "Memory per worker for the requests, open transactions and unsent replies of clients. Default: about a tenth"
                    + " of the heap, and at least 16MiB.",
            WORKER,
            CLUSTER),
    LOG_MAX_BYTES(
            size(64L << 20, 1L << 40),
            "512MiB",
            "Size limit of a worker's write-ahead log, which checkpoints truncate to stay below it.",
            WORKER,
            CLUSTER),
    DISK_RESERVE(
            size(0, 1L << 50),
            "256MiB",
            "Free disk space below which a worker rejects new data. Deletes and the consumers of queues still work.",
            WORKER,
            CLUSTER),
    MAX_VALUE_BYTES(
            size(1, Limits.MAX_STRING_BYTES),
            "512MiB",
            "Maximum size of a value. The heap also limits one that is written as a whole. Can only be lowered.",
            WORKER,
            CLUSTER),
    /** The minimum exceeds every number and HyperLogLog, whose commands read only one record. */
    CHUNK_STRINGS_ABOVE(
            size(16 << 10, Limits.MAX_VALUE_BYTES),
            "1MiB",
            "Size above which a string is stored in chunks once a Redis command changes a part of it. Watches, listings and batches show only a summary of such a string.",
            WORKER,
            CLUSTER),
    REQUEST_TIMEOUT(time(50, 600_000), "2", "Timeout of a client request, in seconds.", Role.values()),
    HEARTBEAT_INTERVAL(time(20, 60_000), "0.2", "Interval between a worker's heartbeats, in seconds.", Role.values()),
    HEARTBEAT_TIMEOUT(
            time(200, 3_600_000),
            "6",
            "Seconds without a heartbeat after which a worker is marked down and its replicas are replaced.",
            CONTROLLER,
            CLUSTER),
    CHECK_INTERVAL(
            time(50, 3_600_000),
            "2",
            "Interval between the controller's checks of all workers, in seconds.",
            CONTROLLER,
            CLUSTER),
    LOG_FILE(
            text(),
            "",
            "File to which the log is appended instead of standard error. It is created again after it has been rotated.",
            CONTROLLER,
            WORKER),
    LOG_FORMAT(
            choice("text", "json"),
            "text",
            "Log format: 'text', or 'json' for one JSON object per line.",
            Role.values()),
    LOG_LEVEL(
            choice("error", "warn", "info", "debug", "trace"),
            "info",
            "Minimum severity to log: 'error', 'warn', 'info', 'debug' or 'trace'.",
            Role.values());

    private final SettingType type;
    private final String defaultValue;
    private final String description;
    private final Set<Role> roles;

    Setting(SettingType type, String defaultValue, String description, Role... roles) {
        this.type = type;
        this.defaultValue = defaultValue;
        this.description = description;
        this.roles = EnumSet.copyOf(Arrays.asList(roles));
    }

    /** The name in the environment and in a properties file, for example {@code WRITE_QUORUM}. */
    public String variable() {
        return this == CONTROLLER_ADDRESSES ? "CONTROLLER" : name();
    }

    /** The name on the command line, for example {@code --write-quorum}. */
    public String flag() {
        return "--" + variable().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public SettingType type() {
        return type;
    }

    /** The default value; empty if there is none, or if the description explains it. */
    public String defaultValue() {
        return defaultValue;
    }

    /** The default that the help and the manual show. A node with both roles has the profile, and grows by itself. */
    public String shownDefault(Role role) {
        if (role != Role.NODE) {
            return defaultValue;
        }
        return switch (this) {
            case JOIN, REPLICAS, WRITE_QUORUM -> "";
            case REDIS_PROFILE, ALLOW_FLUSH -> "yes";
            case REDIS_DATABASE -> "16";
            case SENTINEL_PORT -> "26379";
            case CHUNK_STRINGS_ABOVE -> "16KiB";
            default -> defaultValue;
        };
    }

    public String description() {
        return description;
    }

    public boolean appliesTo(Role role) {
        return roles.contains(role)
                || (role == Role.NODE && (roles.contains(CONTROLLER) || roles.contains(WORKER)) && !isDerivedByNode());
    }

    private boolean isDerivedByNode() {
        return switch (this) {
            case CONTROLLER_ADDRESSES, CONTROLLERS, WORKERS, PEER_PORT -> true;
            default -> false;
        };
    }

    /** Returns the settings of a role, in declaration order. */
    public static List<Setting> of(Role role) {
        return Arrays.stream(values())
                .filter(setting -> setting.appliesTo(role))
                .toList();
    }

    /** Looks up a key of a settings file: the variable name, optionally in lower case with hyphens or dots. */
    static Optional<Setting> forFileKey(String name) {
        return forVariable(name.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_'));
    }

    public static Optional<Setting> forVariable(String variable) {
        return Arrays.stream(values())
                .filter(setting -> setting.variable().equals(variable))
                .findFirst();
    }
}
