package io.quorate.node.redisconf;

import io.quorate.node.config.Line;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The settings of {@code serve} that no directive of Redis sets, and their names beside those directives. */
public final class OwnSettings {
    private static final String VARIABLE_PREFIX = "QUORATE_";

    /** Kubernetes describes each service to every container, for example as QUORATE_HTTP_PORT=tcp://10.0.0.1:80. */
    private static final String SERVICE_LINK = "tcp://";

    /** Redis has directives with the usual names of these. */
    private static final Map<Setting, String> RENAMED =
            Map.of(Setting.PORT, "http-port", Setting.CLUSTER_PORT, "redis-cluster-port");

    private static final Map<Setting, Directive> SET_BY_DIRECTIVES = Map.ofEntries(
            Map.entry(Setting.REDIS_PORT, Directive.PORT),
            Map.entry(Setting.REDIS_BIND, Directive.BIND),
            Map.entry(Setting.REDIS_TLS_PORT, Directive.TLS_PORT),
            Map.entry(Setting.REDIS_SOCKET, Directive.UNIXSOCKET),
            Map.entry(Setting.REDIS_SOCKET_MODE, Directive.UNIXSOCKETPERM),
            Map.entry(Setting.REDIS_KEEPALIVE, Directive.TCP_KEEPALIVE),
            Map.entry(Setting.REDIS_IDLE_TIMEOUT, Directive.TIMEOUT),
            Map.entry(Setting.REDIS_MAX_CLIENTS, Directive.MAXCLIENTS),
            Map.entry(Setting.MAXMEMORY, Directive.MAXMEMORY),
            Map.entry(Setting.MAXMEMORY_POLICY, Directive.MAXMEMORY_POLICY),
            Map.entry(Setting.NOTIFY_KEYSPACE_EVENTS, Directive.NOTIFY_KEYSPACE_EVENTS),
            Map.entry(Setting.RENAMED_COMMANDS, Directive.RENAME_COMMAND),
            Map.entry(Setting.SEARCH_DIALECT, Directive.SEARCH_DEFAULT_DIALECT),
            Map.entry(Setting.SEARCH_SCORER, Directive.SEARCH_DEFAULT_SCORER),
            Map.entry(Setting.PROTECTED_MODE, Directive.PROTECTED_MODE),
            Map.entry(Setting.TLS_CERT_FILE, Directive.TLS_CERT_FILE),
            Map.entry(Setting.TLS_KEY_FILE, Directive.TLS_KEY_FILE),
            Map.entry(Setting.TLS_CA_FILE, Directive.TLS_CA_CERT_FILE),
            Map.entry(Setting.TLS_AUTH_CLIENTS, Directive.TLS_AUTH_CLIENTS),
            Map.entry(Setting.LOG_FILE, Directive.LOGFILE),
            Map.entry(Setting.LOG_FORMAT, Directive.LOG_FORMAT));

    private static final Map<String, Setting> BY_NAME = index();

    private OwnSettings() {}

    private static Map<String, Setting> index() {
        Map<String, Setting> byName = new LinkedHashMap<>();
        for (Setting setting : Setting.of(Role.NODE)) {
            if (!SET_BY_DIRECTIVES.containsKey(setting)) {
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

    /** Gives the directives of the settings that a message of {@code serve} names, whose variables have no effect here. */
    public static String withFlags(String original) {
        String message = original.replaceAll("\\b(REDIS_(TLS_)?PORT)=off", "$1=0");
        for (Map.Entry<Setting, Directive> each : SET_BY_DIRECTIVES.entrySet()) {
            String variable = "\\b" + each.getKey().variable();
            String flag = "--" + each.getValue().text();
            message = message.replaceAll(variable + "=", flag + " ").replaceAll(variable + "\\b", flag);
        }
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
