package io.quorate.node.redisconf;

import io.quorate.node.access.DeclaredUser;
import io.quorate.node.acl.AclEditor;
import io.quorate.node.config.Hosts;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.PropertiesFile;
import io.quorate.node.config.RedisServerConfig;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.platform.tls.TlsOptions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates a configuration of Redis to that of a node. */
public final class NodeSettings {
    static final int REDIS_PORT = 6_379;
    private static final int MAX_KEEPALIVE_SECONDS = 7_200;
    private static final int MAX_NUMBER = 999_999_999;

    private final RedisConf config;
    private final boolean inImage;
    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final Settings settings;

    /** @param inImage whether this is a container image, where protected mode is off by default, as in Redis's */
    public NodeSettings(RedisConf config, boolean inImage) throws InvalidSettingsException {
        this.config = config;
        this.inImage = inImage;
        listeners();
        tls();
        limits();
        logging();
        copy(Directive.AVAILABILITY_ZONE, Setting.ZONE);
        copy(Directive.SEARCH_DEFAULT_DIALECT, Setting.SEARCH_DIALECT);
        copy(Directive.SEARCH_DEFAULT_SCORER, Setting.SEARCH_SCORER);
        own();
        renames();
        this.settings = Settings.of(Role.NODE, Map.of(), Map.of(), new PropertiesFile("the configuration", values));
    }

    /** The settings that the lines give directly. */
    public Settings given() {
        return settings;
    }

    /** Adds the other ports, the users and Redis's files. This creates loggers, so logging must be configured by now. */
    public NodeConfig config() throws InvalidSettingsException {
        Users source = new Users(config, settings);
        List<Line> lines = source.lines();
        List<DeclaredUser> users = source.users(lines);
        // The HTTP API can do much of what renamed commands did, so it stays on this machine unless the user asks for
        // more.
        boolean staysLocal = !config.renames.isEmpty() && Hosts.isAlone(settings) && !settings.isGiven(Setting.HOST);
        RedisServerConfig redis = new RedisServerConfig(
                Optional.of(config.files()),
                config.savePoints(),
                settings.isGiven(Setting.REDIS_TLS_PORT) ? TlsDirectives.of(config) : TlsOptions.DEFAULT,
                users,
                Optional.of(new AclEditor(Optional.of(source), source.context(lines), lines)),
                staysLocal ? OtherPorts.LOOPBACK : OtherPorts.host(settings, config, users, inImage),
                OtherPorts.httpPorts(settings));
        try {
            return NodeConfig.of(settings, redis, inImage);
        } catch (InvalidSettingsException e) {
            throw new InvalidSettingsException(OwnSettings.withFlags(String.valueOf(e.getMessage())));
        }
    }

    private void listeners() throws InvalidSettingsException {
        Optional<Line> bind = config.line(Directive.BIND);
        boolean hasAddress = bind.isEmpty() || !bind.get().values().isEmpty();
        int port = hasAddress ? config.port(Directive.PORT, REDIS_PORT) : 0;
        int tlsPort = hasAddress ? config.port(Directive.TLS_PORT, 0) : 0;
        if (port == 0 && tlsPort == 0 && config.nonEmpty(Directive.UNIXSOCKET).isEmpty()) {
            throw (hasAddress ? config.line(Directive.PORT) : bind)
                    .orElseThrow()
                    .error("leaves clients no way to connect. Set a port, a tls-port or a unixsocket.");
        }
        values.put(Setting.REDIS_PORT, port == 0 ? "off" : Integer.toString(port));
        if (tlsPort > 0) {
            values.put(Setting.REDIS_TLS_PORT, Integer.toString(tlsPort));
        }
        if (bind.isEmpty()) {
            values.put(Setting.REDIS_BIND, "*,-::*");
        } else {
            put(Setting.REDIS_BIND, String.join(",", bind.get().values()), bind.get());
        }
        values.put(Setting.PROTECTED_MODE, config.isYes(Directive.PROTECTED_MODE, !inImage) ? "yes" : "no");
        copyPath(Directive.UNIXSOCKET, Setting.REDIS_SOCKET);
        // Redis writes 0 for permissions that were not set.
        if (!config.text(Directive.UNIXSOCKETPERM, "0").matches("0+")) {
            copy(Directive.UNIXSOCKETPERM, Setting.REDIS_SOCKET_MODE);
        }
    }

    private void tls() throws InvalidSettingsException {
        if (!values.containsKey(Setting.REDIS_TLS_PORT)) {
            return;
        }
        Line port = config.line(Directive.TLS_PORT).orElseThrow();
        copyPath(Directive.TLS_CERT_FILE, Setting.TLS_CERT_FILE);
        copyPath(Directive.TLS_KEY_FILE, Setting.TLS_KEY_FILE);
        copyPath(Directive.TLS_CA_CERT_DIR, Setting.TLS_CA_FILE);
        copyPath(Directive.TLS_CA_CERT_FILE, Setting.TLS_CA_FILE);
        if (!values.containsKey(Setting.TLS_CERT_FILE) || !values.containsKey(Setting.TLS_KEY_FILE)) {
            throw port.error("needs tls-cert-file and tls-key-file.");
        }
        String clients = config.choice(Directive.TLS_AUTH_CLIENTS, "yes", "no", "optional");
        if (!clients.equals("no") && !values.containsKey(Setting.TLS_CA_FILE)) {
            throw port.error("needs tls-ca-cert-file to verify clients, or 'tls-auth-clients no'.");
        }
        values.put(Setting.TLS_AUTH_CLIENTS, clients);
        if (config.port(Directive.PORT, REDIS_PORT) == 0) {
            values.put(Setting.REQUIRE_TLS, "yes");
        }
    }

    private void limits() throws InvalidSettingsException {
        config.number(Directive.DATABASES, 1, 1, Integer.MAX_VALUE);
        copyNumber(Directive.TIMEOUT, Setting.REDIS_IDLE_TIMEOUT, 0, MAX_NUMBER);
        copyNumber(Directive.MAXCLIENTS, Setting.REDIS_MAX_CLIENTS, 1, MAX_NUMBER);
        if (config.line(Directive.TCP_KEEPALIVE).isPresent()) {
            int seconds = config.number(Directive.TCP_KEEPALIVE, 0, 0, Integer.MAX_VALUE);
            values.put(
                    Setting.REDIS_KEEPALIVE,
                    Integer.toString(seconds == 0 ? MAX_KEEPALIVE_SECONDS : Math.min(seconds, MAX_KEEPALIVE_SECONDS)));
        }
        Optional<Line> maxmemory = config.line(Directive.MAXMEMORY);
        if (maxmemory.isPresent()) {
            put(Setting.MAXMEMORY, Long.toString(maxmemory.get().bytes()), maxmemory.get());
        }
        copy(Directive.MAXMEMORY_POLICY, Setting.MAXMEMORY_POLICY);
        copy(Directive.NOTIFY_KEYSPACE_EVENTS, Setting.NOTIFY_KEYSPACE_EVENTS);
    }

    private void logging() throws InvalidSettingsException {
        copyPath(Directive.LOGFILE, Setting.LOG_FILE);
        values.put(
                Setting.LOG_LEVEL,
                switch (config.choice(Directive.LOGLEVEL, "notice", "debug", "verbose", "warning", "nothing")) {
                    case "debug" -> "debug";
                    case "warning" -> "warn";
                    case "nothing" -> "error";
                    default -> "info";
                });
        boolean isJson = config.choice(Directive.LOG_FORMAT, "legacy", "logfmt", "text", "json")
                .equals("json");
        values.put(Setting.LOG_FORMAT, isJson ? "json" : "text");
    }

    /** Quorate's own settings override what the directives imply. */
    private void own() throws InvalidSettingsException {
        for (Map.Entry<String, Setting> own : OwnSettings.byName().entrySet()) {
            Optional<Line> line = config.line(own.getKey());
            if (line.isPresent()) {
                put(own.getValue(), line.get().value(), line.get());
            }
        }
    }

    private void renames() throws InvalidSettingsException {
        List<String> renames = new ArrayList<>();
        for (Line line : config.renames) {
            String rename = String.join("=", line.values());
            if (line.values().size() != 2 || !rename.matches("[^\\s=]+=\\S*")) {
                throw line.error("needs a command, and a new name without spaces or \"\".");
            }
            renames.add(rename);
        }
        if (!renames.isEmpty()) {
            values.put(Setting.RENAMED_COMMANDS, String.join(" ", renames));
        }
    }

    private void copy(Directive directive, Setting setting) throws InvalidSettingsException {
        Optional<Line> line = config.line(directive);
        if (line.isPresent()) {
            put(setting, line.get().value(), line.get());
        }
    }

    private void copyNumber(Directive directive, Setting setting, int min, int max) throws InvalidSettingsException {
        Optional<Line> line = config.line(directive);
        if (line.isPresent()) {
            values.put(
                    setting,
                    Integer.toString(
                            line.get().value().matches("[1-9]\\d{9}")
                                    ? max
                                    : Math.min(line.get().number(min, Integer.MAX_VALUE), max)));
        }
    }

    private void copyPath(Directive directive, Setting setting) throws InvalidSettingsException {
        Optional<Line> line = config.nonEmpty(directive);
        if (line.isPresent()) {
            put(setting, line.get().path(config.directory()).toString(), line.get());
        }
    }

    /** An empty value sets nothing. A blank one is an error, or a PASSWORD of spaces would protect nothing. */
    private void put(Setting setting, String value, Line line) throws InvalidSettingsException {
        if (value.isEmpty()) {
            return;
        }
        if (value.isBlank() || !setting.type().accepts(value)) {
            throw line.error(
                    value.isBlank() ? "is blank." : "must be " + setting.type().expected() + ".");
        }
        values.put(setting, value);
    }
}
