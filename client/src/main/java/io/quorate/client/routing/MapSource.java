package io.quorate.client.routing;

import io.quorate.client.http.Address;
import io.quorate.client.http.Transport;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.JsonReader;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Fetches the whole map from whoever answers first; thread-safe. */
final class MapSource {
    /** How long one process may take to answer its map, in milliseconds. */
    static final long LIMIT_MILLIS = 1_000;

    /** A failure that takes so long is worth avoiding. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(LIMIT_MILLIS / 2);

    /** How long an address that failed slowly is asked last: machines that are gone would use up all the time. */
    static final long SHUNNED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final WireRequest WHOLE_MAP = WireRequest.get("/map");

    private final Transport transport;
    private final CallTiming timing;
    private final List<Address> start;
    private final int maxMapBytes;
    private final Map<Address, Long> failedNanos = new ConcurrentHashMap<>();

    /** @param start controllers or workers, asked in this order */
    MapSource(Transport transport, CallTiming timing, List<Address> start, int maxMapBytes) {
        this.transport = transport;
        this.timing = timing;
        this.start = List.copyOf(start);
        this.maxMapBytes = maxMapBytes;
    }

    /** What asking for the map came to. */
    sealed interface Fetched {
        /** A map with at least one worker. */
        record Table(RouteTable table) implements Fetched {}

        /**
         * Nobody answered with a map.
         *
         * @param hopeful whether that may change soon, as a process is there that has no map yet or is slow
         */
        record Nothing(String detail, boolean hopeful) implements Fetched {}
    }

    /** Asks the addresses given at the start, then the workers, then those of both that were silent of late. */
    Fetched fetch(Iterable<KnownWorker> workers, Deadline deadline) throws InterruptedException {
        Set<Address> addresses = new LinkedHashSet<>(start);
        workers.forEach(worker -> addresses.add(worker.address()));
        failedNanos.values().removeIf(failed -> timing.nanoTime() - failed > SHUNNED_NANOS);
        List<Address> shunned =
                addresses.stream().filter(failedNanos::containsKey).toList();
        shunned.forEach(addresses::remove);
        addresses.addAll(shunned);
        List<String> failures = new ArrayList<>();
        boolean hopeful = false;
        for (Address address : addresses) {
            long leftMillis = deadline.leftMillis(timing.nanoTime());
            if (leftMillis == 0 || timing.isClosed()) {
                failures.add("no time was left to ask " + address);
                break;
            }
            long askedNanos = timing.nanoTime();
            Fetched fetched = table(address, Math.min(LIMIT_MILLIS, leftMillis));
            if (!(fetched instanceof Fetched.Nothing nothing)) {
                failedNanos.remove(address);
                return fetched;
            }
            if (timing.nanoTime() - askedNanos >= SLOW_NANOS) {
                failedNanos.put(address, timing.nanoTime());
            }
            failures.add(nothing.detail());
            hopeful |= nothing.hopeful();
        }
        return new Fetched.Nothing(String.join("; ", failures), hopeful);
    }

    private Fetched table(Address address, long limitMillis) throws InterruptedException {
        WireReply reply = transport.send(address, WHOLE_MAP, limitMillis, maxMapBytes);
        if (reply instanceof WireReply.Answered answer) {
            return answer.isSuccess() ? table(address, answer) : refused(address, answer);
        }
        if (reply instanceof WireReply.TooLarge tooLarge) {
            return new Fetched.Nothing(
                    "the map of " + address + " has more than " + tooLarge.limitBytes() + " bytes", false);
        }
        return reply instanceof WireReply.Lost lost
                ? new Fetched.Nothing(lost.detail(), true)
                : new Fetched.Nothing(((WireReply.NotSent) reply).detail(), false);
    }

    private static Fetched table(Address address, WireReply.Answered answer) {
        return JsonReader.read(answer.body())
                .flatMap(RouteTableReader::read)
                .map(table -> usable(address, table))
                .orElseGet(() -> new Fetched.Nothing(address + " answered with something that is not a map", false));
    }

    private static Fetched refused(Address address, WireReply.Answered answer) {
        return new Fetched.Nothing(
                address + ": " + ProblemBody.of(answer).refusal().detail(), answer.status() >= 500);
    }

    private static Fetched usable(Address address, RouteTable table) {
        return table.workers().isEmpty()
                ? new Fetched.Nothing(address + ": no worker is registered yet", true)
                : new Fetched.Table(table);
    }
}
