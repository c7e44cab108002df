package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelPipeline;
import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.activity.SlowRequests;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.WorkerService;
import io.quorate.http.exchange.Certificates;
import io.quorate.http.outgoing.HeartbeatJson;
import io.quorate.platform.threads.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests authorization for every path and method in {@code /openapi.json}. */
class AccessHttpTest {
    private static final AccessRules RULES = AccessRules.NONE
            .withRole("reader", List.of(new Grant(Grant.Kind.READ, "")))
            .withRole("monitor", List.of(new Grant(Grant.Kind.MONITOR, "")))
            .withUser("root", new User("secret", List.of(AccessRules.ADMIN)))
            .withUser("ann", new User("secret", List.of("reader")))
            .withUser("mo", new User("secret", List.of("reader", "monitor")))
            .withUser("ops", new User("secret", List.of("monitor")))
            .withUser("none", new User("secret", List.of()))
            .with(Security.REQUIRED);

    /** The paths that require more than authentication. The others are public, or check key permissions. */
    private static final Map<String, String> PERMISSIONS = Map.ofEntries(
            Map.entry("/metrics", "monitor"),
            Map.entry("/workers", "monitor"),
            Map.entry("/partitions", "monitor"),
            Map.entry("/ui/api/cluster", "monitor"),
            Map.entry("/ui/api/events", "monitor"),
            Map.entry("/ui/api/overview", "monitor"),
            Map.entry("/ui/api/backup", "monitor"),
            Map.entry("/admin/activity", "monitor"),
            Map.entry("/activity", "monitor"),
            Map.entry("/stats", "process"),
            Map.entry("/counts", "process"),
            Map.entry("/relaxed", "process"),
            Map.entry("/default-limit", "process"),
            Map.entry("/admin/durability", "admin"),
            Map.entry("/admin/redis", "admin"),
            Map.entry("/admin/databases get", "monitor"),
            Map.entry("/admin/databases head", "monitor"),
            Map.entry("/admin/databases post", "admin"),
            Map.entry("/admin/settings get", "monitor"),
            Map.entry("/admin/settings head", "monitor"),
            Map.entry("/admin/settings post", "admin"),
            Map.entry("/admin/drain", "admin"),
            Map.entry("/admin/plan", "monitor"),
            Map.entry("/admin/controllers get", "monitor"),
            Map.entry("/admin/controllers head", "monitor"),
            Map.entry("/admin/controllers post", "admin"),
            Map.entry("/admin/salvage get", "monitor"),
            Map.entry("/admin/salvage head", "monitor"),
            Map.entry("/admin/salvage post", "admin"),
            Map.entry("/admin/forget", "admin"),
            Map.entry("/admin/access", "admin"),
            Map.entry("/admin/backup get", "monitor"),
            Map.entry("/admin/backup head", "monitor"),
            Map.entry("/admin/backup post", "admin"),
            Map.entry("/admin/backup delete", "admin"),
            Map.entry("/admin/restore", "admin"),
            Map.entry("/admin/users/{name}", "admin"),
            Map.entry("/admin/roles/{name}", "admin"),
            Map.entry("/admin/tokens", "admin"),
            Map.entry("/admin/tokens/{name}", "admin"),
            Map.entry("/heartbeat", "process"),
            Map.entry("/declaration", "process"),
            Map.entry("/acl", "process"),
            Map.entry("/history", "process"),
            Map.entry("/compact", "admin"),
            Map.entry("/pull", "admin"));

    private final Certificates certificates = new Certificates() {
        @Override
        public Optional<String> userAt(ChannelPipeline pipeline) {
            return certifiedUser;
        }

        @Override
        public boolean isController(ChannelPipeline pipeline) {
            return isController;
        }

        @Override
        public boolean isNode(ChannelPipeline pipeline) {
            return isProcess;
        }

        @Override
        public Optional<Instant> imminentExpiry() {
            return Optional.of(Instant.EPOCH);
        }
    };

    private volatile Optional<String> certifiedUser = Optional.empty();
    private volatile boolean isController;
    private volatile boolean isProcess;
    private volatile boolean auditsAllRequests;
    private final List<String> sources = new CopyOnWriteArrayList<>();
    private final List<String> audited = new CopyOnWriteArrayList<>();
    private final Authorizer access = new Authorizer();
    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService controllerService = new FakeControllerService();
    private final FakeWorkerService workerService = new FakeWorkerService("w1");
    private final int worker = fixture.worker(workerService, settings());
    private final int controller = fixture.controller(controllerService, settings());

    @Test
    void theActivityShowsOnlyKeysThatTheUserMayRead() throws IOException {
        access.update(RULES);
        Bytes key = new Database(3).stored(Bytes.utf8("secret-key"));
        Bytes internal = InternalRecord.LEASES.in(new Database(3));
        var slow = new SlowRequests.Request(
                new Now(0, 0), "read", Optional.of(key), 1, 0, new SlowRequests.Timing(0, 0, 7_000, "w1"));
        workerService.map = new ClusterMap(3, Optional.empty(), 1, 3, 2, Map.of(), Map.of());
        workerService.activity = new WorkerService.Activity(
                new HotKeys.Rates(
                        Map.of(new HotKeys.HotKey(key, 0), 9.0, new HotKeys.HotKey(internal, 0), 8.0), Map.of(0, 9.0)),
                List.of(slow));

        assertThat(HttpFixture.send(worker, "GET", "/activity", basic("mo", "secret"))
                        .text())
                .contains(
                        "\"keys\":[{\"db\":3,\"key\":\"secret-key\",\"partition\":0,\"perSecond\":9.0}]",
                        "\"read\",\"db\":3,\"key\":\"secret-key\"");
        assertThat(HttpFixture.send(worker, "GET", "/activity", basic("ops", "secret"))
                        .text())
                .contains("\"perSecond\":9.0", "\"leaderMicros\":7")
                .doesNotContain("secret-key", "\"db\"");
    }

    /** Stores passwords in plaintext. */
    private final class Plain implements AccessService {
        @Override
        public boolean authenticates() {
            return true;
        }

        @Override
        public Permissions of(Caller caller) {
            return access.permissionsOf(caller, 0);
        }

        @Override
        public void audit(String event, Caller caller, String what, String outcome) {
            audited.add(String.join(" ", event, caller.user(), what, outcome));
        }

        @Override
        public Denial deny(Caller caller, String what) {
            audit("refused", caller, what, caller.denial().problem().type());
            return caller.denial();
        }

        @Override
        public boolean auditsAllRequests() {
            return auditsAllRequests;
        }

        @Override
        public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
            sources.add(source);
            User user = access.rules().users().get(credentials.user());
            callback.accept(
                    user != null && user.password().equals(credentials.secret())
                            ? new AuthResult.Authenticated(new Caller(credentials.user(), user.password(), source))
                            : new AuthResult.InvalidCredentials());
        }
    }

    private HttpSettingsBuilder settings() {
        return HttpFixture.settings().withAccess(new Plain(), certificates);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private static String basic(String user, String password) {
        return "Authorization: Basic "
                + Base64.getEncoder().encodeToString((user + ':' + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns, for each documented operation, whether it requires authentication. */
    private static Map<String, Boolean> operations(int port) throws IOException {
        Map<String, Boolean> operations = new TreeMap<>();
        JsonNode paths = HttpFixture.send(port, "GET", "/openapi.json").json().path("paths");
        paths.properties()
                .forEach(path -> path.getValue().properties().stream()
                        .filter(operation -> operation.getValue().has("responses"))
                        .forEach(operation -> operations.put(
                                path.getKey() + " " + operation.getKey(),
                                operation.getValue().path("responses").has("403"))));
        return operations;
    }

    private static int status(int port, String operation, String... headers) throws IOException {
        String[] parts = operation.split(" ", -1);
        String path = parts[0].replace("{key}", "x").replace("{name}", "x").replace("{file}", "index.html");
        return HttpFixture.send(port, parts[1].toUpperCase(java.util.Locale.ROOT), path, headers)
                .status();
    }

    @Test
    void everyPathRequiresItsDocumentedPermission() throws IOException {
        access.update(RULES);
        for (int port : List.of(worker, controller)) {
            for (Map.Entry<String, Boolean> operation : operations(port).entrySet()) {
                String what = operation.getKey();
                String need = PERMISSIONS.getOrDefault(what, PERMISSIONS.getOrDefault(what.replaceAll(" .*", ""), ""));
                boolean guarded = operation.getValue();
                if (need.equals("process")) {
                    assertThat(status(port, what, basic("root", "secret")))
                            .as(what)
                            .isEqualTo(403);
                    continue;
                }
                assertThat(status(port, what) == 401).as("%s, nobody", what).isEqualTo(guarded);
                assertThat(status(port, what, basic("root", "wrong")) == 401)
                        .as("%s, a wrong password", what)
                        .isEqualTo(guarded);
                assertThat(status(port, what, basic("none", "secret")) == 401)
                        .as("%s, no role", what)
                        .isFalse();
                assertThat(status(port, what, basic("none", "secret")) == 403)
                        .as("%s, no role", what)
                        .isEqualTo(guarded);
                assertThat(status(port, what, basic("ann", "secret")) == 403)
                        .as("%s, a reader", what)
                        .isEqualTo(!need.isEmpty());
                assertThat(status(port, what, basic("mo", "secret")) == 403)
                        .as("%s, somebody who watches the cluster", what)
                        .isEqualTo(need.equals("admin"));
                assertThat(status(port, what, basic("root", "secret")))
                        .as("%s, an administrator", what)
                        .isNotIn(401, 403);
            }
        }
    }

    /** Browsers send the cookie of one cluster to every other one on the same host. */
    @Test
    void theCookieOfAnotherClusterIsIgnored() throws IOException {
        String cookie = "Cookie: quorate-session=unknown";
        access.update(RULES);
        assertThat(status(controller, "/ui/api/whoami get", cookie)).isEqualTo(401);
        access.update(RULES.with(Security.OPTIONAL));
        assertThat(status(controller, "/ui/api/whoami get", cookie)).isEqualTo(200);
        assertThat(status(controller, "/ui/api/whoami get", "Authorization: Bearer unknown"))
                .isEqualTo(401);
    }

    @Test
    void aControllerIsTrustedToIdentifyTheCaller() throws IOException {
        String sender = "Quorate-Sender: tls 10.0.0.7 root";
        access.update(RULES);
        assertThat(status(controller, "/admin/access get", sender)).isEqualTo(401);

        isController = true;
        assertThat(status(controller, "/admin/access get", sender)).isEqualTo(200);
        assertThat(status(controller, "/admin/access get", "Quorate-Sender: tls 10.0.0.7 "))
                .isEqualTo(401);
    }

    @Test
    void changesAreAuditedWithoutSecrets() throws IOException {
        access.update(RULES);
        controllerService.rules = RULES;
        String json = "Content-Type: application/json";
        HttpFixture.sendBody(
                controller,
                "PUT",
                "/admin/users/bob",
                "{\"password\":\"hidden\",\"roles\":[\"reader\"]}",
                basic("root", "secret"),
                json);
        HttpFixture.sendBody(
                controller, "POST", "/admin/settings", "{\"security\":\"optional\"}", basic("root", "secret"), json);

        assertThat(audited)
                .containsExactly(
                        "changed root PUT /admin/users/bob password, roles [reader] 200",
                        "changed root POST /admin/settings {\"security\":\"optional\"} 200");
    }

    @Test
    void theWorkerRejectsAForbiddenKeyListingOfTheConsole() throws IOException {
        access.update(RULES.withRole("reader", List.of(new Grant(Grant.Kind.READ, "app/"))));
        controllerService.workers.add(ClusterSamples.worker("w1", "http://127.0.0.1:" + worker, WorkerView.Status.UP));

        assertThat(status(controller, "/ui/api/keys?worker=w1 get", basic("ann", "secret")))
                .isEqualTo(403);
        assertThat(audited).containsExactly("refused ann list '' in database 0 forbidden");
    }

    @Test
    void theWebUiReceivesItsUsersPermissions() throws IOException {
        access.update(RULES);
        controllerService.rules = RULES;
        assertThat(HttpFixture.send(controller, "GET", "/ui/api/whoami", basic("mo", "secret"))
                        .text())
                .isEqualTo("{\"user\":\"mo\",\"roles\":[\"reader\",\"monitor\"],\"grants\":[\"read:\",\"monitor\"],"
                        + "\"security\":\"required\"}");
    }

    @Test
    void grantsHaveTheNumbersOfClients() throws IOException {
        controllerService.rules = RULES;
        controllerService.redisConfig = RedisConfig.NONE.withProfile(true);
        String grants = "[\"write-db:0:app:\",\"read-db:16\",\"read-functions\"]";

        assertThat(HttpFixture.putJson(controller, "/admin/roles/reader", "{\"grants\":" + grants + "}")
                        .text())
                .contains("\"reader\":" + grants, "\"shardedDatabase\":16");
        ReceivedResponse refused = HttpFixture.putJson(
                controller, "/admin/roles/reader", "{\"grants\":[\"write:" + new Database(16).prefix() + "a\"]}");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("use the grant 'write-db:0:a'");

        access.update(controllerService.rules);
        assertThat(HttpFixture.send(controller, "GET", "/admin/whoami", basic("ann", "secret"))
                        .text())
                .contains(grants);
    }

    @Test
    void anExpiringCertificateIsReportedAndTheNodeStaysReady() throws IOException {
        ReceivedResponse ready = HttpFixture.send(controller, "GET", "/readyz?verbose");
        assertThat(ready.status()).isEqualTo(200);
        assertThat(ready.text()).contains("certificate lasts until 1970-01-01T00:00:00Z");
    }

    @Test
    void aForwardedPasswordCountsForTheClientsAddress() throws IOException {
        access.update(RULES);
        isController = true;

        status(worker, "/keys get", "Quorate-Sender: tls 10.0.0.7 ", basic("ann", "wrong"));

        assertThat(sources).containsExactly("10.0.0.7");
    }

    @Test
    void aChangeIsAuditedWhenItsClientHasDisconnected() throws IOException {
        access.update(RULES);
        controllerService.rules = RULES;
        CompletableFuture<Runnable> decision = new CompletableFuture<>();
        controllerService.decisions = step -> {
            Context loop = Objects.requireNonNull(Vertx.currentContext());
            decision.complete(() -> loop.runOnContext(_ -> step.run()));
        };
        try (RawConnection connection = new RawConnection(controller)) {
            connection.send(HttpFixture.head("DELETE", "/admin/users/ann", basic("root", "secret")) + "\r\n");
            Waiting.until(decision::isDone);
            connection.resetOnClose();
        }
        HttpFixture.send(controller, "GET", "/livez");

        decision.join().run();

        Waiting.until(() -> !audited.isEmpty());
        assertThat(audited).containsExactly("changed root DELETE /admin/users/ann 200");
    }

    @Test
    void aHeadRequestIsNotAuditedAsAChange() throws IOException {
        access.update(RULES);

        assertThat(status(controller, "/admin/access head", basic("root", "secret")))
                .isEqualTo(200);
        assertThat(status(controller, "/admin/access get", basic("root", "secret")))
                .isEqualTo(200);
        assertThat(audited).isEmpty();
    }

    @Test
    void permissionsAreCheckedAgainWhenTheBodyHasArrived() throws IOException {
        access.update(RULES.with(Security.OPTIONAL));
        controllerService.rules = RULES;
        String body = "{\"user\":\"root\"}";
        String head = HttpFixture.head(
                "POST",
                "/admin/tokens",
                "Content-Type: application/json",
                "Expect: 100-continue",
                "Content-Length: " + body.length());
        try (RawConnection connection = new RawConnection(controller)) {
            assertThat(connection.send(head + "\r\n").response().status()).isEqualTo(100);

            access.update(RULES);

            assertThat(connection.send(body).response().status()).isEqualTo(401);
        }
        assertThat(controllerService.rules.tokens()).isEmpty();
    }

    @Test
    void aHeartbeatForAnotherWorkerIsAudited() throws IOException {
        isProcess = true;
        String heartbeat = HeartbeatJson.write(ClusterSamples.heartbeat(HttpFixture.STRANGER))
                .asUtf8()
                .orElseThrow();

        HttpFixture.sendBody(controller, "POST", "/heartbeat", heartbeat, "Content-Type: application/json");

        assertThat(audited).containsExactly("refused  POST /heartbeat stranger forbidden");
    }

    @Test
    void aCertificateLoginIsAuditedOncePerConnection() throws IOException {
        access.update(RULES);
        certifiedUser = Optional.of("ann");
        try (RawConnection connection = new RawConnection(worker)) {
            for (int request = 0; request < 2; request++) {
                assertThat(connection
                                .send(HttpFixture.head("GET", "/keys") + "\r\n")
                                .response()
                                .status())
                        .isEqualTo(200);
            }
        }
        assertThat(audited).containsExactly("sign-in ann certificate right");
    }

    @Test
    void theWebUiWatchesAsTheCertificateUserUntilThePermissionIsRevoked() throws IOException {
        access.update(RULES);
        certifiedUser = Optional.of("ann");
        workerService.map = new ClusterMap(3, Optional.empty(), 1, 3, 2, Map.of(), Map.of());
        Certificates ofController = new Certificates() {
            @Override
            public Optional<String> userAt(ChannelPipeline pipeline) {
                return Optional.empty();
            }

            @Override
            public boolean isController(ChannelPipeline pipeline) {
                return true;
            }

            @Override
            public boolean isNode(ChannelPipeline pipeline) {
                return true;
            }
        };
        int port = fixture.worker(workerService, HttpFixture.settings().withAccess(new Plain(), ofController));
        controllerService.workers.add(ClusterSamples.worker("w1", "http://127.0.0.1:" + port, WorkerView.Status.UP));
        try (RawConnection connection = new RawConnection(controller)) {
            connection.send(HttpFixture.head("GET", "/ui/api/watch") + "\r\n");
            Waiting.until(() -> !workerService.watches.isEmpty());

            fixture.onWorkerLoop(() -> access.update(RULES.withoutUser("ann")));

            Waiting.until(() -> audited.contains("refused ann GET /watch forbidden"));
        }
    }

    @Test
    void aPasswordIsRotatedInTwoSteps() throws IOException {
        String path = "/admin/users/bob";
        String retain = "{\"password\":\"new\",\"retainCurrentPassword\":true}";
        String discard = "{\"discardOldPassword\":true}";
        assertThat(HttpFixture.putJson(controller, path, discard).text()).contains("does not exist");
        HttpFixture.putJson(controller, path, "{\"password\":\"old\"}");
        assertThat(HttpFixture.putJson(controller, path, "{\"retainCurrentPassword\":true}")
                        .status())
                .isEqualTo(400);

        for (String body : List.of(retain, retain, "{\"roles\":[]}")) {
            assertThat(HttpFixture.putJson(controller, path, body).text()).contains("\"oldPassword\":true");
            assertThat(controllerService.rules.users())
                    .containsEntry("bob", new User("hash of new", "hash of old", List.of()));
        }

        assertThat(HttpFixture.putJson(controller, path, discard).text()).doesNotContain("oldPassword");
        assertThat(controllerService.rules.users()).containsEntry("bob", new User("hash of new", List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"p\\ufffdss", "p\\ud800ss", "p\\u0000ss"})
    void aPasswordThatWasDecodedWronglyCannotBeSet(String password) throws IOException {
        ReceivedResponse refused =
                HttpFixture.putJson(controller, "/admin/users/bob", "{\"password\":\"" + password + "\"}");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("UTF-8");
        assertThat(controllerService.rules.users()).isEmpty();
    }

    @Test
    void listingAWorkersKeysIsAuditedLikeOtherReads() throws IOException {
        access.update(RULES);
        auditsAllRequests = true;

        assertThat(status(worker, "/keys?prefix=app/ get", basic("ann", "secret")))
                .isEqualTo(200);

        assertThat(audited).containsExactly("asked ann list 'app/' in database 0 served");
    }

    /** Gives the user sam all keys of the sharded database, 16, and no others. */
    private void withReaderOfOneDatabase() {
        access.update(RULES.withRole("sharded", List.of(Grant.of(Grant.Kind.READ, KeyPrefix.of(Database.SHARDED))))
                .withUser("sam", new User("secret", List.of("sharded"))));
        workerService.map = new ClusterMap(3, Optional.empty(), 1, 3, 2, Map.of(), Map.of());
        workerService.numbering = Optional.of(new Numbering(16));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/kv?db=all",
                "/kv?db=all&count=true",
                "/kv?db=all&values=true&cursor=snapshot",
                "/kv?db=0&values=true&cursor=0123456789abcdef.",
                "/watch?db=all",
                "/keys?db=0",
                "/indexes/definitions?db=0",
                "/indexes/definitions?db=all"
            })
    void aGrantForTheShardedDatabaseReachesNoOther(String target) throws IOException {
        withReaderOfOneDatabase();

        assertThat(status(worker, target + " get", basic("sam", "secret"))).isEqualTo(403);
        assertThat(HttpFixture.sendBody(
                                worker, "POST", "/request", target, "Quorate-Method: GET", basic("sam", "secret"))
                        .status())
                .isEqualTo(403);
        assertThat(audited)
                .hasSize(2)
                .allMatch(line -> line.matches("refused sam .*(all databases|database 0) forbidden"));
        assertThat(status(worker, "/keys get", basic("sam", "secret"))).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/user:42", "/kv?prefix=user:"})
    void onlyAReaderOfDatabase0LearnsThatAKeyIsThere(String target) throws IOException {
        withReaderOfOneDatabase();
        workerService.store(
                new Numbering(16).database(0).stored(Bytes.utf8("user:42")), Value.json("v"), new Revision(3, 1));

        assertThat(HttpFixture.send(worker, "GET", target, basic("ann", "secret"))
                        .text())
                .contains("Add db=0.");
        assertThat(HttpFixture.send(worker, "GET", target, basic("sam", "secret"))
                        .text())
                .doesNotContain("database 0");
        assertThat(audited).isEmpty();
    }
}
