package io.quorate.simulation.limit;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.log.Space;
import io.quorate.core.port.KeyTally;
import io.quorate.core.redis.Reply;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.StateKey;
import io.quorate.simulation.machine.Violation;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes one key at a time while nothing fails and no other client writes, and checks the database after each. */
final class Settling {
    private static final int WRITES = 20;

    /** Enough for an eviction to end that has brought the size below the limit. */
    private static final long PAUSE_MILLIS = 300;

    // In percent of the limit. A leader evicts down to 97, by estimated sizes, and makes writes wait from 105.
    private static final int LOWEST = 90;
    private static final int HIGHEST = 105;

    /** @param bytes with the key's pages */
    private record Stored(long bytes, long expiresMillis) {}

    private final CacheClients clients;
    private final SizeLimit limit;

    /** How many consecutive writes of this term were accepted far above the limit. */
    private int excessiveWrites;

    Settling(CacheClients clients, SizeLimit limit) {
        this.clients = clients;
        this.limit = limit;
    }

    void run() {
        boolean followsCleanup = false;
        for (int write = 0; write < WRITES; write++) {
            CacheKey key = clients.time.any(CacheKey.ALL);
            long term = clients.term();
            Map<Bytes, Stored> before = contents();
            if (!isAccepted(key)) {
                checkRefusal(before, key);
                followsCleanup = true;
                continue;
            }
            // A new leader counts the database only after its first write.
            boolean hasSettled = clients.await(() -> isSettled(contents()) || clients.term() != term);
            clients.run(PAUSE_MILLIS);
            if (!hasSettled) {
                throw violation("nothing more is evicted", contents());
            }
            excessiveWrites = clients.term() == term && isFull(before, HIGHEST) ? excessiveWrites + 1 : 0;
            if (excessiveWrites > 1) {
                throw violation("writes are still accepted", before);
            }
            // As in Redis, keys that have just expired count until they are removed, and may cause an eviction.
            if (clients.term() == term && !followsCleanup) {
                checkEvictions(before, contents(), key);
            }
            followsCleanup = false;
        }
    }

    private boolean isAccepted(CacheKey key) {
        List<String> commands = key.write(clients.nextToken(), clients.time.random);
        return !DatabaseClient.isError(clients.await(clients.write(limit.database(), commands, false)), "OOM");
    }

    /** Only a full database refuses a write. It accepts its cleanup, and then the very next write. */
    private void checkRefusal(Map<Bytes, Stored> before, CacheKey key) {
        excessiveWrites = 0;
        if (!isFull(before, 100) && !isFull(contents(), 100)) {
            throw violation("a write was refused", before);
        }
        List<String> cleanup = before.keySet().stream()
                .filter(name -> Key.isKey(name))
                .map(name -> "PEXPIRE " + limit.database().name(name) + " 1")
                .toList();
        Reply reply = clients.await(clients.write(limit.database(), cleanup, false));
        clients.run(2);
        if (reply instanceof Reply.ErrorReply || !isAccepted(key)) {
            throw violation("a cleanup has made no room", contents());
        }
    }

    private void checkEvictions(Map<Bytes, Stored> before, Map<Bytes, Stored> after, CacheKey key) {
        Bytes written = DatabaseClient.key(limit.database(), key.name());
        // The written key may have been the largest, with a size that is no longer known.
        Stored stored = after.get(written);
        if (stored == null) {
            return;
        }
        // An eviction may have begun before the write made its key smaller.
        long shrunk = Math.max(0, before.getOrDefault(written, stored).bytes() - stored.bytes());
        List<Stored> evicted = before.entrySet().stream()
                .filter(each -> !after.containsKey(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (evicted.isEmpty()) {
            return;
        }
        long largest = evicted.stream().mapToLong(Stored::bytes).max().orElseThrow();
        if (100 * (bytes(after) + largest + shrunk) < LOWEST * limit.maxBytes()) {
            throw violation("%d keys of up to %d bytes were evicted".formatted(evicted.size(), largest), after);
        }
        Stored last = evicted.stream()
                .max(Comparator.comparingLong(Stored::expiresMillis))
                .orElseThrow();
        after.forEach((name, kept) -> {
            if (limit.policy() == SizeLimit.Policy.VOLATILE_TTL
                    && !name.equals(written)
                    && kept.expiresMillis() < last.expiresMillis()) {
                throw clients.violation(
                        Invariant.EVICTION_FOLLOWS_POLICY,
                        "%s expires at %d, but a key that expires at %d was evicted before it"
                                .formatted(name, kept.expiresMillis(), last.expiresMillis()));
            }
        });
    }

    private boolean isSettled(Map<Bytes, Stored> contents) {
        return bytes(contents) <= limit.maxBytes() || isFull(contents, 100);
    }

    /** Whether the size exceeds this percentage of the limit, and nothing may be evicted. */
    private boolean isFull(Map<Bytes, Stored> contents, int percent) {
        return 100 * bytes(contents) > percent * limit.maxBytes()
                && contents.entrySet().stream()
                        .noneMatch(each -> Key.isKey(each.getKey())
                                && limit.policy().mayEvict(each.getValue().expiresMillis() != Record.NEVER));
    }

    private static long bytes(Map<Bytes, Stored> contents) {
        return contents.values().stream().mapToLong(Stored::bytes).sum();
    }

    private Map<Bytes, Stored> contents() {
        Map<Bytes, Stored> contents = new TreeMap<>();
        for (StateKey key : clients.log.keys) {
            if (Database.of(key.key()).equals(limit.database())) {
                clients.log
                        .visible(key.key(), clients.log.last())
                        .ifPresent(record ->
                                contents.put(key.key(), new Stored(bytes(key.key(), record), record.expiresMillis())));
            }
        }
        return contents;
    }

    private long bytes(Bytes key, Record record) {
        long[] sum = {bytes(Space.KEYS, key, record)};
        if (!StoredCollection.idOf(record.value()).isEmpty()) {
            StoredCollection.open(record.value(), (_, pageKey) -> {
                        Record page = clients.log
                                .state(Space.PAGES, pageKey, clients.log.last())
                                .orElseThrow();
                        sum[0] += bytes(Space.PAGES, pageKey, page);
                        return page.value().bytes();
                    })
                    .readAll();
        }
        return sum[0];
    }

    private long bytes(Space space, Bytes key, Record record) {
        return clients.level() >= FeatureLevel.V0_7
                ? KeyTally.compactBytes(space, key, record.value())
                : key.length() + (long) RecordCodecV1.encode(record).length();
    }

    private Violation violation(String what, Map<Bytes, Stored> contents) {
        return clients.violation(
                Invariant.SIZE_STAYS_NEAR_LIMIT,
                "without faults, %s, with %d bytes in %d keys under %s"
                        .formatted(what, bytes(contents), contents.size(), limit));
    }
}
