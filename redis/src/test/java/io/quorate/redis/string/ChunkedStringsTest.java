package io.quorate.redis.string;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.redis.PartitionFixture;
import io.quorate.redis.transfer.TransferCommands;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("background")
class ChunkedStringsTest {

    private static final int MIB = 1 << 20;
    private static final int THRESHOLD = 16 << 10;

    private final PartitionFixture partition = new PartitionFixture();

    private void chunkAbove(int bytes) {
        partition.environment = new RedisEnvironment() {
            @Override
            public int chunkStringsAboveBytes() {
                return bytes;
            }
        };
    }

    private static Bytes storedKey(String name) {
        return new Database(1).stored(Bytes.utf8(name));
    }

    private Value stored(String key) {
        return partition.unexpired(storedKey(key)).orElseThrow().value();
    }

    private void assertNumber(long expected, Object... command) {
        assertThat(partition.call(command)).as("%s", command[0]).isEqualTo(new Reply.Int(expected));
    }

    private void assertBytes(byte[] expected, Object... command) {
        assertThat(partition.call(command).equals(new Reply.Bulk(Bytes.wrap(expected))))
                .as("%s", command[0])
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void behavesLikeAnArrayOnBothSidesOfTheThreshold(int seed) {
        Random random = new Random(seed);
        byte[] model = {};
        for (int step = 0; step < 120; step++) {
            int offset = Math.max(0, random.nextInt(model.length / 4_096 + 30) * 4_096 + random.nextInt(-9, 9));
            Bytes part = random.nextBoolean()
                    ? PartitionFixture.bytes(random, 1 + random.nextInt(20_000))
                    : Bytes.wrap(new byte[9_000]);
            switch (step % 40 == 0 ? -1 : random.nextInt(3)) {
                case 0 -> {
                    offset = model.length;
                    assertNumber((long) offset + part.length(), "APPEND", "key", part);
                }
                case 1 -> assertNumber(Math.max(model.length, offset + part.length()), "SETRANGE", "key", offset, part);
                case 2 -> {
                    part = PartitionFixture.bytes(random, Long.BYTES);
                    long before = ByteBuffer.wrap(Arrays.copyOf(model, offset + Long.BYTES))
                            .getLong(offset);
                    assertThat(partition.call(
                                    "BITFIELD",
                                    "key",
                                    "SET",
                                    "i64",
                                    8L * offset,
                                    part.asBuffer().getLong()))
                            .isEqualTo(new Reply.Array(List.of(new Reply.Int(before))));
                }
                default -> {
                    model = new byte[0];
                    offset = 0;
                    part = PartitionFixture.bytes(random, step == 40 ? 2 * MIB + 3 : MIB - 30_000);
                    partition.call("SET", "key", part);
                }
            }
            model = Arrays.copyOf(model, Math.max(model.length, offset + part.length()));
            part.copyTo(model, offset);
            int from = random.nextInt(model.length);
            byte[] tail = Arrays.copyOfRange(model, from, model.length);
            assertBytes(model, "GET", "key");
            assertBytes(tail, "GETRANGE", "key", from, -1);
            assertNumber(BitSet.valueOf(tail).cardinality(), "BITCOUNT", "key", from, -1);
            assertThat(partition.pages.isEmpty()).isEqualTo(model.length <= MIB);
            partition.assertConsistent();
        }
    }

    @Test
    void theLargestBitmapIsSparseAndChangesWithinAShortBudget() {
        long last = (1L << 32) - 1;
        assertNumber(0, "SETBIT", "key", last, 1);
        assertThat(partition.wasLong)
                .as("only a long request creates the format")
                .isTrue();
        for (long bit = 4_000_037; bit < last; bit += 4_000_037) {
            assertNumber(0, "SETBIT", "key", bit, 1);
            assertThat(partition.wasLong).isFalse();
            assertThat(partition.loggedBytes).isLessThan(10_000);
        }
        assertNumber(4_000_037, "BITPOS", "key", 1);
        assertThat(partition.wasLong).isFalse();
        partition.memoryBytes = 16L * MIB;
        assertNumber(last / 4_000_037 + 1, "BITCOUNT", "key");
        assertThat(partition.wasLong).as("only the stored chunks are read").isFalse();
        assertThat(partition.call("GET", "key").toString()).contains("OOM");
        assertThat(partition.call("APPEND", "key", "x")).isEqualTo(Errors.failure(Errors.TOO_LONG));
    }

    @Test
    void isAStringToEveryOtherCommand() {
        byte[] bytes = PartitionFixture.bytes(new Random(1), 2 * MIB + 5).toArray();
        partition.call("SET", "key", Bytes.wrap(bytes), "EX", 7);
        partition.call("COPY", "key", "copy");
        assertNumber(bytes.length, "BITOP", "NOT", "not", "key");
        assertNumber(bytes.length, "BITOP", "OR", "ones", "key", "not");
        assertNumber(8L * bytes.length, "BITPOS", "ones", 0);
        partition.call("SET", "short", "a");
        partition.call("BITOP", "AND", "and", "ones", "short");
        assertNumber(3, "BITCOUNT", "and");
        assertNumber(bytes.length + 1L, "APPEND", "key", "x");
        assertNumber(7, "TTL", "key");
        assertThat(partition.call("TYPE", "key")).isEqualTo(new Reply.Simple("string"));
        assertThat(partition.call("OBJECT", "ENCODING", "and")).isEqualTo(Reply.bulk("raw"));
        assertThat(partition.call("MEMORY", "USAGE", "key"))
                .isInstanceOfSatisfying(
                        Reply.Int.class, usage -> assertThat(usage.number()).isBetween(2L * MIB, 3L * MIB));
        assertThat(partition.call("INCR", "key"))
                .isEqualTo(Errors.notAnInteger().reply());
        assertThat(partition.call("INCRBYFLOAT", "key", 1)).isEqualTo(Errors.failure(Errors.NOT_A_FLOAT));
        assertThat(partition.call("LLEN", "key")).isEqualTo(Errors.wrongType().reply());
        assertThat(Reply.size(partition.call("MGET", "copy"))).isGreaterThan(bytes.length);
        assertBytes(bytes, "GETDEL", "copy");
        partition.assertConsistent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETBIT key 8 1", "SETRANGE key 5000 x", "APPEND key x", "BITFIELD key INCRBY u8 9 1"})
    void aChangeOfAPartChunksAStringAboveTheThreshold(String line) {
        List<String> change = List.of(line.split(" "));
        Bytes value = Bytes.utf8("a".repeat(958_000));
        partition.call("SET", "key", value);
        partition.call(change);
        assertThat(partition.pages).as("by default").isEmpty();

        Reply expected = partition.call("DUMP", "key");

        chunkAbove(THRESHOLD);
        partition.call("SET", "key", value, "EX", 7);
        partition.call("BITOP", "NOT", "not", "key");
        partition.call("BITFIELD", "key", "GET", "u8", 0);
        assertThat(partition.pages).as("after whole values and reads").isEmpty();
        partition.call(change);
        assertThat(partition.wasLong).isFalse();
        assertThat(Keyspace.isCollection(stored("key"))).isTrue();
        assertThat(partition.call("DUMP", "key").equals(expected)).isTrue();
        assertNumber(7, "TTL", "key");

        assertNumber(0, "SETBIT", "key", 800_000, 1);
        assertThat(partition.loggedBytes).isLessThan(5_000);
        assertNumber(2L * MIB + 1, "SETRANGE", "key", 2 * MIB, "x");
        partition.assertConsistent();
    }

    @Test
    void aStringAtTheThresholdStaysOneRecord() {
        chunkAbove(THRESHOLD);
        partition.call("SETRANGE", "key", THRESHOLD - 1, "x");
        assertThat(Keyspace.isCollection(stored("key"))).isFalse();
        partition.call("APPEND", "key", "x");
        assertThat(Keyspace.isCollection(stored("key"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 100})
    void theCopyOfASmallChunkedStringIsOneRecord(int elementsPerPart) {
        chunkAbove(THRESHOLD);
        partition.call("APPEND", "key", PartitionFixture.bytes(new Random(1), 30_000));
        partition.call("SETRANGE", "key", 50_000, Bytes.wrap(new byte[1]));
        Bytes copy = storedKey("copy");
        Bytes source = Bytes.EMPTY;
        long cursor = 0;
        do {
            var page = TransferCommands.page(
                    partition.run(TransferCommands.read(storedKey("key"), cursor, elementsPerPart)));
            cursor = page.next();
            Bytes target = cursor == 0 ? copy : storedKey("staging" + cursor);
            assertThat(partition.run(TransferCommands.write(
                            copy, source, target, Optional.empty(), Lifetime.FOREVER, page.elements())))
                    .isEqualTo(Reply.OK);
            source = target;
        } while (cursor != 0);

        assertBytes(stored("copy").bytes().toArray(), "GET", "key");
        assertThat(stored("copy").contentType()).isEqualTo(Value.OCTET_STREAM);
        assertNumber(2, "DEL", "key", "copy", "staging3", "staging6");
        assertThat(partition.pages).isEmpty();
    }

    /** Runs of zeros and ones begin and end near the boundaries of chunks, and so do the ranges. */
    @ParameterizedTest
    @ValueSource(ints = {THRESHOLD, MIB})
    void bitsAreCountedFoundAndCombinedAsInAnArray(int threshold) {
        chunkAbove(threshold);
        Random random = new Random(Long.getLong("quorate.seed", 0));
        IntSupplier offsets = () -> Math.clamp(random.nextInt(9) * 4_096 + random.nextInt(-9, 9), 0, 32_767);
        byte[] model = new byte[32_768];
        partition.call("SET", "key", Bytes.copyOf(model));
        for (int step = 0; step < 150; step++) {
            int from = offsets.getAsInt();
            int to = Math.min(model.length, from + 1 + random.nextInt(random.nextBoolean() ? 12 : 13_000));
            Arrays.fill(model, from, to, (byte) (step % 5 == 0 ? random.nextInt() : -random.nextInt(2)));
            partition.call("SETRANGE", "key", from, Bytes.copyOf(model, from, to - from));
            int first = 8 * offsets.getAsInt() + random.nextInt(8);
            int last = 8 * offsets.getAsInt() + random.nextInt(8);
            IntPredicate isSet = bit -> (model[bit / 8] << bit % 8 & 0x80) != 0;
            Supplier<IntStream> range = () -> IntStream.rangeClosed(first, last);

            assertNumber(range.get().filter(isSet).count(), "BITCOUNT", "key", first, last, "BIT");
            assertNumber(range.get().filter(isSet).findFirst().orElse(-1), "BITPOS", "key", 1, first, last, "BIT");
            assertNumber(range.get().dropWhile(isSet).findFirst().orElse(-1), "BITPOS", "key", 0, first, last, "BIT");
            partition.call("BITOP", "XOR", "same", "key", "key", "key");
            assertBytes(model, "GET", "same");
        }
    }

    @Test
    void aCombinationOfSparseStringsIsSparse() {
        long last = 8L * 5 * MIB;
        partition.call("SETBIT", "key", last, 1);
        partition.call("SETBIT", "other", 8L * 2 * MIB + 40_000, 1);

        assertNumber(5L * MIB + 1, "BITOP", "OR", "both", "key", "other");
        assertThat(partition.loggedBytes).isLessThan(5_000);
        assertNumber(8L * 2 * MIB + 40_000, "BITPOS", "both", 1);
        partition.call("BITOP", "DIFF", "first", "both", "other");
        assertNumber(last, "BITPOS", "first", 1);
        partition.call("BITOP", "NOT", "not", "both");
        assertNumber(last + 6, "BITCOUNT", "not");
    }

    @Test
    void honorsALowerLimit() {
        partition.maxValueBytes = 2 * MIB;
        assertNumber(2L * MIB, "SETRANGE", "key", 2 * MIB - 1, "x");
        assertThat(partition.call("APPEND", "key", "x")).isEqualTo(Errors.failure(Errors.TOO_LONG));
        assertThat(partition.call("PUBLISH", "channel", Bytes.wrap(new byte[2 * MIB + 1])))
                .isInstanceOf(Reply.ErrorReply.class);
    }

    @Test
    void hasTheGoldenFormat() {
        partition.call("SETRANGE", "key", MIB + 1, "x");
        Value stored = partition.keys.lastEntry().getValue().value();
        assertThat(stored.contentType()).isEqualTo("\0string");
        assertThat(HexFormat.of().formatHex(stored.bytes().toArray()))
                .isEqualTo("01000082804000" + "1c828040186170706c69636174696f6e2f6f637465742d73747265616d"
                        + "090004001000000200780100");
    }
}
