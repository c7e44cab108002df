package io.quorate.node.config;

import io.netty.handler.ssl.ClientAuth;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.UserEditor;
import io.quorate.platform.tls.TlsOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a node authenticates clients and other nodes. Its files are read when it starts.
 *
 * @param protectedMode empty unless it is set, with either value
 * @param tlsDirectory {@code TLS_DIR/<id>} if that directory exists, and otherwise TLS_DIR
 * @param users those of a Redis configuration
 * @param editor present with such a configuration
 */
public record SecurityConfig(
        Optional<Boolean> protectedMode,
        boolean requiresAuth,
        boolean requiresTls,
        Optional<Path> tlsDirectory,
        Optional<Certificate> certificate,
        ClientAuth clientAuth,
        List<DeclaredUser> users,
        Optional<UserEditor> editor,
        SecretSetting password,
        SecretSetting secret,
        Optional<Path> adminPasswordFile,
        long accessLifetimeMillis,
        AuditLog.Scope audit) {
    /** A certificate that is only for clients. */
    public record Certificate(Path chain, Path key, Optional<Path> ca, TlsOptions options) {}

    static SecurityConfig of(Settings settings, RedisServerConfig redis) {
        return new SecurityConfig(
                settings.givenBoolean(Setting.PROTECTED_MODE),
                settings.isTrue(Setting.REQUIRE_AUTH),
                settings.isTrue(Setting.REQUIRE_TLS),
                settings.path(Setting.TLS_DIR)
                        .map(shared -> settings.given(Setting.ID)
                                .or(() -> Optional.of(NodeConfig.FIRST_CONTROLLER)
                                        .filter(_ -> settings.role() == Role.CONTROLLER))
                                .map(shared::resolve)
                                .filter(Files::isDirectory)
                                .orElse(shared)),
                settings.path(Setting.TLS_CERT_FILE)
                        .map(chain -> new Certificate(
                                chain,
                                settings.path(Setting.TLS_KEY_FILE).orElseThrow(),
                                settings.path(Setting.TLS_CA_FILE),
                                redis.tls())),
                switch (settings.lowerCase(Setting.TLS_AUTH_CLIENTS)) {
                    case "yes" -> ClientAuth.REQUIRE;
                    case "no" -> ClientAuth.NONE;
                    default -> ClientAuth.OPTIONAL;
                },
                redis.users(),
                redis.editor(),
                new SecretSetting(settings, Setting.PASSWORD, Setting.PASSWORD_FILE),
                new SecretSetting(settings, Setting.SECRET, Setting.SECRET_FILE),
                settings.path(Setting.ADMIN_PASSWORD_FILE),
                settings.millis(Setting.ACCESS_LIFETIME),
                settings.choice(Setting.AUDIT, AuditLog.Scope.class));
    }

    /** Whether the node refuses other machines while it requires no authentication. */
    public boolean isProtected() {
        return protectedMode.orElse(true);
    }
}
