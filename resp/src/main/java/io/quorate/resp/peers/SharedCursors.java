package io.quorate.resp.peers;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.core.message.PeerQuery;
import io.quorate.core.redis.Reply;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * The positions behind SCAN cursors, for direct calls and scripts alike (ADR 107). A cursor is a positive 32-bit integer,
 * which cannot hold a key, so it names an entry of this table. Confined to the event loop.
 *
 * <p>An entry is copied to the replicas of its partition, because a script runs at whichever of them leads, and cannot
 * wait for another worker. A lost entry only makes its iteration start again.
 */
public final class SharedCursors {
    /** How many unused cursors a worker keeps, and how many used ones, by the {@linkplain LongKeys#weight weight} of their keys. */
    public static final int MAX_CURSORS = 8_192;

    /** The cursors of a Redis server with fewer keys than this are never mistaken for ours. */
    private static final int FIRST = 1 << 28;

    private static final int SPAN = Integer.MAX_VALUE - FIRST;

    /** The weight of the newest entries that a returning replica gets. */
    private static final int MAX_RESENT = 1_024;

    private static final int HEAD_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /**
     * The partition and key at which a SCAN resumes.
     *
     * @param from the inclusive lower bound
     * @param layout on the cluster port, a checksum of the slots' owners when the scan began; otherwise 0
     */
    public record Position(int partition, Bytes from, short layout) {
        /** Encodes the position for another worker: the layout and the partition in two bytes each, then the key. */
        public Bytes encoded() {
            ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES + from.length());
            buffer.putShort(layout).putShort((short) partition);
            from.putTo(buffer);
            return Bytes.wrap(buffer.array());
        }

        public static Position decoded(Bytes encoded) {
            int head = encoded.asBuffer().getInt();
            return new Position(
                    (short) head, encoded.slice(Integer.BYTES, encoded.length()), (short) (head >> Short.SIZE));
        }
    }

    /** @param previous the cursor that led here, so that iterations with different pages share no entry */
    private record Entry(Database database, long previous, Position position) {}

    private final PeerQueries peers;

    /** Oldest first. Used cursors are evicted separately, so that a fast iteration cannot displace a slow one. */
    private final SequencedMap<Long, Entry> unused = new LinkedHashMap<>();

    private final SequencedMap<Long, Entry> used = new LinkedHashMap<>();

    /** A script that runs again must get the same cursors. */
    private final Map<Entry, Long> cursors = new HashMap<>();

    /** It starts at random, so that a restarted worker does not repeat its cursors. */
    private long sequence = ThreadLocalRandom.current().nextInt(SPAN);

    public SharedCursors(PeerQueries peers) {
        this.peers = peers;
        peers.serve(PeerQuery.Kind.STORE_CURSORS, (_, entries) -> {
            entries.forEach(this::receive);
            return Reply.OK;
        });
        peers.serve(
                PeerQuery.Kind.FETCH_CURSOR,
                (_, words) -> find(
                                new Database(Integer.parseInt(words.get(0).toString())),
                                Long.parseLong(words.get(1).toString()))
                        .<Reply>map(position -> new Reply.Bulk(position.encoded()))
                        .orElse(Reply.NULL));
        peers.onMissed(this::resend);
    }

    public static boolean isInRange(long cursor) {
        return cursor >= FIRST && cursor <= Integer.MAX_VALUE;
    }

    /** A cursor of another database is unknown, because its position would reveal something about that database's keys. */
    public Optional<Position> find(Database database, long cursor) {
        return Optional.ofNullable(unused.getOrDefault(cursor, used.get(cursor)))
                .filter(entry -> entry.database().equals(database))
                .map(Entry::position);
    }

    /** Like {@link #find}, but also asks the other workers. */
    public void fetch(Database database, long cursor, Consumer<Optional<Position>> callback) {
        Optional<Position> known = find(database, cursor);
        if (known.isPresent()) {
            callback.accept(known);
            return;
        }
        List<Bytes> words = List.of(Bytes.utf8(Integer.toString(database.code())), Bytes.utf8(Long.toString(cursor)));
        peers.queryConnected(
                new PeerQuery(PeerQuery.Kind.FETCH_CURSOR, words),
                replies -> callback.accept(replies.values().stream()
                        .filter(Reply.Bulk.class::isInstance)
                        .findFirst()
                        .map(reply -> Position.decoded(((Reply.Bulk) reply).bytes()))));
    }

    /** Records that a page was read at a cursor. Returns the cursor of the next page, or 0 if there is none. */
    public long advance(Database database, long previous, Optional<Position> next) {
        Optional<Position> position = next.or(() -> find(database, previous));
        if (position.isEmpty()) {
            return 0;
        }
        Entry entry = new Entry(database, previous, position.get());
        long cursor =
                next.isEmpty() ? 0 : Optional.ofNullable(cursors.get(entry)).orElseGet(this::nextCursor);
        store(cursor, entry);
        var query = new PeerQuery(PeerQuery.Kind.STORE_CURSORS, List.of(encoded(cursor, entry)));
        replicas(entry).stream().filter(peers::isConnected).forEach(worker -> peers.sendOneWay(worker, query));
        return cursor;
    }

    /** Gives a cursor another position at this worker. */
    public void move(Database database, long cursor, Position position) {
        store(cursor, new Entry(database, cursor, position));
    }

    /** The workers take turns in the range, so that no two issue the same number. */
    private long nextCursor() {
        Set<String> workers = peers.map().workers().keySet();
        int count = Math.max(1, workers.size());
        long turn = workers.stream().filter(id -> id.compareTo(peers.self) < 0).count() % count;
        long cursor;
        do {
            cursor = FIRST + sequence++ % (SPAN / count) * count + turn;
        } while (unused.containsKey(cursor) || used.containsKey(cursor));
        return cursor;
    }

    /** @param cursor 0 at the end of an iteration */
    private void store(long cursor, Entry entry) {
        Entry before = unused.remove(entry.previous());
        if (before != null) {
            add(used, entry.previous(), before);
        }
        if (cursor != 0) {
            cursors.remove(unused.remove(cursor), cursor);
            cursors.remove(used.remove(cursor), cursor);
            cursors.put(entry, cursor);
            add(unused, cursor, entry);
        }
    }

    private void add(SequencedMap<Long, Entry> entries, long cursor, Entry entry) {
        entries.putLast(cursor, entry);
        int weight = weight(entry) == 1
                ? entries.size()
                : entries.values().stream().mapToInt(SharedCursors::weight).sum();
        while (weight > MAX_CURSORS) {
            Map.Entry<Long, Entry> oldest = entries.pollFirstEntry();
            weight -= weight(oldest.getValue());
            cursors.remove(oldest.getValue(), oldest.getKey());
        }
    }

    private static int weight(Entry entry) {
        return LongKeys.weight(entry.position().from());
    }

    private List<String> replicas(Entry entry) {
        ClusterMap map = peers.map();
        PartitionRoute route = map.routes()
                .get(
                        entry.database().isSharded() || map.partitions() == 0
                                ? entry.position().partition()
                                : entry.database().partition(map.partitioning()));
        return route == null
                ? List.of()
                : route.configuration().members().stream().map(Member::worker).toList();
    }

    /** A restarted worker may lead again before a slow iteration takes its next step. */
    private void resend(String worker) {
        int[] weight = {0};
        List<Bytes> entries = unused.reversed().entrySet().stream()
                .filter(each -> replicas(each.getValue()).contains(worker))
                .takeWhile(each -> (weight[0] += weight(each.getValue())) <= MAX_RESENT)
                .map(each -> encoded(each.getKey(), each.getValue()))
                .toList();
        if (!entries.isEmpty()) {
            peers.sendOneWay(worker, new PeerQuery(PeerQuery.Kind.STORE_CURSORS, entries.reversed()));
        }
    }

    private static Bytes encoded(long cursor, Entry entry) {
        Bytes position = entry.position().encoded();
        ByteBuffer buffer = ByteBuffer.allocate(HEAD_BYTES + position.length());
        buffer.putLong(cursor).putLong(entry.previous()).putInt(entry.database().code());
        position.putTo(buffer);
        return Bytes.wrap(buffer.array());
    }

    private void receive(Bytes encoded) {
        if (encoded.length() < HEAD_BYTES + Integer.BYTES) {
            throw new IllegalArgumentException("a cursor's entry is truncated");
        }
        ByteBuffer buffer = encoded.asBuffer();
        long cursor = buffer.getLong();
        long previous = buffer.getLong();
        Position position = Position.decoded(encoded.slice(HEAD_BYTES, encoded.length()));
        store(cursor, new Entry(new Database(buffer.getInt()), previous, position));
    }
}
