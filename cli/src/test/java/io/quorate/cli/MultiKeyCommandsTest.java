package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests, output and exit codes of {@code scan} and {@code batch}. */
class MultiKeyCommandsTest {
    private static final String PAGE = "{\"items\":[{\"key\":\"a\",\"value\":\"1\",\"revision\":\"7-41\"},"
            + "{\"keyBase64\":\"/wA=\",\"valueBase64\":\"/w==\",\"contentType\":\"a/b\",\"revision\":\"7-42\","
            + "\"expiresMillis\":5}]}";
    private static final String APPLIED = "{\"status\":201,\"revision\":\"7-41\",\"existed\":false}";

    @TempDir
    Path directory;

    private final CommandRun command = new CommandRun();
    private final StringWriter errors = command.errors;
    private final StringWriter printed = command.printed;
    private final List<String> requests = new ArrayList<>();
    private final Deque<Response> responses = new ArrayDeque<>();
    private HttpServer worker;
    private volatile long responseDelayMillis;

    private record Response(int status, String body) {}

    @BeforeEach
    void startWorker() throws IOException {
        worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/kv", this::response);
        worker.createContext("/batch", this::response);
        worker.start();
    }

    /** Sends the scripted responses, repeating the last one. */
    private void response(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        pause();
        Response response = responses.size() > 1 ? responses.removeFirst() : responses.getFirst();
        byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Quorate-Revision", "7-41");
        exchange.sendResponseHeaders(response.status(), body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private void pause() {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(responseDelayMillis);
        while (System.nanoTime() < endNanos) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
    }

    @AfterEach
    void stopWorker() {
        worker.stop(0);
    }

    private void responses(int status, String body) {
        responses.add(new Response(status, body));
    }

    private static String problem(String type, String outcome) {
        return "{\"type\":\"urn:quorate:problem:" + type + "\",\"detail\":\"Because.\",\"outcome\":\"" + outcome
                + "\",\"retryable\":false}";
    }

    private static String items(String... items) {
        return "{\"items\":[" + String.join(",", items) + "]}";
    }

    private int run(String... words) {
        return command.run(
                words, "--worker", "http://127.0.0.1:" + worker.getAddress().getPort());
    }

    private int batch(String content, String... more) throws IOException {
        Path file = Files.writeString(directory.resolve("items"), content);
        return run(Stream.concat(Stream.of("batch", file.toString()), Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void scanListsKeysPageByPage() {
        responses(200, PAGE.replace("]}", "],\"cursor\":\"c1\"}"));
        responses(200, PAGE);

        assertThat(run("scan", "p/", "--values", "--limit", "3")).isZero();
        assertThat(printed.toString().lines()).containsExactly("a\t1", "base64:/wA=\tbase64:/w==", "a\t1");
        assertThat(requests)
                .containsExactly(
                        "GET /kv?prefix=p%2F&limit=3&values=true ",
                        "GET /kv?prefix=p%2F&limit=3&values=true&cursor=c1 ");
    }

    @Test
    void scanPrintsTheSameJsonAsTheHttpApi() {
        responses(200, PAGE);

        assertThat(run("scan", "--values", "-o", "json")).isZero();
        assertThat(items(printed.toString().lines().toArray(String[]::new))).isEqualTo(PAGE);
    }

    @Test
    void scanCounts() {
        responses(200, "{\"count\":12}");

        assertThat(run("scan", "--count", "p/")).isZero();
        assertThat(run("scan", "--count", "-o", "json")).isZero();
        assertThat(printed.toString().lines()).containsExactly("12", "{\"count\":12}");
        assertThat(requests).containsExactly("GET /kv?prefix=p%2F&count=true ", "GET /kv?prefix=&count=true ");
    }

    @Test
    void aCountHasALongerTimeout() {
        responseDelayMillis = 2_800;
        responses(200, "{\"count\":12}");

        assertThat(run("scan", "--count")).isZero();
        assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--limit=5", "--from=c1", "--values"})
    void countRejectsListingOptions(String option) {
        assertThat(run("scan", "--count", option)).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString()).contains("cannot be combined with --values, --limit or --from");
        assertThat(requests).isEmpty();
    }

    @Test
    void scanPrintsEachKeyOnOneLineWithoutControlCharacters() {
        String hostile = "{\"items\":[{\"key\":\"a\\nb\\u001b[2J\",\"value\":\"x\\r\\ty\",\"revision\":\"7-41\"}]}";
        responses(200, hostile);

        assertThat(run("scan", "--values")).isZero();
        assertThat(printed.toString().lines()).containsExactly("a·b·[2J\tx··y");
        printed.getBuffer().setLength(0);
        assertThat(run("scan", "--values", "-o", "json")).isZero();
        assertThat(printed.toString()).contains("\"a\\nb\\u001B[2J\"").contains("\"x\\r\\ty\"");
    }

    @Test
    void aFailedScanPrintsTheRemainingLimit() {
        responses(200, PAGE.replace("]}", "],\"cursor\":\"c1\"}"));
        responses(400, problem("bad-request", "not_applied"));

        assertThat(run("scan", "p/", "--limit", "5")).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString()).startsWith("Continue with: quorate scan --from c1 --limit 3 p/ --worker ");
    }

    @Test
    void aFailedScanPrintsTheResumeCommand() {
        responses(200, PAGE.replace("]}", "],\"cursor\":\"c1\"}"));
        responses(400, problem("bad-request", "not_applied"));

        assertThat(run("scan", "p/")).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString().lines())
                .hasSize(2)
                .first()
                .asString()
                .startsWith("Continue with: quorate scan --from c1 p/ --worker http://127.0.0.1:");
        assertThat(run("scan", "--limit", "0")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void batchCombinesLinesAndPrintsEachOutcome() throws IOException {
        String found = "{\"status\":200,\"key\":\"e\",\"value\":\"x\\ny\",\"revision\":\"7-1\"}";
        responses(200, items(APPLIED, APPLIED.replace("}", ",\"value\":\"12\"}"), found));

        assertThat(batch("""
                        {"op":"put","key":"a","value":{"b":1.50},"ttl":30,"ifNoneMatch":"*"}

                        {"op":"add","keyBase64":"/wA=","add":5,"ifMatch":"7-40"}
                        {"op":"get","key":"e"}""")).isZero();
        assertThat(printed.toString().lines())
                .containsExactly(
                        "put\ta\tapplied\t\t7-41", "add\tbase64:/wA=\tapplied\t12\t7-41", "get\te\tfound\tx·y\t7-1");
        assertThat(requests)
                .containsExactly("POST /batch {\"atomic\":false,\"items\":["
                        + "{\"op\":\"put\",\"key\":\"a\",\"value\":\"{\\\"b\\\":1.50}\",\"ttl\":\"30000ms\",\"ifNoneMatch\":\"*\"},"
                        + "{\"op\":\"add\",\"keyBase64\":\"/wA=\",\"add\":5,\"ifMatch\":\"\\\"7-40\\\"\"},"
                        + "{\"op\":\"get\",\"key\":\"e\"}]}");
    }

    @Test
    void batchExitsWithTheCodeOfTheFirstFailedItem() throws IOException {
        responses(
                200,
                items(
                        APPLIED,
                        problem("condition-failed", "not_applied"),
                        problem("key-not-found", "not_applied"),
                        APPLIED));

        assertThat(batch(
                        "{\"op\":\"delete\",\"key\":\"a\"}".repeat(2) + "{\"op\":\"get\",\"key\":\"a\"}"
                                + "{\"op\":\"expire\",\"key\":\"a\",\"ttl\":\"none\"}",
                        "-o",
                        "json"))
                .isEqualTo(5);
        assertThat(printed.toString().lines())
                .hasSize(5)
                .startsWith(
                        "{\"key\":\"a\",\"outcome\":\"applied\",\"revision\":\"7-41\",\"existed\":false}",
                        "{\"key\":\"a\",\"error\":\"condition-failed\",\"outcome\":\"not_applied\",\"detail\":\"The"
                                + " key does not exist; nothing was written.\"}",
                        "{\"key\":\"a\",\"error\":\"key-not-found\",\"outcome\":\"not_applied\",\"detail\":\"Key 'a' does not exist.\"}");
    }

    @Test
    void aBatchBodyIsSentAsOneRequest() throws IOException {
        String body = "{\n \"atomic\": true, \"items\": [{\"op\":\"add\",\"key\":\"{t}a\",\"add\":1}]}";
        responses(200, "{\"revision\":\"7-41\",\"items\":[{\"key\":\"{t}a\",\"existed\":true,\"value\":\"3\"}]}");

        assertThat(batch(body, "--idempotency-key", "mine")).isZero();
        assertThat(printed.toString().lines()).containsExactly("add\t{t}a\tapplied\t3\t7-41");
        responses.clear();
        responses(412, problem("condition-failed", "not_applied").replace("}", ",\"item\":0}"));
        assertThat(batch(body)).isEqualTo(5);
        assertThat(requests.getLast())
                .isEqualTo(
                        "POST /batch {\"atomic\":true,\"items\":[" + "{\"op\":\"add\",\"key\":\"{t}a\",\"add\":1}]}");
        assertThat(errors.toString()).contains("The key of item 0");
    }

    @Test
    void theOptionAtomicMakesTheFileOneTransactionWithARevisionForEachKey() throws IOException {
        String line = "{\"op\":\"delete\",\"key\":\"a\"}\n";
        responses(200, items("{\"revision\":\"7-41\"}", "{\"revision\":\"2-9\"}"));

        assertThat(batch(line + "{\"items\":[" + line.replace("\"a", "\"b") + "]}", "--atomic"))
                .isZero();
        assertThat(printed.toString().lines())
                .containsExactly("delete\ta\tapplied\t\t7-41", "delete\tb\tapplied\t\t2-9");
        assertThat(batch(line.repeat(129), "--atomic")).isEqualTo(ExitCode.USAGE);
        assertThat(requests).singleElement().asString().contains("\"atomic\":true");
    }

    @Test
    void itemsAreSentInBatchesUntilOneIsUnavailable() throws IOException {
        String line = "{\"op\":\"delete\",\"key\":\"a\"}\n";
        responses(200, items(IntStream.range(0, 128).mapToObj(_ -> APPLIED).toArray(String[]::new)));
        responses(200, items(APPLIED, problem("no-quorum", "not_applied")));

        assertThat(batch(line.repeat(128 + 2) + "{\"items\":[" + line + "]}")).isEqualTo(6);
        assertThat(requests).hasSize(2);
        assertThat(printed.toString().lines()).hasSize(130);
        assertThat(errors.toString()).contains("The remaining items were not sent.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"op\":\"get\",\"key\":\"a\"} {\"op\":\"fly\"}| Item 1 (counted from 0) is invalid: op must be one of",
                "{\"op\":\"get\",\"key\":\"a\",\"ttl\":\"1s\"}| Unknown member 'ttl' in get",
                "{\"op\":\"put\",\"key\":\"a\"}| Exactly one of value",
                "{\"op\":\"put\",\"key\":\"a\",\"value\":1,\"ttl\":\"soon\"}| A TTL",
                "{\"op\":\"add\",\"key\":\"a\",\"add\":1.5}| add must be a 64-bit integer",
                "{\"op\":\"delete\",\"key\":\"a\",\"ifMatch\":\"*\",\"ifNoneMatch\":\"*\"}| mutually exclusive",
                "{\"op\":\"get\",\"key\":\"a\",\"ifMatch\":\"*\"}| A get can have a condition only in an atomic batch",
                "{\"items\":[],\"atomic\":true}| 1 to 128 items",
                "{\"items\":[],\"more\":1}| A batch must have the form",
                "{\"op\":\"get\"| is not valid JSON",
                "[1]| is not a JSON object",
                "''| The input contains no items"
            })
    void anInvalidBatchIsRejectedWithoutARequest(String content, String expected) throws IOException {
        assertThat(batch(content)).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString().lines()).singleElement().asString().contains(expected);
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"key\":\"a\",\"value\":1,\"expiresMillis\":9| has expiresMillis",
                "\"key\":\"KEY\",\"value\":1| is invalid: The key has 1048577 bytes",
                "\"key\":\"a\",\"value\":1,\"contentType\":\"KEY\"| is invalid: contentType must be",
                "\"key\":\"a\",\"valueBase64\":\"/w==\",\"contentType\":\"a/b\\nc: d\"| is invalid: contentType must be",
                "\"key\":\"a\",\"value\":1,\"ifNoneMatch\":\"W/\\\"5-3\\\"\"| has an invalid ifNoneMatch",
                "\"key\":\"a\",\"value\":1,\"ifNoneMatch\":\"7-41,\"| has an invalid ifNoneMatch",
                "\"key\":\"a\",\"value\":1,\"ifNoneMatch\":\"\"| has an invalid ifNoneMatch",
                "\"key\":\"a\",\"value\":1,\"ifMatch\":\"*, 7-41\"| has an invalid ifMatch"
            })
    void nothingIsSentWhenALaterBatchIsInvalid(String members, String expected) throws IOException {
        String wrong = "{\"op\":\"put\"," + members.replace("KEY", "k".repeat((1 << 20) + 1)) + "}";

        assertThat(batch("{\"op\":\"delete\",\"key\":\"a\"}\n".repeat(128) + wrong))
                .isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString().lines())
                .singleElement()
                .asString()
                .startsWith("Item 128 (counted from 0) " + expected)
                .endsWith(". Nothing was sent.");
        assertThat(requests).isEmpty();
    }

    @Test
    void aConditionAcceptsQuotedAndUnquotedRevisions() throws IOException {
        responses(200, items(APPLIED));

        assertThat(batch("{\"op\":\"delete\",\"key\":\"a\",\"ifMatch\":\"7-41, \\\"7-42\\\"\"}"))
                .isZero();
        assertThat(requests).singleElement().asString().contains("\"ifMatch\":\"\\\"7-41\\\", \\\"7-42\\\"\"");
    }

    @Test
    void errorsQuoteTheFileOrAddressAsGiven() {
        String none = directory.resolve("missing.json").toString();
        assertThat(run("batch", none)).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString().strip()).isEqualTo(none + " cannot be read: NoSuchFile (" + none + ").");

        errors.getBuffer().setLength(0);
        worker.stop(0);
        assertThat(run("scan")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(errors.toString().strip())
                .contains(". Nothing was changed. Start that worker, specify another one, or omit --worker")
                .doesNotContain("--controller");
    }

    @Test
    void anIdempotencyKeyRequiresASingleBatch() throws IOException {
        String lines = IntStream.range(0, 129)
                .mapToObj(i -> "{\"op\":\"delete\",\"key\":\"" + i + "\"}")
                .collect(Collectors.joining("\n"));
        assertThat(batch(lines, "--idempotency-key", "mine")).isEqualTo(ExitCode.USAGE);
        assertThat(requests).isEmpty();
    }
}
