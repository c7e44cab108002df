package io.quorate.platform.net;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses of Redis's {@code bind}.
 *
 * <p>A socket for a wildcard excludes the other sockets of its address family on that port. Without epoll, one for
 * {@code ::} also takes IPv4, and {@link #covers} tells which of its connections to keep.
 */
public record BindAddresses(List<Entry> entries) {
    private static final String ANY_IPV4 = "0.0.0.0";

    /** @param isOptional whether the machine may lack it */
    public record Entry(InetAddress address, boolean isOptional) {
        boolean isWildcard() {
            return address.isAnyLocalAddress();
        }
    }

    /** Returns the host of an entry such as {@code -::*}. */
    public static String host(String entry) {
        String host = entry.replaceFirst("^-", "");
        return host.equals("*") ? ANY_IPV4 : host.equals("::*") ? "::" : host;
    }

    /** Looks host names up, and leaves out the optional ones that are unknown. Completes on the context. */
    public static Future<BindAddresses> resolve(Context context, List<String> entries) {
        List<Future<Optional<Entry>>> found =
                entries.stream().map(entry -> resolve(context, entry)).toList();
        return Future.all(found)
                .map(_ -> new BindAddresses(
                        found.stream().flatMap(each -> each.result().stream()).toList()));
    }

    private static Future<Optional<Entry>> resolve(Context context, String entry) {
        boolean isOptional = entry.startsWith("-");
        return HostResolver.SYSTEM
                .bindAddress(context, host(entry))
                .map(ip -> Optional.of(new Entry(InetAddress.ofLiteral(ip), isOptional)))
                .recover(cause -> isOptional ? Future.succeededFuture(Optional.empty()) : Future.failedFuture(cause));
    }

    /** The addresses that need a socket. */
    public List<Entry> sockets() {
        return sockets(AddressFamilies.hasEpoll());
    }

    List<Entry> sockets(boolean canExcludeIpv4) {
        List<Entry> ipv4 = socketsOfFamily(true);
        List<Entry> ipv6 = socketsOfFamily(false);
        if (!canExcludeIpv4 && !ipv4.isEmpty() && ipv6.stream().anyMatch(Entry::isWildcard)) {
            return ipv6.getFirst().isOptional() ? ipv4 : ipv6;
        }
        return Stream.concat(ipv4.stream(), ipv6.stream()).toList();
    }

    private List<Entry> socketsOfFamily(boolean isIpv4) {
        List<Entry> all = entries.stream()
                .filter(each -> each.address() instanceof Inet4Address == isIpv4)
                .distinct()
                .toList();
        return all.stream().filter(Entry::isWildcard).findFirst().map(List::of).orElse(all);
    }

    /** Whether clients may connect to this address of the machine. */
    public boolean covers(InetAddress local) {
        return entries.stream()
                .map(Entry::address)
                .anyMatch(each -> each.isAnyLocalAddress()
                        ? each instanceof Inet4Address == local instanceof Inet4Address
                        : each.equals(local));
    }
}
