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

    private final ActiveKey[] slots = new ActiveKey[SLOTS];
    private final Set<String> all = new TreeSet<>();

    KeySpace() {
        for (int slot = 0; slot < SLOTS; slot++) {
            activate(slot, 0);
        }
    }

    /** One key in use. */
    static final class ActiveKey {
        private final int slot;
        private final int generation;
        private int calls;
        private int unknown;
        private volatile Version lastSeen = new Version.Absent();

        private ActiveKey(int slot, int generation) {
            this.slot = slot;
            this.generation = generation;
        }

        String key() {
            return "t/" + slot + "/" + generation;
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

    private void activate(int slot, int generation) {
        slots[slot] = new ActiveKey(slot, generation);
        all.add(slots[slot].key());
    }

    /** Picks the key for the next operation: a hot key half of the time. */
    synchronized ActiveKey pick(SplittableRandom random) {
        return slots[random.nextInt(random.nextBoolean() ? HOT_SLOTS : SLOTS)];
    }

    /** Counts a completed operation, and retires the key when it reaches a limit. */
    synchronized void onCompleted(ActiveKey used, Result result) {
        used.calls++;
        used.unknown += result instanceof Result.Unknown ? 1 : 0;
        if ((used.calls >= MAX_CALLS || used.unknown >= MAX_UNKNOWN) && slots[used.slot].equals(used)) {
            activate(used.slot, used.generation + 1);
        }
    }

    synchronized Set<String> all() {
        return new TreeSet<>(all);
    }
}
