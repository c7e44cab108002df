package io.quorate.cli.redisconf;

import io.quorate.server.config.Role;
import io.quorate.server.config.Setting;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The settings of {@code serve} that no directive of Redis sets, and their names beside those directives. */
public final class OwnSettings {
    private static final String VARIABLE_PREFIX = "QUORATE_";

    /** Kubernetes describes each service to every container, for example as QUORATE_HTTP_PORT=tcp://10.0.0.1:80. */
    private static final String SERVICE_LINK = "tcp://";

    /** Redis has directives with the usual names of these. */
    private static final Map<Setting, String> RENAMED =
            Map.of(Setting.PORT, "http-port", Setting.CLUSTER_PORT, "redis-cluster-port");

    private static final Set<Setting> SET_BY_DIRECTIVES = Set.of(
            Setting.REDIS_PORT,
            Setting.REDIS_BIND,
            Setting.REDIS_TLS_PORT,
            Setting.REDIS_SOCKET,
            Setting.REDIS_SOCKET_MODE,
            Setting.REDIS_KEEPALIVE,
            Setting.REDIS_IDLE_TIMEOUT,
            Setting.REDIS_MAX_CLIENTS,
            Setting.MAXMEMORY,
            Setting.MAXMEMORY_POLICY,
            Setting.NOTIFY_KEYSPACE_EVENTS,
            Setting.RENAMED_COMMANDS,
            Setting.SEARCH_DIALECT,
            Setting.PROTECTED_MODE,
            Setting.TLS_CERT_FILE,
            Setting.TLS_KEY_FILE,
            Setting.TLS_CA_FILE,
            Setting.TLS_AUTH_CLIENTS,
            Setting.LOG_FILE,
            Setting.LOG_FORMAT);

    private static final Map<String, Setting> BY_NAME = index();

    private OwnSettings() {}

    private static Map<String, Setting> index() {
        Map<String, Setting> byName = new LinkedHashMap<>();
        for (Setting setting : Setting.of(Role.NODE)) {
            if (!SET_BY_DIRECTIVES.contains(setting)) {
                byName.put(RENAMED.getOrDefault(setting, setting.flag().substring("--".length())), setting);
            }
        }
        return byName;
    }

    /** Returns the settings by the names that they have as directives, in declaration order. */
    public static Map<String, Setting> byName() {
        return Collections.unmodifiableMap(BY_NAME);
    }

    /** Returns the environment variable for a name. Variables without the prefix belong to other programs. */
    public static String variable(String name) {
        return VARIABLE_PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Adds the flags of the settings that a message of {@code serve} names, whose variables have no effect here. */
    public static String withFlags(String message) {
        List<String> words = List.of(message.split("\\W+", -1));
        String flags = BY_NAME.entrySet().stream()
                .filter(own -> words.contains(own.getValue().variable()))
                .map(own -> own.getValue().variable() + " is --" + own.getKey() + " or " + variable(own.getKey()))
                .collect(Collectors.joining(", and "));
        return flags.isEmpty() ? message : message + " For redis-server, " + flags + ".";
    }

    static List<Line> ofEnvironment(Map<String, String> environment) {
        return BY_NAME.keySet().stream()
                .map(name -> new Line(
                        "Variable " + variable(name), name, List.of(environment.getOrDefault(variable(name), ""))))
                .filter(line -> !line.values().getFirst().isEmpty()
                        && !line.values().getFirst().startsWith(SERVICE_LINK))
                .toList();
    }
}
