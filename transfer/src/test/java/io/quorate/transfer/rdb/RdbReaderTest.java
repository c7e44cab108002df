package io.quorate.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the files that {@code generate.sh} has made with real servers. */
class RdbReaderTest {
    private static final int ROUNDS = Integer.getInteger("quorate.fuzz.rounds", 2_000);
    private static final List<String> SERVERS =
            List.of("redis-6.2", "redis-7.0", "redis-7.2", "redis-7.4", "redis-8.6", "redis-8.8", "valkey-9.1");

    private static byte[] file(String server) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/io/quorate/transfer/rdb", server + ".rdb"));
    }

    /** Returns each key as text, in which T is a time from the server's clock. */
    private static Map<String, String> read(byte[] file) throws IOException {
        Map<String, String> keys = new TreeMap<>();
        RdbReader reader = new RdbReader(new ByteArrayInputStream(file));
        for (Optional<Item> next = reader.next(); next.isPresent(); next = reader.next()) {
            switch (next.get()) {
                case Item.Indexes _ -> {}
                case Item.Libraries(List<Bytes> sources) -> keys.put("library", text(sources.getFirst()));
                case Item.Rejected(int _, Bytes key, String reason, Item.Cause _) -> keys.put(text(key), reason);
                case Item.Key(int database, WholeKey key) -> {
                    try (key) {
                        keys.put(
                                (database == 0 ? "" : database + "/") + text(key.key()),
                                key.elements()
                                                .map(RdbReaderTest::describe)
                                                .orElse(text(
                                                        key.record().value().bytes()))
                                        + (key.record().expiresMillis() == Record.NEVER
                                                ? ""
                                                : " until " + key.record().expiresMillis()));
                    }
                }
            }
        }
        return keys;
    }

    private static String describe(ElementSpool elements) {
        Stream<String> each = elements.chunk(0).stream()
                .map(element ->
                        element.parts().stream().map(RdbReaderTest::text).collect(Collectors.joining(" ")));
        return (elements.summary().type().matches("list|stream") ? each : each.sorted())
                .collect(Collectors.joining(","))
                .replaceAll("\\b[12]\\d{12}\\b", "T");
    }

    private static String text(Bytes bytes) {
        return bytes.asUtf8().orElseThrow();
    }

    @ParameterizedTest
    @FieldSource("SERVERS")
    void everyServerHasWrittenTheSameValues(String server) throws IOException {
        Predicate<String> since = release -> server.compareTo("redis-" + release) >= 0;
        Map<String, String> expected = new TreeMap<>(Map.of(
                "text",
                "hello until 4000000000001",
                "int8",
                "-7",
                "int16",
                "-300",
                "int32",
                "70000",
                "3/other",
                "database"));
        expected.put("lzf", "ab".repeat(20_000));
        expected.put("list", "0,12,13,-1,-4096,4096,-70000,8388608,-9223372036854775808,,a");
        expected.put("long", String.join(",", "a".repeat(300), "b".repeat(5_000), "c".repeat(16_378), "d"));
        expected.put("intset16", "-1,2");
        expected.put("intset64", "1,5000000000");
        for (String encoding : List.of("", ":table")) {
            expected.put("set" + encoding, "1,a");
            expected.put("zset" + encoding, "a -inf,b 0.1,c 3");
            expected.put("hash" + encoding, "a 1,b x");
            expected.put(
                    "ttls" + encoding, since.test("7.4") ? "a 1 4000000000002,b 2,c 3 4000000000009" : "a 1,b 2,c 3");
        }
        expected.put(
                "stream",
                "1-5 f 1,3-0 g 3 h 4,18446744073709551615-0 f 5,18446744073709551615-0 "
                        + (since.test("7.0") ? "4 2-0,g 2-0 2" : "3 0-0,g 2-0 -1")
                        + ",g c T T,g c 2-0 T 1,g d T T,g d 1-5 1000 7");
        if (since.test("7.0")) {
            expected.put("library", "#!lua name=library\nredis.register_function('one', function() return 1 end)");
        }
        if (server.startsWith("redis-8")) {
            expected.put("vectors", "the module type vectorset is not supported");
            expected.put(
                    "idmp",
                    "T-0 f v,T-0 1 0-0,g T-0 1,g c T T," + (since.test("8.8") ? "g  0 -1,g  T-0 0 1" : "g c T-0 T 1"));
        }
        if (server.equals("redis-8.8")) {
            expected.put("array", "the type array is not supported");
        }
        assertThat(read(file(server))).containsExactlyEntriesOf(expected);
    }

    /** The file has slot sizes, data of a module, an expiry in seconds, an idle time, metadata, an empty list and no checksum. */
    @Test
    void rareRecordsAreSkipped() throws IOException {
        String hex =
                "524544495330303133 f4010100 f7 01 0202 050161 00 fd02000000 f805 f301000000000207 00 00016b0176 01016c00 ff0000000000000000";
        assertThat(read(HexFormat.of().parseHex(hex.replace(" ", "")))).isEqualTo(Map.of("k", "v until 2000"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"00", "01", "05"})
    void theEntriesOfAStreamCountInsteadOfItsStoredLength(String length) throws IOException {
        String node =
                "10 00000000000000010000000000000000 1d 1d0000000a00 0101 0001 0101 816602 0001 0201 0001 0001 817602 0401 ff";
        String hex = "524544495330303039 0f0173 01" + node + length + "0100 00 00016b0176 ff0000000000000000";
        assertThat(read(HexFormat.of().parseHex(hex.replace(" ", ""))))
                .isEqualTo(Map.of("s", "1-0 f v,1-0 1 0-0", "k", "v"));
    }

    @Test
    void everyTruncationExtensionAndChangedByteIsDetected() throws IOException {
        byte[] file = file("valkey-9.1");
        assertThat(isIntact(file)).isTrue();
        assertThat(isIntact(Arrays.copyOf(file, file.length + 1))).isFalse();
        for (int at = 0; at < file.length; at++) {
            byte[] changed = file.clone();
            changed[at] ^= (byte) (1 << (at % Byte.SIZE));
            assertThat(isIntact(Arrays.copyOf(file, at)) || isIntact(changed))
                    .as("byte %d", at)
                    .isFalse();
        }
    }

    /** The checksum is cleared, so that only the parser can reject a file. Half of the changes start a long length. */
    @Test
    void aMutatedFileIsReadOrRejectedInBoundedMemory() throws IOException {
        Random random = new Random(1 + Long.getLong("quorate.seed", 0));
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int accepted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] file = file(SERVERS.get(round % SERVERS.size()));
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                file[random.nextInt(file.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : 0x80 + random.nextInt(2));
            }
            Arrays.fill(file, file.length - Long.BYTES, file.length, (byte) 0);
            long before = thread.getCurrentThreadAllocatedBytes();
            accepted += isIntact(file) ? 1 : 0;
            assertThat(thread.getCurrentThreadAllocatedBytes() - before)
                    .as("round %d", round)
                    .isLessThan(8 << 20);
        }
        assertThat(accepted).isBetween(ROUNDS / 20, ROUNDS * 9 / 10);
    }

    private static boolean isIntact(byte[] file) {
        try {
            RdbReader.verify(new ByteArrayInputStream(file), AppendOnlyFiles.LaterWrites.UNKNOWN);
            return true;
        } catch (IOException rejected) {
            assertThat(rejected).hasMessageContaining("RDB file");
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS0017, true", "REDIS0018, false", "REDIS0080, false", "VALKEY082, true", "VALKEY083, false"})
    void onlyAKnownVersionIsRead(String signature, boolean isKnown) throws IOException {
        assertThat(isIntact((signature + "\u00ff" + "\0".repeat(8)).getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo(isKnown);
    }

    @ParameterizedTest
    @CsvSource({"VALKEY_9, VALKEY080", "REDIS_7_4, REDIS0012"})
    void aFileThatIsContinuedAfterEveryKeyHasTheSameValues(RdbFormat newest, String signature, @TempDir Path directory)
            throws IOException {
        Path copy = Files.createFile(directory.resolve("copy"));
        RdbReader reader = new RdbReader(new ByteArrayInputStream(file("redis-7.4")));
        for (boolean more = true; more; ) {
            try (FileChannel file = FileChannel.open(copy, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                RdbWriter writer = new RdbWriter(file, newest);
                Item next = reader.next().orElse(null);
                if (next != null) {
                    writer.write(next);
                } else {
                    writer.finish();
                    more = false;
                }
                writer.flush();
            }
        }
        assertThat(Files.readAllBytes(copy)).startsWith(Bytes.utf8(signature).toArray());
        assertThat(read(Files.readAllBytes(copy))).isEqualTo(read(file("redis-7.4")));
    }
}
