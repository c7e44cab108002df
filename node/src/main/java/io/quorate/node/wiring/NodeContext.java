package io.quorate.node.wiring;

import io.quorate.core.cluster.Location;
import io.quorate.core.cluster.Software;
import io.quorate.core.port.AccessService;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.node.access.Authenticator;
import io.quorate.node.access.NodeAccess;
import io.quorate.node.access.StartupGate;
import io.quorate.node.access.UserEditor;
import io.quorate.node.acl.AclEditor;
import io.quorate.node.config.Network;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Role;
import io.quorate.node.directory.DataDirectory;
import io.quorate.node.directory.NodeIdentity;
import io.quorate.platform.failure.StartupException;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * What the controller and the worker's loops of one node share, and the parts that they build alike.
 *
 * @param identity present if the node has both roles
 * @param tls empty for plaintext
 * @param access present if the node has both roles and is secured
 */
public record NodeContext(
        NodeConfig config,
        DataDirectory directory,
        Optional<NodeIdentity> identity,
        Optional<NodeTls> tls,
        Optional<NodeAccess> access,
        StartupGate gate,
        NodeLink link) {
    private static final String DETECTED_MACHINE = detectMachine();

    /** For a node that is only a controller or only a worker. */
    public NodeContext(NodeConfig config, Optional<NodeTls> tls) {
        this(
                config,
                DataDirectory.of(config.directory(), config.role()),
                Optional.empty(),
                tls,
                Optional.empty(),
                new StartupGate(),
                new NodeLink());
    }

    /** Containers have their own host names and addresses, but share a kernel. */
    private static String detectMachine() {
        try {
            String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"));
            return Location.DETECTED + Integer.toHexString(boot.hashCode());
        } catch (IOException notLinux) {
            return "";
        }
    }

    public UserEditor userEditor() {
        return config.security().editor().orElse(AclEditor.WITHOUT_FILE);
    }

    public boolean hasBothRoles() {
        return config.role() == Role.NODE;
    }

    /** Returns the URLs at which the worker looks for the active controller. It asks that of its own node first. */
    public List<String> controllers() {
        Network own = config.network();
        return identity.map(node -> Stream.of(
                                List.of(own.url()),
                                node.controllers(),
                                config.member().seeds())
                        .flatMap(List::stream)
                        .map(url -> own.isOwn(url) ? own.localUrl() : url)
                        .distinct()
                        .toList())
                .orElse(config.worker().controllers());
    }

    /** What the node reports about its release, its certificate and its machine. */
    public Software software(SecureLinks links) {
        return links.software().on(config.common().machine().orElse(DETECTED_MACHINE));
    }

    /** See {@link SecureLinks#authenticated} for the parameters. */
    public SecureLinks links(Subject self, boolean strict, boolean isNew) throws StartupException {
        Path required = directory.tlsRequired();
        SecureLinks links = config.security().requiresAuth()
                ? SecureLinks.authenticated(tls.orElseThrow(), self, required, strict, isNew)
                : SecureLinks.of(tls, self, required, strict);
        return links.protectedMode(config.security().isProtected());
    }

    /**
     * Applies the node's configuration to a new authenticator.
     *
     * @param adoptsRules whether it uses newer rules that the node's other role has received
     */
    public void configure(Authenticator authenticator, SecureLinks links, boolean adoptsRules, Executor loop) {
        authenticator.protectedMode(config.security().isProtected());
        authenticator.gate(gate);
        if (config.security().requiresAuth()) {
            authenticator.requireAuthentication();
        } else if (links.isRequired()) {
            authenticator.denyUntilRulesArrive();
        }
        access.ifPresent(shared -> authenticator.follow(shared, adoptsRules, loop));
    }

    public HttpSettings http(Network network, int maxValueBytes, SecureLinks links, AccessService authenticator) {
        return new HttpSettings(
                network.host(),
                network.port(),
                network.allowedHosts(),
                config.common().requestTimeoutMillis(),
                maxValueBytes,
                HttpSettings.Limit.DEFAULT,
                links::enableHttpTls,
                authenticator,
                links);
    }
}
