package io.quorate.node.config;

import io.quorate.node.access.Authenticator;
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

/** Chooses the address that a node with both roles binds, and the one that it advertises. */
public final class Hosts {
    /** Connecting a datagram socket sends nothing, so any port will do. */
    private static final int ANY_PORT = 9;

    private Hosts() {}

    /** Without HOST, a node binds all interfaces if ADDRESS or JOIN shows that other machines must reach it. */
    static String toBind(Settings settings, String usual) {
        return remote(settings)
                .filter(_ -> !Authenticator.isExposed(usual) || Network.isWildcard(usual))
                .map(host -> hasOnlyIpv6(host) ? "::" : "0.0.0.0")
                .orElse(usual);
    }

    /** Returns a host of ADDRESS or JOIN that is not a loopback address. */
    public static Optional<String> remote(Settings settings) {
        return Stream.concat(settings.given(Setting.ADDRESS).stream(), seeds(settings).stream())
                .map(Urls::host)
                .filter(Authenticator::isExposed)
                .findFirst();
    }

    /** Whether no setting names other nodes, or offers them an address. */
    public static boolean isAlone(Settings settings) {
        return !settings.isGiven(Setting.ADDRESS) && seeds(settings).isEmpty();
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
    static String toAdvertise(Settings settings, String bound, int port) {
        return Urls.reachable(settings.given(Setting.ADDRESS)
                .or(() -> seeds(settings).stream()
                        .filter(seed -> Urls.components(seed).getPort() == port && isLocal(Urls.host(seed), bound))
                        .findFirst())
                .map(Urls::host)
                .or(() -> Network.isWildcard(bound)
                        ? localAddress(seeds(settings), !bound.contains(":"))
                        : Optional.empty())
                .orElse(bound));
    }

    static List<String> seeds(Settings settings) {
        return settings.list(Setting.JOIN).stream()
                .filter(seed -> seed.contains("://"))
                .map(Network::withoutSlash)
                .toList();
    }

    private static boolean isLocal(String host, String bound) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return Network.isWildcard(bound)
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
