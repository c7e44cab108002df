package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.StoringWorker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code --resume} skips only what the same cluster received from the same input. */
@SuppressWarnings("NullAway.Init")
class ImportResumeTest {
    @TempDir
    Path root;

    @AutoClose
    private final StoringWorker worker = new StoringWorker();

    private final CommandRun command = new CommandRun();

    /** Long enough that the first record is far from where the import stops. */
    private final SortedMap<String, String> records = new TreeMap<>(
            IntStream.range(100, 300).boxed().collect(Collectors.toMap(i -> "k" + i, _ -> "v".repeat(60))));

    enum Source {
        LINES,
        GZIP,
        UTF16,
        ARRAY,
        CSV,
        ETCD,
        CONSUL,
        FOLDER
    }

    ImportResumeTest() throws IOException {}

    private int imported(Source source, String... options) throws IOException {
        Path in = root.resolve("in");
        if (source == Source.FOLDER) {
            for (Map.Entry<String, String> each : records.entrySet()) {
                Files.writeString(
                        Files.createDirectories(in).resolve(each.getKey()), "{\"value\":\"" + each.getValue() + "\"}");
            }
        } else {
            byte[] text = text(source)
                    .replace('\'', '"')
                    .getBytes(source == Source.UTF16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
            Files.write(in, source == Source.GZIP ? ImportFilesTest.gzip(text) : text);
        }
        String place = (source == Source.FOLDER ? "--folder=" : "") + in;
        return command.run(new String[] {"import", place, "--controller", worker.address()}, options);
    }

    private String text(Source source) {
        String object = "{'key':'%s','value':'%s'}";
        return switch (source) {
            case LINES, GZIP, UTF16, FOLDER -> joined("\n", object::formatted);
            case ARRAY -> "[" + joined(",", object::formatted) + "]";
            case CSV -> "key,value\n" + joined("\n", "%s,%s"::formatted);
            case ETCD -> "{'header':{},'kvs':[" + joined(",", (k, v) -> object.formatted(base64(k), base64(v))) + "]}";
            case CONSUL ->
                "[" + joined(",", (k, v) -> "{'key':'%s','flags':0,'value':'%s'}".formatted(k, base64(v))) + "]";
        };
    }

    private String joined(String between, BiFunction<String, String, String> form) {
        return records.entrySet().stream()
                .map(each -> form.apply(each.getKey(), each.getValue()))
                .collect(Collectors.joining(between));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private void interrupt(Source source) throws IOException {
        worker.batchesLeft.set(1);
        assertThat(imported(source)).isEqualTo(8);
        assertThat(worker.values).hasSize(128);
        worker.batchesLeft.set(Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @EnumSource
    void onlyRecordsAfterTheInterruptionMayChange(Source source) throws IOException {
        interrupt(source);
        String first = records.put("k100", "w".repeat(60));
        assertThat(imported(source, "--resume")).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("first 128 records", "without --resume");
        assertThat(worker.values).hasSize(128);

        records.put("k100", first);
        records.put("k299", "changed");
        worker.batchesLeft.set(1);
        assertThat(imported(source, "--resume")).isZero();
        assertThat(worker.values).isEqualTo(records);
    }

    @ParameterizedTest
    @EnumSource(names = {"CSV", "FOLDER"})
    void aRecordThatWasInsertedEarlierIsNotSkipped(Source source) throws IOException {
        interrupt(source);
        records.put("a", "new");
        assertThat(imported(source, "--resume")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void anImportIsNotResumedIntoAnotherCluster() throws IOException {
        interrupt(Source.LINES);
        worker.cluster = "second";
        assertThat(imported(Source.LINES, "--resume")).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("cluster first");
    }

    @Test
    void anExportIsNotResumedFromAnotherCluster() {
        worker.server.createContext("/kv", exchange -> {
            if (exchange.getRequestURI().getQuery().contains("snapshot")) {
                StoringWorker.respond(exchange, 200, "{'items':[],'cursor':'id.'}");
            } else if (exchange.getRequestURI().getQuery().contains("cursor=id.c1")) {
                StoringWorker.reject(exchange, 403, "forbidden", "No.");
            } else {
                StoringWorker.respond(
                        exchange, 200, "{'items':[{'db':0,'key':'a','value':'1','revision':'7-41'}],'cursor':'id.c1'}");
            }
        });
        String[] export = {"export", root.resolve("out").toString(), "--resume", "--controller", worker.address()};
        assertThat(List.of(command.run(export), command.run(export))).doesNotContain(0, ExitCode.USAGE);
        worker.cluster = "second";
        assertThat(command.run(export)).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("cluster first");
    }

    @Test
    void progressWithoutAChecksumRestartsTheImport() throws IOException {
        Files.writeString(root.resolve("in.import-progress"), """
            {"format":1,"keyPrefix":"","place":{"number":129,"bytes":0,"name":""},"before":"",\
            "counts":{"written":128,"expired":0,"existing":0,"malformed":0,"refused":0,"unknown":0}}
            """);
        assertThat(imported(Source.CSV, "--resume")).isZero();
        assertThat(worker.values).isEqualTo(records);
        assertThat(command.printed.toString()).startsWith("200 written");
    }

    @Test
    void theProgressFileFormatIsStable() throws IOException {
        interrupt(Source.CSV);
        assertThat(root.resolve("in.import-progress")).hasContent("""
            {"format":2,"keyPrefix":"","cluster":"first","place":{"number":128,"checksum":"e66c11de"},"counts":\
            {"written":128,"expired":0,"existing":0,"malformed":0,"refused":0,"unknown":0,"writtenOrExisting":0}}
            """);
    }
}
