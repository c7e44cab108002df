package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Publication;
import io.quorate.core.watch.MessageFeed;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.machine.Invariant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the effects of Redis calls in one partition's committed log, and checks that no call has them twice. */
final class RedisEffects {

    /** The first change of a call. */
    record Position(long index, int item) {
        boolean isAfter(Position other) {
            return index == other.index ? item > other.item : index > other.index;
        }
    }

    private final CommittedLog log;
    private final Bytes flushed;
    private final Map<String, Position> positions = new HashMap<>();
    private final List<MessageFeed.Delivery> messages = new ArrayList<>();
    private long scanned;
    private int flushes;

    RedisEffects(CommittedLog log, Database flushedDatabase) {
        this.flushed = flushedDatabase.prefix();
        this.log = log;
    }

    CommittedLog log() {
        return log;
    }

    Optional<Position> positionOf(String token) {
        scan();
        return Optional.ofNullable(positions.get(token));
    }

    /** Returns the committed messages in log order. */
    List<MessageFeed.Delivery> messages() {
        scan();
        return messages;
    }

    /** Returns how often the database of the pipelines was flushed. */
    int flushes() {
        scan();
        return flushes;
    }

    private void scan() {
        while (scanned < log.last()) {
            List<Change> changes = log.entry(++scanned).changes();
            Set<String> published = new HashSet<>();
            for (int item = 0; item < changes.size(); item++) {
                switch (changes.get(item)) {
                    case Change.Put put -> {
                        found(RedisCall.text(put.record()), item, false);
                    }
                    case Change.Publish(Publication publication) -> {
                        messages.add(new MessageFeed.Delivery(log.partition, scanned, publication));
                        String token = publication.message().toString();
                        found(token, item, !published.add(token));
                    }
                    case Change.Clear clear ->
                        flushes +=
                                clear.keys().overlaps(flushed) && !clear.keys().equals(KeyRanges.ALL) ? 1 : 0;
                    default -> {}
                }
            }
        }
    }

    private void found(String token, int item, boolean isRepeated) {
        if (!token.startsWith(RedisCall.TOKEN_PREFIX)) {
            return;
        }
        Position first = positions.putIfAbsent(token, new Position(scanned, item));
        if (first != null && (isRepeated || first.index() < scanned)) {
            throw log.violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "the Redis %s has effects in entry %d and again in entry %d"
                            .formatted(token, first.index(), scanned));
        }
    }
}
