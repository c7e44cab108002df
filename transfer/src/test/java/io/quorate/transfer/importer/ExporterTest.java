package io.quorate.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.export.DirectoryTarget;
import io.quorate.transfer.export.ExportTarget;
import io.quorate.transfer.export.Exporter;
import io.quorate.transfer.export.JsonLinesTarget;
import io.quorate.transfer.export.StreamTarget;
import io.quorate.transfer.key.Warnings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of an export, and resuming it after an interruption at any point. */
@SuppressWarnings("NullAway.Init")
class ExporterTest {

    private static final String LINES = """
            {"db":16,"key":"a","value":"text","revision":"7-41"}
            {"db":16,"key":"b\\n\\"é","value":"{}","contentType":"application/json","revision":"7-41"}
            {"db":16,"key":"c","value":"","revision":"7-41","expiresMillis":1700000060000}
            {"db":16,"key":"user:1","valueBase64":"/wA=","contentType":"image/png","revision":"7-41"}
            {"db":16,"keyBase64":"/wA=","value":"v","revision":"7-41"}
            """;

    @TempDir
    Path root;

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final List<String> notes = new ArrayList<>();
    private Path file;
    private Path directory;

    @BeforeEach
    void fill() {
        file = root.resolve("all.ndjson");
        directory = root.resolve("all");
        cluster.put(Bytes.utf8("a"), "{\"value\":\"text\"}");
        cluster.put(Bytes.utf8("b\n\"é"), "{\"value\":\"{}\",\"contentType\":\"application/json\"}");
        cluster.put(Bytes.utf8("c"), "{\"value\":\"\",\"expiresMillis\":1700000060000}");
        cluster.put(Bytes.utf8("user:1"), "{\"valueBase64\":\"/wA=\",\"contentType\":\"image/png\"}");
        cluster.put(Bytes.wrap(new byte[] {-1, 0}), "{\"value\":\"v\"}");
    }

    private long export(ExportTarget target, String prefix, boolean resume) throws IOException, CommandFailedException {
        AtomicLong keys = new AtomicLong();
        try (target) {
            new Exporter(
                            cluster.keys,
                            Cluster.RedisPort.NONE,
                            prefix.isEmpty() ? KeyPrefix.ALL : KeyPrefix.of(Database.SHARDED, Bytes.utf8(prefix)),
                            target,
                            keys::set,
                            new Warnings(notes::add))
                    .run("", resume);
            return keys.get();
        }
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(directory)) {
            for (Path each : all.toList()) {
                files.put(String.valueOf(each.getFileName()), Files.readString(each));
            }
        }
        return files;
    }

    private static Map<String, String> expectedFiles() {
        return new TreeMap<>(Map.of(
                "a",
                "{\"value\": \"text\", \"revision\": \"7-41\"}\n",
                "b%0A%22%C3%A9",
                "{\"value\": \"{}\", \"revision\": \"7-41\", \"contentType\": \"application/json\"}\n",
                "c",
                "{\"value\": \"\", \"revision\": \"7-41\", \"expires\": \"2023-11-14T22:14:20Z\"}\n",
                "user%3A1",
                "{\"valueBase64\": \"/wA=\", \"revision\": \"7-41\", \"contentType\": \"image/png\"}\n",
                "%FF%00",
                "{\"value\": \"v\", \"revision\": \"7-41\"}\n"));
    }

    private String[] names() throws IOException {
        try (Stream<Path> all = Files.list(root)) {
            return all.map(each -> String.valueOf(each.getFileName())).sorted().toArray(String[]::new);
        }
    }

    @Test
    void aFileHasOneObjectPerLine() throws Exception {
        assertThat(export(new JsonLinesTarget(file), "", false)).isEqualTo(5);
        assertThat(file).hasContent(LINES);
        assertThat(names()).containsExactly("all.ndjson");
        assertThat(cluster.pages).isEqualTo(3);
    }

    @Test
    void aDirectoryHasOneFilePerKey() throws Exception {
        Files.createDirectory(directory);

        assertThat(export(new DirectoryTarget(directory, FakeCluster.NUMBERING), "", false))
                .isEqualTo(5);
        assertThat(files()).isEqualTo(expectedFiles());
        assertThat(names()).containsExactly("all");
    }

    @Test
    void onlyKeysWithThePrefixAreWritten() throws Exception {
        assertThat(export(new JsonLinesTarget(file), "user", false)).isEqualTo(1);
        assertThat(export(new JsonLinesTarget(root.resolve("none")), "other", false))
                .isZero();
        assertThat(Files.readString(file))
                .startsWith("{\"db\":16,\"key\":\"user:1\"")
                .hasLineCount(1);
        assertThat(root.resolve("none")).isEmptyFile();
    }

    @Test
    void standardOutputGetsTheSameLines() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        export(new StreamTarget(out), "", false);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(LINES);
        assertThatExceptionOfType(CommandFailedException.class)
                .isThrownBy(() -> export(new StreamTarget(out), "", true));
    }

    @Test
    void aBrokenPipeStopsTheExport() {
        OutputStream closed = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("broken pipe");
            }
        };
        assertThatIOException().isThrownBy(() -> export(new StreamTarget(closed), "", false));
    }

    @Test
    void aFileExportResumesFromAnyPage() throws Exception {
        for (int page = 0; page < 3; page++) {
            cluster.failsAt = page;
            assertThatExceptionOfType(RequestFailedException.class)
                    .isThrownBy(() -> export(new JsonLinesTarget(file), "", false));
            assertThat(names()).containsExactly("all.ndjson.export-progress", "all.ndjson.part");
            // A partial line that was written when the process died.
            Files.writeString(root.resolve("all.ndjson.part"), "{\"key\":\"x", StandardOpenOption.APPEND);

            cluster.failsAt = -1;
            cluster.pages = 0;
            assertThat(export(new JsonLinesTarget(file), "", true)).isEqualTo(5);
            assertThat(cluster.pages).isEqualTo(3 - page);
            assertThat(file).hasContent(LINES);
            assertThat(names()).containsExactly("all.ndjson");
            Files.delete(file);
        }
    }

    @Test
    void aDirectoryExportResumesFromAnyPage() throws Exception {
        for (int page = 0; page < 3; page++) {
            cluster.failsAt = page;
            assertThatExceptionOfType(RequestFailedException.class)
                    .isThrownBy(() -> export(new DirectoryTarget(directory, FakeCluster.NUMBERING), "", false));
            assertThat(names()).containsExactly("all.export-progress", "all.part");

            cluster.failsAt = -1;
            cluster.pages = 0;
            assertThat(export(new DirectoryTarget(directory, FakeCluster.NUMBERING), "", true))
                    .isEqualTo(5);
            assertThat(cluster.pages).isEqualTo(3 - page);
            assertThat(files()).isEqualTo(expectedFiles());
            assertThat(names()).containsExactly("all");
            for (String name : files().keySet()) {
                Files.delete(directory.resolve(name));
            }
            Files.delete(directory);
        }
    }

    @Test
    void anInterruptedExportRestartsWithoutResume() throws Exception {
        cluster.failsAt = 1;
        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new JsonLinesTarget(file), "", false));
        cluster.failsAt = -1;
        cluster.pages = 0;

        assertThat(export(new JsonLinesTarget(file), "", false)).isEqualTo(5);
        assertThat(cluster.pages).isEqualTo(3);
        assertThat(file).hasContent(LINES);
    }

    @Test
    void thePreviousExportRemainsUntilTheNextIsComplete() throws Exception {
        Files.writeString(file, "before");
        cluster.failsAt = 2;

        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new JsonLinesTarget(file), "", false));
        assertThat(file).hasContent("before");
    }

    @Test
    void afterALostSnapshotAFileStartsAgainAndAStreamFails() throws Exception {
        cluster.failure = FakeCluster.problem("position-gone", "not_applied");
        cluster.failureStatus = 410;
        cluster.failsAt = 1;
        cluster.failures = 1;
        assertThat(export(new JsonLinesTarget(file), "", false)).isEqualTo(5);
        assertThat(file).hasContent(LINES);
        assertThat(notes).singleElement().asString().contains("starts again");

        cluster.failsAt = 1;
        cluster.failures = 1;
        cluster.pages = 0;
        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new StreamTarget(new ByteArrayOutputStream()), "", false))
                .withMessageContaining("lost its snapshot");
    }

    private void fillTwoDatabases() {
        List.of("a", "b").forEach(key -> cluster.put(Bytes.utf8(key), "{\"value\":\"old\"}"));
        List.of("a", "b", "c").forEach(key -> cluster.put(FakeCluster.stored(0, key), "{\"value\":\"old\"}"));
    }

    @Test
    void aFolderResumesAfterTheKeysOfASubdirectory() throws Exception {
        cluster.records.clear();
        fillTwoDatabases();
        List.of("~1", "~2").forEach(key -> cluster.put(Bytes.utf8(key), "{\"value\":\"old\"}"));
        cluster.failsAt = 3;
        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new DirectoryTarget(directory, FakeCluster.NUMBERING), "", false));
        cluster.failsAt = -1;
        cluster.pages = 0;

        assertThat(export(new DirectoryTarget(directory, FakeCluster.NUMBERING), "", true))
                .isEqualTo(7);
        assertThat(cluster.pages).isEqualTo(1);
        assertThat(directory.toFile().list()).hasSize(5);
        assertThat(directory.resolve("db=0").toFile().list()).containsOnly("a", "b", "c");
    }

    @Test
    void aResumedFolderLacksTheKeysThatWereDeletedFromItsDatabase() throws Exception {
        Path folder = file.resolveSibling("folder");
        cluster.records.clear();
        fillTwoDatabases();
        cluster.failsAt = 2;
        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new DirectoryTarget(folder, FakeCluster.NUMBERING), "", false));
        cluster.failsAt = -1;
        cluster.records.remove(FakeCluster.stored(0, "a"));

        assertThat(export(new DirectoryTarget(folder, FakeCluster.NUMBERING), "", true))
                .isEqualTo(4);
        assertThat(folder.toFile().list()).containsOnly("a", "b", "db=0");
        assertThat(folder.resolve("db=0").toFile().list()).containsOnly("b", "c");
    }

    @Test
    void aResumedExportReadsItsDatabaseAgain() throws Exception {
        cluster.records.clear();
        fillTwoDatabases();
        cluster.failsAt = 2;
        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new JsonLinesTarget(file), "", false));
        cluster.failsAt = -1;
        cluster.records.values().forEach(record -> record.put("value", "new"));

        assertThat(export(new JsonLinesTarget(file), "", true)).isEqualTo(5);
        assertThat(Files.readAllLines(file)).allMatch(line -> line.startsWith("{\"db\":0,") == line.contains("new"));
    }

    @Test
    void aTransientErrorIsRetried() throws Exception {
        cluster.failsAt = 1;
        cluster.failures = 2;
        cluster.failureStatus = 503;
        cluster.failure = FakeCluster.problem("no-leader", "not_applied");

        assertThat(export(new JsonLinesTarget(file), "", false)).isEqualTo(5);
        assertThat(file).hasContent(LINES);
    }

    @Test
    void aMalformedPageIsNotMistakenForTheEnd() {
        cluster.records.firstEntry().getValue().remove("value");
        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new JsonLinesTarget(file), "", false))
                .withMessageContaining("malformed");
    }

    @Test
    void unrelatedFilesAreNeverOverwritten() throws Exception {
        refused(() -> new JsonLinesTarget(Path.of("/dev/null")), "is not a regular file");
        refused(() -> new JsonLinesTarget(root), "is not a regular file");
        refused(() -> new JsonLinesTarget(Path.of("/")), "is no");
        refused(() -> new DirectoryTarget(root.getRoot(), FakeCluster.NUMBERING), "is");
        Files.writeString(root.resolve("all.ndjson.part"), "mine");
        refused(() -> export(new JsonLinesTarget(file), "", false), "does not belong to an export");
        Files.createDirectory(directory);
        Files.writeString(directory.resolve("mine"), "mine");
        refused(() -> new DirectoryTarget(directory, FakeCluster.NUMBERING), "already exists");
        assertThat(directory.resolve("mine")).hasContent("mine");
        assertThat(root.resolve("all.ndjson.part")).hasContent("mine");
    }

    @Test
    void onlyTheSameExportIsResumed() throws Exception {
        cluster.failsAt = 1;
        assertThatExceptionOfType(RequestFailedException.class)
                .isThrownBy(() -> export(new JsonLinesTarget(file), "", false));
        cluster.failsAt = -1;

        refused(() -> export(new JsonLinesTarget(file), "user", true), "another --prefix");
        Files.writeString(root.resolve("all.ndjson.part"), "");
        refused(() -> export(new JsonLinesTarget(file), "", true), "truncated");
        Files.writeString(root.resolve("all.ndjson.export-progress"), "{");
        refused(() -> export(new JsonLinesTarget(file), "", true), "run the command without --resume");
        Files.writeString(root.resolve("all.ndjson.export-progress"), "{\"format\":1,\"prefix\":\"\"}");
        refused(() -> export(new JsonLinesTarget(file), "", true), "another release");
        assertThat(export(new JsonLinesTarget(file), "", false)).isEqualTo(5);
    }

    private static void refused(org.assertj.core.api.ThrowableAssert.ThrowingCallable request, String why) {
        assertThatExceptionOfType(CommandFailedException.class)
                .isThrownBy(request)
                .withMessageContaining(why);
    }
}
