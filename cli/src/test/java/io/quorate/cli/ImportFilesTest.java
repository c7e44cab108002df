package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.StoringWorker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports files written by spreadsheets, scripts and other stores. Single quotes in the samples represent double
 * quotes.
 */
@SuppressWarnings("NullAway.Init")
class ImportFilesTest {
    @TempDir
    Path directory;

    @AutoClose
    private final StoringWorker worker = new StoringWorker();

    private final CommandRun command = new CommandRun();

    ImportFilesTest() throws IOException {}

    private int run(String subcommand, byte[] content, String... options) throws IOException {
        String file = Files.write(directory.resolve("in"), content).toString();
        String address = subcommand.equals("batch") ? "--worker" : "--controller";
        return command.run(new String[] {subcommand, file, address, worker.address()}, options);
    }

    private int imported(String text, String... options) throws IOException {
        return run("import", utf8(text), options);
    }

    private static byte[] utf8(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key, value\nx, red\ny, ' blue'\n",
                "'key' ; 'value'\n x   ; red \n'y' ; ' blue'\n",
                "key\t value\t expiresMillis\nx\t red\t\ny\t ' blue'\t\n",
                "key;value;;\r\nx;red;;\r\ny; blue\r\n",
                "\r\n,\r\n \r\nkey,value\r\nx,red\r\n  \r\ny, blue",
                "# colors, by name\n#\nkey,value\nx,red\ny, blue\n",
                "\uFEFFsep=;\rkey;value\rx;red\ry; blue\r",
                "'Colors, December',\n,\nKey,Value\nx,red\ny, blue\n",
                "{'key':'x','value':'red'}\r{'key':'y','value':' blue'}\r",
                "[{'value':'cmVk','key':'x','flags':0},{'value':'IGJsdWU=','key':'y','flags':0}]",
                "key|value\nx|red\ny| blue\n",
                "'','key','value'\n'1','x','red'\n'2','y',' blue'\n",
                "\uFEFFkey,value\nx,red\n\uFEFFkey,value\ny, blue\n",
                "key,value,value_base64,Content-Type,expires millis\nx,red,,NULL,\\N\ny,,IGJsdWU=,,\n",
                "{'key':'x','value':'red','expiresMillis':null,'contentType':null,'revision':null,'valueBase64':null}\n"
                        + "\uFEFF{'key':'y','value':' blue','keyBase64':null}",
                "{'count':2,'header':{},'kvs':[{'key':'eA==','value':'cmVk'},{'key':'eQ==','value':'IGJsdWU='}]}",
                "{'header':{},'prev_kvs':[{'key':'eA==','value':'cmVk'},{'key':'eQ==','value':'IGJsdWU='}]}"
            })
    void commonFormatsYieldTheSameKeys(String text) throws IOException {
        assertThat(imported(text)).as(command.errors::toString).isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "red", "y", " blue"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "key,value\n", "{'key':'x','value':'red','expiresMillis':1000000000000}"})
    void anImportOfNothingFails(String text) throws IOException {
        assertThat(imported(text)).as(command.errors::toString).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,value,expiresMillis\nx,red, 9999999999999.0\n",
                "{'key':'x','value':'red','expiresMillis':9999999999999.0}"
            })
    void anExpiryMayBeWrittenAsAFloat(String text) throws IOException {
        assertThat(imported(text)).isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "red+ttl"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,value,Remarks\nx,red,dark\n",
                "Remarks,key,Remarks,value,\n,x,dark,red,unnamed\n,,,,\n",
                "key,value,Remarks\nx,red\n",
                "'Remarks, misc';key;value\ndark;x;red\n",
                "{'key':'x','value':'red','Remarks':{'a':1}}",
                "[{'Remarks':null,'key':'x','value':'red'}]"
            })
    void extraColumnsAndMembersAreIgnoredOnlyOnRequest(String text) throws IOException {
        assertThat(imported(text)).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("'Remarks", "--ignore-extra");
        assertThat(worker.values).isEmpty();

        assertThat(imported(text, "--ignore-extra"))
                .as(command.errors::toString)
                .isZero();
        assertThat(command.errors.toString()).contains("Ignored: 'Remarks");
        assertThat(worker.values).isEqualTo(Map.of("x", "red"));
    }

    @Test
    void extraMembersInAFolderAreIgnoredOnlyOnRequest() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("keys"));
        Files.write(folder.resolve("x"), utf8("{'value':'red','Remarks':'dark'}"));
        String[] arguments = {"import", "--folder", folder.toString(), "--controller", worker.address()};
        assertThat(command.run(arguments)).isEqualTo(ExitCode.USAGE);
        assertThat(command.run(arguments, "--ignore-extra")).isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "red"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,value,Remarks\nx,red,dark,green\n",
                "key,Remarks,value\nx,red\n",
                "id,key,value\n1;x;red\n",
                "key,Valeu\nx,red\n",
                "{'key':'x','valeu':'red'}",
                "{'key':'x','value':'red','type':'set','elements':[{'member':'a'}]}"
            })
    void ignoringExtrasNeverLosesAValue(String text) throws IOException {
        assertThat(imported(text, "--ignore-extra")).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).containsPattern("line [12]: ");
        assertThat(worker.values).isEmpty();
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments(
                        "key\tvalue\nw\t0\nx\t'big\ny\tmid\nz\t7'\n",
                        "line 3: a quote on this line is not closed until line 5"),
                arguments("key,value\nx,'big\nz,7'\n", "add --quotes none"),
                arguments("key,value\n'x,big\nz',7\n", "look like separate rows"),
                arguments("key,value\nx,'big\nz',7\n", "3 cells instead of 2"),
                arguments("key,value\nx,'a\nb'\ny,'big' box\n", "line 4: invalid CSV: a quote is not closed"),
                arguments(
                        "key,value\nx,'" + "y,1\n".repeat(4_000_000),
                        "line 2: a quote is not closed, or the row has more"),
                arguments("x,red\ny,blue\n", "line 1: the header has no column key"),
                arguments("x,red\nkey,value\ny,blue\n", "line 1: the header has no column key"),
                arguments("key,expiresMillis\nx,\n", "the header has no column value"),
                arguments("key,value,\nx,red,dark\n", "line 2: cell 3 is not empty, but its column has no name"),
                arguments("key,value,expiresMillis\nx,red,1.9E+12\n", "1.9E+12"),
                arguments("{'key':'x','value':'red','expiresMillis':1900000000}", "seconds"),
                arguments("{'header':{},'kvs':[{'key':'eA==','version':1},{'key':'eQ=='}],'count':2}", "--keys-only"),
                arguments("{'header':{},'kvs':[" + "{'key':'eA=='},".repeat(100_001), "--keys-only"),
                arguments(
                        "{'header':{},'kvs':[{'key':'eA==','value':'MQ=='}]}{'header':{},'kvs':[{'key':'eQ=='}]}",
                        "--keys-only"),
                arguments("{'header':{},'count':2}", "--count-only"),
                arguments("[{'key':'x','flags':0,'value':5}]", "not Base64"),
                arguments("{'key':'x','value':'','\\u001b[2J\\r':1}", "'\\u001b[2J\\u000d'"),
                arguments("key,value,\u001b[2J\nx,,\n", "\\u001b[2J"),
                arguments("keys.csv" + "\0".repeat(249) + "ustar  \0", "tar archive"),
                arguments("PK\u0003\u0004\u0014", "save it as CSV"),
                arguments("{'header':'colors'}\n{'key':'x','value':'red'}", "Remove the first object"),
                arguments("REDIS0011", "ends too early"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refusals")
    void anErrorStatesItsCause(String text, String cause) throws IOException {
        assertThat(imported(text)).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains(cause).doesNotContain("\u001b");
        assertThat(worker.values).isEmpty();
    }

    @Test
    void theQuotesOptionResolvesAmbiguousQuotes() throws IOException {
        String text = "key\tvalue\nx\t'big\nz\t7'\n";
        assertThat(imported(text, "--quotes", "csv")).isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "big\nz\t7"));
        assertThat(imported(text, "--quotes", "none")).isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "\"big", "z", "7\""));
    }

    @Test
    void multiLineCellsNeedNoOption() throws IOException {
        assertThat(imported("key,value\nx,'Main St\r\nBath, UK'\ny,'[''a''\n,1]'\nz,'a\nb'\n"))
                .isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "Main St\r\nBath, UK", "y", "[\"a\"\n,1]", "z", "a\nb"));
    }

    @Test
    void emptyEtcdValuesAreImportedAlongsideOthers() throws IOException {
        assertThat(imported("{'header':{},'kvs':[{'key':'eA=='},{'key':'eQ==','value':'MQ=='},{'key':'eg=='}]}"
                        + "{'header':{},'kvs':[{'key':'dw==','value':''}]}"))
                .isZero();
        assertThat(worker.values).isEqualTo(Map.of("w", "", "x", "", "y", "1", "z", ""));
    }

    @Test
    void skippingEveryRecordIsNotASuccess() throws IOException {
        assertThat(imported("x=red\ny=blue\n", "--skip-bad")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theLineWithInvalidUtf8IsReported() throws IOException {
        assertThat(run("import", "key,value\nx,red\ny,grün\n".getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("line 3: the text is not UTF-8");
    }

    @Test
    void aTruncatedFileIsReportedAndWrittenRecordsAreCounted() throws IOException {
        byte[] whole = gzip(utf8(IntStream.range(0, 5_000)
                .mapToObj("{'key':'k%d','value':'v'}\n"::formatted)
                .collect(Collectors.joining())));
        assertThat(run("import", Arrays.copyOf(whole, 30))).isEqualTo(ExitCode.USAGE);
        assertThat(run("batch", Arrays.copyOf(whole, 30))).isEqualTo(ExitCode.USAGE);
        assertThat(run("import", Arrays.copyOf(whole, whole.length - 4))).isEqualTo(ExitCode.USAGE);

        assertThat(command.errors.toString().lines())
                .hasSize(4)
                .containsOnlyOnce("The keys went to database 0.")
                .filteredOn(line -> line.contains("file is truncated"))
                .hasSize(3);
        assertThat(worker.values).isNotEmpty();
        assertThat(command.printed.toString()).startsWith(worker.values.size() + " written");
    }

    @Test
    void aBatchFileMayHaveNullsAndItsErrorsAreEscaped() throws IOException {
        assertThat(run("batch", utf8("{'op':'put','key':'x','value':'red','ttl':null,'contentType':null}")))
                .isZero();
        assertThat(worker.values).isEqualTo(Map.of("x", "red"));
        assertThat(run("batch", utf8("{'op':'get','key':'x','\\u001b[2J':1}"))).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("\\u001b[2J").doesNotContain("\u001b");
    }

    @Test
    void anOversizedBatchIsRejectedBeforeItIsBuffered() throws IOException {
        assertThat(run("batch", utf8("{'items':[" + "{'op':'get','key':'x'},".repeat(20_000))))
                .isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("is too large", "one item per line");
    }
}
