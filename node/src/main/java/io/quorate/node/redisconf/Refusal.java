package io.quorate.node.redisconf;

import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import java.util.List;
import java.util.Locale;

/** The directives that stop the start, because ignoring them would change safety or data. */
@SuppressWarnings("ImmutableEnumChecker")
enum Refusal {
    REPLICAOF(
            "no one",
            "would make this node a replica of a Redis server. To add it to a Quorate cluster, use --join instead. To"
                    + " copy a running Redis, remove the directive and run 'quorate migrate follow'.",
            "replicaof",
            "slaveof"),
    MIN_REPLICAS(
            "0",
            "is not enforced. Remove it: with three nodes, every write is on two of them before it is acknowledged.",
            "min-replicas-to-write",
            "min-slaves-to-write"),
    CLUSTER(
            "no",
            "is not supported. Remove it, and add nodes with --join. For Redis Cluster clients, see"
                    + " docs/redis.md#failover.",
            "cluster-enabled"),
    SENTINEL(
            Refusal.NEVER,
            "is not needed, because every node answers Sentinel clients on its Redis port plus 20000. Remove the"
                    + " Sentinel processes, and set the masters' names with --sentinel-masters.",
            "sentinel"),
    LOADMODULE(
            "(.*/)?(lib)?(re|redis|valkey)?[-_]?(json|search|redisearch|bloom|timeseries|gears|graph|compat|cell|ai|lua|luajit"
                    + "|ldap|rdma|tls|vset|vectorset|roaring)\\b[-.\\w]*",
            "names an unknown module, which may restrict or audit access. Remove it if it does not.",
            "loadmodule"),
    IMPORT_MODE("no", "is not supported, so keys would expire. Remove it.", "import-mode"),
    PRELOAD_FILE(
            "",
            "would replace the data at every start, including acknowledged writes. Remove it, and copy the files into dir"
                    + " under their usual names, from which they are loaded once.",
            "preload-file"),
    TLS_GROUPS_MODE(
            "permissive",
            "requires a post-quantum key exchange, which Quorate lacks. Remove it to accept the classical ones of"
                    + " tls-groups.",
            "tls-groups-mode");

    private static final String NEVER = "(?!)";

    private final String harmless;
    private final String problem;
    final List<String> names;

    /** @param harmless the pattern of the values that ask for nothing */
    Refusal(String harmless, String problem, String... names) {
        this.harmless = harmless;
        this.problem = problem;
        this.names = List.of(names);
    }

    /** Whether it counts only if a TLS port is open. */
    boolean concernsTls() {
        return names.getFirst().startsWith("tls-");
    }

    /** @param line the last line with one of the names */
    void check(Line line) throws InvalidSettingsException {
        if (line.values().isEmpty()
                || !String.join(" ", line.values()).toLowerCase(Locale.ROOT).matches(harmless)) {
            throw line.error(problem);
        }
    }
}
