package io.quorate.server.peer;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Traffic counters by peer. The map is limited, because any connection can claim a new ID. */
final class PeerCounters {
    private final Map<String, Counts> byPeer = new HashMap<>();
    private final Counts others = new Counts();

    Counts of(String peerId) {
        Counts known = byPeer.get(peerId);
        if (known != null) {
            return known;
        }
        if (byPeer.size() >= PeerLimits.MAX_COUNTED_PEERS) {
            return others;
        }
        Counts fresh = new Counts();
        byPeer.put(peerId, fresh);
        return fresh;
    }

    Map<String, LinkStats> stats(ToLongFunction<String> queuedBytes) {
        Map<String, LinkStats> stats = new TreeMap<>();
        byPeer.forEach((peerId, counters) -> stats.put(peerId, counters.stats(queuedBytes.applyAsLong(peerId))));
        return stats;
    }

    /** Confined to the event loop. */
    static final class Counts {
        long framesSent;
        long bytesSent;
        long writes;
        long framesReceived;
        long bytesReceived;
        long framesDropped;
        long connections;
        long losses;

        LinkStats stats(long queuedBytes) {
            return new LinkStats(
                    framesSent,
                    bytesSent,
                    writes,
                    framesReceived,
                    bytesReceived,
                    framesDropped,
                    connections,
                    losses,
                    queuedBytes);
        }
    }
}
