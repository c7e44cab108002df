package io.quorate.http.monitor;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.Refusal;
import io.quorate.core.activity.SlowRequests;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.WorkerService;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The body of {@code /activity} on a worker and of {@code /admin/activity} on a controller. A key is in {@code key}, or
 * in {@code keyBase64} if it is not UTF-8, and the number of its database in {@code db}. Each list starts with its highest item.
 *
 * @param refused the latest first; release 0.6.0 reports none
 * @param unreported the workers whose clients are missing from it
 */
public record Activity(
        List<HotKey> keys,
        List<HotPartition> partitions,
        List<Slow> slowest,
        Optional<List<Refusal>> refused,
        List<String> unreported) {
    static final int MAX_MERGED = 20;
    private static final int MAX_REFUSALS = 100;
    private static final long NANOS_PER_MICRO = 1_000;

    @JsonInclude(NON_ABSENT)
    public record HotKey(
            Optional<Integer> db, Optional<String> key, Optional<String> keyBase64, int partition, double perSecond) {}

    public record HotPartition(int partition, double perSecond) {}

    /** A {@link SlowRequests.Request}. It has no key if the user may not read it. */
    @JsonInclude(NON_ABSENT)
    public record Slow(
            long timeMillis,
            String operation,
            Optional<Integer> db,
            Optional<String> key,
            Optional<String> keyBase64,
            int commands,
            int partition,
            String gateway,
            String leader,
            long waitingMicros,
            long retriedMicros,
            long leaderMicros) {
        public long micros() {
            return waitingMicros + retriedMicros + leaderMicros;
        }
    }

    /** Returns one worker's activity, without the keys that the reader may not read. */
    public static Activity of(WorkerService worker, Permissions reader) {
        WorkerService.Activity activity = worker.activity();
        String gateway = worker.status().worker();

        Numbering numbering = worker.numbering();
        Function<Bytes, Optional<Key>> visible = stored -> Key.of(stored).filter(_ -> reader.canRead(stored));
        List<HotKey> keys = new ArrayList<>();
        activity.rates()
                .keys()
                .forEach((hot, rate) -> visible.apply(hot.key())
                        .ifPresent(key -> keys.add(new HotKey(
                                Optional.of(numbering.number(key.database())),
                                key.name().asUtf8(),
                                base64(key),
                                hot.partition(),
                                rate))));
        return new Activity(
                keys,
                activity.rates().partitions().entrySet().stream()
                        .map(each -> new HotPartition(each.getKey(), each.getValue()))
                        .toList(),
                activity.slowest().stream()
                        .map(request -> slow(request, gateway, request.key().flatMap(visible), numbering))
                        .toList(),
                Optional.of(worker.refusals(reader)),
                List.of());
    }

    private static Slow slow(SlowRequests.Request request, String gateway, Optional<Key> key, Numbering numbering) {
        return new Slow(
                request.endedAt().wallMillis(),
                request.operation(),
                key.map(Key::database).map(numbering::number),
                key.map(Key::name).flatMap(Bytes::asUtf8),
                key.flatMap(Activity::base64),
                request.commands(),
                request.partition(),
                gateway,
                request.timing().leader(),
                request.timing().waitingNanos() / NANOS_PER_MICRO,
                request.timing().retriedNanos() / NANOS_PER_MICRO,
                request.timing().leaderNanos() / NANOS_PER_MICRO);
    }

    private static Optional<String> base64(Key key) {
        return key.name().asUtf8().isPresent()
                ? Optional.empty()
                : Optional.of(Base64.getEncoder().encodeToString(key.name().toArray()));
    }

    /** Returns only the keys and requests of one database, and all partitions. */
    Activity in(int database) {
        Optional<Integer> db = Optional.of(database);
        return new Activity(
                keys.stream().filter(hot -> hot.db().equals(db)).toList(),
                partitions,
                slowest.stream().filter(slow -> slow.db().equals(db)).toList(),
                refused,
                unreported);
    }

    /** Adds up the rates of several workers, and keeps the highest items. */
    public static Activity merged(Collection<Activity> workers, List<String> unreported) {
        Map<HotKey, Double> keys = new HashMap<>();
        Map<Integer, Double> partitions = new HashMap<>();
        for (Activity worker : workers) {
            worker.keys().forEach(hot -> keys.merge(withRate(hot, 0), hot.perSecond(), Double::sum));
            worker.partitions().forEach(hot -> partitions.merge(hot.partition(), hot.perSecond(), Double::sum));
        }
        return new Activity(
                highest(
                        keys.entrySet().stream().map(each -> withRate(each.getKey(), each.getValue())),
                        HotKey::perSecond),
                highest(
                        partitions.entrySet().stream().map(each -> new HotPartition(each.getKey(), each.getValue())),
                        HotPartition::perSecond),
                highest(workers.stream().flatMap(worker -> worker.slowest().stream()), Slow::micros),
                Optional.of(Refusal.merged(
                        workers.stream().flatMap(worker -> worker.refused().orElse(List.of()).stream()), MAX_REFUSALS)),
                unreported);
    }

    private static HotKey withRate(HotKey hot, double perSecond) {
        return new HotKey(hot.db(), hot.key(), hot.keyBase64(), hot.partition(), perSecond);
    }

    private static <T> List<T> highest(Stream<T> items, ToDoubleFunction<T> measure) {
        return items.sorted(Comparator.comparingDouble(measure).reversed())
                .limit(MAX_MERGED)
                .toList();
    }
}
