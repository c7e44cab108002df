package io.quorate.node.config;

import io.quorate.node.access.Authenticator;
import io.quorate.node.metadata.ControllerPeer;
import io.quorate.platform.net.BindAddresses;
import io.quorate.platform.text.Urls;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Stops the start of a node that is meant to be reachable, but would refuse every other machine because it has no way to
 * authenticate them (ADR 130). A node for which PROTECTED_MODE is set starts with either value.
 */
public final class ProtectedMode {
    private static final String CERTIFICATES = "Set TLS_DIR and REQUIRE_AUTH, as docs/separate.md describes.";

    private ProtectedMode() {}

    /**
     * Checks a node that has no means of authentication.
     *
     * @param remedy a sentence on how it gets them
     */
    public static void check(NodeConfig config, String remedy) throws InvalidSettingsException {
        Optional<String> host = exposedHost(config);
        if (host.isPresent()) {
            throw new InvalidSettingsException(problem(host.get(), "has not started", remedy));
        }
    }

    /** Checks a single role without a certificate. One that binds all interfaces, but names no other machine, serves its own. */
    public static void checkSingleRole(NodeConfig config) throws InvalidSettingsException {
        if (Network.isWildcard(config.network().host()) && !namesAnotherMachine(config)) {
            exposedHost(config)
                    .ifPresent(host -> LoggerFactory.getLogger(ProtectedMode.class)
                            .warn(problem(host, "refuses clients and nodes on other machines", CERTIFICATES)));
        } else {
            check(config, CERTIFICATES);
        }
    }

    /** An optional address of REDIS_BIND, which the machine may lack, is left to the check of each connection. */
    private static Optional<String> exposedHost(NodeConfig config) {
        return Stream.concat(
                        Stream.of(config.network().host()),
                        config.worker().redisPorts().bind().stream()
                                .filter(entry -> !entry.startsWith("-"))
                                .map(BindAddresses::host))
                .filter(host -> Authenticator.isExposed(host)
                        && config.security().protectedMode().isEmpty())
                .findFirst();
    }

    private static boolean namesAnotherMachine(NodeConfig config) {
        return Stream.of(
                        config.network().address().stream(),
                        config.worker().controllers().stream(),
                        config.controller().group().stream().map(ControllerPeer::http))
                .flatMap(urls -> urls.map(Urls::host))
                .anyMatch(Authenticator::isExposed);
    }

    private static String problem(String host, String state, String remedy) {
        return "Other machines can reach " + host + ", but this node has no password, so it " + state + ". " + remedy
                + " To serve anyone on a trusted network without a password, set PROTECTED_MODE=no"
                + " (--protected-mode no) on every node instead.";
    }
}
