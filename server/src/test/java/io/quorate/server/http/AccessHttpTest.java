package io.quorate.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelPipeline;
import io.quorate.core.access.Access;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Rights;
import io.quorate.core.access.Security;
import io.quorate.core.port.AccessService;
import io.quorate.server.http.exchange.Certificates;
import io.quorate.server.http.exchange.HttpSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Who gets which answer, for every path and method of the documents at {@code /openapi.json}. */
class AccessHttpTest {
    private static final AccessRules RULES = AccessRules.NONE
            .withRole("reader", List.of(new Grant(Grant.Kind.READ, "")))
            .withRole("monitor", List.of(new Grant(Grant.Kind.MONITOR, "")))
            .withUser("root", new User("secret", List.of(AccessRules.ADMIN)))
            .withUser("ann", new User("secret", List.of("reader")))
            .withUser("mo", new User("secret", List.of("reader", "monitor")))
            .withUser("none", new User("secret", List.of()))
            .with(Security.REQUIRED);

    /** What a path needs beyond a sign-in; the others are for everybody, or look at keys. */
    private static final Map<String, String> NEEDS = Map.ofEntries(
            Map.entry("/metrics", "monitor"),
            Map.entry("/workers", "monitor"),
            Map.entry("/partitions", "monitor"),
            Map.entry("/ui/api/cluster", "monitor"),
            Map.entry("/ui/api/events", "monitor"),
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
            Map.entry("/scan-position", "process"),
            Map.entry("/heartbeat", "process"),
            Map.entry("/pull", "admin"));

    /** No connection shows a user's certificate. */
    private final Certificates certificates = new Certificates() {
        @Override
        public Optional<String> userAt(ChannelPipeline pipeline) {
            return Optional.empty();
        }

        @Override
        public boolean showsProcess(ChannelPipeline pipeline) {
            return isProcess;
        }

        @Override
        public boolean isProcess(ChannelPipeline pipeline) {
            return false;
        }

        @Override
        public Optional<Instant> endsSoon() {
            return Optional.of(Instant.EPOCH);
        }
    };

    private boolean isProcess;
    private final List<String> noted = new CopyOnWriteArrayList<>();
    private final Access access = new Access();
    private final HttpFixture fixture = new HttpFixture();
    private final FakeControllerService controllerService = new FakeControllerService();
    private final int worker = fixture.worker(new FakeWorkerService("w1"), settings());
    private final int controller = fixture.controller(controllerService, settings());

    /** Passwords are kept as they are here. */
    private final class Plain implements AccessService {
        @Override
        public boolean asks() {
            return true;
        }

        @Override
        public Rights of(Caller caller) {
            return access.of(caller, 0);
        }

        @Override
        public void note(String event, Caller caller, String what, String outcome) {
            noted.add(String.join(" ", event, caller.user(), what, outcome));
        }

        @Override
        public void signIn(Credentials credentials, String source, Consumer<SignIn> whenKnown) {
            User user = access.rules().users().get(credentials.user());
            whenKnown.accept(
                    user != null && user.password().equals(credentials.secret())
                            ? new SignIn.Known(new Caller(credentials.user(), user.password(), source))
                            : new SignIn.Wrong());
        }
    }

    private HttpSettings settings() {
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

    /** The documents' answer to the question whether a path needs a sign-in. */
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
    void everyPathAsksForWhatItsDocumentSays() throws IOException {
        access.become(RULES);
        for (int port : List.of(worker, controller)) {
            for (Map.Entry<String, Boolean> operation : operations(port).entrySet()) {
                String what = operation.getKey();
                String need = NEEDS.getOrDefault(what, NEEDS.getOrDefault(what.replaceAll(" .*", ""), ""));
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
    void theCookieOfAnotherClusterIsNobodys() throws IOException {
        String cookie = "Cookie: quorate-session=unknown";
        access.become(RULES);
        assertThat(status(controller, "/ui/api/whoami get", cookie)).isEqualTo(401);
        access.become(RULES.with(Security.OPTIONAL));
        assertThat(status(controller, "/ui/api/whoami get", cookie)).isEqualTo(200);
        assertThat(status(controller, "/ui/api/whoami get", "Authorization: Bearer unknown"))
                .isEqualTo(401);
    }

    @Test
    void aProcessIsBelievedForWhomItAsks() throws IOException {
        String sender = "Quorate-Sender: tls 10.0.0.7 root";
        access.become(RULES);
        assertThat(status(controller, "/admin/access get", sender)).isEqualTo(401);

        isProcess = true;
        assertThat(status(controller, "/admin/access get", sender)).isEqualTo(200);
        assertThat(status(controller, "/admin/access get", "Quorate-Sender: tls 10.0.0.7 "))
                .isEqualTo(401);
    }

    @Test
    void itIsNotedWhatSomebodyChangesButNoSecret() throws IOException {
        access.become(RULES);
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

        assertThat(noted)
                .containsExactly(
                        "changed root PUT /admin/users/bob password, roles [reader] 200",
                        "changed root POST /admin/settings {\"security\":\"optional\"} 200");
    }

    @Test
    void aListOfKeysThatSomebodyMayNotSeeIsRefusedBeforeAWorkerIsAsked() throws IOException {
        access.become(RULES.withRole("reader", List.of(new Grant(Grant.Kind.READ, "app/"))));

        assertThat(status(controller, "/ui/api/keys get", basic("ann", "secret")))
                .isEqualTo(403);
    }

    @Test
    void thePageHearsWhatItsUserMayDo() throws IOException {
        access.become(RULES);
        controllerService.rules = RULES;
        assertThat(HttpFixture.send(controller, "GET", "/ui/api/whoami", basic("mo", "secret"))
                        .text())
                .isEqualTo("{\"user\":\"mo\",\"roles\":[\"reader\",\"monitor\"],\"grants\":[\"read:\",\"monitor\"],"
                        + "\"security\":\"required\"}");
    }

    @Test
    void aCertificateThatEndsIsSaidAndTheProcessStaysReady() throws IOException {
        ReceivedAnswer ready = HttpFixture.send(controller, "GET", "/readyz?verbose");
        assertThat(ready.status()).isEqualTo(200);
        assertThat(ready.text()).contains("certificate lasts until 1970-01-01T00:00:00Z");
    }
}
