package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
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

/** Tests the requests and output of the user, role and token commands. */
class AccessCommandsTest {
    private static final String ACCESS = """
        {"security":"required","roles":{"app":["write:app/","monitor"],"none":[]},
         "users":{"alice":{"roles":["app","none"],"password":true},"bot":{"roles":[],"password":false}},
         "tokens":{"k3d9x2":{"user":"bot","ends":"2027-01-01T00:00:00Z"}}}\
        """;

    @TempDir
    Path directory;

    private final CommandRun command = new CommandRun();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer controller;
    private String response = ACCESS;

    @BeforeEach
    void startController() throws IOException {
        controller = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        controller.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body).strip());
            requests.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
            byte[] bytes = response.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.contains("urn:quorate:problem") ? 403 : 200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        controller.start();
    }

    @AfterEach
    void stopController() {
        controller.stop(0);
    }

    private int run(String... words) {
        return command.run(
                words,
                "--controller",
                "http://127.0.0.1:" + controller.getAddress().getPort());
    }

    @Test
    void usersRolesAndTokensAreListed() {
        assertThat(run("user", "list") + run("role", "list") + run("token", "list"))
                .isZero();

        assertThat(command.printed.toString().lines())
                .containsExactly(
                        "USER   ROLES      PASSWORD",
                        "alice  app, none  yes",
                        "bot    -          no",
                        "ROLE  GRANTS",
                        "app   write:app/, monitor",
                        "none  -",
                        "ID      USER  EXPIRES",
                        "k3d9x2  bot   2027-01-01T00:00:00Z");
        assertThat(requests).containsOnly("GET /admin/access");
    }

    @Test
    void aUserGetsAPasswordFromAFileAndRoles() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "pass word\n");

        assertThat(run(
                        "user",
                        "set",
                        "alice",
                        "--role",
                        "app",
                        "--role",
                        "none",
                        "--password-file",
                        password.toString()))
                .isZero();
        assertThat(requests.getLast())
                .isEqualTo("PUT /admin/users/alice {\"roles\":[\"app\",\"none\"],\"password\":\"pass word\"}");
        assertThat(command.printed.toString()).contains("alice has the roles app, none");
    }

    @Test
    void rolesChangeWithoutAPasswordAndPromptingRequiresATerminal() {
        assertThat(run("user", "set", "alice", "--role", "app")).isZero();
        assertThat(requests.getLast()).isEqualTo("PUT /admin/users/alice {\"roles\":[\"app\"]}");

        assertThat(run("user", "set", "eve", "--role", "app")).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("--password-file");
        assertThat(requests.getLast()).startsWith("GET");
    }

    @Test
    void aRotationRetainsAndThenDiscardsAPassword() throws IOException {
        String file = Files.writeString(directory.resolve("password"), "new").toString();
        response = ACCESS.replace("\"password\":true", "\"password\":true,\"oldPassword\":true");

        assertThat(run("user", "set", "alice", "--retain-current-password", "--password-file", file))
                .isZero();
        assertThat(requests.getLast()).endsWith("{\"password\":\"new\",\"retainCurrentPassword\":true}");
        assertThat(run("user", "list")).isZero();
        assertThat(command.printed.toString()).contains("alice --discard-old-password", "current and old");

        assertThat(run("user", "set", "alice", "--discard-old-password")).isZero();
        assertThat(requests.getLast()).isEqualTo("PUT /admin/users/alice {\"discardOldPassword\":true}");
    }

    @Test
    void rolesAndTokensAreCreatedAndDeleted() {
        assertThat(run("role", "set", "app", "read:", "monitor")).isZero();
        assertThat(requests).containsExactly("PUT /admin/roles/app {\"grants\":[\"read:\",\"monitor\"]}");
        assertThat(run("role", "delete", "app") + run("user", "delete", "bot") + run("token", "delete", "k3d9x2"))
                .isZero();
        assertThat(requests)
                .endsWith("DELETE /admin/roles/app", "DELETE /admin/users/bot", "DELETE /admin/tokens/k3d9x2");
    }

    @Test
    void theDatabaseOptionAppliesToEachPrefix() {
        response = ACCESS.replace("{\"security\"", "{\"shardedDatabase\":16,\"security\"");

        assertThat(run("role", "set", "app", "read:", "write:app:", "read-db:2", "monitor", "--db", "0"))
                .isZero();
        assertThat(requests)
                .containsExactly(
                        "PUT /admin/roles/app {\"grants\":[\"read-db:0:\",\"write-db:0:app:\",\"read-db:2\",\"monitor\"]}");
        assertThat(run("role", "set", "app", "write:")).isZero();
        assertThat(command.errors.toString()).isEmpty();

        assertThat(run("role", "set", "app", "write:app:")).isZero();
        assertThat(command.errors.toString()).contains("keys of database 16", "add --db 0");
        assertThat(run("role", "set", "app", "write:", "--db", "256")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void topShowsTheDatabaseOfEachKey() {
        response = """
            {"keys":[{"db":3,"key":"user:42","partition":7,"perSecond":9}],"partitions":[{"partition":7,"perSecond":9}],
             "slowest":[],"unreported":[]}""";

        assertThat(run("top", "--db", "3")).isZero();
        assertThat(requests).containsExactly("GET /admin/activity?db=3");
        assertThat(command.printed.toString()).containsPattern("DB +KEY").containsPattern("3 +user:42");
    }

    @Test
    void anInvalidGrantIsExplainedInCommandLineSyntax() {
        assertThat(run("role", "set", "x", "rw:app/")).isEqualTo(ExitCode.USAGE);

        assertThat(command.errors.toString())
                .contains("Invalid grant 'rw:app/'", "quorate role set x write:app: monitor --db 0")
                .doesNotContain("{");
        assertThat(requests).isEmpty();
    }

    @Test
    void aResponseWithoutARequiredMemberIsAnError() {
        response = "{\"security\":\"off\",\"roles\":{},\"tokens\":{}}";

        assertThat(run("user", "list")).isNotZero();
        assertThat(command.errors.toString()).contains("incomplete or invalid", "users");
    }

    @Test
    void onlyTheTokenIsPrintedToStandardOutput() {
        response = "{\"id\":\"k3d9x2\",\"token\":\"t0ken\",\"user\":\"bot\"}";

        assertThat(run("token", "create", "bot", "--days", "7")).isZero();
        assertThat(requests.getFirst()).startsWith("POST /admin/tokens").contains("\"days\":7", "\"user\":\"bot\"");
        assertThat(command.printed.toString()).isEqualTo("t0ken" + System.lineSeparator());
        assertThat(command.errors.toString()).contains("7 days").doesNotContain("t0ken");
    }

    @Test
    void aCredentialsFileAuthenticates() throws IOException {
        Path file = Files.writeString(directory.resolve("credentials"), "token=t0ken");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        response = "{\"user\":\"alice\",\"roles\":[\"app\"],\"grants\":[\"read-db:0\"],\"security\":\"required\"}";

        assertThat(run("whoami", "--credentials", file.toString())).isZero();
        assertThat(requests).containsExactly("GET /admin/whoami", "Bearer t0ken");
        assertThat(command.printed.toString())
                .startsWith("alice, with the roles app")
                .contains("grants: read-db:0");
    }

    private static String problem(String type) {
        return "{\"type\":\"urn:quorate:problem:" + type + "\",\"detail\":\"Because.\",\"outcome\":\"not_applied\"}";
    }

    @Test
    void anUnauthenticatedUserIsToldAboutCredentials() {
        response = problem("unauthenticated");

        assertThat(run("status")).isEqualTo(9);
        assertThat(command.errors.toString()).startsWith("Because. ").contains("--credentials");
    }

    @Test
    void securityIsAClusterSetting() {
        response = "{\"partitions\":1,\"replicas\":3,\"writeQuorum\":2,\"mapVersion\":1,\"security\":\"required\","
                + "\"inForce\":[],\"behind\":0,\"waitsFor\":\"\",\"partitioner\":\"sha256\"}";

        assertThat(run("config", "set", "security", "Required")).isZero();
        assertThat(requests).containsExactly("POST /admin/settings {\"security\":\"required\"}");
        assertThat(command.printed.toString()).contains("SECURITY=required");
        assertThat(run("config", "set", "security", "on")).isEqualTo(ExitCode.USAGE);
        assertThat(command.errors.toString()).contains("off, optional, required");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsNotPartOfThePassword(String encoding) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "\uFEFFpäss\r\n", Charset.forName(encoding));

        assertThat(run("user", "set", "alice", "--password-file", file.toString()))
                .isZero();

        assertThat(requests.getLast()).isEqualTo("PUT /admin/users/alice {\"password\":\"päss\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-32LE"})
    void aPasswordFileInAnotherEncodingIsRejected(String encoding) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "päss", Charset.forName(encoding));

        assertThat(run("user", "set", "alice", "--password-file", file.toString()))
                .isEqualTo(ExitCode.USAGE);

        assertThat(command.errors.toString()).contains("UTF-8");
        assertThat(requests).noneMatch(request -> request.startsWith("PUT"));
    }
}
