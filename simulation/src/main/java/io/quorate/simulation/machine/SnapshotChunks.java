package io.quorate.simulation.machine;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import java.util.Map;
import java.util.TreeMap;

/** Stores snapshot chunks under short names, so that messages can carry them without encoding. */
public final class SnapshotChunks {
    private final Map<Bytes, Map<StateKey, Record>> byName = new TreeMap<>();

    public Bytes put(Map<StateKey, Record> chunk) {
        Bytes name = Bytes.utf8("piece-" + byName.size());
        byName.put(name, chunk);
        return name;
    }

    public Map<StateKey, Record> get(Bytes name) {
        return byName.getOrDefault(name, Map.of());
    }
}
