package io.quorate.storage.store.json;

import static io.quorate.storage.store.StoreSamples.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.storage.store.json.RecordDirectory.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Export and import directories: file names, and files written by other programs. */
@SuppressWarnings("NullAway.Init")
class RecordDirectoryTest {
    @TempDir
    Path root;

    private RecordDirectory directory;

    @BeforeEach
    void open() {
        directory = new RecordDirectory(root);
    }

    private static KeyedRecord text(Bytes key, String value) {
        return new KeyedRecord(key, Record.of(Value.json(value), Revision.NONE, 0, Record.NEVER));
    }

    private Content written(String name, String content) throws IOException {
        Files.writeString(root.resolve(name), content);
        return directory.read(name, _ -> false);
    }

    @ParameterizedTest
    @CsvSource({
        "plain-_~.1, plain-_~.1",
        "a b/c+d%, a%20b%2Fc%2Bd%25",
        "é, %C3%A9",
        ".hidden, .sha256-",
        "pid, .sha256-",
        "process.json, .sha256-"
    })
    void theFileNameIsDerivedFromTheKey(String key, String name) throws IOException {
        directory.write(List.of(text(key(key), "v")));

        String found = directory.names().getFirst();
        if (name.startsWith(".sha256-")) {
            assertThat(found).matches("\\.sha256-[0-9a-f]{64}");
            assertThat(Files.readString(root.resolve(found)))
                    .isEqualTo("{\"value\": \"v\", \"key\": \"" + key + "\"}\n");
        } else {
            assertThat(found).isEqualTo(name);
            assertThat(Files.readString(root.resolve(found))).isEqualTo("{\"value\": \"v\"}\n");
        }
        assertThat(directory.read(found, _ -> false)).isEqualTo(new Content.Found(text(key(key), "v")));
    }

    @Test
    void namesLongerThan200BytesAreHashed() throws IOException {
        directory.write(List.of(text(key("k".repeat(200)), "v"), text(key("k".repeat(201)), "v")));
        directory.write(List.of(text(key("/".repeat(66)), "v"), text(key("/".repeat(67)), "v")));

        assertThat(directory.names())
                .hasSize(4)
                .contains("k".repeat(200), "%2F".repeat(66))
                .filteredOn(name -> name.startsWith(".sha256-"))
                .hasSize(2);
        for (String name : directory.names()) {
            assertThat(directory.read(name, _ -> false)).isInstanceOf(Content.Found.class);
        }
    }

    @Test
    void allRecordFieldsRoundTrip() throws IOException {
        List<KeyedRecord> records = new ArrayList<>();
        Value image = Value.raw(Bytes.wrap(new byte[] {-1, 0}), "image/png");
        for (int i = 0; i < 600; i++) {
            records.add(new KeyedRecord(
                    Bytes.wrap(new byte[] {-1, (byte) (i >> 8), (byte) i}),
                    Record.of(image, new Revision(3, i + 1), 0, 1_700_000_000_123L)));
        }
        directory.write(records);

        List<KeyedRecord> found = new ArrayList<>();
        for (String name : directory.names()) {
            found.add(((Content.Found) directory.read(name, _ -> false)).record());
        }
        assertThat(found).containsExactlyInAnyOrderElementsOf(records);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a%2fb | a/b",
                "%61 | a",
                "a+b | a b",
                "a%2Bb | a+b",
                "caf%C3%A9 | café",
                "user:7@x | user:7@x",
                ".hidden | .hidden",
                "pid | pid",
                "k.tmp | k.tmp"
            })
    void namesEncodedByOtherProgramsAreDecoded(String name, String key) throws IOException {
        assertThat(written(name, "{\"value\": \"v\"}")).isEqualTo(new Content.Found(text(key(key), "v")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"value\": \"h\\u00e9llo \\ud83d\\ude00\"} | héllo 😀",
                "{\"value\": 42} | 42",
                "{\"value\": 1.50} | 1.50",
                "{\"value\": {\"a\": [1, null]}} | {\"a\": [1, null]}",
                "{\"value\": 5e-09} | 5e-09",
                "{\"value\": null} | null",
                "{\"value\": \"\", \"key\": \"k\"} | ``"
            })
    void aForeignValueIsImportedAsText(String content, String value) throws IOException {
        assertThat(written("k", content)).isEqualTo(new Content.Found(text(key("k"), value)));
    }

    @Test
    void auxiliaryFilesAreNotKeys() throws IOException {
        Files.createDirectory(root.resolve(".quorate"));

        assertThat(written("pid", "4711\n")).isEqualTo(new Content.NoKey());
        assertThat(written("process.json", "{\"pid\":1}")).isEqualTo(new Content.NoKey());
        assertThat(written(".DS_Store", "\0\0")).isEqualTo(new Content.NoKey());
        assertThat(directory.names()).containsExactly(".DS_Store", "pid", "process.json");
    }

    @Test
    void malformedFilesAreReportedWithAReason() throws IOException {
        Files.createDirectory(root.resolve("inner"));
        String hashed = ".sha256-" + "0".repeat(64);

        assertThat(why(directory.read("inner", _ -> false))).contains("not a regular file");
        assertThat(why(written("a", ""))).contains("the input is empty");
        assertThat(why(written("a", "{}"))).contains("neither value nor valueBase64");
        assertThat(why(written("a", "{\"value\": \"v\", \"lease\": 30}")))
                .contains("unknown member 'lease'", "expires");
        assertThat(why(written("a", "{\"value\": \"v\", \"key\": \"b\"}"))).contains("key a", "key b");
        assertThat(why(written("a", "{\"value\": NaN}"))).contains("NaN").doesNotContain("Feature");
        assertThat(why(written("a", "{\"value\": "))).contains("invalid JSON record");
        assertThat(why(written("a", "{\"value\": \"\\ud83d\"}"))).contains("surrogate");
        assertThat(why(written("a", "{\"valueBase64\": \"!\"}"))).contains("invalid JSON record");
        assertThat(why(written("a%2", "{\"value\": \"v\"}"))).contains("invalid URL encoding: a%2");
        assertThat(why(written("é", "{\"value\": \"v\"}"))).contains("invalid URL encoding");
        assertThat(why(written(hashed, "{\"value\": \"v\", \"key\": \"k\"}"))).contains("another key");
        assertThat(why(written(hashed, "{\"value\": \"v\"}"))).contains("another key");
    }

    private static String why(Content content) {
        return ((Content.Malformed) content).why();
    }
}
