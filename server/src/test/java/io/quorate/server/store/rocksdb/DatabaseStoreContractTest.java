package io.quorate.server.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.port.KeyValueStore;
import io.quorate.server.store.KeyValueStoreContract;
import io.quorate.server.store.StoreSamples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

@SuppressWarnings("NullAway.Init")
class DatabaseStoreContractTest extends KeyValueStoreContract {
    private static final int MAX_COPIES = 100;

    private static RocksMemory memory;

    @BeforeAll
    static void allocate() throws Exception {
        memory = RocksMemory.allocate(RocksSettings.DEFAULT);
    }

    @AfterAll
    static void free() {
        memory.close();
    }

    @Override
    protected KeyValueStore open(Path directory) throws Exception {
        return DatabaseStore.open(directory, memory);
    }

    /** Retries if a compaction created or deleted files during the copy, because no crash could leave that state. */
    static void copyQuiet(Stream<DatabaseStore> stores, Path directory, Path copy) throws IOException {
        List<DatabaseStore> all = stores.toList();
        for (int attempt = 1; ; attempt++) {
            all.forEach(Rocks::awaitQuiet);
            try {
                Set<Path> before = files(directory);
                StoreSamples.copy(directory, copy);
                if (files(directory).equals(before)) {
                    return;
                }
            } catch (NoSuchFileException | UncheckedIOException changed) {
                // Files.walk wraps the exception for a file that is deleted under it.
                assertThat(changed instanceof UncheckedIOException ? changed.getCause() : changed)
                        .isInstanceOf(NoSuchFileException.class);
            }
            assertThat(attempt).as("inconsistent copies of %s", directory).isLessThan(MAX_COPIES);
            if (Files.exists(copy)) {
                StoreSamples.delete(copy);
            }
        }
    }

    private static Set<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.collect(Collectors.toSet());
        }
    }

    @Override
    protected KeyValueStore afterCrash(KeyValueStore crashed, Path directory, Path copy) throws Exception {
        copyQuiet(Stream.of((DatabaseStore) crashed), directory, copy);
        crashed.close();
        return DatabaseStore.open(copy, memory);
    }
}
