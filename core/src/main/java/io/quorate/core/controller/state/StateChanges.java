package io.quorate.core.controller.state;

import io.quorate.core.cluster.Member;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The parts of the cluster state that a command changed. */
public final class StateChanges {
    /** What may have changed besides partitions and registrations. */
    public enum Part {
        /** What all partitions depend on, such as REPLICAS, the drains and a restore. */
        SETTINGS,
        /** The addresses of the workers, including their Redis endpoints. */
        ADDRESSES,
        /** Workers learn of both, and of the Redis settings, only from the response to a heartbeat. */
        ACCESS_OR_LEVEL,
        GROWTH,
        /** No other metadata command depends on them. */
        WATERMARKS
    }

    private final BitSet partitions = new BitSet();
    private final SortedSet<String> workers = new TreeSet<>();
    /** The stale disks that a salvage accepted. */
    public final List<Member> acceptedStaleDisks = new ArrayList<>();

    private final Set<Part> parts = EnumSet.noneOf(Part.class);

    void add(Part part) {
        parts.add(part);
    }

    public boolean contains(Part part) {
        return parts.contains(part);
    }

    public BitSet partitions() {
        return partitions;
    }

    /** Returns the workers that were registered or forgotten. */
    public SortedSet<String> workers() {
        return workers;
    }

    public boolean mapChanged() {
        return !partitions.isEmpty() || contains(Part.SETTINGS) || contains(Part.ADDRESSES);
    }

    /** Whether nothing changed, apart from watermarks. */
    public boolean isEmpty() {
        return !mapChanged() && workers.isEmpty() && !contains(Part.ACCESS_OR_LEVEL) && !contains(Part.GROWTH);
    }
}
