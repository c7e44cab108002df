package io.quorate.node.wiring.controller;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminPasswordTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"päss, ISO-8859-1, Save it as UTF-8", "pass, UTF-32LE, wrong encoding"})
    void aFileInAnotherEncodingIsRejectedForThatReason(String password, String encoding, String reason)
            throws IOException {
        Path file = Files.writeString(directory.resolve("password"), password, Charset.forName(encoding));

        assertThatThrownBy(() -> new AdminPassword(file, false)).hasMessageContainingAll(file.toString(), reason);
    }
}
