package io.quorate.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetadataLogExceptionTest {
    @Test
    void aFullDiskIsNoReasonToRemoveTheLog() {
        ControllerPeer self = new ControllerPeer("c1", "http://127.0.0.1:1", "127.0.0.1", 2);
        MetadataLogSettings settings = new MetadataLogSettings(
                "c1",
                List.of(self),
                "group",
                Path.of("log"),
                "127.0.0.1",
                MetadataLogLimits.SNAPSHOT_EVERY_ENTRIES,
                MetadataLogLimits.ELECTION_TIMEOUT_MILLIS,
                false,
                false);

        assertThat(MetadataLogException.because(new IOException(new IOException("No space left on device")), settings))
                .hasMessageContaining("No space left on device")
                .hasMessageNotContaining("remove");
    }
}
