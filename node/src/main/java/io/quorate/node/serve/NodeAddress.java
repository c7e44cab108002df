package io.quorate.node.serve;

import io.quorate.node.NodeOptions;
import io.quorate.node.access.Authenticator;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.platform.text.Urls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the address that a node binds, and the one that it advertises. */
final class NodeAddress {
    /** Connecting a datagram socket sends nothing, so any port will do. */
    private static final int ANY_PORT = 9;

    private NodeAddress() {}

    /** Without HOST, a node binds all interfaces only if ADDRESS or JOIN shows that other machines must reach it. */
    static String bindHost(Settings settings) {
        return Stream.concat(settings.given(Setting.ADDRESS).stream(), seeds(settings).stream())
                .map(Urls::host)
                .filter(host -> Authenticator.isExposed(host) && !settings.isGiven(Setting.HOST))
                .findFirst()
                .map(host -> hasOnlyIpv6(host) ? "::" : "0.0.0.0")
                .orElse(settings.text(Setting.HOST));
    }

    private static boolean hasOnlyIpv6(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).noneMatch(Inet4Address.class::isInstance);
        } catch (IOException unknown) {
            return false;
        }
    }

    /**
     * Without ADDRESS, a node advertises the name under which JOIN lists it. Otherwise, if it binds all interfaces, it
     * advertises the one that leads to its cluster.
     */
    static String advertisedHost(Settings settings, int port) {
        String bound = settings.text(Setting.HOST);
        return Urls.reachable(settings.given(Setting.ADDRESS)
                .or(() -> seeds(settings).stream()
                        .filter(seed -> Urls.components(seed).getPort() == port && isLocal(Urls.host(seed), bound))
                        .findFirst())
                .map(Urls::host)
                .or(() -> NodeOptions.isWildcard(bound)
                        ? localAddress(seeds(settings), !bound.contains(":"))
                        : Optional.empty())
                .orElse(bound));
    }

    static List<String> seeds(Settings settings) {
        return settings.list(Setting.JOIN).stream()
                .filter(seed -> seed.contains("://"))
                .map(seed -> seed.replaceFirst("/$", ""))
                .toList();
    }

    private static boolean isLocal(String host, String bound) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return NodeOptions.isWildcard(bound)
                    ? address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null
                    : address.equals(InetAddress.getByName(bound));
        } catch (IOException unknown) {
            return false;
        }
    }

    private static Optional<String> localAddress(List<String> seeds, boolean isIpv4) {
        return Stream.concat(seeds.stream().flatMap(seed -> towards(Urls.host(seed)).stream()), ofInterfaces())
                .filter(address -> address instanceof Inet4Address == isIpv4)
                .findFirst()
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""));
    }

    private static Optional<InetAddress> towards(String host) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(InetAddress.getByName(host), ANY_PORT);
            return Optional.of(socket.getLocalAddress()).filter(address -> !address.isAnyLocalAddress());
        } catch (IOException | UncheckedIOException unreachable) {
            return Optional.empty();
        }
    }

    private static Stream<InetAddress> ofInterfaces() {
        try {
            return NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress());
        } catch (IOException unknown) {
            return Stream.empty();
        }
    }
}
