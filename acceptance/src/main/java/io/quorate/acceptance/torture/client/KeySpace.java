package io.quorate.acceptance.torture.client;

import io.quorate.api.Revision;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.history.Version;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The keys that clients use, with a small set of hot keys.
 *
 * <p>A key is retired after a fixed number of operations, or earlier if many have an unknown outcome. This keeps the
 * history of each key short enough to check. Thread-safe.
 */
final class KeySpace {
    private static final int SLOTS = 256;
    private static final int HOT_SLOTS = 16;
    private static final int MAX_CALLS = 200;
    private static final int MAX_UNKNOWN = 8;
    private static final int COUNTER_EVERY = 8;

    private final AtomicReferenceArray<ActiveKey> slots = new AtomicReferenceArray<>(SLOTS);
    private final Set<String> all = ConcurrentHashMap.newKeySet();

    KeySpace() {
        for (int slot = 0; slot < SLOTS; slot++) {
            slots.set(slot, activate(slot, 0));
        }
    }

    /** One key in use. */
    static final class ActiveKey {
        private final String key;
        private final int slot;
        private final int generation;
        private final AtomicInteger calls = new AtomicInteger();
        private final AtomicInteger unknown = new AtomicInteger();
        private volatile Version lastSeen = new Version.Absent();

        private ActiveKey(String key, int slot, int generation) {
            this.key = key;
            this.slot = slot;
            this.generation = generation;
        }

        String key() {
            return key;
        }

        /** Whether the key is a counter, which is only read and incremented. */
        boolean isCounter() {
            return slot % COUNTER_EVERY == 0;
        }

        /** The version that a client last saw. It may be stale; it only makes some conditional writes succeed. */
        Version lastSeen() {
            return lastSeen;
        }

        /** Updates the last seen version from a completed operation. */
        void observe(Operation operation) {
            switch (operation.result()) {
                case Result.ReadValue(var _, Optional<Revision> revision) -> lastSeen = version(revision);
                case Result.Applied(Optional<Revision> revision, var _, var _) ->
                    lastSeen = operation.call() instanceof Call.Delete || operation.call() instanceof Call.DeleteIf
                            ? new Version.Absent()
                            : version(revision);
                case Result.ConditionFailed(Version current) -> lastSeen = current;
                case Result.NotApplied(), Result.Unknown() -> {}
            }
        }

        private static Version version(Optional<Revision> revision) {
            return revision.<Version>map(Version.At::new).orElseGet(Version.Absent::new);
        }
    }

    private ActiveKey activate(int slot, int generation) {
        String key = "t/" + slot + "/" + generation;
        all.add(key);
        return new ActiveKey(key, slot, generation);
    }

    /** Picks the key for the next operation: a hot key half of the time. */
    ActiveKey pick(SplittableRandom random) {
        return slots.get(random.nextInt(random.nextBoolean() ? HOT_SLOTS : SLOTS));
    }

    /** Counts a completed operation, and retires the key when it reaches a limit. */
    void onCompleted(ActiveKey activeKey, Result result) {
        int unknown = result instanceof Result.Unknown ? activeKey.unknown.incrementAndGet() : activeKey.unknown.get();
        if (activeKey.calls.incrementAndGet() >= MAX_CALLS || unknown >= MAX_UNKNOWN) {
            if (slots.get(activeKey.slot) == activeKey) {
                slots.compareAndSet(activeKey.slot, activeKey, activate(activeKey.slot, activeKey.generation + 1));
            }
        }
    }

    Set<String> all() {
        return new TreeSet<>(all);
    }
}
