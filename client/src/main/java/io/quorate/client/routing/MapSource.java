package io.quorate.client.routing;

import io.quorate.client.http.Address;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.routing.Router.Routes;
import io.quorate.client.routing.Router.Unavailable;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Fetches the partition map from the first node that responds. Thread-safe. */
public final class MapSource {
    /** The timeout for each node, unless connecting may take longer. */
    static final long TIMEOUT_MILLIS = 1_000;

    /** A failure that takes this long penalizes the address. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS / 2);

    /** How long a penalized address is tried last. Otherwise, unreachable hosts would use up the deadline. */
    static final long PENALTY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final WireRequest MAP_REQUEST = WireRequest.of("GET", "/map");

    private final Transport transport;
    private final CallTiming timing;
    private final List<Address> seeds;
    private final int maxMapBytes;
    private final long timeoutMillis;
    private final Map<Address, Long> failedNanos = new ConcurrentHashMap<>();

    /** @param seeds controllers or workers, tried in this order */
    public MapSource(
            Transport transport, CallTiming timing, List<Address> seeds, int maxMapBytes, Duration connectTimeout) {
        this.transport = transport;
        this.timing = timing;
        this.seeds = List.copyOf(seeds);
        this.maxMapBytes = maxMapBytes;
        this.timeoutMillis = Math.max(TIMEOUT_MILLIS, connectTimeout.toMillis());
    }

    /** Tries the seeds, then the known workers, and penalized addresses last. */
    Routes fetch(Iterable<KnownWorker> workers, Deadline deadline) throws InterruptedException {
        Set<Address> addresses = new LinkedHashSet<>(seeds);
        workers.forEach(worker -> addresses.add(worker.address()));
        failedNanos.values().removeIf(failed -> timing.nanoTime() - failed > PENALTY_NANOS);
        List<Address> penalized =
                addresses.stream().filter(failedNanos::containsKey).toList();
        penalized.forEach(addresses::remove);
        addresses.addAll(penalized);
        List<String> failures = new ArrayList<>();
        boolean mayRecover = false;
        for (Address address : addresses) {
            long remainingMillis = deadline.remainingMillis(timing.nanoTime());
            if (remainingMillis == 0 || timing.isClosed()) {
                failures.add("the deadline expired before " + address + " was tried");
                break;
            }
            long startNanos = timing.nanoTime();
            Routes fetched = table(address, Math.min(timeoutMillis, remainingMillis));
            if (!(fetched instanceof Unavailable failure)) {
                failedNanos.remove(address);
                return fetched;
            }
            if (timing.nanoTime() - startNanos >= SLOW_NANOS) {
                failedNanos.put(address, timing.nanoTime());
            }
            failures.add(failure.detail());
            mayRecover |= failure.mayRecover();
        }
        return new Unavailable(String.join("; ", failures), mayRecover);
    }

    private Routes table(Address address, long millis) throws InterruptedException {
        WireReply reply = transport.send(address, MAP_REQUEST, millis, maxMapBytes);
        if (reply instanceof WireReply.Response response) {
            return table(address, response);
        }
        return reply instanceof WireReply.TooLarge tooLarge
                ? new Unavailable(
                        "the partition map of " + address + " exceeds " + tooLarge.limitBytes() + " bytes", false)
                : new Unavailable(ProblemBody.refusalOf(reply).detail(), reply instanceof WireReply.Lost);
    }

    private static Routes table(Address address, WireReply.Response response) {
        if (!response.isSuccess()) {
            return new Unavailable(
                    address + ": " + ProblemBody.of(response).refusal().detail(), response.status() >= 500);
        }
        Optional<RouteTable> table = RouteTableReader.read(response.json());
        if (table.isEmpty()) {
            return new Unavailable(address + " did not return a valid partition map", false);
        }
        return table.get().workers().isEmpty()
                ? new Unavailable(address + ": no worker is registered yet", true)
                : table.get();
    }
}
