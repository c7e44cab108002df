package io.quorate.node;

import io.quorate.node.access.Authenticator;
import io.quorate.node.config.ControllerGroup;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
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
    private static final String CERTIFICATES = "Set TLS_DIR and REQUIRE_AUTH, as docs/security.md describes.";

    private ProtectedMode() {}

    /**
     * Checks a node that has no means of authentication.
     *
     * @param remedy a sentence on how it gets them
     */
    public static void check(Settings settings, String remedy) throws InvalidSettingsException {
        Optional<String> host = exposedHost(settings);
        if (host.isPresent()) {
            throw new InvalidSettingsException(problem(host.get(), "has not started", remedy));
        }
    }

    /** Checks a controller or a worker. One that binds all interfaces, but names no other machine, serves its own. */
    public static void checkSeparate(Settings settings) throws InvalidSettingsException {
        if (settings.isGiven(Setting.TLS_DIR)) {
            return;
        }
        if (NodeOptions.isWildcard(settings.text(Setting.HOST)) && !namesAnotherMachine(settings)) {
            exposedHost(settings)
                    .ifPresent(host -> LoggerFactory.getLogger(ProtectedMode.class)
                            .warn(problem(host, "refuses clients and nodes on other machines", CERTIFICATES)));
        } else {
            check(settings, CERTIFICATES);
        }
    }

    /** An optional address of REDIS_BIND, which the machine may lack, is left to the check of each connection. */
    private static Optional<String> exposedHost(Settings settings) {
        return Stream.concat(
                        Stream.of(settings.text(Setting.HOST)),
                        settings.list(Setting.REDIS_BIND).stream()
                                .filter(entry -> !entry.startsWith("-"))
                                .map(BindAddresses::host))
                .filter(host -> Authenticator.isExposed(host) && !settings.isGiven(Setting.PROTECTED_MODE))
                .findFirst();
    }

    private static boolean namesAnotherMachine(Settings settings) {
        return Stream.concat(
                        Stream.of(Setting.ADDRESS, Setting.CONTROLLER_ADDRESSES)
                                .flatMap(setting -> settings.list(setting).stream())
                                .map(Urls::host),
                        ControllerGroup.of(settings).stream()
                                .flatMap(group -> group.members().stream())
                                .map(ControllerGroup.Member::host))
                .anyMatch(Authenticator::isExposed);
    }

    private static String problem(String host, String state, String remedy) {
        return "Other machines can reach " + host + ", but this node has no password, so it " + state + ". " + remedy
                + " To serve anyone on a trusted network without a password, set PROTECTED_MODE=no"
                + " (--protected-mode no) on every node instead.";
    }
}
