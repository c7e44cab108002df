package io.quorate.transfer.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.redis.Resp;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parsing JSON Lines. */
class LineSourceTest {
    private record Entry(String location, Item result) {}

    private static List<Entry> reads(byte[] content) throws Exception {
        List<Entry> reads = new ArrayList<>();
        new LineSource(new ByteArrayInputStream(content), _ -> false).copyTo(new KeyTarget() {
            @Override
            public void write(Item item) {
                write("", item);
            }

            @Override
            public void write(String location, Item item) {
                reads.add(new Entry(location, item));
            }
        });
        return reads;
    }

    private static List<Entry> reads(String content) throws Exception {
        return reads(content.getBytes(StandardCharsets.UTF_8));
    }

    private static Item only(String line) throws Exception {
        List<Entry> reads = reads(line);
        assertThat(reads).hasSize(1);
        return reads.getFirst().result();
    }

    private static Item found(Bytes key, Value value, long expiresMillis) {
        return new Item.Key(
                Item.UNNUMBERED, WholeKey.of(new KeyedRecord(key, Record.of(value, Revision.NONE, 0, expiresMillis))));
    }

    private static Item found(String key, String value) {
        return found(Bytes.utf8(key), Value.json(value), Record.NEVER);
    }

    @Test
    void theFinalNewlineIsOptional() throws Exception {
        assertThat(reads("\uFEFF{\"key\":\"a\",\"value\":\"1\"}\r\n\n  \n{\"key\":\"é\",\"value\":\"2\"}"))
                .containsExactly(new Entry("line 1", found("a", "1")), new Entry("line 4", found("é", "2")));

        assertThat(reads("")).isEmpty();
    }

    @Test
    void linesMayBeLongerThanAChunk() throws Exception {
        StringBuilder content = new StringBuilder();
        for (int i = 0; i < 200; i++) {
            content.append("{\"key\":\"k%d\",\"value\":\"%s\"}\n".formatted(i, "é".repeat(i * 10)));
        }
        content.append("{\"key\":\"long\",\"value\":\"%s\"}\n".formatted("é".repeat(100_000)));
        byte[] bytes = content.toString().getBytes(StandardCharsets.UTF_8);

        List<Entry> all = reads(bytes);
        assertThat(all).hasSize(201).allMatch(read -> read.result() instanceof Item.Key);
    }

    @Test
    void everyKeyAndValueEncodingIsParsed() throws Exception {
        Bytes binary = Bytes.wrap(new byte[] {-1, 0});
        assertThat(only("{\"keyBase64\":\"/wA=\",\"valueBase64\":\"/wA=\"}"))
                .isEqualTo(found(binary, Value.raw(binary, Value.OCTET_STREAM), Record.NEVER));
        assertThat(only("{\"key\":\"k\",\"value\":\"\",\"contentType\":\"text/x\",\"expiresMillis\":5}"))
                .isEqualTo(found(Bytes.utf8("k"), Value.raw(Bytes.EMPTY, "text/x"), 5));
        assertThat(only("{\"key\":\"k\",\"value\":42}")).isEqualTo(found("k", "42"));
        assertThat(only("{\"key\":\"k\",\"value\":{\"a\":1.50}}")).isEqualTo(found("k", "{\"a\":1.50}"));
        assertThat(only("{\"key\":\"k\",\"value\":\"v\",\"revision\":\"7-41\"}"))
                .isEqualTo(new Item.Key(
                        Item.UNNUMBERED,
                        WholeKey.of(new KeyedRecord(
                                Bytes.utf8("k"), Record.of(Value.json("v"), new Revision(7, 41), 0, Record.NEVER)))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"key\":\"k\",\"value\":\"v\"           | not a JSON object",
                "{\"key\":\"k\",\"value\":\"v\"} {}       | not a JSON object",
                "{\"key\":\"k\",\"value\":1,\"value\":2}  | not a JSON object",
                "[]                                       | not a JSON object",
                "{\"key\":\"k\"}                          | exactly one of value and valueBase64",
                "{\"value\":\"v\"}                        | exactly one of key and keyBase64",
                "{\"key\":\"k\",\"keyBase64\":\"aw==\",\"value\":1} | exactly one of key and keyBase64",
                "{\"key\":1,\"value\":1}                  | key must be a string",
                "{\"db\":256,\"key\":\"\",\"value\":1}    | db must be",
                "{\"db\":\"1\",\"key\":\"\",\"value\":1}  | db must be",
                "{\"indexesBase64\":\"\"}                 | requires db",
                "{\"keyBase64\":1234,\"value\":1}         | keyBase64 must be a Base64 string",
                "{\"key\":\"k\",\"valueBase64\":\"!\"}    | valueBase64 is not valid Base64",
                "{\"key\":\"k\",\"value\":\"\\ud83d\"}    | surrogate",
                "{\"key\":\"k\",\"value\":1,\"ttl\":\"5s\"} | unknown member 'ttl'",
                "{\"key\":\"k\",\"value\":1,\"contentType\":\"a\\n\"} | contentType must be",
                "{\"key\":\"k\",\"value\":1,\"contentType\":5} | contentType must be",
                "{\"key\":\"k\",\"value\":1,\"revision\":\"x\"} | revision must be",
                "{\"key\":\"k\",\"value\":1,\"expiresMillis\":\"1\"} | expiresMillis must be",
                "{\"key\":\"k\",\"value\":1,\"expiresMillis\":-1} | expiresMillis must be",
            })
    void anInvalidRecordStatesTheReason(String line, String why) throws Exception {
        assertThat(only(line)).isInstanceOfSatisfying(Item.Rejected.class, item -> {
            assertThat(item.cause()).isEqualTo(Item.Cause.MALFORMED);
            assertThat(item.reason()).contains(why);
        });
    }

    @Test
    void definitionsSurviveTheirLines() throws Exception {
        IndexCatalog catalog = IndexCatalog.empty();
        catalog.add(Resp.arguments("FT.CREATE", "i", "SCHEMA", "t", "TAG"));

        for (Item item :
                List.of(new Item.Indexes(3, catalog, List.of()), new Item.Libraries(List.of(Bytes.utf8("a"))))) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            RecordLine.write(item, line);
            assertThat(line.toString(StandardCharsets.UTF_8))
                    .matches("\\{\"(db\":3,\"indexes|functions)Base64\":\"[^\"]+\"}\n");
            assertThat(reads(line.toByteArray())).containsExactly(new Entry("line 1", item));
        }
    }

    @Test
    void invalidUtf8IsMalformed() throws Exception {
        byte[] line = "{\"key\":\"k\",\"value\":\"?\"}".getBytes(StandardCharsets.UTF_8);
        line[20] = (byte) 0xFF;
        assertThat(reads(line).getFirst().result()).isEqualTo(Item.malformed("invalid UTF-8"));
    }
}
