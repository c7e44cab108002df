package io.quorate.transfer.importer;

import static io.quorate.transfer.importer.FakeCluster.NOW_MILLIS;
import static io.quorate.transfer.importer.FakeCluster.problem;
import static io.quorate.transfer.importer.FakeCluster.result;
import static io.quorate.transfer.importer.FakeCluster.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.export.DirectoryTarget;
import io.quorate.transfer.export.ExportTarget;
import io.quorate.transfer.export.Exporter;
import io.quorate.transfer.export.JsonLinesTarget;
import io.quorate.transfer.importer.Importer.Result;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The writes, counts and exit codes of an import, and resuming it after an interruption at any point. */
@SuppressWarnings("NullAway.Init")
class ImporterTest {
    private static final ImportOptions PLAN =
            new ImportOptions("", false, false, false, false, false, DatabaseMapping.ALL);
    private static final ImportOptions RESUME =
            new ImportOptions("", false, false, true, false, false, DatabaseMapping.ALL);
    private static final ImportOptions ABSENT =
            new ImportOptions("", true, false, false, false, false, DatabaseMapping.ALL);

    @TempDir
    Path root;

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final List<String> notes = new ArrayList<>();
    private Path file;
    private Path progress;

    @BeforeEach
    void name() {
        file = root.resolve("in");
        progress = root.resolve("in.import-progress");
    }

    private Result read(ImportOptions plan, ImportInput input) throws IOException, CommandFailedException {
        return cluster.load(input, plan, notes);
    }

    private Result read(ImportOptions plan) throws IOException, CommandFailedException {
        return read(plan, ImportInput.file(file, FakeCluster.FORMATS));
    }

    private Result read(ImportOptions plan, String... lines) throws IOException, CommandFailedException {
        Files.writeString(file, String.join("\n", lines) + "\n");
        return read(plan);
    }

    private static String line(String key) {
        return "{\"key\":\"" + key + "\",\"value\":\"v\"}";
    }

    private static String[] lines(int count) {
        String[] lines = new String[count];
        for (int i = 0; i < count; i++) {
            lines[i] = line("k%04d".formatted(i));
        }
        return lines;
    }

    private static void ended(Result ending, int exitCode, String counts) {
        assertThat(ending.counts().toString()).isEqualTo(counts);
        assertThat(ending.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void anExportIsImportedUnchanged() throws Exception {
        cluster.put(Bytes.utf8("a"), "{\"value\":\"text\"}");
        cluster.put(Bytes.utf8("b/ é"), "{\"value\":\"{}\",\"contentType\":\"application/json\"}");
        cluster.put(Bytes.utf8(".c"), "{\"value\":\"\",\"expiresMillis\":1700000060000}");
        cluster.put(Bytes.utf8("k".repeat(300)), "{\"valueBase64\":\"/wA=\",\"contentType\":\"image/png\"}");
        cluster.put(Bytes.wrap(new byte[] {-1, 0}), "{\"value\":\"v\"}");
        for (int database : List.of(0, 16)) {
            for (String name : List.of("", ".quorate-functions", ".quorate-search-indexes", "db=0")) {
                cluster.put(FakeCluster.stored(database, name), "{\"value\":\"" + database + "\"}");
            }
        }
        cluster.put(stored(3, stored(1, "x").toString()), "{\"value\":\"v\"}");
        Map<Bytes, ObjectNode> before = new TreeMap<>(cluster.records);
        Path directory = root.resolve("folder");
        for (ExportTarget target :
                List.of(new JsonLinesTarget(file), new DirectoryTarget(directory, FakeCluster.NUMBERING))) {
            new Exporter(cluster.keys, Cluster.RedisPort.NONE, KeyPrefix.ALL, target, _ -> {}, new Warnings(_ -> {}))
                    .run("", false);
            target.close();
        }

        for (ImportInput input : List.of(
                ImportInput.file(file, FakeCluster.FORMATS), ImportInput.directory(directory, FakeCluster.FORMATS))) {
            cluster.records.clear();
            ended(
                    read(PLAN, input),
                    ExitCode.OK,
                    "14 written, 0 skipped (0 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");
            assertThat(cluster.records).isEqualTo(before);
        }
        assertThat(progress).doesNotExist();
    }

    @Test
    void aLineWithoutADatabaseHasTheStoredKeyOfAnEarlierRelease() throws Exception {
        Result result = read(
                PLAN,
                line("a"),
                "{\"key\":\"{redis:16}\",\"value\":\"Redis database\",\"contentType\":\"application/vnd.quorate.redis-database\"}",
                line("{redis:16}user:42"),
                line("{redis:3}"),
                line("{redis:300}x"));

        assertThat(result.counts().total()).isEqualTo(4);
        assertThat(result.databases()).containsExactly(0, 3, 16);
        assertThat(cluster.records)
                .containsOnlyKeys(stored(16, "a"), stored(0, "user:42"), stored(3, ""), stored(16, "{redis:300}x"));
    }

    @ParameterizedTest
    @CsvSource({"5, 5, , Database 0 also", "0:7, , 7, Database 16 also", "0, 0, 0, ''"})
    void theOptionChoosesAndRenumbersDatabases(String option, @Nullable Integer ofA, @Nullable Integer ofB, String note)
            throws Exception {
        Files.writeString(file, "db,key,value\n,a,v\n0,b,v\n");
        DatabaseMapping mapping = DatabaseMapping.parse(Optional.empty(), List.of(option));

        read(new ImportOptions("", false, false, false, false, false, mapping));

        assertThat(cluster.records.keySet())
                .containsExactlyElementsOf(Stream.concat(
                                Stream.ofNullable(ofA).map(database -> stored(database, "a")),
                                Stream.ofNullable(ofB).map(database -> stored(database, "b")))
                        .toList());
        assertThat(String.join("", notes)).startsWith(note).matches(text -> text.isEmpty() == note.isEmpty());
    }

    @Test
    void aNameOfTheShardedDatabaseNeverReachesAnother() throws Exception {
        Result result = read(PLAN, "{\"db\":16,\"key\":\"" + stored(0, "a") + "\",\"value\":\"v\"}");

        assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(notes).singleElement().asString().endsWith("use 'a' with --db 0");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void anErrorShowsALongNameAsText() throws Exception {
        String name = "n".repeat(70);
        Item key = new Item.Key(3, WholeKey.of(Bytes.utf8(name), Bytes.EMPTY, 2_000_000_000));

        assertThat(read(PLAN, new ImportInput(Optional.empty(), _ -> target -> target.write(key)))
                        .stopped()
                        .orElseThrow())
                .startsWith("key " + name + " in database 3: ");
    }

    @Test
    void batchesAreLimitedAndHaveDistinctKeys() throws Exception {
        read(PLAN, lines(300));
        assertThat(cluster.batches).containsExactly(128, 128, 44);

        cluster.batches.clear();
        String large = "{\"key\":\"%s\",\"value\":\"" + "v".repeat(600_000) + "\"}";
        read(PLAN, large.formatted("a"), large.formatted("b"), line("c"), line("c"), line("d"));
        assertThat(cluster.batches).containsExactly(1, 2, 2);
    }

    @Test
    void theLastValueOfADuplicateKeyWins() throws Exception {
        read(PLAN, line("a"), "{\"key\":\"a\",\"value\":\"last\"}");
        assertThat(cluster.records.get(Bytes.utf8("a"))).hasToString("{\"value\":\"last\"}");
    }

    @Test
    void theRemainingTtlIsPreservedAndExpiredRecordsAreSkipped() throws Exception {
        ended(
                read(
                        PLAN,
                        "{\"key\":\"past\",\"value\":\"v\",\"expiresMillis\":" + NOW_MILLIS + "}",
                        "{\"key\":\"soon\",\"value\":\"v\",\"expiresMillis\":" + (NOW_MILLIS + 1) + "}",
                        "{\"key\":\"late\",\"value\":\"v\",\"expiresMillis\":" + (Long.MAX_VALUE - 1) + "}"),
                ExitCode.OK,
                "2 written, 1 skipped (1 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");
        assertThat(cluster.records.get(Bytes.utf8("soon")))
                .hasToString("{\"value\":\"v\",\"expiresMillis\":" + (NOW_MILLIS + 1) + "}");
        // It is beyond the maximum TTL.
        assertThat(cluster.records.get(Bytes.utf8("late")))
                .hasToString("{\"value\":\"v\",\"expiresMillis\":" + (Long.MAX_VALUE - 1) + "}");
    }

    @Test
    void ifAbsentWritesOnlyMissingKeys() throws Exception {
        cluster.put(Bytes.utf8("a"), "{\"value\":\"mine\"}");
        ended(
                read(ABSENT, line("a"), line("b")),
                ExitCode.OK,
                "1 written, 1 skipped (0 expired, 1 existing, 0 malformed), 0 rejected, 0 unknown");
        assertThat(cluster.records.get(Bytes.utf8("a"))).hasToString("{\"value\":\"mine\"}");
    }

    @Test
    void thePrefixIsPrependedToEveryKey() throws Exception {
        ImportOptions plan = new ImportOptions("old:", false, false, false, true, false, DatabaseMapping.ALL);
        ended(
                read(
                        plan,
                        line("a"),
                        "{\"keyBase64\":\"/w==\",\"value\":1}",
                        line("k".repeat(Limits.MAX_KEY_BYTES - 3))),
                ExitCode.OK,
                "2 written, 1 skipped (0 expired, 0 existing, 1 malformed), 0 rejected, 0 unknown");
        assertThat(cluster.records.keySet())
                .containsExactly(Bytes.utf8("old:a"), Bytes.wrap(new byte[] {'o', 'l', 'd', ':', -1}));
        assertThat(notes)
                .singleElement()
                .asString()
                .contains("line 3: with its prefix the key has " + (Limits.MAX_KEY_BYTES + 1) + " bytes");
    }

    @Test
    void aMalformedLineStopsTheImportBeforeItsBatchAndCanBeFixedAndResumed() throws Exception {
        String[] lines = lines(300);
        lines[200] = "{\"key\":\"bad\"}";
        Result ending = read(PLAN, lines);

        ended(
                ending,
                ExitCode.USAGE,
                "128 written, 0 skipped (0 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");
        assertThat(ending.stopped()).hasValue("line 201: exactly one of value and valueBase64 is required");
        assertThat(cluster.records).hasSize(128);
        assertThat(progress).exists();

        lines[200] = line("fixed");
        ended(
                read(RESUME, lines),
                ExitCode.OK,
                "300 written, 0 skipped (0 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");
        assertThat(cluster.batches).containsExactly(128, 128, 44);
        assertThat(cluster.records).hasSize(300);
        assertThat(progress).doesNotExist();
    }

    @Test
    void skippedLinesAreCountedAndOnlyTheFirstAreShown() throws Exception {
        String[] lines = new String[30];
        java.util.Arrays.fill(lines, "{}");
        lines[29] = line("a");
        ended(
                read(new ImportOptions("", false, false, false, true, false, DatabaseMapping.ALL), lines),
                ExitCode.OK,
                "1 written, 29 skipped (0 expired, 0 existing, 29 malformed), 0 rejected, 0 unknown");
        assertThat(notes).hasSize(21).last().isEqualTo("Further errors are not shown.");
        assertThat(notes).first().asString().startsWith("line 1: ");
    }

    @Test
    void aDryRunReadsEverythingAndWritesNothing() throws Exception {
        ended(
                read(
                        new ImportOptions("", false, true, false, false, false, DatabaseMapping.ALL),
                        line("a"),
                        "{}",
                        line("b"),
                        "x"),
                ExitCode.USAGE,
                "2 written, 2 skipped (0 expired, 0 existing, 2 malformed), 0 rejected, 0 unknown");
        assertThat(notes).hasSize(3).first().asString().contains("No controller", "sharded database is 0");
        assertThat(cluster.batches).isEmpty();
        assertThat(progress).doesNotExist();
    }

    @Test
    void anImportResumesFromAnyBatch() throws Exception {
        for (int batch = 0; batch < 3; batch++) {
            cluster.failsAt = batch;
            cluster.failureStatus = 507;
            cluster.failure = problem("disk-full", "not_applied");
            Result ending = read(PLAN, lines(300));
            assertThat(ending.exitCode()).isEqualTo(8);
            assertThat(ending.counts().written()).isEqualTo(128L * batch);
            assertThat(ending.stopped()).hasValue("line " + (128 * batch + 1) + ": Because.");

            cluster.failsAt = -1;
            cluster.batches.clear();
            ended(
                    read(RESUME),
                    ExitCode.OK,
                    "300 written, 0 skipped (0 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");
            assertThat(cluster.batches).hasSize(3 - batch);
            assertThat(cluster.records).hasSize(300);
            assertThat(progress).doesNotExist();
            cluster.records.clear();
        }
    }

    @Test
    void onlyTheSameImportIsResumed() throws Exception {
        String[] lines = lines(300);
        lines[200] = "x";
        read(PLAN, lines);

        refused(new ImportOptions("p", false, false, true, false, false, DatabaseMapping.ALL), "with --prefix-with ''");
        Files.writeString(file, String.join("\n", lines(300)).replace("k0127", "other"));
        refused(RESUME, "records differ");
        Files.writeString(file, line("a"));
        refused(RESUME, "records differ");
        Files.writeString(progress, "{");
        refused(RESUME, "run the command without --resume");
        assertThat(read(PLAN).exitCode()).isZero();
        assertThat(progress).doesNotExist();
    }

    private void refused(ImportOptions plan, String why) {
        assertThatExceptionOfType(CommandFailedException.class)
                .isThrownBy(() -> read(plan))
                .withMessageContaining(why);
    }

    @Test
    void standardInputCannotBeResumed() throws Exception {
        ImportInput flow = ImportInput.stream(
                new ByteArrayInputStream(line("a").getBytes(StandardCharsets.UTF_8)), FakeCluster.FORMATS);
        assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> read(RESUME, flow));
        assertThat(read(PLAN, flow).counts().written()).isEqualTo(1);
    }

    @Test
    void onlyRecordsWithTransientErrorsAreResent() throws Exception {
        List<Integer> tries = new ArrayList<>();
        cluster.items = item -> {
            boolean second = item.orElseThrow().path("key").stringValue().equals("b");
            tries.add(second ? 1 : 0);
            return second && tries.stream().filter(each -> each == 1).count() < 3
                    ? Optional.of(result(504, problem("deadline", "unknown")))
                    : item;
        };
        ended(
                read(PLAN, line("a"), line("b"), line("c")),
                ExitCode.OK,
                "3 written, 0 skipped (0 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");
        assertThat(cluster.batches).containsExactly(3, 1, 1);
    }

    @Test
    void aRecordInDoubtStaysUnknownAfterLaterRejections() throws Exception {
        List<String> responses = new ArrayList<>(List.of("unknown"));
        cluster.items = item -> item.orElseThrow().path("key").stringValue().equals("a")
                ? item
                : Optional.of(result(
                        503, problem("no-quorum", responses.isEmpty() ? "not_applied" : responses.removeLast())));
        Result ending = read(PLAN, line("a"), line("b"), line("c"));

        ended(
                ending,
                ExitCode.UNKNOWN,
                "1 written, 0 skipped (0 expired, 0 existing, 0 malformed), 1 rejected, 1 unknown");
        assertThat(ending.stopped()).hasValue("line 2: Because.");
        assertThat(cluster.batches).containsExactly(3, 2, 2);
    }

    @Test
    void aKeyThatALostRequestMayHaveWrittenIsNotCountedAsExisting() throws Exception {
        cluster.put(Bytes.utf8("b"), "{\"value\":\"v\"}");
        cluster.items = item -> {
            if (cluster.records.containsKey(Bytes.utf8("a"))) {
                return item;
            }
            cluster.put(Bytes.utf8("a"), "{\"value\":\"v\"}");
            return Optional.of(result(504, problem("deadline", "unknown")));
        };

        ended(
                read(ABSENT, line("a"), line("b"), line("c")),
                ExitCode.OK,
                "1 written, 1 skipped (0 expired, 1 existing, 0 malformed), 0 rejected, 0 unknown,"
                        + " 1 written or existing");
        assertThat(cluster.batches).containsExactly(3, 1);
    }

    @Test
    void anUnavailableClusterStopsTheImport() throws Exception {
        cluster.failsAt = 0;
        cluster.failureStatus = 503;
        cluster.failure = problem("no-leader", "not_applied");
        ended(
                read(PLAN, line("a"), line("b")),
                ExitCode.UNREACHABLE,
                "0 written, 0 skipped (0 expired, 0 existing, 0 malformed), 2 rejected, 0 unknown");
        assertThat(cluster.batches).containsExactly(2, 2, 2);
    }

    @Test
    void aRejectedRecordIsIsolatedAndTheOthersAreWritten() throws Exception {
        String[] lines = lines(100);
        cluster.tooLarge = body -> body.contains("k0071") || body.contains("k0072");
        Files.writeString(file, String.join("\n", lines));
        Result ending = cluster.load(ImportInput.file(file, FakeCluster.FORMATS), PLAN, notes);
        ended(
                ending,
                ExitCode.USAGE,
                "98 written, 0 skipped (0 expired, 0 existing, 0 malformed), 2 rejected, 0 unknown");
        assertThat(notes).containsExactly("line 72: Because.", "line 73: Because.");
        assertThat(progress).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"false, 2, 0", "true, 0, 5"})
    void thePrototypesDataDirectoryIsImported(boolean skips, int exitCode, int written) throws Exception {
        Path directory = Files.createDirectory(root.resolve("data"));
        Files.writeString(directory.resolve("mykey"), "{\"value\": \"hello\"}");
        Files.writeString(directory.resolve("a%2Fb%20c"), "{\"value\": \"h\\u00e9\"}");
        Files.writeString(directory.resolve(".hidden"), "{\"value\": \"dot\"}");
        Files.writeString(directory.resolve("pid"), "{\"value\": \"a key of this name\"}");
        Files.writeString(directory.resolve("n"), "{\"value\": 5}");
        Files.writeString(directory.resolve("process.json"), "{\"pid\": 1}");
        Files.writeString(directory.resolve("torn"), "{\"val");
        Files.createDirectory(directory.resolve(".quorate"));

        Result ending = read(
                new ImportOptions("", false, false, false, skips, false, DatabaseMapping.ALL),
                ImportInput.directory(Path.of(directory + "/"), FakeCluster.FORMATS));
        assertThat(ending.exitCode()).isEqualTo(exitCode);
        assertThat(ending.counts().written()).isEqualTo(written);
        assertThat(cluster.records).hasSize(written);
        if (skips) {
            assertThat(cluster.records.get(Bytes.utf8("a/b c"))).hasToString("{\"value\":\"hé\"}");
            assertThat(cluster.records.get(Bytes.utf8("n"))).hasToString("{\"value\":\"5\"}");
        } else {
            assertThat(ending.stopped().orElseThrow()).startsWith("file torn: invalid JSON record");
        }
    }

    @Test
    void aDirectoryImportResumesAfterTheLastWrittenFile() throws Exception {
        Path directory = Files.createDirectory(root.resolve("in"));
        for (int i = 0; i < 300; i++) {
            Files.writeString(directory.resolve("k%03d".formatted(i)), "{\"value\": \"v\"}");
        }
        Files.writeString(directory.resolve("k200"), "");
        assertThat(read(PLAN, ImportInput.directory(directory, FakeCluster.FORMATS))
                        .stopped()
                        .orElseThrow())
                .startsWith("file k200: ");
        Files.writeString(directory.resolve("k200"), "{\"value\": \"fixed\"}");

        ended(
                read(RESUME, ImportInput.directory(directory, FakeCluster.FORMATS)),
                ExitCode.OK,
                "300 written, 0 skipped (0 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");
        assertThat(cluster.batches).containsExactly(128, 128, 44);
        assertThat(progress).doesNotExist();
    }
}
