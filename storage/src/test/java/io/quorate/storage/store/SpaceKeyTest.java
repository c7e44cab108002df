package io.quorate.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import io.quorate.core.port.CorruptionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SpaceKeyTest {
    private static RuntimeException failure(IOException cause) {
        return new SpaceKey(Space.KEYS, Bytes.utf8("k")).corrupted(Path.of("store"), 0, cause);
    }

    @Test
    void aRecordThatTheEnvironmentMakesUnreadableIsNotCorrupted() {
        assertThat(failure(new AccessDeniedException("k.json"))).isInstanceOf(UncheckedIOException.class);
        assertThat(failure(new FileSystemException("k.json", null, "Too many open files")))
                .isInstanceOf(UncheckedIOException.class);
        assertThat(failure(new IOException("Input/output error"))).isInstanceOf(CorruptionException.class);
    }
}
