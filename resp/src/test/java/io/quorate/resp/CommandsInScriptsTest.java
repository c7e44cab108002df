package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands without keys that a script can call. */
class CommandsInScriptsTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    @BeforeEach
    void selectOnePartition() {
        connection.call("SELECT 1");
    }

    private String eval(String script) {
        return connection.call("EVAL \"" + script + "\" 0");
    }

    private void store(String prefix, int count) {
        for (int key = 0; key < count; key++) {
            cluster.store(prefixOf(1) + prefix + (1_000 + key), "1");
        }
    }

    private static String count(String pattern, String cursor, String forEachPage) {
        return " local c, n = 0, 0 repeat local r = redis.call('SCAN', " + cursor + ", 'MATCH', '" + pattern
                + "') c, n = tonumber(r[1]), n + #r[2] " + forEachPage + " until c == 0 ";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "c",
                "tostring(c)",
                "cjson.encode(c)",
                "('%d'):format(c)",
                "('%.0f'):format(c)",
                "('%g'):format(c)",
                "('%.17g'):format(c)"
            })
    void aScanContinuesAtARoundedCursor(String cursor) {
        store("k", 2_500);
        assertThat(eval(count("k*", cursor, "") + "return n")).isEqualTo(":2500");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void theUsualScriptDeletesByPatternWhateverTheLengthOfTheKeys(int length) {
        store("k".repeat(length), 2_500);
        store("other", 1);
        assertThat(eval(count("*[0-9]", "c", "redis.call('DEL', 'none', unpack(r[2]))") + "return n"))
                .isEqualTo(":2501");
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void scansWithDifferentPatternsKeepTheirPositions() {
        store("a", 2_500);
        store("b", 1_500);
        assertThat(eval(count("a*", "c", "do" + count("b*", "c", "") + "assert(n == 1500) end") + "return n"))
                .isEqualTo(":2500");
    }

    @Test
    void aRoundedCursorThatIsAmbiguousIsAnError() {
        store("k", 2_500);
        assertThat(eval("local c = redis.call('SCAN', 0)[1] redis.call('SCAN', redis.call('SCAN', 0)[1])"
                        + " return redis.call('SCAN', tonumber(c))"))
                .startsWith("-ERR the rounded cursor stands for several positions");
    }

    @Test
    void theCursorOfACollectionSurvivesTonumber() {
        assertThat(eval("for i = 1, 2000 do redis.call('SADD', 's', 'member' .. i) end local c, n = 0, 0 repeat"
                        + " local r = redis.call('SSCAN', 's', tostring(c)) c, n = tonumber(r[1]), n + #r[2]"
                        + " until c == 0 return n"))
                .isEqualTo(":2000");
    }

    @Test
    void randomKeySeesTheChangesOfItsScript() {
        store("k", 120);
        assertThat(eval("for i = 1000, 1109 do redis.call('DEL', 'k' .. i) end redis.call('SET', 'z', 1)"
                        + " local n = 0 while true do local k = redis.call('RANDOMKEY')"
                        + " if not k then return n end n = n + redis.call('DEL', k) end"))
                .isEqualTo(":11");
    }

    @Test
    void aDisabledFlushIsNoPermissionInScriptsAndTransactions() {
        store("k", 1);
        for (String flush : new String[] {"FLUSHDB", "FLUSHALL"}) {
            String refusal = "-NOPERM " + flush
                    + " is off: a worker does it when it is started with ALLOW_FLUSH=yes, which is the default with REDIS_PROFILE=yes";
            assertThat(eval("return redis.call('" + flush + "')")).startsWith(refusal);
            connection.send("MULTI", "DEL k1000", flush, "EXEC");
            assertThat(connection.replies()).startsWith("+OK +QUEUED " + refusal + " -EXECABORT");
        }
        assertThat(cluster.records).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'SELECT', 256",
                "'SWAPDB', 0, 1",
                "'SET', ('k'):rep(1048577), 1",
                "'HSET', ('k'):rep(1048577), 'f', 1",
                "'MSET', 'partial', 1, ('k'):rep(1048577), 2",
                "'LMOVE', 'list', ('k'):rep(1048577), 'LEFT', 'LEFT'",
                "'RENAME', 'list', ('k'):rep(1048577)",
                "'PUBLISH', ('c'):rep(1048577), 1",
                "'XADD', 's', 'IDMP', 'p', 'i', '*', 'f', 1"
            })
    void aScriptCanCatchARefusedCommandWhichChangesNothing(String command) {
        assertThat(eval("for i = 1, 500 do redis.call('RPUSH', 'list', 'element' .. i) end"
                        + " local caught = not pcall(redis.call, " + command + ")"
                        + " return {caught, type(redis.pcall(" + command + ").err), redis.call('LLEN', 'list')}"))
                .isEqualTo("*3 :1 $6 string :500");
        assertThat(connection.call("KEYS *")).isEqualTo("*1 $4 list");
    }

    @Test
    void aScriptCanCatchWhatTheShardedDatabaseRefuses() {
        connection.call("SELECT 0");
        assertThat(eval("local n = 0 for i = 1, 50 do n = n + (pcall(redis.call, 'GET', i) and 0 or 1) end"
                        + " return {n > 0, redis.pcall('DBSIZE').err ~= nil}"))
                .isEqualTo("*2 :1 :1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis.call('SET', ('k'):rep(1048577), 1)",
                "redis.call('SWAPDB', 0, 1)",
                "cjson.decode(('['):rep(251))"
            })
    void onlyAScriptThatFailsWithARefusalLosesItsWrites(String refused) {
        assertThat(eval("redis.call('SET', 'a', 1) " + refused)).endsWith("; nothing was changed");
        assertThat(connection.call("EXISTS a")).isEqualTo(":0");

        assertThat(eval("redis.call('SET', 'a', 1) pcall(function() " + refused + " end) return {err = 'OWN error'}"))
                .isEqualTo("-OWN error");
        assertThat(connection.call("EXISTS a")).isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cjson.decode(('['):rep(251))",
                "local t = {} t[1] = t cjson.encode(t)",
                "cmsgpack.unpack(string.char(145):rep(251))",
                "local function f() return 1 + f() end f()",
                "local function f() string.gsub('a', 'a', f) end f()",
                "('a'):rep(300):find(('a?'):rep(300))",
                "assert(loadstring((' '):rep(300000)))"
            })
    void aScriptCanCatchALimitOfNesting(String statement) {
        assertThat(eval("return {not pcall(function() " + statement + " end), redis.call('INCR', 'after')}"))
                .isEqualTo("*2 :1 :1");
    }

    @Test
    void commandsWithoutAnEffectSucceed() {
        assertThat(eval("return {redis.call('READONLY'), redis.call('READWRITE'), redis.call('MEMORY', 'PURGE')}"))
                .isEqualTo("*3 +OK +OK +OK");
        assertThat(connection.call("MEMORY PURGE")).isEqualTo("+OK");
    }
}
