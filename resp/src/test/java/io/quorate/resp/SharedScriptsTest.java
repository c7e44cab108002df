package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.port.AccessService;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.lua.LuaEngine;
import io.quorate.resp.peers.PeerQueries;
import io.quorate.resp.peers.SharedScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scripts at several workers. The leader uses the cache of w1. */
class SharedScriptsTest {
    private static final String SCRIPT = "\"return 1\"";
    private static final String SHA1 = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";

    private final FakePeers peers = new FakePeers();
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final ScriptEngine cacheOfW2 = new LuaEngine();
    private final FakeConnection w1 = start("w1", FakeConnection.SCRIPTS);
    private final FakeConnection w2 = start("w2", cacheOfW2);

    @BeforeEach
    void emptyTheLeadersCache() {
        FakeConnection.SCRIPTS.flush();
        peers.run(0);
    }

    @Test
    void aLoadedScriptOutlivesItsWorker() {
        assertThat(call(w2, "SCRIPT LOAD " + SCRIPT)).endsWith(SHA1);
        peers.kill("w2");

        assertThat(call(w1, "EVALSHA " + SHA1 + " 0")).isEqualTo(":1");
    }

    @Test
    void anEvaluatedScriptIsSentOnce() {
        peers.queries = 0;
        call(w1, "EVAL " + SCRIPT + " 0");
        call(w1, "EVAL " + SCRIPT + " 0");

        assertThat(cacheOfW2.find(Bytes.utf8(SHA1))).isPresent();
        assertThat(peers.queries).isEqualTo(1);
    }

    @Test
    void aRestartedWorkerFetchesAScriptAlsoInATransaction() {
        call(w1, "SCRIPT LOAD " + SCRIPT);
        FakeConnection w3 = start("w3", new LuaEngine());
        FakeConnection w4 = start("w4", new LuaEngine());

        assertThat(call(w3, "SCRIPT EXISTS " + SHA1 + " " + "0".repeat(40))).isEqualTo("*2 :1 :0");
        assertThat(call(w3, "EVALSHA " + SHA1 + " 0")).isEqualTo(":1");
        call(w4, "MULTI");
        assertThat(call(w4, "EVALSHA " + SHA1 + " 0")).isEqualTo("+QUEUED");
        assertThat(call(w4, "EVALSHA " + "0".repeat(40) + " 0")).isEqualTo("+QUEUED");
        assertThat(call(w4, "EXEC")).startsWith("*2 :1 -NOSCRIPT");
    }

    @Test
    void flushEmptiesEveryCacheOrFails() {
        call(w1, "SCRIPT LOAD " + SCRIPT);
        assertThat(call(w1, "SCRIPT FLUSH")).isEqualTo("+OK");
        assertThat(call(w2, "EVALSHA " + SHA1 + " 0")).startsWith("-NOSCRIPT");

        peers.frozen.add("w2");
        call(w1, "SCRIPT FLUSH ASYNC");
        peers.run(PeerQueries.ALL_TIMEOUT_MILLIS);
        assertThat(w1.replies()).startsWith("-TRYAGAIN worker w2");
    }

    @Test
    void onlyAnAdministratorKillsTheScriptsOfOthersAndASilentWorkerIsAnError() {
        List<Optional<String>> users = new ArrayList<>();
        peers.add("w3", new LuaEngine()).scripts().onKill((_, user) -> {
            users.add(user);
            return SharedScripts.Killed.SOME;
        });
        FakeConnection restricted = new FakeConnection(
                cluster,
                FakeConnection.settings(
                        7_001, false, false, FixedGrants.of("write:a"), peers.add("w4", new LuaEngine())),
                FakeConnection.newRegistry());
        peers.run(0);
        assertThat(call(w1, "SCRIPT KILL")).isEqualTo("+OK");
        assertThat(call(restricted, "SCRIPT KILL")).isEqualTo("+OK");
        assertThat(users).containsExactly(Optional.empty(), Optional.of(""));

        peers.frozen.add("w3");
        call(w1, "SCRIPT KILL");
        peers.run(PeerQueries.ALL_TIMEOUT_MILLIS);
        assertThat(w1.replies()).startsWith("-TRYAGAIN worker w3");
    }

    private FakeConnection start(String worker, ScriptEngine cache) {
        return new FakeConnection(
                cluster,
                FakeConnection.settings(7_001, false, false, AccessService.OPEN, peers.add(worker, cache)),
                FakeConnection.newRegistry());
    }

    private String call(FakeConnection connection, String line) {
        connection.send(line);
        peers.run(0);
        return connection.replies();
    }
}
