package io.quorate.node.metadata.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.node.metadata.MetadataLogLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulates power failures on segments that Ratis wrote, and checks what Ratis reads after truncation. */
class TornTailTest {
    private static final int SECTOR = 512;
    private static final int HEADER = 8;
    private static final int AROUND_TWO_COMMANDS = 36;

    @TempDir
    private Path directory;

    private final Random random = new Random(7);
    private Path segment;
    private int lastEntryAt;
    private int end;

    @BeforeEach
    void nameSegment() {
        segment = directory.resolve("log_inprogress_0");
    }

    /** Writes entries with these command lengths, followed by preallocated zeros. */
    private byte[] written(int... commandBytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
        Files.deleteIfExists(segment);
        SegmentedRaftLogOutputStream out =
                new SegmentedRaftLogOutputStream(segment.toFile(), false, 1 << 20, 1 << 13, buffer);
        end = HEADER;
        for (int i = 0; i < commandBytes.length; i++) {
            LogEntryProto entry = entry(i, commandBytes[i]);
            out.write(entry);
            lastEntryAt = end;
            end += entry.getSerializedSize() + (entry.getSerializedSize() < 128 ? 1 : 2) + 4;
        }
        out.flush();
        byte[] content = Files.readAllBytes(segment);
        out.close();
        return content;
    }

    private LogEntryProto entry(int index, int commandBytes) {
        byte[] command = new byte[commandBytes];
        random.nextBytes(command);
        return LogEntryProto.newBuilder()
                .setTerm(3)
                .setIndex(index)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setCallId(300).setLogData(ByteString.copyFrom(command)))
                .build();
    }

    /** Returns the number of entries that Ratis reads. */
    private int entriesIn(byte[] content) throws IOException {
        Files.write(segment, content);
        return LogSegment.readSegmentFile(
                segment.toFile(),
                LogSegmentPath.matchLogSegment(segment).getStartEnd(),
                SizeInBytes.valueOf(MetadataLogLimits.MAX_ENTRY_BYTES),
                CorruptionPolicy.EXCEPTION,
                null,
                entry -> {});
    }

    private void assertRejected(byte[] content) {
        assertThatIOException()
                .isThrownBy(() -> TornTail.validLength(segment, content))
                .withMessageContaining("is corrupt");
    }

    /** Zeroes the sectors in the range whose bit in the mask is clear. */
    private static byte[] withSectors(byte[] file, int from, int to, int mask) {
        byte[] left = file.clone();
        for (int sector = from / SECTOR; sector * SECTOR < to; sector++) {
            if ((mask >> (sector - from / SECTOR) & 1) == 0) {
                Arrays.fill(left, Math.max(from, sector * SECTOR), Math.min(to, (sector + 1) * SECTOR), (byte) 0);
            }
        }
        return left;
    }

    private static int sectors(int from, int to) {
        return (to - 1) / SECTOR - from / SECTOR + 1;
    }

    @Test
    void theLastEntryIsTruncatedIfAnySectorIsMissing() throws IOException {
        for (int beforeSector : new int[] {0, 1, 2, 4, 11, 30, 300}) {
            byte[] file = written(300, 2 * SECTOR - beforeSector - HEADER - 300 - AROUND_TWO_COMMANDS, 4 * SECTOR);
            assertThat(lastEntryAt).isEqualTo(2 * SECTOR - beforeSector);
            assertThat(entriesIn(file)).isEqualTo(3);
            assertThat(entriesIn(Arrays.copyOf(file, lastEntryAt))).isEqualTo(2);
            int all = (1 << sectors(lastEntryAt, end)) - 1;
            for (int mask = 1; mask <= all; mask++) {
                byte[] left = withSectors(file, lastEntryAt, end, mask);
                int lastSector = lastEntryAt / SECTOR + Integer.SIZE - Integer.numberOfLeadingZeros(mask);
                byte[] shorter = Arrays.copyOf(left, lastSector * SECTOR);
                for (byte[] found : List.of(left, shorter)) {
                    assertThat(TornTail.validLength(segment, found))
                            .as("sectors %s of the entry at %s", Integer.toBinaryString(mask), lastEntryAt)
                            .isEqualTo(mask == all ? found.length : lastEntryAt);
                }
            }
        }
    }

    @Test
    void anInvalidEntryWithAllItsSectorsIsCorrupt() throws IOException {
        byte[] file = written(300, 2 * SECTOR);
        for (int at = lastEntryAt; at < end; at++) {
            byte[] corrupted = file.clone();
            corrupted[at] ^= (byte) (1 << random.nextInt(8));
            assertRejected(corrupted);
        }
    }

    @Test
    void anEntryWithMissingSectorsFollowedByAnotherIsCorrupt() throws IOException {
        byte[] file = written(3 * SECTOR, 20);
        int all = (1 << sectors(HEADER, lastEntryAt)) - 1;
        for (int mask = 0; mask < all; mask++) {
            assertRejected(withSectors(file, HEADER, lastEntryAt, mask));
        }
    }

    @Test
    void aFileWithoutASegmentHeaderIsNotTruncated() throws IOException {
        for (String content : new String[] {"", "RaftLog2 and more"}) {
            byte[] file = content.getBytes(StandardCharsets.US_ASCII);
            assertThat(TornTail.validLength(segment, file)).isEqualTo(file.length);
        }
    }
}
