package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.storage.log.block.BlockPrefix;
import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class FormatVersionTest {
    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);

    @Test
    void anUnsupportedVersionIsRejectedWithoutChangingFiles() throws IOException {
        for (int version : new int[] {0, 2, 255}) {
            byte[] content = new byte[8_192];
            new BlockPrefix(version, 5).write(ByteBuffer.wrap(content), 0);
            files.replace(SegmentNames.SEGMENT.of(5), content);
            long before = files.operations();

            RecoveredLog recovered = harness.open();

            assertThat(recovered)
                    .isEqualTo(new RecoveredLog.UnsupportedVersion(
                            SegmentNames.SEGMENT.of(5),
                            version,
                            "segment-0000000000000005.log has log format version " + version
                                    + ", but this release reads version 1. Start the release that wrote it."
                                    + " Nothing was changed."));
            assertThat(files.operations()).isEqualTo(before);
        }
    }

    @Test
    void staleBlocksOfAnotherVersionInARecycledFileAreIgnored() throws IOException {
        harness.openClean();
        harness.write(Bytes.utf8("a"));
        byte[] content = new byte[LogHarness.SMALL.segmentBytes()];
        new BlockPrefix(2, 1).write(ByteBuffer.wrap(content), 0);
        files.replace(SegmentNames.SEGMENT.of(9), content);

        assertThat(harness.openClean().lastSequence()).isEqualTo(1);
    }
}
