package io.quorate.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.core.key.KeyPrefix;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.export.DirectoryTarget;
import io.quorate.transfer.export.ExportTarget;
import io.quorate.transfer.export.Exporter;
import io.quorate.transfer.export.JsonLinesTarget;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exports and imports collections while they change, files are corrupted and responses are lost. */
@SuppressWarnings("NullAway.Init")
class CollectionTransferTest {
    @TempDir
    Path root;

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final List<String> notes = new ArrayList<>();
    private final List<String> cursors = new ArrayList<>();

    /** The number and size of each part that the cluster has received; the last of an upload ends in a period. */
    private final List<String> parts = new ArrayList<>();

    private static String values(int count, String value) {
        return Stream.generate(() -> "{\"value\":\"" + value + "\"}")
                .limit(count)
                .collect(Collectors.joining(",", "[", "]"));
    }

    /** Serves the list q in two pages, at one of the revisions for each request. Its values are that revision. */
    private void serve(Iterator<Integer> revisions) {
        String summary = "{\"value\":\"{\\\"type\\\":\\\"list\\\",\\\"length\\\":600}\",\"contentType\":\""
                + CollectionSummary.CONTENT_TYPE + "\"}";
        cluster.put(Bytes.utf8("q"), summary);

        cluster.put(Bytes.utf8("z"), "{\"value\":\"v\"}");
        cluster.collections = (target, _) -> {
            cursors.add(target.replaceAll(".*cursor=([^&]*).*|.*", "$1"));
            String revision = "1-" + revisions.next();
            return Map.entry(
                    200,
                    "{\"type\":\"list\",\"length\":600,\"revision\":\"" + revision + "\",\"elements\":"
                            + values(300, revision) + (target.contains("cursor=300") ? "}" : ",\"cursor\":\"300\"}"));
        };
    }

    private void export(ExportTarget target, boolean resume) throws Exception {
        try (target) {
            new Exporter(cluster.keys, Cluster.RedisPort.NONE, KeyPrefix.ALL, target, _ -> {}, new Warnings(_ -> {}))
                    .run("", resume);
        }
    }

    @Test
    void aCollectionThatChangesBetweenItsPagesIsReadAgainFromASnapshot() throws Exception {
        serve(List.of(1, 2, 3, 3).iterator());

        try (WholeKey whole =
                cluster.keys.collection(Bytes.utf8("q"), Optional.empty()).orElseThrow()) {
            assertThat(whole.elements().orElseThrow())
                    .hasSize(600)
                    .allMatch(each -> each.part("value").equals(Bytes.utf8("1-3")));
        }
        assertThat(cursors).containsExactly("", "300", "snapshot", "300");
    }

    @Test
    void aLargeCollectionTakesSeveralLines() throws Exception {
        serve(List.of(3, 3).iterator());
        export(new JsonLinesTarget(root.resolve("out")), false);

        String head = "{\"db\":16,\"key\":\"q\",\"type\":\"list\",\"revision\":\"1-3\",\"part\":";
        assertThat(Files.readAllLines(root.resolve("out")))
                .containsExactly(
                        head + "0,\"more\":true,\"elements\":" + values(500, "1-3") + "}",
                        head + "1,\"more\":false,\"elements\":" + values(100, "1-3") + "}",
                        "{\"db\":16,\"key\":\"z\",\"value\":\"v\",\"revision\":\"7-41\"}");
    }

    @Test
    void anExportWithoutACollectionFailsAndCanBeResumed() throws Exception {
        Path file = root.resolve("out");
        serve(IntStream.range(1, 99).iterator());

        assertThatThrownBy(() -> export(new DirectoryTarget(root.resolve("folder"), FakeCluster.NUMBERING), false))
                .hasMessageContainingAll("(q in database 16)", "only strings");
        assertThatThrownBy(() -> export(new JsonLinesTarget(file), false)).hasMessageContaining("malformed");
        assertThat(file).doesNotExist();
        assertThat(root.resolve("folder")).doesNotExist();
        assertThat(root.resolve("folder.part").toFile().list()).containsExactly("z");

        serve(List.of(5, 5).iterator());
        export(new JsonLinesTarget(file), true);
        assertThat(Files.readAllLines(file)).hasSize(3);
    }

    private static String line(int part, boolean hasMore, int count) {
        return "{\"key\":\"q\",\"type\":\"list\",\"part\":%d,\"more\":%b,\"elements\":%s}"
                .formatted(part, hasMore, values(count, "v"));
    }

    /** Imports the lines. The cluster responds with the problems in turn, and accepts the parts after them. */
    private Importer.Result load(List<String> lines, String... problems) throws Exception {
        Iterator<String> responses = List.of(problems).iterator();
        cluster.collections = (target, body) -> {
            parts.add(target.replaceAll(".*part=(\\d+).*", "$1:")
                    + (body.split("value", -1).length - 1)
                    + (target.contains("more=true") ? "" : "."));
            String problem = responses.hasNext() ? responses.next() : "";
            return Map.entry(
                    problem.isEmpty() ? 200 : 400,
                    FakeCluster.problem(problem, problem.equals("deadline") ? "unknown" : "not_applied"));
        };
        Path file = Files.write(root.resolve("in"), lines);
        var options = new ImportOptions("", false, false, false, true, false, DatabaseMapping.ALL);
        return cluster.load(ImportInput.file(file, FakeCluster.FORMATS), options, notes);
    }

    @ParameterizedTest
    @CsvSource({"01, 2", "02, 1", "12, 0", "0112, 2"})
    void aCollectionWithAMissingLineIsNotWritten(String numbers, int missing) throws Exception {
        List<String> lines =
                numbers.chars().mapToObj(c -> line(c - '0', c != '2', 1)).toList();

        assertThat(load(lines).exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(notes).singleElement().asString().contains("line 1", "q is incomplete: part " + missing);
        assertThat(parts).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0:500 1:100 2:0., 1, 0",
        "deadline, 0:500 0:500 1:100 2:0., 1, 0",
        "value-too-large, 0:500 0:250 1:350 2:0., 1, 0",
        "deadline;value-too-large, 0:500 0:500, 0, 0",
        ";;deadline;session-ended, 0:500 1:100 2:0. 2:0. 0:500 1:100 2:0., 1, 0",
        ";;deadline;forbidden, 0:500 1:100 2:0. 2:0., 0, 1"
    })
    void anUploadRepeatsSplitsOrRestartsItsParts(String problems, String sent, long written, long unknown)
            throws Exception {
        ImportCounts counts = load(List.of(line(0, true, 300), line(1, false, 300)), problems.split(";"))
                .counts();

        assertThat(String.join(" ", parts)).isEqualTo(sent);
        assertThat(List.of(counts.written(), counts.unknown())).containsExactly(written, unknown);
    }
}
