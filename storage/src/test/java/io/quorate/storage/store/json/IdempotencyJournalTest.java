package io.quorate.storage.store.json;

import static io.quorate.storage.store.StoreSamples.expiring;
import static io.quorate.storage.store.StoreSamples.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdempotencyJournalTest {
    private static final String GOLDEN = """
            quorate-remembered 1
            42d50b99+a%3D=AQECQoSgq/75Yrueq/75YgRkb25l
            18dcbd88+b=AQECQoSgq/75Yrueq/75YgRkb25l
            ce2b4d56-b
            """;
    private static final Record DONE = expiring(2, "done", 100);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private Journal<Record> journal() {
        return new Journal<>(directory, "5", Journal.RECORDS);
    }

    private static void append(Journal<Record> journal, Map<Bytes, Optional<Record>> changes) throws Exception {
        journal.append(changes);
        changes.forEach(journal::apply);
    }

    private static Map<Bytes, Optional<Record>> change(String key, Optional<Record> record) {
        return Map.of(key(key), record);
    }

    @Test
    void theJournalMatchesTheGoldenText() throws Exception {
        Journal<Record> journal = journal();
        append(journal, change("a=", Optional.of(DONE)));
        append(journal, change("b", Optional.of(DONE)));
        append(journal, change("b", Optional.empty()));
        append(journal, change("never", Optional.empty()));

        assertThat(directory.resolve("5")).hasContent(GOLDEN);
        assertThat(journal().load().entries).isEqualTo(Map.of(key("a="), DONE));
    }

    @Test
    void aTornLineIsDropped() throws Exception {
        append(journal(), change("a", Optional.of(DONE)));
        int before = (int) Files.size(directory.resolve("5"));
        append(journal(), change("b", Optional.of(DONE)));
        String whole = Files.readString(directory.resolve("5"));
        for (int length = before; length < whole.length() - 1; length++) {
            Files.writeString(directory.resolve("5"), whole.substring(0, length));
            Journal<Record> torn = journal();
            assertThat(torn.load().entries).isEqualTo(Map.of(key("a"), DONE));
            append(torn, change("c", Optional.of(DONE)));
            assertThat(journal().load().entries).isEqualTo(Map.of(key("a"), DONE, key("c"), DONE));
        }
    }

    @Test
    void onlyTheCorruptLineIsDropped() throws Exception {
        append(journal(), change("a", Optional.of(DONE)));
        append(journal(), change("b", Optional.of(DONE)));
        Path file = directory.resolve("5");
        Files.writeString(file, Files.readString(file).replace("+a=", "+c="));
        assertThat(journal().load().entries).isEqualTo(Map.of(key("b"), DONE));
        Files.writeString(file, "no journal\n");
        assertThat(journal().load().entries).isEmpty();
    }

    @Test
    void theJournalIsCompacted() throws Exception {
        Journal<Record> journal = journal();
        NavigableMap<Bytes, Record> records = new TreeMap<>();
        for (int i = 0; i < 3_000; i += 100) {
            Map<Bytes, Optional<Record>> changes = new LinkedHashMap<>();
            records.keySet().forEach(key -> changes.put(key, Optional.empty()));
            for (int j = i; j < i + 100; j++) {
                changes.put(key("k" + j), Optional.of(DONE));
            }
            append(journal, changes);
            records.clear();
            changes.forEach((key, record) -> record.ifPresent(value -> records.put(key, value)));
        }

        assertThat(Files.readAllLines(directory.resolve("5"))).hasSizeLessThan(2_000);
        assertThat(journal().load().entries).isEqualTo(records);
    }
}
