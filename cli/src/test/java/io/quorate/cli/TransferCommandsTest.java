package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.StoringWorker;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests, output and exit codes of {@code export}, {@code import} and {@code keys}. */
class TransferCommandsTest {
    private static final String LINE = "{\"db\":0,\"key\":\"a\",\"value\":\"1\",\"revision\":\"7-41\"}\n";

    private static final List<String> DEFINITIONS = List.of("/functions", "/indexes/definitions");

    @TempDir
    Path directory;

    private final CommandRun command = new CommandRun();
    private final StringWriter errors = command.errors;
    private final StringWriter printed = command.printed;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String address = "";
    private int status = 200;
    private String page = "{\"items\":[" + LINE.strip() + "],\"count\":1}";
    private String batch = "{\"items\":[{\"status\":201,\"revision\":\"7-41\"}]}";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/map", exchange -> StoringWorker.respond(exchange, 200, StoringWorker.map("c", address)));
        server.createContext("/kv", exchange -> {
            boolean isSnapshot =
                    status == 200 && exchange.getRequestURI().getQuery().contains("cursor=snapshot");
            response(exchange, status, isSnapshot ? "{\"items\":[],\"cursor\":\"id.\"}" : page);
        });
        server.createContext(
                "/ui/api/keys", exchange -> response(exchange, 200, "{\"keys\":[\"a\\nb\",{\"keyBase64\":\"/w==\"}]}"));
        server.createContext(
                "/ui/api/kv",
                exchange -> response(
                        exchange,
                        200,
                        "{\"items\":[{\"key\":\"a\\n"
                                + "b\",\"revision\":\"7-1\"},{\"keyBase64\":\"/w==\",\"revision\":\"7-2\"}]}"));
        server.createContext("/batch", exchange -> response(exchange, status, batch));
        DEFINITIONS.forEach(path -> server.createContext(path, StoringWorker::noDefinitions));
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void response(HttpExchange exchange, int code, String text) throws IOException {
        String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + request);
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(code, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private int run(String... words) {
        return command.run(words, "--controller", address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "rdb"})
    void anExportThatLacksIndexesOrLibrariesFails(String format) {
        page = "{\"items\":[]}";
        for (String path : DEFINITIONS) {
            server.removeContext(path);
            server.createContext(path, exchange -> StoringWorker.reject(exchange, 403, "forbidden", "No."));
        }
        String file = directory.resolve("f").toString();
        String prefix = format.equals("json") ? "a" : "";

        assertThat(run("export", file, "--format", format, "--db=1", "--prefix", prefix))
                .as(errors::toString)
                .isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString())
                .contains(format.equals("json") ? "indexes are left out" : "libraries are not exported");
        assertThat(run("export", file, "--format", format, "--db=1", "--prefix", prefix, "--accept-loss"))
                .isZero();
    }

    @Test
    void exportFetchesPagesAndPrintsTheKeyCount() throws IOException {
        Path file = directory.resolve("f");

        assertThat(run("export", file.toString(), "--prefix", "a/b")).isZero();
        assertThat(file).hasContent(LINE);
        assertThat(requests)
                .containsExactly(
                        "GET /kv?prefix=a%2Fb&limit=4000&values=true&cursor=snapshot&db=0 ",
                        "GET /kv?prefix=a%2Fb&limit=4000&values=true&cursor=id%2E&db=0 ");
        assertThat(printed.toString().strip()).isEqualTo("1 keys written to " + file);

        printed.getBuffer().setLength(0);
        Path out = directory.resolve("d");
        assertThat(run("export", "--folder", out.toString(), "-o", "json")).isZero();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(out)))
                .isEqualTo("rwx------");
        assertThat(out.resolve("a")).hasContent("{\"value\": \"1\", \"revision\": \"7-41\"}");
        assertThat(printed.toString().strip()).isEqualTo("{\"folder\":\"" + out + "\",\"keys\":1}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--prefix=", "--worker=w1"})
    void keysAreListedOnePerLine(String option) {
        assertThat(run("keys", option)).isZero();
        assertThat(run("keys", option, "-o", "json")).isZero();

        assertThat(printed.toString().lines())
                .containsExactly("a·b", "base64:/w==", "{\"key\":\"a\\nb\"}", "{\"key\":{\"keyBase64\":\"/w==\"}}");
    }

    @Test
    void keysAcceptsThePrefixAsAnArgumentOrAnOption() {
        assertThat(run("keys", "user:")).isZero();
        assertThat(run("keys", "--prefix", "user:")).isZero();
        assertThat(run("keys", "user:", "--prefix", "other:")).isEqualTo(ExitCode.USAGE);

        assertThat(requests).hasSize(2).containsOnly("GET /ui/api/kv?limit=1000&prefix=user%3A ");
    }

    @Test
    void importSendsABatchAndPrintsTheCounts() throws IOException {
        Path file = Files.writeString(directory.resolve("f"), LINE);

        assertThat(run("import", file.toString(), "--prefix-with", "p:", "--if-absent"))
                .isZero();
        assertThat(requests)
                .containsExactly(
                        "POST /batch?db=all {\"atomic\":false,\"items\":[{\"op\":\"put\",\"db\":0,\"key\":\"p:a\",\"value\":\"1\","
                                + "\"ifNoneMatch\":\"*\"}]}");
        assertThat(printed.toString().strip())
                .isEqualTo("1 written, 0 skipped (0 expired, 0 existing, 0 malformed), 0 rejected, 0 unknown");

        printed.getBuffer().setLength(0);
        Files.writeString(file, "{}");
        assertThat(run("import", "--folder", directory.toString(), "--dry-run", "-o", "json"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString()).contains("file f: ").contains("listed above");
        assertThat(printed.toString().strip())
                .isEqualTo(
                        "{\"written\":0,\"expired\":0,\"existing\":0,\"malformed\":1,\"refused\":0,\"unknown\":0,\"writtenOrExisting\":0}");
    }

    @Test
    void aFailedTransferExitsWithTheCodeOfItsCause() throws IOException {
        Path file = Files.writeString(directory.resolve("f"), LINE);
        status = 507;
        batch = "{\"type\":\"urn:quorate:problem:disk-full\",\"detail\":\"Full\",\"outcome\":\"not_applied\"}";
        assertThat(run("import", file.toString())).isEqualTo(8);
        assertThat(errors.toString().lines())
                .containsExactly("The import stopped at line 1: Full. Continue with --resume.");

        errors.getBuffer().setLength(0);
        page = batch;
        assertThat(run("export", directory.resolve("g").toString())).isEqualTo(8);
        assertThat(errors.toString().lines())
                .containsExactly("0 keys were exported before this error: Full. Continue with --resume.");
    }

    @Test
    void invalidArgumentsAreRejectedWithoutARequest() {
        String none = directory.resolve("none").toString();
        assertThat(run("export")).isEqualTo(ExitCode.USAGE);
        assertThat(run("import", none, "--folder", none)).isEqualTo(ExitCode.USAGE);
        assertThat(run("export", "-", "--resume")).isEqualTo(ExitCode.USAGE);
        assertThat(run("export", "/dev/null")).isEqualTo(ExitCode.USAGE);
        assertThat(run("import", none, "--dry-run", "--resume")).isEqualTo(ExitCode.USAGE);
        assertThat(run("import", none)).isEqualTo(ExitCode.USAGE);
        assertThat(run("import", "--folder", none)).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString().lines()).hasSize(7).last().asString().contains("cannot be read");
        assertThat(requests).isEmpty();
    }
}
