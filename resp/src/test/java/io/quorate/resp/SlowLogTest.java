package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.resp.client.ClientRegistry;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** SLOWLOG. */
class SlowLogTest {

    private final FakeKeyspace cluster = new FakeKeyspace();
    private long nanos;
    private long commandMillis = 100;
    private final ClientRegistry registry =
            FakeConnection.newRegistry(() -> nanos += TimeUnit.MILLISECONDS.toNanos(commandMillis));
    private final FakeConnection connection = new FakeConnection(cluster, FakeConnection.SETTINGS, registry);

    private FakeConnection with(String... grants) {
        return new FakeConnection(
                cluster, FakeConnection.settings(7_001, false, false, FixedGrants.of(grants)), registry);
    }

    @Test
    void slowCommandsAreListedNewestFirstWithValuesOnlyForTheirReaders() {
        Stream.of("CLIENT SETNAME app", "SET a secret", "MULTI", "GET a", "EXEC")
                .forEach(connection::call);
        assertThat(connection.call("SLOWLOG GET").replaceAll(":\\d{10} ", ":time "))
                .isEqualTo("*2 *6 :1 :time :100000 *1 $4 EXEC $15 127.0.0.1:50000 $3 app"
                        + " *6 :0 :time :100000 *3 $3 SET $1 a $6 secret $15 127.0.0.1:50000 $3 app");
        assertThat(with("monitor").call("SLOWLOG GET")).contains("SET").doesNotContain("secret");
    }

    @Test
    void fastCommandsWaitsAndLoginsAreNotLogged() {
        connection.call("AUTH default secret");
        connection.call("WAIT 1 0");
        commandMillis = 99;
        connection.call("GET a");
        assertThat(connection.call("SLOWLOG LEN")).isEqualTo(":0");
    }

    @Test
    void onlyTheLatestEntriesAreKept() {
        for (int count = 0; count < 130; count++) {
            connection.call("GET a");
        }
        assertThat(connection.call("SLOWLOG LEN")).isEqualTo(":128");
        assertThat(connection.call("SLOWLOG GET")).startsWith("*10 *6 :129 ");
        assertThat(connection.call("SLOWLOG GET -1")).startsWith("*128 ");
        assertThat(connection.call("SLOWLOG RESET")).isEqualTo("+OK");
        assertThat(connection.call("SLOWLOG GET")).isEqualTo("*0");
    }

    @Test
    void theLogNeedsTheMonitorPermissionAndAKeyTheReadPermission() {
        connection.call("SELECT 1");
        connection.call("GET session");
        assertThat(with("write:").call("SLOWLOG GET")).startsWith("-NOPERM");
        assertThat(with("write:").call("SLOWLOG RESET")).startsWith("-NOPERM");
        assertThat(with("monitor", "read:session").call("SLOWLOG GET"))
                .contains("GET")
                .doesNotContain("session");
        assertThat(with("monitor", "read-db:1").call("SLOWLOG GET")).contains("session");
    }

    @Test
    void onlyTheStartOfALongKeyIsKept() {
        connection.call("GET " + "k".repeat(5_000));

        assertThat(connection.call("SLOWLOG GET"))
                .contains("k... (4872 more bytes)")
                .doesNotContain("k".repeat(129));
    }

    @Test
    void anUnknownSubcommandRefersToHelp() {
        assertThat(connection.call("SLOWLOG nosuch")).isEqualTo("-ERR unknown subcommand 'nosuch'. Try SLOWLOG HELP.");
        assertThat(connection.call("SLOWLOG help")).contains("+GET [<count>] +LEN +RESET +HELP");
    }
}
