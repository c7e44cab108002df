package io.quorate.server.config;

import static io.quorate.server.config.Role.CLUSTER;
import static io.quorate.server.config.Role.CONTROLLER;
import static io.quorate.server.config.Role.WORKER;

import io.quorate.api.Limits;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Everything that a process can be told: one row each of the table of settings. */
@SuppressWarnings("ImmutableEnumChecker")
public enum Setting {
    /** Whom a worker's heartbeats go to. */
    CONTROLLER_ADDRESSES(
            "CONTROLLER",
            new SettingType.ListOf(new SettingType.HttpAddress(true), 6),
            "http://127.0.0.1:8000",
            "HTTP addresses of the controllers, with commas between them. With https they are never asked in plain.",
            WORKER),
    /** The group that a controller belongs to. */
    CONTROLLERS(
            new SettingType.ListOf(new SettingType.Controller(), 5),
            "",
            "The 3 or 5 controllers that a cluster begins with, this one included, as id@host:http-port:peer-port with commas between"
                    + " them. Unset: this controller alone.",
            CONTROLLER),
    /** Whether a controller is for a group that runs already. */
    JOIN(
            new SettingType.Bool(),
            "no",
            "With yes, a controller on an empty folder begins no cluster and waits for 'quorate controller add'.",
            CONTROLLER),
    /** Who a process is. */
    ID(
            new SettingType.Id(),
            "",
            "The id. Unset: a controller is c1, a worker takes the id on its disk or makes one.",
            CONTROLLER,
            WORKER),
    /** Where clients reach a process. */
    ADDRESS(
            new SettingType.HttpAddress(false),
            "",
            "The address that clients and other processes are told; its port is bound unless PORT is given. Unset: the"
                    + " address that is bound.",
            CONTROLLER,
            WORKER),
    /** The address that is bound. */
    HOST(new SettingType.Text(), "127.0.0.1", "The address to bind to; 0.0.0.0 for all.", CONTROLLER, WORKER, CLUSTER),
    /** The port for clients. */
    PORT(
            new SettingType.IntRange(1, 65_535),
            "",
            "The HTTP port. Unset: that of ADDRESS, else 8000 for a controller and 8001 for a worker.",
            CONTROLLER,
            WORKER),
    /** The port for other processes. */
    PEER_PORT(
            new SettingType.IntRange(1, 65_535),
            "",
            "The port for other workers, or other controllers. Unset: PORT + 1000.",
            CONTROLLER,
            WORKER),
    /** The port for Redis clients. */
    REDIS_PORT(
            new SettingType.Either(new SettingType.IntRange(1, 65_535), new SettingType.Choice(List.of("off"))),
            "",
            "The port for Redis clients, or off; with a whole cluster that of its first worker. Unset: PORT - 1000, and"
                    + " off when PORT is not above 1000.",
            WORKER,
            CLUSTER),
    /** Whether Redis clients may name keys of several partitions at once. */
    STRICT_MULTIKEY(
            new SettingType.Bool(),
            "no",
            "With yes, a Redis command over keys of several partitions is refused instead of done partition by"
                    + " partition.",
            WORKER,
            CLUSTER),
    /** Whether Redis clients may delete everything. */
    ALLOW_FLUSH(
            new SettingType.Bool(),
            "no",
            "With yes, Redis clients may delete every key of the cluster with FLUSHALL and FLUSHDB.",
            WORKER,
            CLUSTER),
    /** Where other workers reach a worker. */
    ADVERTISE_PEER(
            new SettingType.HostAndPort(),
            "",
            "Host and port that other workers are told. Unset: the bound ones, or the host of ADDRESS when all addresses"
                    + " are bound.",
            WORKER),
    /** Names under which clients may come. */
    ALLOWED_HOSTS(
            new SettingType.ListOf(new SettingType.Text(), 64),
            "",
            "Further names under which clients may address this process, with commas between them; localhost, IP"
                    + " addresses and the name in ADDRESS always work.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** What clients and other processes are shown by TLS. */
    TLS_DIR(
            new SettingType.Text(),
            "",
            "A folder with a certificate, tls.crt, its key, tls.key, and whom to trust, ca.crt. The process then talks TLS"
                    + " with clients and other processes that can. A folder in it with the name of the part goes first.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** What is noted for those who look into it later. */
    AUDIT(
            new SettingType.Choice(List.of("off", "on", "all")),
            "on",
            "What goes into the audit log: sign-ins, refusals and changes of settings; with all, each read and write as"
                    + " well.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** How long a worker goes on by the roles that it heard last. */
    ACCESS_LIFETIME(
            new SettingType.Time(1_000, 30L * 24 * 3_600 * 1_000),
            "1h",
            "How long a worker that hears no controller goes on by the last users and roles.",
            WORKER,
            CLUSTER),
    /** The first administrator. */
    ADMIN_PASSWORD_FILE(
            new SettingType.Text(),
            "",
            "A file with a password: in a cluster without an administrator, the user admin gets it, and may do everything.",
            CONTROLLER,
            CLUSTER),
    /** What backups are encrypted with. */
    BACKUP_KEY_FILE(
            new SettingType.Text(),
            "",
            "A file with the key that encrypts backups, the same for every process. Unset: they are not encrypted.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** How a bucket is reached. */
    BACKUP_S3_FILE(
            new SettingType.Text(),
            "",
            "A file with the credentials for a backup's bucket, and its region or endpoint.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** How long a target may be away. */
    BACKUP_SPOOL(
            new SettingType.Size(1L << 20, 1L << 40),
            "1GiB",
            "How much may wait on a worker's disk for a backup's target.",
            WORKER,
            CLUSTER),
    /** Where the data is. */
    DATA_DIR(
            new SettingType.Text(),
            "",
            "The data folder. Unset: /app/data in the image, else ./quorate-data/<id>.",
            CONTROLLER,
            WORKER),
    /** Where a worker stands. */
    ZONE(
            new SettingType.Text(),
            "",
            "A zone, or region/zone. Replicas are kept in different ones when there are enough.",
            WORKER),
    /** Where leaders are to be. */
    LEADER_REGION(
            new SettingType.Text(),
            "",
            "The region whose workers lead whenever they can; the same on all controllers.",
            CONTROLLER),
    /** How many workers are expected. */
    WORKERS(
            new SettingType.Either(
                    new SettingType.IntRange(1, 1_000),
                    new SettingType.ListOf(new SettingType.HttpAddress(false), 1_000)),
            "",
            "Workers expected at the first start: their number, or their addresses with commas between them. Unset: the"
                    + " cluster begins with those that come.",
            CONTROLLER),
    /** PARTITIONS of a new cluster. */
    PARTITIONS(
            new SettingType.PowerOfTwo(Limits.MAX_PARTITIONS),
            "64",
            "Partitions of a new cluster; never changed afterwards.",
            CONTROLLER,
            CLUSTER),
    /** REPLICAS of a new cluster. */
    REPLICAS(
            new SettingType.IntRange(1, Limits.MAX_REPLICAS),
            "3",
            "Replicas per key in a new cluster; later: quorate config set.",
            CONTROLLER,
            CLUSTER),
    /** WRITE_QUORUM of a new cluster. */
    WRITE_QUORUM(
            new SettingType.IntRange(1, Limits.MAX_REPLICAS),
            "2",
            "Replicas that have a write on disk before it is acknowledged, in a new cluster; later: quorate config set.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** How committed state is kept. */
    STORAGE(
            new SettingType.Choice(List.of("rocksdb", "json")),
            "rocksdb",
            "How keys are kept: rocksdb, or json for one JSON file per key.",
            WORKER,
            CLUSTER),
    /** Memory for tables and caches. */
    MEMORY(
            new SettingType.Size(16L << 20, 1L << 40),
            "128MiB",
            "Memory of a worker for recent keys and read caches.",
            WORKER,
            CLUSTER),
    /** How long the log may get. */
    LOG_MAX_BYTES(
            new SettingType.Size(64L << 20, 1L << 40),
            "512MiB",
            "A worker's log is flushed and shortened beyond this size.",
            WORKER,
            CLUSTER),
    /** Disk that is kept free. */
    DISK_RESERVE(
            new SettingType.Size(0, 1L << 50),
            "256MiB",
            "With less free disk a worker refuses new values; deletes go on.",
            WORKER,
            CLUSTER),
    /** The longest value. */
    MAX_VALUE_BYTES(
            new SettingType.Size(1, Limits.MAX_VALUE_BYTES),
            "1MiB",
            "The longest value that a worker takes.",
            WORKER,
            CLUSTER),
    /** How long a request may take. */
    REQUEST_TIMEOUT(
            new SettingType.Time(50, 600_000),
            "2",
            "Seconds that a client's request may take.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** How often a worker is heard. */
    HEARTBEAT_INTERVAL(
            new SettingType.Time(20, 60_000),
            "0.2",
            "Seconds between two heartbeats of a worker.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** When a worker is down. */
    HEARTBEAT_TIMEOUT(
            new SettingType.Time(200, 3_600_000),
            "6",
            "Seconds without a heartbeat after which a worker is down and its replicas are replaced.",
            CONTROLLER,
            CLUSTER),
    /** How often the watcher runs. */
    CHECK_INTERVAL(
            new SettingType.Time(50, 3_600_000), "2", "Seconds between two looks at all workers.", CONTROLLER, CLUSTER),
    /** How log lines look. */
    LOG_FORMAT(
            new SettingType.Choice(List.of("text", "json")),
            "text",
            "How log lines are written: text, or json for one JSON object per line.",
            CONTROLLER,
            WORKER,
            CLUSTER),
    /** Which log lines are written. */
    LOG_LEVEL(
            new SettingType.Choice(List.of("error", "warn", "info", "debug", "trace")),
            "info",
            "The least severe log lines that are written.",
            CONTROLLER,
            WORKER,
            CLUSTER);

    private final String variable;
    private final SettingType type;
    private final String defaultValue;
    private final String description;
    private final Set<Role> roles;

    Setting(SettingType type, String defaultValue, String description, Role... roles) {
        this("", type, defaultValue, description, roles);
    }

    Setting(String variable, SettingType type, String defaultValue, String description, Role... roles) {
        this.variable = variable.isEmpty() ? name() : variable;
        this.type = type;
        this.defaultValue = defaultValue;
        this.description = description;
        this.roles = EnumSet.copyOf(Arrays.asList(roles));
    }

    /** The name in the environment and in a properties file, for example {@code WRITE_QUORUM}. */
    public String variable() {
        return variable;
    }

    /** The name on the command line, for example {@code --write-quorum}. */
    public String flag() {
        return "--" + variable.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** How its value is written. */
    public SettingType type() {
        return type;
    }

    /** The default as it would be written; empty when the description says what holds then. */
    public String defaultValue() {
        return defaultValue;
    }

    /** One or two sentences for {@code --help}. */
    public String description() {
        return description;
    }

    /** Whether such a process has it. */
    public boolean appliesTo(Role role) {
        return roles.contains(role);
    }

    /** The settings of such a process, in the order of the table. */
    public static List<Setting> of(Role role) {
        return Arrays.stream(values())
                .filter(setting -> setting.appliesTo(role))
                .toList();
    }

    /** The setting that a file names so: as its variable, or in small letters with hyphens or dots. */
    static Optional<Setting> forFileKey(String name) {
        return forVariable(name.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_'));
    }

    /** The setting with that variable. */
    public static Optional<Setting> forVariable(String variable) {
        return Arrays.stream(values())
                .filter(setting -> setting.variable.equals(variable))
                .findFirst();
    }
}
