package io.quorate.simulation.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** All client operations of a run that started with an empty store. */
public record History(List<Operation> operations) {
    public static final int MAX_OPERATIONS = 1_000_000;

    /** @throws IllegalArgumentException if two operations have the same ID, or there are too many */
    public History {
        operations = List.copyOf(operations);
        if (operations.size() > MAX_OPERATIONS) {
            throw new IllegalArgumentException("more than " + MAX_OPERATIONS + " operations");
        }
        Set<Long> ids = new HashSet<>();
        for (Operation operation : operations) {
            if (!ids.add(operation.id())) {
                throw new IllegalArgumentException("two operations have the id " + operation.id());
            }
        }
    }

    SortedMap<String, List<Operation>> byKey() {
        SortedMap<String, List<Operation>> keys = new TreeMap<>();
        for (Operation operation : operations) {
            keys.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
        }
        return keys;
    }
}
