package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeSorterTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2_000, 1 << 20})
    void theLastChangeOfEachKeyIsSortedUnderAnyMemoryLimit(int memoryBytes, @TempDir Path directory) {
        Random random = new Random(1);
        List<ChangeSorter.Item> items = new ArrayList<>();
        SortedMap<String, ChangeSorter.Item> last = new TreeMap<>();
        for (int index = 1; index <= 1_100; index++) {
            items.add(new ChangeSorter.Item(
                    random.nextInt(3),
                    Bytes.utf8("k" + random.nextInt(200)),
                    index,
                    Bytes.utf8("v".repeat(index % 3))));
            last.put(items.getLast().partition() + " " + items.getLast().key(), items.getLast());
        }
        Collections.shuffle(items, random);
        try (ChangeSorter changes = new ChangeSorter(directory, memoryBytes)) {
            items.forEach(changes::add);
            assertThat(Stream.generate(changes.sorted())
                            .takeWhile(Optional::isPresent)
                            .map(Optional::get))
                    .containsExactlyElementsOf(last.values());
        }
        assertThat(directory).isEmptyDirectory();
    }
}
