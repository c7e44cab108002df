package io.quorate.storage.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.wire.MalformedException;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.ReplicaStateV3;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.ExpiryKeys;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Golden bytes of the store formats. */
class ReplicaStateV3Test {
    private static final ReplicaState STATE = state(7);
    private static final String SAME_IN_BOTH = "00000005" + "00000011" + "00000003" + "01" + "0000000000000009"
            + "0000000000000008" + "00000000000003e8" + "0000018bcfe56800";
    private static final String GOLDEN = "02" + SAME_IN_BOTH + "00000007" + "90fe5258";
    private static final String GOLDEN_V1 = "01" + SAME_IN_BOTH + "e8664ea0";

    private static final String GOLDEN_V3 = "03" + "ffffffffffc91180" + "36" + GOLDEN + "d63c265e";

    private static ReplicaState state(int remembered) {
        LogPosition applied = new LogPosition(8, 1_000);
        return new ReplicaState(
                new ReplicaMeta(5, 3, true, 9, applied, 1_700_000_000_000L, ClockOffset.NONE, remembered), 17);
    }

    @Test
    void theMetaRecordMatchesTheGoldenBytes() {
        assertThat(hex(ReplicaStateV3.encode(STATE))).isEqualTo(GOLDEN);
        assertThat(ReplicaStateV3.decode(bytes(GOLDEN))).isEqualTo(STATE);
    }

    @Test
    void version1IsReadWithZeroIdempotencyRecords() {
        assertThat(ReplicaStateV3.decode(bytes(GOLDEN_V1))).isEqualTo(state(0));
    }

    @Test
    void onlyAStateWithAClockOffsetIsWrittenInVersionThree() {
        ReplicaState stepped = new ReplicaState(STATE.meta().with(new ClockOffset(-3_600_000)), 17);
        assertThat(hex(ReplicaStateV3.encode(stepped))).isEqualTo(GOLDEN_V3);
        assertThat(ReplicaStateV3.decode(bytes(GOLDEN_V3))).isEqualTo(stepped);
        assertThat(hex(ReplicaStateV3.encode(STATE))).isEqualTo(GOLDEN);
    }

    @Test
    void aNewerMetaRecordVersionIsRejected() {
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> ReplicaStateV3.decode(bytes("04" + SAME_IN_BOTH + "00000007" + "90fe5258")))
                .withMessageContaining("unknown format version 4");
    }

    @Test
    void everyCorruptByteIsDetected() {
        noticesDamage(GOLDEN);
        noticesDamage(GOLDEN_V1);
        noticesDamage(GOLDEN_V3);
    }

    private static void noticesDamage(String hex) {
        byte[] whole = bytes(hex).toArray();
        for (int i = 0; i < whole.length; i++) {
            byte[] corrupted = whole.clone();
            corrupted[i] ^= 0x10;
            assertThatExceptionOfType(MalformedException.class)
                    .isThrownBy(() -> ReplicaStateV3.decode(Bytes.wrap(corrupted)));
        }
        for (int length = 0; length < whole.length; length++) {
            Bytes cut = Bytes.copyOf(whole, 0, length);
            assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> ReplicaStateV3.decode(cut));
        }
    }

    @Test
    void theFormatRecordMatchesTheGoldenBytes() throws Exception {
        assertThat(hex(StoreFormat.encode(1))).isEqualTo("01" + "a016d052");
        StoreFormat.check(bytes("01" + "a016d052"), Path.of("data"));
    }

    @Test
    void aNewerFormatIsRejectedRegardlessOfItsLayout() {
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> StoreFormat.check(bytes("03ffff"), Path.of("data")))
                .withMessage("The store in data has format 3, but this release reads up to format 2. Nothing was"
                        + " changed. Start a newer release, or use a different DATA_DIR.");
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> StoreFormat.check(bytes("01" + "ffffffff"), Path.of("data")))
                .withMessageContaining("corrupt: invalid format record");
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> StoreFormat.check(Bytes.EMPTY, Path.of("data")));
    }

    @Test
    void rocksDbKeysMatchTheGoldenBytes() {
        assertThat(hex(Bytes.wrap(DataKeys.of(5, 17, Bytes.utf8("key")))))
                .isEqualTo("00000005" + "00000011" + "6b6579");
        assertThat(hex(Bytes.wrap(DataKeys.end(5, 17)))).isEqualTo("00000005" + "00000012");
        assertThat(DataKeys.recordKey(DataKeys.of(5, 17, Bytes.utf8("key")))).isEqualTo(Bytes.utf8("key"));
        for (RocksFamily family : RocksFamily.values()) {
            assertThat(RocksFamily.isKnown(family.nameBytes())).isTrue();
        }
        assertThat(Stream.of(RocksFamily.values()).map(family -> Bytes.wrap(family.nameBytes())))
                .containsExactly(
                        Bytes.utf8("default"),
                        Bytes.utf8("data"),
                        Bytes.utf8("remembered"),
                        Bytes.utf8("expiry"),
                        Bytes.utf8("meta"));
        assertThat(hex(Bytes.wrap(MetaKeys.format()))).isEqualTo("00");
        assertThat(hex(Bytes.wrap(MetaKeys.replica(5)))).isEqualTo("01" + "00000005");
        assertThat(hex(Bytes.wrap(MetaKeys.unreferenced(5, 17)))).isEqualTo("02" + "00000005" + "00000011");
    }

    @Test
    void expiryKeysMatchTheGoldenBytes() {
        Due due = new Due(Space.SYSTEM, Bytes.utf8("key"), 1_700_000_000_000L);
        assertThat(hex(Bytes.wrap(ExpiryKeys.of(5, 17, due))))
                .isEqualTo("00000005" + "00000011" + "8000018bcfe56800" + "02" + "6b6579");
        assertThat(ExpiryKeys.due(ExpiryKeys.of(5, 17, due))).isEqualTo(due);
        Due early = new Due(Space.KEYS, Bytes.utf8("key"), -1);
        assertThat(hex(Bytes.wrap(ExpiryKeys.of(5, 17, early))))
                .isEqualTo("00000005" + "00000011" + "7fffffffffffffff" + "01" + "6b6579");
        assertThat(ExpiryKeys.due(ExpiryKeys.of(5, 17, early))).isEqualTo(early);
    }

    @Test
    void aMalformedExpiryKeyIsDetected() {
        byte[] whole = ExpiryKeys.of(5, 17, new Due(Space.KEYS, Bytes.EMPTY, 1));
        byte[] otherSpace = whole.clone();
        otherSpace[16] = 4;
        for (byte[] corrupted : List.of(otherSpace, Arrays.copyOf(whole, 16))) {
            assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> ExpiryKeys.due(corrupted));
        }
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toArray());
    }

    private static Bytes bytes(String hex) {
        return Bytes.wrap(HexFormat.of().parseHex(hex));
    }
}
