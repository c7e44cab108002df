package io.quorate.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.redis.rdb.RdbOutput;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.key.Item;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SearchModuleTest {
    /** The items of an index in RediSearch 2.10. A word with a slash is a string without a final zero. */
    private static final String BOOKS = "books 91 3 title 1 $.title 1 35 0 0 2.5 tags 1 $.tags 8 512 0 3 /;"
            + " v 1 $.v 16 0 0 32 2 1 1024 1 4 2 0 1000 8 100 10 JSON 2 a: b: 0 0 1 $.rank 0 0.5 9 1 /der 0 1 current";

    /** Returns the commands and the warnings in a file with these items, after checking that the next key is read. */
    private static List<String> read(int version, String items) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        RdbOutput out = new RdbOutput(bytes -> file.writeBytes(bytes.toArray()));
        out.raw(Bytes.utf8("REDIS0012")).unsignedByte(Opcode.MODULE_AUX).number(SearchModule.ID | version);
        for (String item : ("1 " + items).split(" ", -1)) {
            if (item.matches("\\d+")) {
                out.number(2).number(Long.parseLong(item));
            } else if (item.matches("\\d\\.\\d")) {
                out.number(4).littleEndian(Double.doubleToLongBits(Double.parseDouble(item)), Long.BYTES);
            } else {
                out.number(5).string(Bytes.utf8(item.startsWith("/") ? item.substring(1) : item + "\0"));
            }
        }
        out.number(0).unsignedByte(0).string(Bytes.utf8("key")).string(Bytes.utf8("value"));
        out.unsignedByte(Opcode.EOF).littleEndian(0, Long.BYTES);
        RdbReader reader = new RdbReader(new ByteArrayInputStream(file.toByteArray()));
        List<String> lines = new ArrayList<>();
        Item next = reader.next().orElseThrow();
        if (next instanceof Item.Indexes indexes) {
            indexes.catalog()
                    .commands()
                    .forEach(command -> lines.add(
                            command.argv().stream().map(Bytes::toString).collect(Collectors.joining(" "))));
            indexes.catalog()
                    .definitions()
                    .values()
                    .forEach(create -> IndexCopier.obstacle(create).ifPresent(lines::add));
            lines.addAll(indexes.warnings());
            next = reader.next().orElseThrow();
        }
        assertThat(next).isInstanceOf(Item.Key.class);
        return lines;
    }

    @Test
    void anIndexBecomesItsCommandsInEachEncoding() throws IOException {
        List<String> commands = List.of(
                "FT.CREATE books ON JSON PREFIX 2 a: b: SCORE_FIELD $.rank SCORE 0.5 LANGUAGE german STOPWORDS 1 der SCHEMA"
                        + " $.title AS title TEXT WEIGHT 2.5 NOSTEM SORTABLE UNF $.tags AS tags TAG SEPARATOR ; CASESENSITIVE INDEXMISSING"
                        + " $.v AS v VECTOR HNSW 10 TYPE FLOAT64 DIM 4 DISTANCE_METRIC COSINE EF_CONSTRUCTION 100 M 8",
                "FT.ALIASADD current books");
        assertThat(read(23, "1 " + BOOKS)).isEqualTo(commands);
        assertThat(read(
                        27,
                        "1 " + BOOKS.replace("1000 8 100 10", "8 100 10 0.1 1").replace("0.5 9", "0.5 9 0")))
                .isEqualTo(commands);
        assertThat(read(23, "0")).isEmpty();
    }

    @Test
    void whatCannotBeCopiedIsNamed() throws IOException {
        String withSynonyms = "old 339 1 t 0 1 8 0 0 1.0 HASH 1 a: 0 0 0 0 1.0 0 1 word 1 group 0 0";
        assertThat(String.join("\n", read(23, "2 " + withSynonyms + " " + BOOKS)))
                .contains(
                        "PHONETIC is not supported", "synonyms of the search index 'old'", "FT.ALIASADD current books");
        assertThat(read(28, "2 " + BOOKS))
                .singleElement()
                .asString()
                .contains("2 of the search indexes", "'books'", "version 28");
    }

    @Test
    void anUnexpectedItemNeverStopsTheFile() throws IOException {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        List<String> odd = List.of("0", "1", "9000000000000000000", "x", "/", "1.0");
        int warned = 0;
        for (int round = 0; round < 500; round++) {
            String items = Stream.of(BOOKS.split(" "))
                    .map(item -> random.nextInt(30) == 0 ? odd.get(random.nextInt(odd.size())) : item)
                    .collect(Collectors.joining(" "));
            warned += read(23, "1 " + items).getLast().startsWith("Warning") ? 1 : 0;
        }
        assertThat(warned).isPositive();
    }
}
