package io.quorate.node.config;

import io.quorate.node.metadata.ControllerPeer;
import io.quorate.platform.net.HostPort;
import io.quorate.platform.text.Urls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where a controller or a worker listens for HTTP and for peers, and where others reach it.
 *
 * @param host the address to bind
 * @param address the advertised URL; empty for the bound address
 * @param advertisedPeer empty for the bound address, or the host of the URL in place of a wildcard
 * @param allowedHosts the host names that clients may use
 */
public record Network(
        String host,
        int port,
        int peerPort,
        Optional<String> address,
        Optional<HostPort> advertisedPeer,
        Set<String> allowedHosts) {
    /** The HTTP port of the first controller. */
    public static final int DEFAULT_PORT = 8_000;

    /** The highest such port that leaves room for all that follow from it. */
    public static final int MAX_FIRST_PORT = 64_000;

    public static final int MAX_PORT = 65_535;
    public static final int PEER_PORT_OFFSET = 1_000;

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "[::]");

    /** For a node that is only a controller or only a worker. A member of the group has the ports of its entry. */
    static Network ofRole(Settings settings, List<ControllerPeer> group) throws InvalidSettingsException {
        String host = settings.text(Setting.HOST);
        Optional<String> address = settings.given(Setting.ADDRESS).map(Network::withoutSlash);
        Optional<ControllerPeer> entry = group.stream()
                .filter(peer -> peer.id().equals(settings.text(Setting.ID)))
                .findFirst();
        int port = settings.givenNumber(Setting.PORT)
                .or(() -> entry.map(ControllerPeer::http).or(() -> address).flatMap(Network::portOf))
                .orElse(settings.role() == Role.WORKER ? DEFAULT_PORT + 1 : DEFAULT_PORT);
        int peerPort = entry.map(ControllerPeer::port)
                .or(() -> settings.givenNumber(Setting.PEER_PORT))
                .orElse(port + PEER_PORT_OFFSET);
        if (peerPort > MAX_PORT) {
            throw new InvalidSettingsException("The peer port would be " + peerPort + " (PORT + " + PEER_PORT_OFFSET
                    + "), but the highest port is " + MAX_PORT + ". Set PEER_PORT.");
        }
        if (settings.role() == Role.WORKER
                && isWildcard(host)
                && address.isEmpty()
                && !settings.isGiven(Setting.ADVERTISE_PEER)) {
            throw new InvalidSettingsException("HOST is the wildcard address " + host
                    + ", so other nodes need an address for this worker. Set ADDRESS, for example"
                    + " ADDRESS=http://worker1:8001.");
        }
        return of(settings, host, port, peerPort, address, group);
    }

    /** For the controller of a node that has both roles. */
    static Network ofNode(Settings settings, RedisServerConfig redis) throws InvalidSettingsException {
        Optional<String> address = settings.given(Setting.ADDRESS);
        Optional<Integer> advertisedPort = address.flatMap(Network::portOf);
        int port = settings.givenNumber(Setting.PORT)
                .or(() -> advertisedPort)
                .or(() -> redis.httpPorts().stream().findFirst())
                .orElse(DEFAULT_PORT);
        if (port > MAX_FIRST_PORT) {
            throw new InvalidSettingsException("PORT is " + port + ", but it must be at most " + MAX_FIRST_PORT
                    + ", because the node's other ports are above it.");
        }
        String host = settings.given(Setting.HOST).orElseGet(() -> Hosts.toBind(settings, redis.host()));
        String url = "http://" + Hosts.toAdvertise(settings, host, port) + ":" + advertisedPort.orElse(port);
        return of(settings, host, port, port + PEER_PORT_OFFSET, Optional.of(url), List.of());
    }

    private static Network of(
            Settings settings,
            String host,
            int port,
            int peerPort,
            Optional<String> address,
            List<ControllerPeer> group) {
        Set<String> names = new HashSet<>(settings.list(Setting.ALLOWED_HOSTS));
        names.add(host);
        address.map(Urls::host).ifPresent(names::add);
        group.forEach(peer -> names.add(peer.host()));
        Optional<HostPort> peer = settings.given(Setting.ADVERTISE_PEER).flatMap(HostPort::parse);
        return new Network(host, port, peerPort, address, peer, Set.copyOf(names));
    }

    public static Optional<Integer> portOf(String url) {
        return Optional.of(Urls.components(url).getPort()).filter(port -> port > 0);
    }

    static String withoutSlash(String url) {
        return url.replaceFirst("/$", "");
    }

    static boolean isWildcard(String host) {
        return WILDCARDS.contains(host);
    }

    /** Returns why this process cannot listen on a port now; empty if it can. */
    public static Optional<String> bindProblem(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(host, port));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    public static boolean isListening(String host, int port, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), timeoutMillis);
            return true;
        } catch (IOException unreachable) {
            return false;
        }
    }

    /** The URL for clients and other nodes. */
    public String url() {
        return address.orElseGet(this::localUrl);
    }

    /** The URL on this machine. */
    public String localUrl() {
        return "http://" + Urls.reachable(host) + ":" + port;
    }

    public boolean isOwn(String url) {
        return Urls.reachable(Urls.host(url)).equalsIgnoreCase(Urls.host(url()))
                && portOf(url).equals(portOf(url()));
    }

    /** The host for peers, which cannot connect to a wildcard address. An IPv6 address is in brackets. */
    public String peerHost() {
        return isWildcard(host) ? Urls.host(url()) : Urls.reachable(host);
    }

    /** The host and port that a worker advertises to its peers. */
    public String peerAddress() {
        return advertisedPeer.map(HostPort::toString).orElse(peerHost() + ":" + peerPort);
    }

    /** The loops of a worker have consecutive peer ports, and share the others. */
    public Network ofLoop(int number) throws InvalidSettingsException {
        int highest = Math.max(peerPort, advertisedPeer.map(HostPort::port).orElse(0)) + number - 1;
        if (highest > MAX_PORT) {
            throw new InvalidSettingsException("The peer port of loop " + number + " would be " + highest
                    + ", but the highest port is " + MAX_PORT + ". Choose a lower first port.");
        }
        Optional<HostPort> peer = advertisedPeer.map(first -> new HostPort(first.host(), first.port() + number - 1));
        return new Network(host, port, peerPort + number - 1, address, peer, allowedHosts);
    }

    Network next() {
        return on(port + 1, portOf(url()).orElseThrow() + 1);
    }

    Network on(int bound, int advertised) {
        String url = "http://" + Urls.host(url()) + ":" + advertised;
        return new Network(host, bound, bound + PEER_PORT_OFFSET, Optional.of(url), advertisedPeer, allowedHosts);
    }
}
