package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.Security;
import io.quorate.core.port.AccessService;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.GatewayClient;
import io.quorate.resp.execution.RedisSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What Redis connections write to the audit log. */
class RedisAuditTest {
    private final List<String> noted = new ArrayList<>();
    private final RedisSettings settings = FakeConnection.settings(7_001, false, false, new Audited());

    /** Accepts any password; ann may read every key. */
    private final class Audited implements AccessService {
        private final Authorizer access = new Authorizer();

        Audited() {
            access.update(AccessRules.NONE
                    .withRole("reader", List.of(new Grant(Grant.Kind.READ, "")))
                    .withUser("ann", new AccessRules.User("", List.of("reader")))
                    .with(Security.REQUIRED));
        }

        @Override
        public Permissions of(Caller caller) {
            return access.permissionsOf(caller, 0);
        }

        @Override
        public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
            callback.accept(new AuthResult.Authenticated(Caller.delegated(credentials.user(), source)));
        }

        @Override
        public Denial deny(Caller caller, String what) {
            audit("refused", caller, what, "");
            return caller.denial();
        }

        @Override
        public void audit(String event, Caller caller, String what, String outcome) {
            noted.add(event + " " + caller + " " + what);
        }
    }

    @Test
    void denialsInsideCommandsAreAudited() {
        FakeConnection connection = new FakeConnection(new FakeKeyspace(), settings, FakeConnection.newRegistry());

        assertThat(connection.call("HELLO 3")).startsWith("-NOAUTH");
        assertThat(connection.call("AUTH ann x")).isEqualTo("+OK");
        assertThat(connection.call("CLIENT LIST")).startsWith("-NOPERM");

        assertThat(noted).containsExactly("refused nobody HELLO", "refused ann CLIENT LIST");
    }

    @Test
    void aDenialNamesTheKeysAndTheirDatabase() {
        FakeConnection connection = new FakeConnection(new FakeKeyspace(), settings, FakeConnection.newRegistry());
        List.of("AUTH ann x", "SELECT 3", "MSET a secret b secret").forEach(connection::call);

        assertThat(noted).containsExactly("refused ann MSET 'a', 'b' in database 3");
    }

    @Test
    void theSentinelPortHasCredentialsOfItsOwn() {
        FakeWorkers workers = new FakeWorkers(Partitioner.SHA256, new Audited(), true);
        FakeConnection sentinel = workers.connect("w1", ServerMode.SENTINEL);
        FakeConnection data = workers.connect("w1", ServerMode.STANDALONE);

        assertThat(sentinel.call("SENTINEL masters")).startsWith("-NOAUTH");
        List.of(sentinel, data).forEach(each -> each.call("AUTH secret"));

        assertThat(sentinel.call("SENTINEL masters")).contains("mymaster");
        assertThat(data.call("GET key")).startsWith("-NOPERM");
    }

    @Test
    void anOpenSentinelPortReachesNoDataAndNoOtherClient() {
        FakeWorkers workers = new FakeWorkers(Partitioner.SHA256, new Audited(), false);
        FakeConnection sentinel = workers.connect("w1", ServerMode.SENTINEL);

        assertThat(List.of("HELLO 3", "SENTINEL masters", "INFO"))
                .map(sentinel::call)
                .allMatch(reply -> reply.contains("sentinel"));
        assertThat(List.of("GET a", "PUBLISH a b", "MONITOR", "MULTI", "CLIENT UNBLOCK 1", "CLIENT TRACKING on BCAST"))
                .map(sentinel::call)
                .allMatch(reply -> reply.startsWith("-ERR unknown"));
        assertThat(List.of(ServerMode.STANDALONE, ServerMode.CLUSTER))
                .map(mode -> workers.connect("w1", mode).call("PING"))
                .allMatch(reply -> reply.startsWith("-NOAUTH"));
    }

    @Test
    void certificateAuthenticationIsAuditedOnce() {
        ClientState client = new ClientState(
                1,
                "127.0.0.1:50000",
                "127.0.0.1:7001",
                FakeConnection.newRegistry(),
                caller -> new GatewayClient(new FakeKeyspace(), settings, caller, (_, _) -> {}, () -> true, _ -> {}),
                settings.memory().open(new FakeConnection(new FakeKeyspace())),
                new FakeConnection(new FakeKeyspace()));

        client.authenticateByCertificate("ann");
        client.authenticateByCertificate("ann");

        assertThat(noted).containsExactly("sign-in ann certificate");
    }
}
