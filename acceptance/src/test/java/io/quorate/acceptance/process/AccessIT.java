package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.client.http.CaCertificates;
import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.InvalidCertificateException;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.command.CommandTable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Role-based access control on a cluster that requires authentication. */
@SuppressWarnings("deprecation")
class AccessIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Path DIRECTORY = Quorate.freshDirectory("access-files");
    private static final ClusterUnderTest CLUSTER = cluster();
    private static final SSLContext TLS = CaCertificates.trusted(DIRECTORY.resolve("c1/ca.crt"));
    private static final HttpClient HTTP =
            HttpClient.newBuilder().sslContext(TLS).build();
    private static final Map<String, String> TOKENS = new TreeMap<>();

    /** The commands that are allowed before authentication. */
    private static final Set<String> OPEN = Set.of("AUTH", "HELLO", "QUIT", "RESET");

    private static ClusterUnderTest cluster() {
        try {
            CertificateAuthority authority = CertificateAuthority.create("Test", Duration.ofDays(60));
            for (String id : List.of("c1", "w1", "w2", "w3", "w4")) {
                Subject part = new Subject(id.equals("c1") ? Subject.Kind.CONTROLLER : Subject.Kind.WORKER, id);
                new PemDirectory(DIRECTORY.resolve(id))
                        .write(authority, authority.issue(part, List.of("127.0.0.1"), Duration.ofDays(60)));
            }
            Path password = Files.writeString(
                    DIRECTORY.resolve("password"), "\uFEFFcorrect horse\r\n", StandardCharsets.UTF_16LE);
            return ClusterUnderTest.inOneProcess(
                    "access",
                    "--tls-dir",
                    DIRECTORY.toString(),
                    "--admin-password-file",
                    password.toString(),
                    "--allow-flush",
                    "yes");
        } catch (IOException | GeneralSecurityException | InvalidCertificateException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String address(String id) {
        return CLUSTER.address(id).replace("http:", "https:");
    }

    /** Creates users with one role and one token each. */
    @BeforeAll
    static void makeUsers() {
        await("the administrator exists")
                .atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(ask("GET", "/admin/access", "", "").body()).contains("\"admin\":{\"roles\""));
        Map<String, String> roles = Map.of(
                "reader", "[\"read:app/\"]",
                "writer", "[\"write:app/\"]",
                "allreader", "[\"read:\"]",
                "monitor", "[\"monitor\"]",
                "runner", "[\"admin\"]");
        roles.forEach((name, grants) -> TOKENS.put(name, createUser(name, grants, "")));
        assertThat(ask("POST", "/admin/settings", "{\"security\":\"required\"}", "")
                        .statusCode())
                .isEqualTo(200);
        await("every worker requires authentication")
                .atMost(TIMEOUT)
                .until(() -> List.of("w1", "w2", "w3", "w4").stream()
                        .allMatch(worker -> status("", "GET", address(worker) + "/kv/x") == 401));
    }

    /** Returns the user's token. */
    private static String createUser(String name, String grants, String adminToken) {
        ask("PUT", "/admin/roles/" + name, "{\"grants\":" + grants + "}", adminToken);
        ask("PUT", "/admin/users/" + name, "{\"roles\":[\"" + name + "\"]}", adminToken);
        String made = ask("POST", "/admin/tokens", "{\"user\":\"" + name + "\"}", adminToken)
                .body();
        return made.replaceAll(".*\"token\":\"([^\"]*)\".*", "$1");
    }

    private static String tokenOf(String user) {
        return Objects.requireNonNull(TOKENS.get(user));
    }

    private static HttpResponse<String> ask(String method, String path, String body, String token) {
        return ask("c1", method, path, body, token);
    }

    private static HttpResponse<String> ask(String node, String method, String path, String body, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address(node) + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @Test
    void every_redis_command_is_authorized_by_role() {
        try (Jedis nobody = redis("")) {
            commands()
                    .forEach(command -> assertThat(response(nobody, command, "app/x"))
                            .as("%s, nobody", command.name())
                            .startsWith("NOAUTH "));
        }
        for (String user : TOKENS.keySet()) {
            try (Jedis client = redis(user)) {
                commands().forEach(command -> {
                    for (String key : List.of("app/x", "other")) {
                        String response = response(client, command, key);
                        assertThat(response.startsWith("NOPERM "))
                                .as("%s %s by %s: %s", command.name(), key, user, response)
                                .isNotEqualTo(mayUse(user, command, key.equals("app/x")));
                    }
                });
            }
        }
    }

    private static Stream<CommandSpec<Preparation>> commands() {
        return CommandTable.all().stream().filter(command -> !OPEN.contains(command.name()));
    }

    private static Jedis jedis(String worker) {
        return new Jedis(
                new HostAndPort("127.0.0.1", CLUSTER.port() - 1_000 + Integer.parseInt(worker.substring(1))),
                DefaultJedisClientConfig.builder()
                        .ssl(true)
                        .sslSocketFactory(TLS.getSocketFactory())
                        .build());
    }

    private static Jedis redis(String user) {
        Jedis client = jedis("w1");
        if (!user.isEmpty()) {
            client.auth(user, TOKENS.get(user));
        }
        return client;
    }

    /** @param ofApp whether the key is one that begins with {@code app/} */
    private static boolean mayUse(String user, CommandSpec<?> command, boolean ofApp) {
        if (command.name().matches("FLUSH.*|SHUTDOWN")) {
            return user.equals("runner");
        }
        if (command.name().matches("SAVE|BGSAVE|SYNC")) {
            return user.equals("allreader")
                    || (user.equals("runner") && !command.name().equals("SYNC"));
        }
        if (command.name().matches("LATENCY|MONITOR")) {
            // MONITOR also needs read permission for all keys, and no user has both.
            return user.equals("monitor") && command.name().equals("LATENCY");
        }
        // This port refuses CLUSTERSCAN to every user, before it looks at permissions.
        if (command.family() == CommandFamily.LISTING && !command.name().equals("CLUSTERSCAN")) {
            return user.equals("allreader");
        }
        if (command.firstKey() == 0 && !usesChannel(command)) {
            return true;
        }
        boolean writes = command.mayWrite();
        return switch (user) {
            case "reader" -> ofApp && !writes;
            case "writer" -> ofApp;
            case "allreader" -> !writes;
            default -> false;
        };
    }

    private static boolean usesChannel(CommandSpec<?> command) {
        return command.name().matches("S?PUBLISH|[PS]?SUBSCRIBE");
    }

    /** Sends the command with the fewest arguments that include a key or channel, and returns the error reply, or an empty string. */
    private static String response(Jedis client, CommandSpec<?> command, String key) {
        List<String> words = new ArrayList<>();
        for (int place = 1; place < Math.max(Math.abs(command.arity()), command.firstKey() + 1); place++) {
            boolean isKey = command.firstKey() > 0
                    && (command.lastKey() < 0 || place <= command.lastKey())
                    && (place - command.firstKey()) % command.step() == 0;
            words.add(isKey || usesChannel(command) ? key : "0");
        }
        try {
            client.sendCommand(() -> command.name().getBytes(StandardCharsets.UTF_8), words.toArray(String[]::new));
            if (command.name().equals("MULTI")) {
                client.sendCommand(Protocol.Command.DISCARD);
            } else if (command.name().matches("[PS]?SUBSCRIBE")) {
                client.sendCommand(Protocol.Command.valueOf(command.name().replace("SUB", "UNSUB")));
            }
            return "";
        } catch (JedisDataException error) {
            return String.valueOf(error.getMessage());
        }
    }

    @Test
    void a_script_reaches_only_the_keys_and_channels_of_its_user() {
        try (Jedis writer = redis("writer");
                Jedis reader = redis("reader")) {
            assertThat(callFromScript(writer, "SET", "app/{s}", "1")).isEqualTo("OK");
            assertThat(callFromScript(writer, "PUBLISH", "app/news", "1")).isEqualTo(0L);
            assertThat(callFromScript(reader, "GET", "app/{s}")).isEqualTo("1");

            assertThatThrownBy(() -> callFromScript(writer, "SET", "other{s}", "1"))
                    .hasMessageContaining("NOPERM");
            assertThatThrownBy(() -> callFromScript(writer, "GET", "other{s}")).hasMessageContaining("NOPERM");
            assertThatThrownBy(() -> callFromScript(writer, "RENAME", "app/{s}", "other{s}"))
                    .hasMessageContaining("NOPERM");
            assertThatThrownBy(() -> callFromScript(writer, "PUBLISH", "other", "1"))
                    .hasMessageContaining("NOPERM");
            assertThatThrownBy(() -> callFromScript(reader, "SET", "app/{s}", "2"))
                    .hasMessageContaining("NOPERM");
            assertThat(reader.get("app/{s}")).isEqualTo("1");
        }
        try (Jedis reader = redis("allreader")) {
            assertThat(reader.exists("other{s}")).isFalse();
        }
    }

    /** The script declares only a key that the user may read, so that the gateway cannot reject it. */
    private static Object callFromScript(Jedis client, String... command) {
        return client.eval("return redis.call(unpack(ARGV))", List.of("app/{s}"), List.of(command));
    }

    @Test
    void every_worker_enforces_key_prefix_grants() {
        for (String worker : List.of("w1", "w2", "w3", "w4")) {
            String at = address(worker);
            assertThat(status("writer", "PUT", at + "/kv/app/1")).isBetween(200, 201);
            assertThat(status("reader", "GET", at + "/kv/app/1")).isEqualTo(200);
            assertThat(status("reader", "PUT", at + "/kv/app/1")).isEqualTo(403);
            assertThat(status("reader", "GET", at + "/kv/other")).isEqualTo(403);
            assertThat(status("reader", "GET", at + "/collections/app/none")).isEqualTo(404);
            assertThat(status("reader", "GET", at + "/collections/other")).isEqualTo(403);
            assertThat(status("reader", "GET", at + "/kv?prefix=app/")).isEqualTo(200);
            assertThat(status("reader", "GET", at + "/kv?count=true")).isEqualTo(403);
            assertThat(status("reader", "GET", at + "/keys")).isEqualTo(403);
            assertThat(status("writer", "DELETE", at + "/kv?prefix=ap&confirm=yes"))
                    .isEqualTo(403);
            assertThat(status("writer", "POST", at + "/sessions?key=other")).isEqualTo(403);
            assertThat(status("runner", "POST", at + "/pull")).isEqualTo(200);
        }
    }

    @Test
    void a_search_finds_and_counts_only_readable_keys() {
        String finder = createUser("finder", "[\"read-db:7:doc:a\"]", tokenOf("runner"));
        String indexer = createUser("indexer", "[\"write-db:7\"]", tokenOf("runner"));
        try (Jedis redis = jedis("w1")) {
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(JedisDataException.class)
                    .until(() -> redis.auth("indexer", indexer).equals("OK"));
            redis.select(7);
            redis.sendCommand(() -> "FT.CREATE".getBytes(StandardCharsets.UTF_8), "docs", "SCHEMA", "tag", "TAG");
            List.of("doc:a", "doc:b").forEach(key -> redis.hset(key, "tag", "x"));
        }
        String all = "{\"index\":\"docs\",\"query\":\"*\"}";
        Map.of("w2", "", "c1", "/ui/api").forEach((node, api) -> {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(ask(node, "POST", api + "/search?db=7", all, finder)
                                    .body())
                            .contains("\"total\":1,", "doc:a")
                            .doesNotContain("doc:b"));
            assertThat(ask(node, "POST", api + "/search?db=7", all, tokenOf("allreader"))
                            .body())
                    .contains("\"total\":2,");
            assertThat(ask(node, "POST", api + "/search?db=7", all, "").statusCode())
                    .isEqualTo(401);
            assertThat(ask(node, "GET", api + "/indexes?db=7", "", tokenOf("reader"))
                            .body())
                    .isEqualTo("{\"indexes\":[{\"name\":\"docs\"}]}");
            assertThat(ask(node, "GET", api + "/indexes?db=7", "", tokenOf("allreader"))
                            .body())
                    .contains("\"documents\":2");
            assertThat(ask(node, "GET", api + "/indexes?db=7", "", "").statusCode())
                    .isEqualTo(401);
        });
    }

    private static int status(String user, String method, String address) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .header(user.isEmpty() ? "X-Nobody" : "Authorization", "Bearer " + TOKENS.get(user))
                .method(method, HttpRequest.BodyPublishers.ofString(method.equals("PUT") ? "x" : ""))
                .build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void a_deleted_user_loses_access_promptly_even_on_open_connections() {
        ask("PUT", "/admin/users/leaver", "{\"roles\":[\"writer\"]}", "");
        String admin = TOKENS.getOrDefault("runner", "");
        ask("PUT", "/admin/users/leaver", "{\"roles\":[\"writer\"]}", admin);
        String token = ask("POST", "/admin/tokens", "{\"user\":\"leaver\"}", admin)
                .body()
                .replaceAll(".*\"token\":\"([^\"]*)\".*", "$1");
        try (Jedis client = jedis("w2")) {
            await("the worker knows the user")
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(JedisDataException.class)
                    .until(() -> client.auth("leaver", token).equals("OK"));
            client.set("app/leaver", "1");

            ask("DELETE", "/admin/users/leaver", "", admin);

            await("its connection is closed").atMost(Duration.ofSeconds(5)).until(() -> {
                try {
                    client.get("app/leaver");
                    return false;
                } catch (JedisDataException inFlight) {
                    return false;
                } catch (JedisConnectionException closed) {
                    return true;
                }
            });
        }
    }

    @Test
    void the_password_file_may_be_utf_16_with_a_byte_order_mark() throws Exception {
        String pair = Base64.getEncoder().encodeToString("admin:correct horse".getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create(address("c1") + "/admin/whoami"))
                .header("Authorization", "Basic " + pair)
                .build();

        assertThat(HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body())
                .contains("\"user\":\"admin\"");
    }

    @Test
    void every_worker_restricts_a_session_to_its_owner() throws Exception {
        for (String worker : List.of("w1", "w2", "w3", "w4")) {
            String session = post("writer", address(worker) + "/sessions?key=app/n", "", "X-Unnamed", "yes")
                    .body()
                    .replaceAll(".*\"session\":\"([^\"]*)\".*", "$1");
            String read = "{\"atomic\":true,\"items\":[{\"op\":\"get\",\"key\":\"app/n\"}]}";
            String batch = address(worker) + "/batch";

            HttpResponse<String> foreign =
                    post("reader", batch, read, "Quorate-Session", session + "; sequence=9; lowest=9");
            HttpResponse<String> own =
                    post("writer", batch, read, "Quorate-Session", session + "; sequence=1; lowest=1");

            assertThat(foreign.statusCode()).as(foreign.body()).isEqualTo(403);
            assertThat(own.statusCode()).as(own.body()).isEqualTo(200);
            Path audit = CLUSTER.directory().resolve(worker + "/data/.quorate/audit.log");
            await("the refusal is audited")
                    .atMost(TIMEOUT)
                    .until(() -> Files.exists(audit)
                            && Files.readString(audit)
                                    .contains("\"write 'app/n' in database 0\",\"outcome\":\"forbidden\""));
        }
    }

    private static HttpResponse<String> post(String user, String address, String json, String... headers)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .header("Authorization", "Bearer " + TOKENS.get(user))
                .header("Content-Type", "application/json")
                .headers(headers)
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
