package io.quorate.resp.discovery;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Reply;
import io.quorate.resp.peers.PeerQueries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The replication offsets that Redis clients see (ADR 133). That of the cluster is the number of log entries in all partitions.
 * That of a worker is lower by the entries that its replicas lack. Confined to the event loop.
 */
public final class Offsets {
    /** @param silentSeconds the time since the worker has reported it */
    public record Offset(long entries, long silentSeconds) {}

    private record Report(Map<Integer, Long> logEnds, long nanos) {}

    private final PeerQueries peers;
    private final Reachability reachability;

    /** The latest of each loop. */
    private final Map<String, Report> reports = new HashMap<>();

    private final Map<Integer, Long> highest = new HashMap<>();
    private Supplier<Map<Integer, Long>> own = Map::of;

    Offsets(PeerQueries peers, Reachability reachability) {
        this.reachability = reachability;
        this.peers = peers;
    }

    /** @param logEnds returns the last log index of this loop's replicas, by partition */
    public void serve(Supplier<Map<Integer, Long>> logEnds) {
        own = logEnds;
        peers.serve(
                PeerQuery.Kind.LOG_ENDS,
                (_, _) -> new Reply.Array(logEnds.get().entrySet().stream()
                        .flatMap(end -> Stream.<Reply>of(new Reply.Int(end.getKey()), new Reply.Int(end.getValue())))
                        .toList()));
    }

    /** Asks the other workers, and then runs the step. */
    public void refresh(Runnable next) {
        if (peers.level() < FeatureLevel.V0_7) {
            update(Map.of());
            next.run();
            return;
        }
        peers.queryConnected(
                worker -> !reachability.isSilent(LoopId.processOf(worker)),
                new PeerQuery(PeerQuery.Kind.LOG_ENDS, List.of()),
                replies -> {
                    update(replies);
                    next.run();
                });
    }

    private void update(Map<String, Reply> replies) {
        reports.keySet().removeIf(worker -> !peers.isRegistered(worker));
        reports.put(peers.self, new Report(own.get(), peers.nanos()));
        replies.forEach((worker, reply) -> {
            if (reply instanceof Reply.Array(List<Reply> items)) {
                Map<Integer, Long> ends = new HashMap<>();
                for (int at = 0; at + 1 < items.size(); at += 2) {
                    if (items.get(at) instanceof Reply.Int(long partition)
                            && items.get(at + 1) instanceof Reply.Int(long index)) {
                        ends.put((int) partition, index);
                    }
                }
                reports.put(worker, new Report(ends, peers.nanos()));
            }
        });
        highest.clear();
        reports.values()
                .forEach(report -> report.logEnds().forEach((each, end) -> highest.merge(each, end, Math::max)));
    }

    public long ofCluster() {
        return highest.values().stream().mapToLong(Long::longValue).sum();
    }

    public long ofSelf() {
        return of(LoopId.processOf(peers.self)).map(Offset::entries).orElse(0L);
    }

    /** Returns 0 for a worker that has not reported, as Redis does. */
    public long entriesOf(Node node) {
        return of(node.process()).map(Offset::entries).orElse(0L);
    }

    /** Returns empty for a worker that has not reported. */
    public Optional<Offset> of(ProcessId process) {
        List<Report> ofLoops = reports.entrySet().stream()
                .filter(each -> LoopId.processOf(each.getKey()).equals(process))
                .map(Map.Entry::getValue)
                .toList();
        long missing = ofLoops.stream()
                .flatMap(report -> report.logEnds().entrySet().stream())
                .mapToLong(end -> highest.getOrDefault(end.getKey(), 0L) - end.getValue())
                .sum();
        return ofLoops.stream()
                .map(report -> peers.nanos() - report.nanos())
                .max(Long::compare)
                .map(nanos -> new Offset(ofCluster() - missing, TimeUnit.NANOSECONDS.toSeconds(nanos)));
    }
}
