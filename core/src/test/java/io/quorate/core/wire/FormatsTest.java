package io.quorate.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import io.quorate.api.Bytes;
import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties that hold for every format. */
class FormatsTest {
    private static final long SEED = Long.getLong("quorate.seed", 20_261_107);
    /** The allocation allowed for the reader itself and an exception with its stack trace. */
    private static final long ALLOWANCE_BYTES = 64 << 10;
    /** One encoded byte may decode to a whole object. */
    private static final long ALLOWANCE_FACTOR = 100;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    static List<Format<?>> formats() {
        return Format.all();
    }

    @ParameterizedTest
    @MethodSource("formats")
    <T> void everyValueRoundTrips(Format<T> format) {
        format.samples().values().forEach(sample -> assertRoundTrip(format, sample));
        RandomValues values = new RandomValues(SEED);
        for (int i = 0; i < 3_000; i++) {
            assertRoundTrip(format, format.next(values));
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    void aTruncatedEncodingIsMalformed(Format<?> format) {
        for (Bytes encoding : format.encodings(SEED, 40)) {
            for (int length = 0; length < encoding.length(); length++) {
                if (decoded(format, encoding.slice(0, length)).isPresent()) {
                    fail("the first " + length + " bytes of " + HexFormat.of().formatHex(encoding.toArray()));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    void trailingBytesAreMalformed(Format<?> format) {
        for (Bytes encoding : format.encodings(SEED, 300)) {
            byte[] longer = new byte[encoding.length() + 1];
            encoding.copyTo(longer, 0);
            assertThatThrownBy(() -> format.decode().apply(Bytes.wrap(longer))).isInstanceOf(MalformedException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    void anUnknownVersionIsReported(Format<?> format) {
        for (Bytes encoding : format.encodings(SEED, 3)) {
            byte[] newer = encoding.toArray();
            newer[0] = 9;
            assertThatThrownBy(() -> format.decode().apply(Bytes.wrap(newer)))
                    .isInstanceOf(MalformedException.class)
                    .hasMessageContaining("unknown format version 9")
                    .hasMessageContaining("reads version 1");
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    <T> void randomBytesAreRejectedOrRoundTripWithBoundedAllocation(Format<T> format) {
        Random random = new Random(SEED);
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);
            if (bytes.length > 1 && i % 4 != 0) {
                bytes[0] = 1;
                bytes[1] = (byte) random.nextInt(9);
            }
            assertRejectedOrRoundTrips(format, Bytes.wrap(bytes));
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    <T> void corruptEncodingsAreRejectedOrRoundTripWithBoundedAllocation(Format<T> format) {
        Random random = new Random(SEED);
        for (Bytes encoding : format.encodings(SEED, 200)) {
            for (int i = 0; i < 10; i++) {
                byte[] corrupt = encoding.toArray();
                for (int hits = random.nextInt(3); hits >= 0; hits--) {
                    corrupt[random.nextInt(corrupt.length)] = (byte) (random.nextBoolean() ? -1 : random.nextInt());
                }
                assertRejectedOrRoundTrips(format, Bytes.wrap(corrupt));
            }
        }
    }

    private static <T> void assertRoundTrip(Format<T> format, T original) {
        assertThat(format.decode().apply(format.encode().apply(original))).isEqualTo(original);
    }

    private static <T> void assertRejectedOrRoundTrips(Format<T> format, Bytes bytes) {
        // The first run loads and links classes, which also allocates.
        Optional<T> decoded = decoded(format, bytes);
        long before = THREADS.getCurrentThreadAllocatedBytes();
        boolean malformed = decoded(format, bytes).isEmpty();
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        assertThat(malformed).isEqualTo(decoded.isEmpty());
        if (allocated > ALLOWANCE_BYTES + ALLOWANCE_FACTOR * bytes.length()) {
            fail(allocated + " bytes allocated for " + HexFormat.of().formatHex(bytes.toArray()));
        }
        decoded.ifPresent(value -> assertRoundTrip(format, value));
    }

    private static <T> Optional<T> decoded(Format<T> format, Bytes bytes) {
        try {
            return Optional.of(format.decode().apply(bytes));
        } catch (MalformedException expected) {
            return Optional.empty();
        }
    }
}
