package io.quorate.core.replica.copy;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerMemory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.LongStream;

/**
 * The names of the keys that have changed, each once, while a reverse migration asks for them (ADR 87). The retained
 * entries cover less than a second of a busy partition, and so serve only to bridge a change of the leader.
 */
public final class ChangedKeys implements LeaderComponent {
    /** A migration that is interrupted for longer copies all keys again. */
    private static final long IDLE_NANOS = 600_000 * Now.NANOS_PER_MILLI;

    /** A reply takes no further entry once it has this many keys. */
    private static final int REPLY_KEYS = 4_000;

    /** The memory of a name, without its bytes. */
    private static final int KEY_BYTES = 112;

    /** The names of a worker may use its memory for transfers divided by this, and each leader its share of that. */
    private static final int MEMORY_DIVISOR = 4;

    private static final long OFF = -1;

    private final Replica replica;
    private final WorkerContext context;
    private final WorkerMemory memory;

    /** The last entry that has changed each key, oldest first. */
    private final SequencedMap<Bytes, Revision> keys = new LinkedHashMap<>();

    /** All changes after this entry are known. */
    private long floor = OFF;

    private long bytes;
    private long endNanos;

    public ChangedKeys(Replica replica, WorkerContext context, WorkerMemory memory) {
        this.replica = replica;
        this.context = context;
        this.memory = memory;
    }

    /**
     * Replies with the next position, whether that is the end of the applied log, and the database's keys up to it. In place
     * of the keys is a null if any may have changed.
     */
    public Reply after(Database database, Revision position) {
        Revision end = replica.table.applied().revision();
        start(end.index());
        long term = replica.log.termAt(position.index());
        if (position.index() < Math.max(1, context.rules.enforces(Rule.CHANGED_KEYS_REPORT_GAP) ? floor : 0)
                || position.index() > end.index()
                || position.term() != (term < 0 ? end.term() : term)) {
            return reply(end, true, Reply.NULL);
        }
        List<Reply> found = new ArrayList<>();
        Revision reached = position;
        for (Map.Entry<Bytes, Revision> each : keys.reversed().entrySet().stream()
                .takeWhile(key -> key.getValue().index() > position.index())
                .toList()
                .reversed()) {
            if (found.size() >= REPLY_KEYS && !each.getValue().equals(reached)) {
                return reply(reached, false, new Reply.Array(found));
            }
            reached = each.getValue();
            if (Database.of(each.getKey()).equals(database)) {
                found.add(new Reply.Bulk(database.name(each.getKey())));
            }
        }
        return reply(end, true, new Reply.Array(found));
    }

    private static Reply reply(Revision position, boolean isEnd, Reply names) {
        return new Reply.Array(List.of(Reply.bulk(position.toString()), isEnd ? Reply.ONE : Reply.ZERO, names));
    }

    private void start(long appliedIndex) {
        endNanos = context.nanos() + IDLE_NANOS;
        context.wakeBy(endNanos);
        if (floor == OFF) {
            memory.changeTrackers++;
            floor = replica.log.base().index();
            LongStream.rangeClosed(floor + 1, appliedIndex).forEach(index -> applied(replica.log.entryAt(index)));
        }
    }

    public void applied(Entry entry) {
        if (floor == OFF) {
            return;
        }
        Revision revision = entry.position().revision();
        for (Change change : entry.changes()) {
            Bytes key = change.clientKey().orElse(null);
            if (change instanceof Change.Clear) {
                floor = entry.index();
            } else if (key != null && Key.isKey(key) && keys.putLast(key.compact(), revision) == null) {
                count(KEY_BYTES + (long) key.length());
            }
        }
        long maxBytes = context.settings.transferBytes() / MEMORY_DIVISOR;
        while (memory.changedKeyBytes > maxBytes && bytes > maxBytes / memory.changeTrackers) {
            Map.Entry<Bytes, Revision> oldest = keys.pollFirstEntry();
            floor = Math.max(floor, oldest.getValue().index());
            count(-KEY_BYTES - (long) oldest.getKey().length());
        }
    }

    private void count(long more) {
        bytes += more;
        memory.changedKeyBytes += more;
    }

    @Override
    public void tick() {
        if (floor != OFF && endNanos > context.nanos()) {
            context.wakeBy(endNanos);
        } else {
            stepDown();
        }
    }

    @Override
    public void stepDown() {
        if (floor != OFF) {
            floor = OFF;
            keys.clear();
            count(-bytes);
            memory.changeTrackers--;
        }
    }
}
