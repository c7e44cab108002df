package io.quorate.acceptance.torture.machine;

import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.harness.Unchecked;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * One Linux network namespace per node, connected by a bridge that the clients also reach. The bridge has its own
 * namespace, so the host's packet filter (such as Docker's rules) does not apply to it.
 *
 * <p>A network partition is a wrong MAC address in the sender's neighbor table: packets are sent but never received, as
 * with a broken cable. This works in a single direction and on established connections, and needs no packet filter.
 */
public final class Namespaces implements Network {
    private static final String UNUSED_MAC = "02:00:00:00:00:99";
    private static final String NETWORK = "10.213.";
    private static final int FIRST_HOST = 11;
    private static final String SWITCH = "net";
    private static final int CLOSED_PORT = 9;
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private final RunTag tag;
    private final String prefix;
    private final Map<String, String> hosts = new LinkedHashMap<>();
    private final Set<List<String>> cuts = ConcurrentHashMap.newKeySet();
    private final Set<String> filtered = ConcurrentHashMap.newKeySet();

    private Namespaces(RunTag tag, String prefix, List<String> ids) {
        this.tag = tag;
        this.prefix = prefix;
        for (String id : ids) {
            hosts.put(id, prefix + (FIRST_HOST + hosts.size()));
        }
    }

    /** Creates the namespaces. On failure, cleans up and throws {@link IllegalStateException}. */
    public static Namespaces create(RunTag tag, List<String> ids) {
        SystemCommand.requireRoot("creating network namespaces", "ip", "nsenter");
        Namespaces namespaces = new Namespaces(tag, freePrefix(), ids);
        try {
            namespaces.build();
            return namespaces;
        } catch (RuntimeException e) {
            namespaces.close();
            throw e;
        }
    }

    private void build() {
        String net = tag.of(SWITCH);
        String clients = tag.text();
        ip("netns", "add", net);
        ip("-n", net, "link", "add", "bridge", "type", "bridge");
        ip("-n", net, "link", "set", "bridge", "up");
        ip("link", "add", clients, "type", "veth", "peer", "name", "clients", "netns", net);
        ip("-n", net, "link", "set", "clients", "master", "bridge", "up");
        ip("addr", "add", prefix + "1/24", "dev", clients);
        ip("link", "set", clients, "up");
        hosts.forEach((id, host) -> {
            String name = tag.of(id);
            ip("netns", "add", name);
            ip("-n", net, "link", "add", id, "type", "veth", "peer", "name", "eth0", "netns", name);
            ip("-n", net, "link", "set", id, "master", "bridge", "up");
            ip("-n", name, "link", "set", "lo", "up");
            ip("-n", name, "addr", "add", host + "/24", "dev", "eth0");
            ip("-n", name, "link", "set", "eth0", "up");
        });
        hosts.values().forEach(Namespaces::requireReachable);
    }

    private static void ip(String... arguments) {
        SystemCommand.runOrThrow(
                Stream.concat(Stream.of("ip"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Fails unless the host is reachable. A refused connection counts as reachable. */
    private static void requireReachable(String host) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, CLOSED_PORT), CONNECT_TIMEOUT_MILLIS);
        } catch (IOException e) {
            if (!(e instanceof ConnectException
                    && String.valueOf(e.getMessage()).contains("refused"))) {
                throw new IllegalStateException("a namespace is unreachable: " + e.getMessage(), e);
            }
        }
    }

    private static String freePrefix() {
        List<String> taken = Unchecked.io(NetworkInterface::networkInterfaces)
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress)
                .toList();
        for (int i = 1; i < 255; i++) {
            String candidate = NETWORK + i + ".";
            if (taken.stream().noneMatch(address -> address.startsWith(candidate))) {
                return candidate;
            }
        }
        throw new IllegalStateException("all subnets of " + NETWORK + "0.0/16 are in use");
    }

    @Override
    public String host(String id) {
        return Objects.requireNonNull(hosts.get(id), id);
    }

    @Override
    public List<String> inside(String id, List<String> command) {
        List<String> wrapped = new ArrayList<>(List.of("nsenter", "--net=/var/run/netns/" + tag.of(id)));
        wrapped.addAll(command);
        return wrapped;
    }

    @Override
    public void cut(String from, String to) {
        cuts.add(List.of(from, to));
        ip("-n", tag.of(from), "neigh", "replace", host(to), "lladdr", UNUSED_MAC, "dev", "eth0", "nud", "permanent");
    }

    @Override
    public void filter(String id, String match) {
        nft(
                id,
                "add table ip faults; add chain ip faults arrivals { type filter hook input priority 0; }; add rule ip faults arrivals "
                        + match + " drop");
        filtered.add(id);
    }

    private void nft(String id, String commands) {
        SystemCommand.runOrThrow(inside(id, List.of("nft", commands)).toArray(String[]::new));
    }

    @Override
    public void heal() {
        filtered.forEach(id -> nft(id, "delete table ip faults"));
        filtered.clear();
        for (List<String> pair : Set.copyOf(cuts)) {
            ip("-n", tag.of(pair.getFirst()), "neigh", "del", host(pair.getLast()), "dev", "eth0");
            cuts.remove(pair);
        }
    }

    @Override
    public void close() {
        // A deleted namespace lingers while it has open connections, so delete its interface explicitly.
        hosts.keySet().forEach(id -> {
            SystemCommand.run("ip", "-n", tag.of(SWITCH), "link", "del", id);
            SystemCommand.run("ip", "netns", "del", tag.of(id));
        });
        SystemCommand.run("ip", "netns", "del", tag.of(SWITCH));
        SystemCommand.run("ip", "link", "del", tag.text());
    }
}
