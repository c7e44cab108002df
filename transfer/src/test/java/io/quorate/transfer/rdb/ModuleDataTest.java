package io.quorate.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.redis.json.Dialect;
import io.quorate.redis.rdb.RdbOutput;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.key.Item;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a snapshot says about the modules of its server. */
class ModuleDataTest {
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

    /** Takes pairs of a field's number and its value. */
    private static Bytes message(Object... fields) {
        BytePacker packer = new BytePacker(64);
        for (int at = 0; at < fields.length; at += 2) {
            long tag = (long) (int) fields[at] << 3;
            switch (fields[at + 1]) {
                case Integer number -> packer.varint(tag).varint(number);
                case Bytes nested -> packer.varint(tag | 2).string(nested);
                default -> packer.varint(tag | 2).string(Bytes.utf8(fields[at + 1].toString()));
            }
        }
        return packer.toBytes();
    }

    /** Returns the commands and warnings of a module's items, after checking that the next key is read. */
    private static List<String> read(String module, Object... items) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        RdbOutput out = new RdbOutput(bytes -> file.writeBytes(bytes.toArray()));
        long id = module.chars().mapToLong(ALPHABET::indexOf).reduce(0, (all, next) -> all << 6 | next) << 10 | 1;
        out.raw(Bytes.utf8("REDIS0011")).unsignedByte(Opcode.MODULE_AUX).number(id);
        for (Object item : items) {
            if (item instanceof Bytes string) {
                out.number(5).string(string);
            } else {
                out.number(2).number((int) item);
            }
        }
        out.number(0).unsignedByte(0).string(Bytes.utf8("key")).string(Bytes.utf8("value"));
        out.unsignedByte(Opcode.EOF).littleEndian(0, Long.BYTES);
        RdbReader reader = new RdbReader(new ByteArrayInputStream(file.toByteArray()));
        List<String> lines = new ArrayList<>();
        Item next = reader.next().orElseThrow();
        for (; next instanceof Item.Indexes indexes; next = reader.next().orElseThrow()) {
            for (var create : indexes.catalog().commands()) {
                lines.add(indexes.database() + ": "
                        + create.argv().stream().map(Bytes::toString).collect(Collectors.joining(" ")));
                IndexCopier.obstacle(create).ifPresent(lines::add);
            }
            lines.addAll(indexes.warnings());
        }
        assertThat(next).isInstanceOf(Item.Key.class);
        return lines;
    }

    @Test
    void theIndexesOfValkeySearchBecomeTheirCommands() throws IOException {
        Bytes graph = message(1, message(1, 4, 3, 3, 4, 1, 6, message(1, 8, 2, 100, 3, 10)));
        Bytes vectors = message(1, "v", 2, "doc:", 3, 1, 6, message(1, "e", 2, "embedding", 3, graph));
        Bytes tag = message(1, "t", 2, "$.t", 3, message(3, message(1, ";", 2, 1)));
        Bytes number = message(1, "n", 2, "$.n", 3, message(2, Bytes.EMPTY));
        Bytes text = message(1, "s", 2, "$.s", 3, message(4, message(2, 1)));
        Bytes documents = message(1, "j", 3, 2, 4, 1, 6, tag, 6, number, 6, text, 8, 3, 11, "the");
        Bytes first = message(1, 1, 2, 1, 3, vectors);
        Bytes content = message(1, 1);
        assertThat(read("Vk-Search", 2, 0x10000, 2, first, content, content, Bytes.EMPTY, message(1, 1, 3, documents)))
                .containsExactly(
                        "0: FT.CREATE v ON HASH PREFIX 1 doc: SCHEMA embedding AS e VECTOR HNSW 10 TYPE FLOAT32 DIM 4"
                                + " DISTANCE_METRIC COSINE M 8 EF_CONSTRUCTION 100",
                        "3: FT.CREATE j ON JSON LANGUAGE english STOPWORDS 1 the SCHEMA $.t AS t TAG SEPARATOR ;"
                                + " CASESENSITIVE $.n AS n NUMERIC $.s AS s TEXT NOSTEM");
    }

    @Test
    void theDataOfAnotherModuleIsNamedUnlessItHasNone() throws IOException {
        assertThat(read("scdtype00", 1, 0)).isEmpty();
        assertThat(read("scdtype00", 1, 1, Bytes.utf8("words")))
                .singleElement()
                .asString()
                .contains("spelling dictionaries");
    }

    @ParameterizedTest
    @CsvSource({"redis-6.2, EARLY_REDISJSON", "redis-7.4, REDISJSON_2", "redis-8.6, REDIS_8", "valkey-9.1, VALKEY"})
    void aSnapshotNamesItsJsonModule(String release, Dialect dialect) throws IOException {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(release + ".rdb"))) {
            RdbReader reader = new RdbReader(in);
            reader.next();
            assertThat(reader.jsonDialect()).isEqualTo(dialect);
        }
    }
}
