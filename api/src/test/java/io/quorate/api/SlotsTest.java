package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotsTest {
    @ParameterizedTest
    @CsvSource({
        "123456789, 12739",
        "foo, 12182",
        "a{foo}{b}, 12182",
        "foo{}{bar}, 8363",
        "foo{{bar}}, 4015",
        "größe€, 15325"
    })
    void aKeyHasItsRedisSlotAndThePartitionOfThatRange(String text, int slot) {
        Bytes key = Bytes.utf8(text);

        assertThat(Partitioning.slot(key)).isEqualTo(slot);
        assertThat(new Partitioning(1, Partitioner.CRC16).of(key)).isZero();
        assertThat(new Partitioning(64, Partitioner.CRC16).of(key)).isEqualTo(slot / 256);
        assertThat(new Partitioning(Limits.MAX_PARTITIONS, Partitioner.CRC16).of(key))
                .isEqualTo(slot);
    }
}
