package io.quorate.storage.store.json;

import static io.quorate.storage.store.StoreSamples.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyJournalTest {
    private static final String GOLDEN = "quorate-keys 1\nb4b4ef90+a\nd12ea0da+%2F\n156bb2a8-%2F\n";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private Journal<Boolean> journal() {
        return new Journal<>(directory, "5", Journal.KEYS);
    }

    private Set<Bytes> read() throws IOException {
        return journal().load().entries.keySet();
    }

    private static void append(Journal<Boolean> journal, List<Bytes> added, List<Bytes> removed) throws IOException {
        Map<Bytes, Optional<Boolean>> changes = new LinkedHashMap<>();
        added.forEach(key -> changes.put(key, Optional.of(true)));
        removed.forEach(key -> changes.put(key, Optional.empty()));
        journal.append(changes);
        changes.forEach(journal::apply);
    }

    private void write(String text) throws IOException {
        Files.writeString(directory.resolve("5"), text);
    }

    @Test
    void theJournalMatchesTheGoldenText() throws Exception {
        Journal<Boolean> journal = journal();
        append(journal, List.of(key("a"), key("/")), List.of());
        append(journal, List.of(), List.of(key("/")));

        assertThat(directory.resolve("5")).hasContent(GOLDEN);
        assertThat(read()).containsExactly(key("a"));
    }

    @Test
    void aTornLineIsDropped() throws Exception {
        String last = GOLDEN.substring(GOLDEN.lastIndexOf('\n', GOLDEN.length() - 2) + 1);
        String rest = GOLDEN.substring(0, GOLDEN.length() - last.length());
        for (int length = 0; length < last.length(); length++) {
            write(rest + last.substring(0, length));
            Journal<Boolean> torn = journal();
            NavigableSet<Bytes> keys = new TreeSet<>(torn.load().entries.keySet());
            assertThat(keys).contains(key("a"));
            append(torn, List.of(key("b")), List.of());
            keys.add(key("b"));
            assertThat(read()).isEqualTo(keys);
        }
    }

    @Test
    void onlyTheCorruptLineIsDropped() throws Exception {
        write(GOLDEN.replace("+a", "+b"));
        assertThat(read()).isEmpty();
        write(GOLDEN.replace("-", "+"));
        assertThat(read()).containsExactly(key("/"), key("a"));
        write("no journal\n");
        assertThat(read()).isEmpty();
        write("");
        assertThat(read()).isEmpty();
    }

    @Test
    void theJournalIsCompacted() throws Exception {
        List<Bytes> many = new TreeSet<>(
                        IntStream.range(0, 600).mapToObj(i -> key("k" + i)).toList())
                .stream().toList();
        Journal<Boolean> journal = journal();
        for (int i = 0; i < 5; i++) {
            append(journal, many, List.of());
            append(journal, List.of(), many);
        }
        append(journal, List.of(key("last")), List.of());

        assertThat(Files.readAllLines(directory.resolve("5"))).hasSizeLessThan(2_500);
        assertThat(read()).containsExactly(key("last"));
    }

    @Test
    void aNewJournalIsEmpty() throws Exception {
        assertThat(read()).isEmpty();
        journal().rewrite();
        assertThat(read()).isEmpty();
        journal().delete();
        assertThat(directory.resolve("5")).doesNotExist();
    }
}
