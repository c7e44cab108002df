package io.quorate.node.config;

import java.util.List;

/** Validates combinations of settings. */
final class CrossChecks {
    private static final int HEARTBEATS_BEFORE_DOWN = 3;

    private CrossChecks() {}

    static void check(Role role, Settings settings) throws InvalidSettingsException {
        if (settings.isTrue(Setting.REDIS_PROFILE)
                && settings.lowerCase(Setting.STORAGE).equals("json")) {
            throw new InvalidSettingsException(settings.describe(Setting.STORAGE)
                    + ", which stores only strings. REDIS_PROFILE requires STORAGE=rocksdb.");
        }
        if (settings.isTrue(Setting.REQUIRE_AUTH)) {
            checkAuthentication(role, settings);
        }
        if (role.hasController()) {
            checkQuorum(settings);
            checkHeartbeats(settings);
        }
        if (role == Role.CLUSTER && SettingType.hasPort(settings.text(Setting.ADVERTISE_REDIS))) {
            throw new InvalidSettingsException(settings.describe(Setting.ADVERTISE_REDIS)
                    + ", but each worker has its own port. Give only the host.");
        }
        checkMasters(settings);
        checkSecurity(settings);
        checkJoin(role, settings);
    }

    private static void checkJoin(Role role, Settings settings) throws InvalidSettingsException {
        String join = settings.lowerCase(Setting.JOIN);
        if (!join.equals("no") && join.contains("://") != (role == Role.NODE)) {
            throw new InvalidSettingsException(settings.describe(Setting.JOIN)
                    + (role == Role.NODE
                            ? ", but it must be the URL of a node of the cluster, such as http://10.0.0.1:8000."
                            : ", but for a controller it must be yes, no or auto."));
        }
    }

    private static void checkAuthentication(Role role, Settings settings) throws InvalidSettingsException {
        if (!settings.isGiven(Setting.TLS_DIR)) {
            throw new InvalidSettingsException(settings.describe(Setting.REQUIRE_AUTH)
                    + ", but nodes authenticate each other with certificates. Set TLS_DIR.");
        }
        if (role == Role.CONTROLLER && !settings.isGiven(Setting.ADMIN_PASSWORD_FILE)) {
            throw new InvalidSettingsException(settings.describe(Setting.REQUIRE_AUTH)
                    + ", but a new cluster would have no user. Set ADMIN_PASSWORD_FILE.");
        }
    }

    private static void checkSecurity(Settings settings) throws InvalidSettingsException {
        excludes(settings, Setting.PASSWORD, Setting.PASSWORD_FILE);
        excludes(settings, Setting.SECRET, Setting.SECRET_FILE);
        excludes(settings, Setting.TLS_DIR, Setting.TLS_CERT_FILE);
        needs(settings, Setting.TLS_CERT_FILE, Setting.TLS_KEY_FILE);
        needs(settings, Setting.TLS_KEY_FILE, Setting.TLS_CERT_FILE);
        needs(settings, Setting.TLS_CA_FILE, Setting.TLS_CERT_FILE);
        boolean hasCertificate = settings.isGiven(Setting.TLS_DIR) || settings.isGiven(Setting.TLS_CERT_FILE);
        if (settings.isTrue(Setting.REQUIRE_TLS) && !hasCertificate) {
            throw new InvalidSettingsException(settings.describe(Setting.REQUIRE_TLS)
                    + ", but the node has no certificate for clients. Set TLS_CERT_FILE and TLS_KEY_FILE, or TLS_DIR.");
        }
        if (settings.lowerCase(Setting.TLS_AUTH_CLIENTS).equals("yes") && !settings.isGiven(Setting.TLS_DIR)) {
            needs(settings, Setting.TLS_AUTH_CLIENTS, Setting.TLS_CA_FILE);
        }
    }

    /** The message has no values, which may be secret. */
    private static void excludes(Settings settings, Setting one, Setting other) throws InvalidSettingsException {
        if (settings.isGiven(one) && settings.isGiven(other)) {
            throw new InvalidSettingsException("Both " + one + " and " + other + " are set. Unset one of them.");
        }
    }

    private static void needs(Settings settings, Setting one, Setting other) throws InvalidSettingsException {
        if (settings.isGiven(one) && !settings.isGiven(other)) {
            throw new InvalidSettingsException(settings.describe(one) + ", which needs " + other + ". Set that too.");
        }
    }

    private static void checkMasters(Settings settings) throws InvalidSettingsException {
        List<String> masters = settings.list(Setting.SENTINEL_MASTERS);
        if (masters.stream().map(SettingType::masterName).distinct().count() < masters.size()) {
            throw new InvalidSettingsException(
                    settings.describe(Setting.SENTINEL_MASTERS) + ", which has a duplicate name. List each name once.");
        }
    }

    private static void checkQuorum(Settings settings) throws InvalidSettingsException {
        boolean certain = settings.isGiven(Setting.REPLICAS)
                || settings.number(Setting.WRITE_QUORUM) > Integer.parseInt(Setting.REPLICAS.defaultValue());
        if (certain && settings.number(Setting.WRITE_QUORUM) > settings.number(Setting.REPLICAS)) {
            throw new InvalidSettingsException(settings.describe(Setting.WRITE_QUORUM) + ", but "
                    + settings.describe(Setting.REPLICAS) + ". The write quorum cannot exceed the number of replicas.");
        }
    }

    private static void checkHeartbeats(Settings settings) throws InvalidSettingsException {
        long interval = settings.millis(Setting.HEARTBEAT_INTERVAL);
        if (settings.millis(Setting.HEARTBEAT_TIMEOUT) < HEARTBEATS_BEFORE_DOWN * interval) {
            throw new InvalidSettingsException(settings.describe(Setting.HEARTBEAT_TIMEOUT) + ", but "
                    + settings.describe(Setting.HEARTBEAT_INTERVAL) + ". The timeout must be at least "
                    + HEARTBEATS_BEFORE_DOWN + " intervals.");
        }
    }
}
