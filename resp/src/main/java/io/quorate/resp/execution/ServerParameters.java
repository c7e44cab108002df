package io.quorate.resp.execution;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parameters of Redis that hold for one process. A value from CONFIG SET comes before the process's own setting, and that
 * before the one of the cluster's first node. Thread-safe.
 */
public final class ServerParameters {
    public static final String TIMEOUT = "timeout";
    public static final String MAX_CLIENTS = "maxclients";
    public static final String SLOWLOG_MICROS = "slowlog-log-slower-than";
    public static final String SLOWLOG_LENGTH = "slowlog-max-len";
    public static final String RENAMES = "rename-command";
    public static final String DIALECT = "search-default-dialect";
    public static final String SCORER = "search-default-scorer";

    /**
     * @param idleSeconds 0 if idle connections stay open
     * @param slowMicros negative if no command is slow
     */
    public record Values(int idleSeconds, int maxClients, int slowMicros, int slowEntries, CommandRewrites rewrites) {}

    private final Map<String, String> defaults;
    private final Map<String, String> own;
    private Map<String, String> inherited = Map.of();
    private final SortedMap<String, String> changed = new TreeMap<>();
    private volatile Values values;

    /** @param defaults has every parameter that is named above */
    public ServerParameters(Map<String, String> defaults, Map<String, String> own) {
        this.defaults = defaults;
        this.own = own;
        this.values = parse();
    }

    public Values values() {
        return values;
    }

    public synchronized void inherit(Map<String, String> ofCluster) {
        inherited = ofCluster;
        values = parse();
    }

    /** Also keeps parameters without an effect. */
    public synchronized void change(Map<String, String> more) {
        changed.putAll(more);
        values = parse();
    }

    /** What CONFIG SET has changed. */
    public synchronized SortedMap<String, String> changed() {
        return new TreeMap<>(changed);
    }

    /** Returns the value that a restart would leave; empty for a parameter without a setting. */
    public synchronized String configured(String name) {
        return own.getOrDefault(name, inherited.getOrDefault(name, defaults.getOrDefault(name, "")));
    }

    private Values parse() {
        return new Values(
                number(TIMEOUT),
                number(MAX_CLIENTS),
                number(SLOWLOG_MICROS),
                number(SLOWLOG_LENGTH),
                new CommandRewrites(configured(RENAMES), number(DIALECT), configured(SCORER)));
    }

    private int number(String name) {
        String text = changed.getOrDefault(name, configured(name));
        return text.matches("-?\\d{1,18}")
                ? Math.clamp(Long.parseLong(text), -1, Integer.MAX_VALUE)
                : Integer.parseInt(defaults.getOrDefault(name, ""));
    }
}
