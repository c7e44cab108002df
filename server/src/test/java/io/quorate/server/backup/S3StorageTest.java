package io.quorate.server.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is refused before any request is made. */
class S3StorageTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "endpoint=http://127.0.0.1:9",
                "endpoint_url=127.0.0.1:9",
                "endpoint_url=http://127.0.0.1:99999",
                "endpoint_url=http://127.0.0.1:x]",
                "endpoint_url=http://ann:secret@127.0.0.1:9"
            })
    void aFileThatNamesNoServerIsRefused(String line, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("s3"), line);

        assertThatThrownBy(() -> new S3Storage("bucket", "", file))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("endpoint_url")
                .hasMessageNotContaining("secret");
    }
}
