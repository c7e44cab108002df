package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Authorizer;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.port.AccessService;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The worker has no node, so a command that passes all checks fails with {@link #NO_NODE}. */
class SnapshotCommandsTest {
    private static final String NO_NODE = "-ERR only a node";

    private final FakeConnection connection = new FakeConnection(new FakeKeyspace());

    @ParameterizedTest
    @ValueSource(strings = {"SAVE", "BGSAVE", "BGSAVE SCHEDULE", "SYNC"})
    void aWorkerWithoutANodeClaimsNoSnapshot(String command) {
        assertThat(connection.call(command)).startsWith(NO_NODE);
    }

    @Test
    void nothingClaimsAnAppendOnlyFile() {
        assertThat(connection.call("BGREWRITEAOF")).startsWith("-ERR Quorate has no append-only file");
        assertThat(connection.call("INFO persistence")).contains("aof_enabled:0", "rdb_saves:0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"REPLCONF listening-port 6380", "PSYNC ? -1"})
    void aReplicaIsRefusedAlsoWhenItFallsBackToSync(String handshake) {
        assertThat(connection.call(handshake)).contains("for a replica");
        assertThat(connection.call("SYNC")).contains("for a replica");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        read:;                              SYNC;   -ERR only a node
        write:app;                          SYNC;   -NOPERM No permissions to access a key
        write:app,redis:+@all;              SYNC;   -NOPERM No permissions to access a key
        write:,redis:+@all -@dangerous;     SYNC;   -NOPERM User ann has no permissions to run
        write:,redis:+@all -@admin;         BGSAVE; -NOPERM User ann has no permissions to run
        redis:-@all +sync;                  SYNC;   -ERR only a node
        redis:+sync -@all;                  SYNC;   -NOPERM User ann has no permissions to run
        redis:-@all +bgsave;                BGSAVE; -ERR only a node
        write:app;                          SAVE;   -NOPERM User ann has no permissions to run
        write:app,redis:+@all;              FUNCTION DUMP;  -NOPERM No permissions to access a key
        write:app,redis:+@all;              FUNCTION FLUSH; -NOPERM No permissions to access a key
        write:app,monitor;                  MONITOR;        -NOPERM No permissions to access a key
        read:;                              MONITOR;        -NOPERM User ann has no permissions to run
        """)
    void aRefusalSaysWhetherTheKeysOrTheCommandAreTheCause(String grants, String command, String reply) {
        AccessRules rules = AccessRules.NONE
                .withRole(
                        "role",
                        Stream.of(grants.split(","))
                                .map(text -> Grant.parse(text).orElseThrow())
                                .toList())
                .withUser("ann", new AccessRules.User("hash", List.of("role")))
                .with(Security.REQUIRED);

        assertThat(AclCommandsTest.connect(rules, "ann").call(command)).startsWith(reply);
    }

    @Test
    void noCertificateHasTheIdentityOfASnapshot() {
        Authorizer authorizer = new Authorizer();
        authorizer.update(AccessRules.NONE.with(Security.REQUIRED));
        Caller certified = AccessService.OPEN.authenticateByCertificate(Caller.SNAPSHOT.user(), "");

        assertThat(authorizer.permissionsOf(Caller.SNAPSHOT, 0).allowsAnything())
                .isTrue();
        assertThat(authorizer.permissionsOf(certified, 0).allowsAnything()).isFalse();
    }
}
