package io.quorate.transfer.migrate;

import io.quorate.core.key.Database;
import io.quorate.platform.files.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The file {@code state} of a migration: its named values. Every change is durable when it returns. Thread-safe.
 *
 * <p>A <em>generation</em> is one snapshot of each shard with the streams that follow. The names of its values begin
 * with its number.
 */
final class MigrationStateV1 {
    private final StateFile file;
    private SortedMap<String, String> values = new TreeMap<>();

    MigrationStateV1(Path directory) throws IOException {
        file = new StateFile(
                directory.resolve("state"),
                "quorate-migration ",
                1,
                "%08x",
                "Restore it, or start over in a new directory.");
        file.read().ifPresent(content -> values.putAll(content.fields()));
    }

    /** Returns a value, or an empty string. */
    synchronized String value(String name) {
        return values.getOrDefault(name, "");
    }

    boolean has(String name) {
        return !value(name).isEmpty();
    }

    /** Returns the values that are not empty, and whose names begin with the prefix. */
    synchronized SortedMap<String, String> withPrefix(String prefix) {
        SortedMap<String, String> found = new TreeMap<>(values);
        found.keySet().removeIf(name -> !name.startsWith(prefix) || !has(name));
        return found;
    }

    synchronized void put(String name, Object value) throws IOException {
        if (!value.toString().equals(values.get(name))) {
            write(new TreeMap<>(values), name, value);
        }
    }

    /** Changes the values only after the file, so that none is visible that a restart would lose. */
    private void write(SortedMap<String, String> copy, String name, Object value) throws IOException {
        copy.put(name, value.toString());
        file.write(1, copy);
        values = copy;
    }

    /** Returns the name that a value has in the current generation. */
    String current(Object name) {
        return value("generation") + "." + name;
    }

    synchronized void nextGeneration() throws IOException {
        String prefix = current("");
        SortedMap<String, String> kept = new TreeMap<>(values);
        kept.keySet().removeIf(name -> name.startsWith(prefix));
        write(kept, "generation", Long.parseLong("0" + value("generation")) + 1);
    }

    /** The databases of the target that belong to the migration. */
    List<Database> databases() {
        return Database.ALL.stream().filter(this::owns).toList();
    }

    boolean owns(Database database) {
        return has("database." + database.code());
    }

    void claim(Database database) throws IOException {
        put("database." + database.code(), "claimed");
    }

    boolean isCutOver() {
        return has("cutover");
    }
}
