package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.platform.text.Urls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Version 1 of the journal of a partition's key set: a {@link LineJournal} in which each line is {@code +} or {@code -}
 * followed by the URL-encoded key.
 *
 * <p>It lets the store detect deleted key files and ignore unrelated files. Not thread-safe.
 */
final class KeyJournal extends LineJournal {
    private static final String FORMAT = "quorate-keys 1";

    KeyJournal(Path directory, String name) {
        super(directory, name, FORMAT);
    }

    /** Replays the journal. Corrupt lines, such as a line torn by a crash, are dropped. */
    NavigableSet<Bytes> read() throws IOException {
        NavigableSet<Bytes> keys = new TreeSet<>();
        replay(entry -> keys.add(JsonNames.decode(entry)), keys::remove, () -> lines('+', keys), "keys");
        return keys;
    }

    /** Durably records added and removed keys; {@code before} is the previous key set. */
    void append(Collection<Bytes> added, Collection<Bytes> removed, Collection<Bytes> before) throws IOException {
        List<String> lines = new ArrayList<>(lines('+', added));
        lines.addAll(lines('-', removed));
        appendLines(lines, before.size(), () -> lines('+', before));
    }

    private static List<String> lines(char change, Collection<Bytes> keys) {
        return keys.stream().map(key -> change + Urls.encode(key)).toList();
    }
}
