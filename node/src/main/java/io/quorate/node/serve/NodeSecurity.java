package io.quorate.node.serve;

import io.netty.handler.ssl.ClientAuth;
import io.quorate.core.access.AccessRules;
import io.quorate.node.ProtectedMode;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.Secrets;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.SecretSetting;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.SecretFile;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.CertificateFiles;
import io.quorate.platform.tls.ClusterSecret;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TlsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a node is secured (ADR 113).
 *
 * <p>It proves its identity to other nodes with the first of these that it has: SECRET, a node certificate in TLS_DIR, or
 * the secret in its data directory. A node with none of them is open, unless it has a password, users or a certificate for
 * clients. It then generates a secret, because its peer ports would otherwise give access to the data.
 *
 * @param users those of the Redis configuration, and the one of PASSWORD
 * @param secret empty if the node has a certificate of its own, is open, or has yet to generate a secret
 */
record NodeSecurity(
        ServePlan plan, List<DeclaredUser> users, Optional<ClusterSecret> secret, Optional<CertificateFiles> files) {
    private static final String HOW_TO_GET_SECRET =
            "Set SECRET to what 'quorate secret --data-dir DIR' prints on a node of"
                    + " the cluster. If the cluster has no secret yet, give all its nodes a new one from 'quorate secret'.";

    /** Reads and checks the settings and their files, and changes nothing. */
    static NodeSecurity read(ServePlan plan) throws InvalidSettingsException, StartupException, IOException {
        List<DeclaredUser> users = users(plan);
        Optional<CertificateFiles> files = files(plan.settings(), plan.tls());
        Optional<ClusterSecret> secret = givenSecret(plan.settings(), users);
        Optional<Subject> certified = files.flatMap(CertificateFiles::nodeIdentity);
        if (secret.isEmpty() && certified.isPresent()) {
            checkIdentity(plan.settings(), certified.get());
        } else if (secret.isEmpty()) {
            secret = SecretFile.read(plan.directory());
        }
        NodeSecurity security = new NodeSecurity(plan, users, secret, files);
        if (security.lacksSecret() && plan.seeds().stream().anyMatch(seed -> !plan.isOwn(seed))) {
            throw missingSecret();
        }
        // A node with an identity may belong to a cluster that has a password.
        if (!security.hasIdentity() && users.isEmpty()) {
            ProtectedMode.check(
                    plan.settings(),
                    plan.seeds().isEmpty()
                            ? "Set PASSWORD (--password)."
                            : "Set PASSWORD (--password) on the first node. " + HOW_TO_GET_SECRET);
        }
        return security;
    }

    private static List<DeclaredUser> users(ServePlan plan) throws InvalidSettingsException {
        List<DeclaredUser> users = new ArrayList<>(plan.users());
        if (users.stream().noneMatch(user -> user.name().equals(AccessRules.DEFAULT_USER))) {
            SecretSetting.read(plan.settings(), Setting.PASSWORD, Setting.PASSWORD_FILE)
                    .ifPresent(password -> users.add(DeclaredUser.withPassword(password)));
        }
        return List.copyOf(users);
    }

    private static Optional<ClusterSecret> givenSecret(Settings settings, List<DeclaredUser> users)
            throws InvalidSettingsException {
        Optional<ClusterSecret> secret = SecretSetting.read(settings, Setting.SECRET, Setting.SECRET_FILE)
                .map(ClusterSecret::parse);
        Optional<String> problem = secret.flatMap(given -> given.problem()
                .or(() -> Optional.of("is also a password, so a client could act as a node")
                        .filter(_ -> given.values().stream()
                                .map(Secrets::digest)
                                .anyMatch(digest -> users.stream()
                                        .anyMatch(user -> user.digests().contains(digest))))));
        if (problem.isPresent()) {
            throw new InvalidSettingsException("The secret " + problem.get() + ". Generate one with 'quorate secret'.");
        }
        return secret;
    }

    private static Optional<CertificateFiles> files(Settings settings, TlsOptions options)
            throws InvalidSettingsException {
        ClientAuth clients = switch (settings.lowerCase(Setting.TLS_AUTH_CLIENTS)) {
            case "yes" -> ClientAuth.REQUIRE;
            case "no" -> ClientAuth.NONE;
            default -> ClientAuth.OPTIONAL;
        };
        try {
            if (settings.isGiven(Setting.TLS_DIR)) {
                Path shared = Path.of(settings.text(Setting.TLS_DIR));
                Path own = settings.given(Setting.ID)
                        .map(shared::resolve)
                        .filter(Files::isDirectory)
                        .orElse(shared);
                return Optional.of(CertificateFiles.in(own, clients == ClientAuth.REQUIRE));
            }
            return settings.isGiven(Setting.TLS_CERT_FILE)
                    ? Optional.of(CertificateFiles.of(
                            Path.of(settings.text(Setting.TLS_CERT_FILE)),
                            Path.of(settings.text(Setting.TLS_KEY_FILE)),
                            settings.given(Setting.TLS_CA_FILE).map(Path::of),
                            clients,
                            options))
                    : Optional.empty();
        } catch (InvalidCertificateException unusable) {
            throw new InvalidSettingsException(String.valueOf(unusable.getMessage()));
        }
    }

    private static void checkIdentity(Settings settings, Subject certified) throws InvalidSettingsException {
        String start = "The certificate in " + settings.text(Setting.TLS_DIR) + " is for " + certified;
        if (certified.kind() != Subject.Kind.NODE) {
            throw new InvalidSettingsException(
                    start + ", but this node is both a worker and a controller. Issue one with"
                            + " OU=node, as 'quorate cert node' does, or set SECRET to use it only for clients.");
        }
        if (!settings.given(Setting.ID).equals(Optional.of(certified.name()))) {
            throw new InvalidSettingsException(
                    start + ". Set ID=" + certified.name() + ", or use another certificate.");
        }
    }

    NodeSecurity with(ServePlan moved) {
        return new NodeSecurity(moved, users, secret, files);
    }

    private boolean hasIdentity() {
        return secret.isPresent()
                || files.flatMap(CertificateFiles::nodeIdentity).isPresent();
    }

    private boolean lacksSecret() {
        return !hasIdentity() && (files.isPresent() || !users.stream().allMatch(DeclaredUser::isOpenDefault));
    }

    private static StartupException missingSecret() {
        return new StartupException(
                "This node has a password or a certificate, so the connections to its other nodes must"
                        + " be protected too, but it has no secret. " + HOW_TO_GET_SECRET);
    }

    /** Stores the node's secret, which is generated if the node needs one and knows no other node. */
    NodeSecurity store(NodeIdentity node) throws IOException, StartupException {
        if (lacksSecret() && !node.isAlone()) {
            throw missingSecret();
        }
        Optional<ClusterSecret> used = lacksSecret() ? Optional.of(ClusterSecret.generate()) : secret;
        if (used.isPresent()) {
            SecretFile.write(plan.directory(), used.get());
        }
        return new NodeSecurity(plan, users, used, files);
    }

    /** Returns empty for an open node. */
    Optional<NodeTls> tls(String id) throws StartupException {
        Settings settings = plan.settings();
        boolean clientsNeedTls = settings.isTrue(Setting.REQUIRE_TLS) || settings.isTrue(Setting.REQUIRE_AUTH);
        try {
            return hasIdentity() ? Optional.of(NodeTls.ofNode(id, secret, files, clientsNeedTls)) : Optional.empty();
        } catch (InvalidCertificateException unusable) {
            throw new StartupException(String.valueOf(unusable.getMessage()), unusable);
        }
    }

    /** Returns a client for a node that has no ID yet. */
    static NodeClient client(ServePlan plan) throws StartupException {
        try {
            return new NodeClient(
                    read(plan).tls(plan.settings().given(Setting.ID).orElse("new")));
        } catch (InvalidSettingsException | IOException unusable) {
            throw new StartupException(String.valueOf(unusable.getMessage()), unusable);
        }
    }
}
