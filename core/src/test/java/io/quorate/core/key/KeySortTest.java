package io.quorate.core.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeySortTest {
    /** The keys are often equal, prefixes of each other, or differ only in zeros at their ends. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 300})
    void keysAreInTheirByteOrderAndEqualOnesStayInTheirs(int commonBytes) {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        List<Bytes> keys = Stream.generate(() -> {
                    byte[] key = new byte[commonBytes + random.nextInt(12)];
                    for (int at = commonBytes; at < key.length; at++) {
                        key[at] = (byte) (random.nextInt(3) - 1);
                    }
                    return Bytes.wrap(key);
                })
                .limit(3_000)
                .toList();
        long[] handles = LongStream.range(0, keys.size()).toArray();

        KeySort.sort(handles, handles.length, handle -> keys.get((int) handle));

        assertThat(LongStream.of(handles).boxed().toList())
                .isEqualTo(LongStream.range(0, keys.size())
                        .boxed()
                        .sorted(Comparator.comparing(handle -> keys.get(handle.intValue())))
                        .toList());
    }
}
