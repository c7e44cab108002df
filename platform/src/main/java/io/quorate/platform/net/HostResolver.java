package io.quorate.platform.net;

import io.netty.util.NetUtil;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names with the system's resolver, off the event loops. Thread-safe.
 *
 * <p>Vert.x must be given only IP addresses: it would block its event loop for a lookup, and then keep the result for as
 * long as it is in use. Here, a name that is in use is looked up again every second. While its lookups fail or are slow,
 * its last addresses remain in use, so that an outage of DNS does not separate running nodes.
 */
public final class HostResolver {
    public static final HostResolver SYSTEM = new HostResolver(HostResolver::lookUp, System::nanoTime);

    private static final long REFRESH_MILLIS = 1_000;

    /** A lookup that takes longer than this is not awaited if there are earlier addresses. */
    private static final long SLOW_LOOKUP_MILLIS = 100;

    /** Exceeds the ports of the largest cluster. It also bounds the threads, because each has one lookup at a time. */
    private static final int MAX_ENDPOINTS = 4_096;

    /** Platform threads, because a lookup is a native call, which would occupy the carrier of a virtual thread. */
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("host-lookup-", 1).daemon().factory());

    private final Function<String, List<String>> lookup;
    private final LongSupplier nanoTime;

    /** By host and port, least recently used first. */
    private final SequencedMap<String, Endpoint> endpoints = new LinkedHashMap<>(16, 0.75f, true);

    /** @param lookup blocks, and returns the IP addresses of a name, or none if it cannot be resolved */
    HostResolver(Function<String, List<String>> lookup, LongSupplier nanoTime) {
        this.lookup = lookup;
        this.nanoTime = nanoTime;
    }

    private static List<String> lookUp(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .distinct()
                    .toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    /** Returns the IP address on which a server for this host listens. Completes on the context. */
    public Future<String> bindAddress(Context context, String host) {
        if (isLiteral(host)) {
            return Future.succeededFuture(host);
        }
        return Future.fromCompletionStage(CompletableFuture.supplyAsync(() -> lookup.apply(host), THREADS), context)
                .compose(found -> found.isEmpty() ? unresolved(host) : Future.succeededFuture(found.getFirst()));
    }

    /**
     * Connects to the addresses of a host in turn, beginning with the one that last worked. Completes on the context.
     *
     * @param timeoutMillis limits the wait for a lookup; after it, no further address is tried
     * @param attempt connects to an IP address, with a timeout of its own
     * @return the first success, or else the first failure
     */
    public <T> Future<T> connect(
            Context context, String host, int port, long timeoutMillis, Function<String, Future<T>> attempt) {
        if (isLiteral(host)) {
            return attempt.apply(host);
        }
        long deadlineNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        Endpoint endpoint = endpoint(host, port);
        return endpoint.refresh(context, timeoutMillis).transform(_ -> {
            List<String> addresses = endpoint.addresses();
            return addresses.isEmpty() ? unresolved(host) : tryInTurn(endpoint, addresses, deadlineNanos, attempt);
        });
    }

    private <T> Future<T> tryInTurn(
            Endpoint endpoint, List<String> addresses, long deadlineNanos, Function<String, Future<T>> attempt) {
        return attempt.apply(addresses.getFirst()).recover(failure -> {
            endpoint.failed(addresses.getFirst());
            return addresses.size() == 1 || nanoTime.getAsLong() - deadlineNanos >= 0
                    ? Future.failedFuture(failure)
                    : tryInTurn(endpoint, addresses.subList(1, addresses.size()), deadlineNanos, attempt)
                            .recover(_ -> Future.failedFuture(failure));
        });
    }

    private synchronized Endpoint endpoint(String host, int port) {
        Endpoint endpoint = endpoints.computeIfAbsent(host + ":" + port, _ -> new Endpoint(host));
        if (endpoints.size() > MAX_ENDPOINTS) {
            endpoints.pollFirstEntry();
        }
        return endpoint;
    }

    private static boolean isLiteral(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    private static <T> Future<T> unresolved(String host) {
        return Future.failedFuture(new UnknownHostException("the host name " + host + " cannot be resolved"));
    }

    /** A host name with a port. Each port has its own order of addresses, because it may be open on only some of them. */
    private final class Endpoint {
        private final String host;

        /** In the order in which they are tried. */
        private List<String> addresses = List.of();

        /** Whether the last completed lookup returned the addresses. */
        private boolean confirmed;

        private @Nullable CompletableFuture<Void> latest;
        private long startedNanos;

        Endpoint(String host) {
            this.host = host;
        }

        /** Starts a lookup if one is due. Completes or fails when it is no longer worth waiting for. */
        synchronized Future<Void> refresh(Context context, long timeoutMillis) {
            if (latest == null || (latest.isDone() && ageMillis() >= REFRESH_MILLIS)) {
                startedNanos = nanoTime.getAsLong();
                latest = CompletableFuture.runAsync(() -> found(lookup.apply(host)), THREADS);
            }
            long waitMillis =
                    Math.min(timeoutMillis, addresses.isEmpty() ? timeoutMillis : SLOW_LOOKUP_MILLIS - ageMillis());
            return latest.isDone() || waitMillis <= 0
                    ? Future.succeededFuture()
                    : Future.fromCompletionStage(latest, context).timeout(waitMillis, TimeUnit.MILLISECONDS);
        }

        private long ageMillis() {
            return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - startedNanos);
        }

        synchronized List<String> addresses() {
            return addresses;
        }

        /** Keeps the order of the known addresses, because DNS servers shuffle them. */
        private synchronized void found(List<String> current) {
            confirmed = !current.isEmpty();
            if (confirmed) {
                addresses = Stream.concat(addresses.stream().filter(current::contains), current.stream())
                        .distinct()
                        .toList();
            }
        }

        /** Moves the address to the end. If it is unconfirmed, it is dropped, because another host may get it. */
        synchronized void failed(String address) {
            addresses = Stream.concat(
                            addresses.stream().filter(each -> !each.equals(address)),
                            addresses.stream().filter(each -> confirmed && each.equals(address)))
                    .toList();
        }
    }
}
