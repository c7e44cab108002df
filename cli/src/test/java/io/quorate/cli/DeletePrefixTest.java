package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.StoringWorker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The requests, output and exit codes of {@code del-prefix}. */
class DeletePrefixTest {
    private static final String FIRST = "DELETE /kv?confirm=yes&limit=1000&prefix=p%2F";
    private static final String SECOND = FIRST + "&cursor=c1";

    private final CommandRun command = new CommandRun();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Deque<Response> responses = new ArrayDeque<>();
    private HttpServer server;
    private String address = "";

    private record Response(int status, String body) {}

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/map", exchange -> StoringWorker.respond(exchange, 200, StoringWorker.map("c", address)));
        server.createContext("/kv", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            send(exchange, responses.removeFirst());
        });
        server.start();
    }

    private static void send(HttpExchange exchange, Response response) throws IOException {
        byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(response.status(), body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void deletes(int keys, String more) {
        responses.add(new Response(200, "{\"deleted\":" + keys + more + "}"));
    }

    private void rejectWith(int status, String type, String outcome) {
        responses.add(new Response(
                status,
                "{\"type\":\"urn:quorate:problem:" + type + "\",\"detail\":\"Because\",\"outcome\":\"" + outcome
                        + "\",\"retryable\":true}"));
    }

    private int run(String... more) {
        String[] words = {"del-prefix", "p/", "--controller", address};
        return command.run(words, more);
    }

    @Test
    void deletesPageByPageOnceConfirmed() {
        assertThat(run()).isEqualTo(ExitCode.USAGE);
        assertThat(requests).isEmpty();
        deletes(1_000, ",\"unknown\":0,\"cursor\":\"c1\"");
        deletes(7, ",\"unknown\":0");

        assertThat(run("--yes")).isZero();
        assertThat(requests).containsExactly(FIRST, SECOND);
        assertThat(command.printed.toString().strip()).isEqualTo("1007 keys deleted");
    }

    @Test
    void writeAccessToThePrefixIsSufficientWithoutTheMonitorPermission() {
        // Such a user may read /map and delete the keys, but may not read the cluster status.
        server.createContext(
                "/",
                exchange -> StoringWorker.respond(
                        exchange,
                        403,
                        "{'type':'urn:quorate:problem:forbidden','detail':'Requires monitor.','outcome':'not_applied'}"));
        deletes(7, ",\"unknown\":0");

        int exitCode = run("--yes");

        assertThat(command.errors.toString()).isEmpty();
        assertThat(exitCode).isZero();
        assertThat(requests).containsExactly(FIRST);
        assertThat(command.printed.toString().strip()).isEqualTo("7 keys deleted");
    }

    @Test
    void aFailureAfterSomeDeletionsIsReportedAsPartlyApplied() {
        deletes(1_000, ",\"unknown\":0,\"cursor\":\"c1\"");
        rejectWith(507, "disk-full", "not_applied");
        assertThat(run("--yes")).isEqualTo(8);
        assertThat(command.errors.toString().lines())
                .containsExactly(
                        "1000 keys deleted so far",
                        "1000 keys were deleted before this error: Because. Run the command again to continue.");

        deletes(1_000, ",\"unknown\":0,\"cursor\":\"c1\"");
        rejectWith(507, "disk-full", "not_applied");
        assertThat(run("--yes", "-o", "json")).isEqualTo(8);
        assertThat(command.printed.toString().strip())
                .isEqualTo("{\"deleted\":1000,\"error\":\"disk-full\",\"outcome\":\"partly_applied\","
                        + "\"detail\":\"Because\"}");
    }

    @Test
    void aTransientErrorIsRetried() {
        deletes(1_000, ",\"unknown\":0,\"cursor\":\"c1\"");
        rejectWith(503, "no-leader", "not_applied");
        deletes(7, ",\"unknown\":0");

        assertThat(run("--yes")).isZero();
        assertThat(requests).containsExactly(FIRST, SECOND, SECOND);
        assertThat(command.printed.toString().strip()).isEqualTo("1007 keys deleted");
    }

    @Test
    void theRestOfAPartlyDeletedPageIsRetried() {
        deletes(3, ",\"unknown\":0,\"cursor\":\"c1\",\"detail\":\"No leader.\"");
        deletes(7, ",\"unknown\":0");

        assertThat(run("--yes")).isZero();
        assertThat(command.printed.toString().strip()).isEqualTo("10 keys deleted");
    }

    @Test
    void anUnknownOutcomeIsNotRetried() {
        deletes(1_000, ",\"unknown\":0,\"cursor\":\"c1\"");
        rejectWith(504, "deadline", "unknown");
        assertThat(run("--yes", "-o", "json")).isEqualTo(ExitCode.UNKNOWN);
        deletes(3, ",\"unknown\":2,\"cursor\":\"c1\",\"detail\":\"No time was left\"");
        assertThat(run("--yes", "-o", "json")).isEqualTo(ExitCode.UNKNOWN);
        rejectWith(504, "deadline", "unknown");
        assertThat(run("--yes", "-o", "json")).isEqualTo(ExitCode.UNKNOWN);

        assertThat(requests).containsExactly(FIRST, SECOND, FIRST, FIRST);
        assertThat(command.printed.toString().lines())
                .allMatch(line -> line.contains("\"outcome\":\"unknown\""))
                .hasSize(3)
                .startsWith("{\"deleted\":1000,\"error\":\"deadline\",\"outcome\":\"unknown\",\"detail\":\"Because\"}");
        assertThat(command.errors.toString())
                .contains("1000 keys were deleted before this error: Unknown outcome: Because. Run the command again")
                .contains(
                        "3 keys were deleted before this error: Unknown outcome: No time was left. Run the command again");
    }

    @Test
    void aFailureBeforeAnyDeletionIsReportedUnchanged() {
        rejectWith(507, "disk-full", "not_applied");
        assertThat(run("--yes", "-o", "json")).isEqualTo(8);
        assertThat(command.printed.toString()).contains("\"outcome\":\"not_applied\"");
        server.stop(0);
        assertThat(run("--yes")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(command.errors.toString())
                .contains("No controller is responding")
                .doesNotContain("--worker");
    }
}
