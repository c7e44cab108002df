package io.quorate.node.member;

import io.netty.handler.ssl.ClientAuth;
import io.quorate.core.access.AccessRules;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.Secrets;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.ProtectedMode;
import io.quorate.node.config.SecurityConfig;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.node.directory.SecretFile;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.CertificateFiles;
import io.quorate.platform.tls.ClusterSecret;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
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
        NodeConfig config, List<DeclaredUser> users, Optional<ClusterSecret> secret, Optional<CertificateFiles> files) {
    private static final String HOW_TO_GET_SECRET =
            "Set SECRET to what 'quorate secret --data-dir DIR' prints on a node of"
                    + " the cluster. If the cluster has no secret yet, give all its nodes a new one from 'quorate secret'.";

    /** Reads and checks the files of the configuration, and changes nothing. */
    static NodeSecurity read(NodeConfig config) throws InvalidSettingsException, StartupException, IOException {
        List<DeclaredUser> users = users(config.security());
        Optional<CertificateFiles> files = files(config.security());
        Optional<ClusterSecret> secret = givenSecret(config.security(), users);
        Optional<Subject> certified = files.flatMap(CertificateFiles::nodeIdentity);
        if (secret.isEmpty() && certified.isPresent()) {
            checkIdentity(config, certified.get());
        } else if (secret.isEmpty()) {
            secret = SecretFile.read(config.directory());
        }
        NodeSecurity security = new NodeSecurity(config, users, secret, files);
        if (security.lacksSecret()
                && config.member().seeds().stream()
                        .anyMatch(seed -> !config.network().isOwn(seed))) {
            throw missingSecret();
        }
        // A node with an identity may belong to a cluster that has a password.
        if (!security.hasIdentity() && users.isEmpty()) {
            ProtectedMode.check(
                    config,
                    config.member().seeds().isEmpty()
                            ? "Set PASSWORD (--password)."
                            : "Set PASSWORD (--password) on the first node. " + HOW_TO_GET_SECRET);
        }
        return security;
    }

    private static List<DeclaredUser> users(SecurityConfig given) throws InvalidSettingsException {
        List<DeclaredUser> users = new ArrayList<>(given.users());
        if (users.stream().noneMatch(user -> user.name().equals(AccessRules.DEFAULT_USER))) {
            given.password().read().ifPresent(password -> users.add(DeclaredUser.withPassword(password)));
        }
        return List.copyOf(users);
    }

    private static Optional<ClusterSecret> givenSecret(SecurityConfig config, List<DeclaredUser> users)
            throws InvalidSettingsException {
        Optional<ClusterSecret> secret = config.secret().read().map(ClusterSecret::parse);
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

    private static Optional<CertificateFiles> files(SecurityConfig config) throws InvalidSettingsException {
        try {
            if (config.certificate().isPresent()) {
                SecurityConfig.Certificate own = config.certificate().get();
                return Optional.of(
                        CertificateFiles.of(own.chain(), own.key(), own.ca(), config.clientAuth(), own.options()));
            }
            return config.tlsDirectory().isPresent()
                    ? Optional.of(
                            CertificateFiles.in(config.tlsDirectory().get(), config.clientAuth() == ClientAuth.REQUIRE))
                    : Optional.empty();
        } catch (InvalidCertificateException unusable) {
            throw new InvalidSettingsException(String.valueOf(unusable.getMessage()));
        }
    }

    private static void checkIdentity(NodeConfig config, Subject certified) throws InvalidSettingsException {
        String start = "The certificate in " + config.security().tlsDirectory().orElseThrow() + " is for " + certified;
        if (certified.kind() != Subject.Kind.NODE) {
            throw new InvalidSettingsException(
                    start + ", but this node is both a worker and a controller. Issue one with"
                            + " OU=node, as 'quorate cert node' does, or set SECRET to use it only for clients.");
        }
        if (!config.id().equals(Optional.of(certified.name()))) {
            throw new InvalidSettingsException(
                    start + ". Set ID=" + certified.name() + ", or use another certificate.");
        }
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
            SecretFile.write(config.directory(), used.get());
        }
        return new NodeSecurity(config, users, used, files);
    }

    /** Returns empty for an open node. */
    Optional<NodeTls> tls(String id) throws StartupException {
        boolean clientsNeedTls =
                config.security().requiresTls() || config.security().requiresAuth();
        return hasIdentity() ? Optional.of(NodeTls.ofNode(id, secret, files, clientsNeedTls)) : Optional.empty();
    }
}
