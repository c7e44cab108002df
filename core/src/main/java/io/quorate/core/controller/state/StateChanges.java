package io.quorate.core.controller.state;

import io.quorate.core.cluster.Member;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** What a command changed when it was applied. */
public final class StateChanges {
    private final BitSet partitions = new BitSet();
    private final SortedSet<String> workers = new TreeSet<>();
    private final List<Member> acceptedStaleDisks = new ArrayList<>();
    private boolean watermarks;
    private boolean settings;
    private boolean map;
    private boolean access;

    void partition(int partition) {
        partitions.set(partition);
        map = true;
    }

    void worker(String worker, boolean seenInMap) {
        workers.add(worker);
        map |= seenInMap;
    }

    void settings() {
        settings = true;
        map = true;
    }

    void access() {
        access = true;
    }

    void watermarks() {
        watermarks = true;
    }

    /** The disks whose old copies were accepted by a salvage. */
    public List<Member> acceptedStaleDisks() {
        return acceptedStaleDisks;
    }

    /** Whether watermarks were recorded, on which no other decision depends. */
    public boolean watermarksChanged() {
        return watermarks;
    }

    /** The partitions of which something changed. */
    public BitSet partitions() {
        return partitions;
    }

    /** The workers that registered. */
    public SortedSet<String> workers() {
        return workers;
    }

    /** Whether the cluster or its settings changed. */
    public boolean settingsChanged() {
        return settings;
    }

    /** Whether it changed who may do what. */
    public boolean accessChanged() {
        return access;
    }

    /** Whether the cluster map changed. */
    public boolean mapChanged() {
        return map;
    }

    /** Whether nothing changed, apart from watermarks. */
    public boolean isEmpty() {
        return partitions.isEmpty() && workers.isEmpty() && !settings && !access;
    }
}
