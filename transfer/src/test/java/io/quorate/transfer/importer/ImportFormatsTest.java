package io.quorate.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.importer.Importer.Result;
import io.quorate.transfer.key.DatabaseMapping;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The file formats that an import accepts. */
@SuppressWarnings("NullAway.Init")
class ImportFormatsTest {
    private static final int RECORDS = 300;
    private static final ImportOptions PLAN =
            new ImportOptions("", false, false, false, false, false, DatabaseMapping.ALL);
    private static final ImportOptions RESUME =
            new ImportOptions("", false, false, true, false, false, DatabaseMapping.ALL);
    private static final ImportOptions SKIP =
            new ImportOptions("", false, false, false, true, false, DatabaseMapping.ALL);

    @TempDir
    Path root;

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final List<String> notes = new ArrayList<>();

    private Result read(ImportOptions plan, ImportInput input) throws IOException, CommandFailedException {
        return cluster.load(input, plan, notes);
    }

    private static ImportInput text(String text) {
        return ImportInput.stream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), FakeCluster.FORMATS);
    }

    private static String records(String between) {
        return IntStream.range(0, RECORDS)
                .mapToObj("{\"key\":\"ü%03d\",\"value\":1.50}"::formatted)
                .collect(Collectors.joining(between));
    }

    private static byte[] packed(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    static Stream<Arguments> forms() throws IOException {
        String lines = records("\n");
        String array = "[" + records(",") + "]";
        String tall = records("\n").replace("{", "{\n  ").replace(",", ",\n  ").replace("}", "\n}");
        return Stream.of(
                Arguments.of("lines", lines.getBytes(StandardCharsets.UTF_8)),
                Arguments.of("packed lines", packed(lines.getBytes(StandardCharsets.UTF_8))),
                Arguments.of(
                        "lines of Windows", ("\uFEFF" + records("\r\n") + "\r\n").getBytes(StandardCharsets.UTF_16LE)),
                Arguments.of("array", array.getBytes(StandardCharsets.UTF_8)),
                Arguments.of("array with a mark", ("\uFEFF\n" + array).getBytes(StandardCharsets.UTF_8)),
                Arguments.of("packed array", packed(array.getBytes(StandardCharsets.UTF_16BE))),
                Arguments.of("objects on several lines", tall.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void everyFormatIsImportedAndResumed(String form, byte[] content) throws Exception {
        Path file = Files.write(root.resolve("in"), content);
        cluster.failsAt = 2;
        cluster.failures = 1;
        cluster.failureStatus = 507;
        cluster.failure = FakeCluster.problem("disk-full", "not_applied");

        assertThat(read(PLAN, ImportInput.file(file, FakeCluster.FORMATS)).exitCode())
                .isNotZero();
        assertThat(read(RESUME, ImportInput.file(file, FakeCluster.FORMATS))
                        .counts()
                        .written())
                .isEqualTo(RECORDS);
        assertThat(cluster.records).hasSize(RECORDS);
        assertThat(cluster.records.get(Bytes.utf8("ü299"))).hasToString("{\"value\":\"1.50\"}");
        assertThat(cluster.batches).as("nothing twice").containsExactly(128, 128, 44, 44);
    }

    @Test
    void recordsAfterASyntaxErrorInAnArrayAreNotSilentlyDropped() throws Exception {
        Result ending = read(
                SKIP, text("[{\"key\":\"a\",\"value\":\"1\"},\n{\"key\":\"b\" 2}, {\"key\":\"c\",\"value\":\"3\"}]"));

        assertThat(ending.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(ending.stopped().orElse("")).startsWith("line 2: invalid JSON");
    }

    @Test
    void anOversizedLineIsRejectedAndTheOthersAreWritten() throws Exception {
        String large = "{\"key\":\"large\",\"value\":\"" + "v".repeat(12_800_000) + "\"}\n";
        Result ending = read(PLAN, text(large + "{\"key\":\"a\",\"value\":\"1\"}"));

        assertThat(ending.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(ending.counts().refused()).isEqualTo(1);
        assertThat(ending.counts().written()).isEqualTo(1);
        assertThat(notes).singleElement().asString().startsWith("line 1: the line has 128");
    }

    @Test
    void anUnsupportedFormatIsReportedWithAdvice() throws Exception {
        for (String other : List.of("a=1\n", "{\"a\":\"1\",\"b\":\"2\"}", "{\"value\": NaN}", "<a/>")) {
            assertThat(read(PLAN, text(other)).stopped().orElse(""))
                    .startsWith("line 1: ")
                    .contains("{\"key\":\"a\",\"value\":\"1\"}")
                    .doesNotContain("Feature");
        }
    }
}
