package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Security;
import io.quorate.node.access.AuditFile;
import io.quorate.node.access.AuditLog;
import io.quorate.node.access.Authenticator;
import io.quorate.node.access.Secrets;
import io.quorate.resp.execution.RedisLimits;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which connections a change of the access rules closes. */
class RevokedConnectionsTest {
    private static final User ANN = new User(Secrets.hash("old"), List.of(AccessRules.ADMIN));
    private static final String NEW_HASH = Secrets.hash("new");
    private static final AccessRules RULES =
            AccessRules.NONE.withUser("ann", ANN).with(Security.REQUIRED);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = ((VertxInternal) vertx).createEventLoopContext();
    private final Authenticator access = Authenticator.on(
            vertx, context, new AuditLog(new AuditFile(Path.of("none")), AuditLog.Scope.OFF), "127.0.0.1");
    private final WorkerRedis server = new WorkerRedis(
            vertx,
            context,
            new FakeKeyspace(),
            FakeConnection.settings(0, false, false, access),
            (_, _, _) -> {},
            new ConcurrentHashMap<>(),
            RedisLimits.DEFAULT);
    private int port;

    private final class Client {
        private final Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        private final BufferedReader in =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));

        Client() throws IOException {
            socket.setSoTimeout(10_000);
        }

        Client(String password) throws IOException {
            this();
            assertThat(call("AUTH ann " + password)).isEqualTo("+OK");
        }

        String call(String commands) throws IOException {
            socket.getOutputStream().write((commands + "\r\n").getBytes(StandardCharsets.UTF_8));
            return in.readLine();
        }

        String info() throws IOException {
            call("CLIENT INFO");
            String line = in.readLine();
            assertThat(in.readLine()).isEmpty();
            return line;
        }

        void assertClosedWithoutAnError() throws IOException {
            assertThat(in.readAllLines()).noneMatch(line -> line.startsWith("-"));
        }
    }

    @BeforeEach
    void start() {
        update(RULES);
        port = server.start().await();
    }

    @AfterEach
    void stop() {
        server.close(Duration.ZERO).await();
        vertx.close().await();
    }

    private void onLoop(Runnable task) {
        CompletableFuture.runAsync(task, step -> context.runOnContext(_ -> step.run()))
                .join();
    }

    private void update(AccessRules rules) {
        onLoop(() -> access.updateRules(rules));
    }

    @ParameterizedTest
    @CsvSource({"PING, +PONG", "MULTI, +OK", "MONITOR, +OK", "'PING\r\nBLPOP jobs 0', +PONG"})
    void aPasswordChangeClosesAConnectionInAnyState(String commands, String reply) throws IOException {
        Client client = new Client("old");
        assertThat(client.call(commands)).isEqualTo(reply);

        update(RULES.withUser("ann", ANN.withPassword(NEW_HASH, false)));

        client.assertClosedWithoutAnError();
    }

    @Test
    void deletingAUserClosesItsConnections() throws IOException {
        Client client = new Client("old");

        update(RULES.withoutUser("ann"));

        client.assertClosedWithoutAnError();
    }

    @Test
    void aConnectionIsClosedWhenItsTokenExpires() throws IOException {
        long endsMillis = System.currentTimeMillis() + 2_000;
        update(RULES.withToken("t", new Token("ann", Secrets.digest("token"), endsMillis), 0));

        new Client("token").assertClosedWithoutAnError();
    }

    @Test
    void aRotationClosesOnlyTheConnectionsOfTheDiscardedPassword() throws IOException {
        Client outdated = new Client("old");
        User rotating = ANN.withPassword(NEW_HASH, true);
        update(RULES.withUser("ann", rotating));
        Client updated = new Client("new");
        assertThat(outdated.call("PING")).isEqualTo("+PONG");

        update(RULES.withUser("ann", rotating.withoutOldPassword()));

        outdated.assertClosedWithoutAnError();
        assertThat(updated.call("PING")).isEqualTo("+PONG");
    }

    @Test
    void aConnectionThatWasOpenedBeforeARotationShowsThatItHasTheOldPassword() throws IOException {
        Client outdated = new Client("old");
        assertThat(outdated.info()).doesNotContain("password");

        update(RULES.withUser("ann", ANN.withPassword(NEW_HASH, true)));

        assertThat(outdated.info()).contains(" user=ann password=old ");
        assertThat(new Client("new").info()).doesNotContain("password");
    }

    @Test
    void requiringAuthenticationClosesTheConnectionsWhosePasswordWasIgnored() throws IOException {
        update(AccessRules.NONE);
        Client client = new Client();
        assertThat(client.call("AUTH default secret")).isEqualTo("+OK");

        update(RULES);

        client.assertClosedWithoutAnError();
    }

    @Test
    void aConnectionStaysOpenIfReconnectingWouldNotHelp() throws IOException {
        Client anonymous = new Client();
        Client client = new Client("old");

        update(RULES.withUser("ann", ANN.withRoles(List.of())));
        assertThat(client.call("PING")).startsWith("-NOPERM");
        assertThat(anonymous.call("PING")).startsWith("-NOAUTH");

        onLoop(() -> access.renewRules(0));
        update(RULES);
        assertThat(client.call("PING")).contains("no current access rules");
    }
}
