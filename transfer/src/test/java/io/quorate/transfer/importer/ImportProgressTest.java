package io.quorate.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transfer.format.ProgressFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The format of an import's progress file. */
@SuppressWarnings("NullAway.Init")
class ImportProgressTest {
    @TempDir
    Path root;

    @Test
    void aCountMissingFromAnOlderFileIsReadAsZero() throws Exception {
        Path file = Files.writeString(root.resolve("p"), """
                {"format":1,"keyPrefix":"p","place":{"number":1,"bytes":2,"name":""},"before":"x",\
                "counts":{"written":5,"expired":0,"existing":1,"malformed":0,"refused":0,"unknown":0}}
                """);

        assertThat(new ProgressFile<>(file, ImportJournal.Progress.class)
                        .load(new ImportJournal.Progress(
                                2, "", "", new ImportJournal.Position(0, "0"), ImportCounts.NONE))
                        .counts())
                .isEqualTo(new ImportCounts(5, 0, 1, 0, 0, 0, 0));
    }
}
