package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import io.quorate.core.redis.RedisOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** String and number commands. */
class ValueCommandsTest {
    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    @Test
    void aValueIsWrittenAsBytesAndRead() {
        assertThat(connection.call("SET k v")).isEqualTo("+OK");
        assertThat(cluster.records.values())
                .map(Record::value)
                .containsExactly(Value.raw(Bytes.utf8("v"), Value.OCTET_STREAM));
        assertThat(connection.call("get k")).isEqualTo("$1 v");
        assertThat(connection.call("GET nothing")).isEqualTo("$-1");
        assertThat(connection.call("STRLEN k")).isEqualTo(":1");
    }

    @ParameterizedTest
    @CsvSource({
        "SET k v EX 10, 10000",
        "SET k v PX 9000, 9000",
        "SETEX k 10 v, 10000",
        "PSETEX k 9000 v, 9000",
    })
    void aTtlIsRelativeToTheWrite(String line, long millis) {
        long before = System.currentTimeMillis();
        assertThat(connection.call(line)).isEqualTo("+OK");
        assertThat(cluster.records.firstEntry().getValue().expiresMillis() - millis)
                .isBetween(before, System.currentTimeMillis());
    }

    @Test
    void setSupportsAbsoluteExpiryAndKeepTtl() {
        connection.call("SET k v EXAT 4000000000");
        connection.call("SET k w KEEPTTL");
        assertThat(connection.call("EXPIRETIME k")).isEqualTo(":4000000000");
        assertThat(cluster.text("k")).isEqualTo("w");
        connection.call("PEXPIREAT k 4000000000499");
        assertThat(connection.call("EXPIRETIME k")).isEqualTo(":4000000000");
        connection.call("PEXPIREAT k 4000000000500");
        assertThat(connection.call("EXPIRETIME k")).isEqualTo(":4000000001");
        connection.call("SET k x");
        assertThat(connection.call("TTL k")).isEqualTo(":-1");
    }

    @Test
    void setHasConditions() {
        assertThat(connection.call("SET k v XX")).isEqualTo("$-1");
        assertThat(connection.call("SET k v NX")).isEqualTo("+OK");
        assertThat(connection.call("SET k w NX")).isEqualTo("$-1");
        assertThat(connection.call("SETNX k w")).isEqualTo(":0");
        assertThat(connection.call("SETNX l w")).isEqualTo(":1");
        assertThat(cluster.text("k")).isEqualTo("v");
    }

    @Test
    void theOldValueIsReadAtomicallyWithTheChange() {
        cluster.store("k", "old");
        assertThat(connection.call("GETSET k new")).isEqualTo("$3 old");
        assertThat(connection.call("SET k newer GET")).isEqualTo("$3 new");
        assertThat(connection.call("SET k newest NX GET")).isEqualTo("$5 newer");
        assertThat(connection.call("SET k newest XX GET")).isEqualTo("$5 newer");
        assertThat(connection.call("SET l v NX GET")).isEqualTo("$-1");
        assertThat(cluster.text("l")).isEqualTo("v");
        assertThat(connection.call("GETDEL k")).isEqualTo("$6 newest");
        assertThat(connection.call("GETDEL k")).isEqualTo("$-1");
        assertThat(connection.call("GETEX l EX 100")).isEqualTo("$1 v");
        assertThat(connection.call("TTL l")).isEqualTo(":100");
        assertThat(connection.call("GETEX l PERSIST")).isEqualTo("$1 v");
        assertThat(connection.call("TTL l")).isEqualTo(":-1");
        assertThat(connection.call("GETEX nothing EX 100")).isEqualTo("$-1");
        assertThat(connection.call("GETEX nothing EX 0")).startsWith("-ERR invalid expire time");
        assertThat(connection.call("GETEX l EX 0")).isEqualTo("-ERR invalid expire time in 'getex' command");
        assertThat(connection.call("GETEX l")).isEqualTo("$1 v");
    }

    @Test
    void rangesOfAValueCanBeReadAndWritten() {
        assertThat(connection.call("APPEND k Hello")).isEqualTo(":5");
        assertThat(connection.call("APPEND k _World")).isEqualTo(":11");
        assertThat(connection.call("GETRANGE k 0 4")).isEqualTo("$5 Hello");
        assertThat(connection.call("GETRANGE k -5 -1")).isEqualTo("$5 World");
        assertThat(connection.call("GETRANGE k -100 100")).isEqualTo("$11 Hello_World");
        assertThat(connection.call("GETRANGE k 5 3")).isEqualTo("$0");
        assertThat(connection.call("GETRANGE k -1 -5")).isEqualTo("$0");
        assertThat(connection.call("GETRANGE nothing 0 -1")).isEqualTo("$0");
        assertThat(connection.call("SETRANGE k 6 There")).isEqualTo(":11");
        assertThat(cluster.text("k")).isEqualTo("Hello_There");
        assertThat(connection.call("SETRANGE nothing 0 \"\"")).isEqualTo(":0");
        assertThat(connection.call("EXISTS nothing")).isEqualTo(":0");
        assertThat(connection.call("SETRANGE k -1 x")).isEqualTo("-ERR offset is out of range");
        assertThat(connection.call("SETRANGE k 1048576 x"))
                .isEqualTo("-ERR string exceeds maximum allowed size (proto-max-bulk-len)");
    }

    @Test
    void aModifiedValueKeepsItsFormAndTtl() {
        cluster.store("k", "1");
        connection.call("EXPIRE k 100");
        connection.call("APPEND k 2");
        assertThat(cluster.records)
                .hasEntrySatisfying(
                        Bytes.utf8("k"),
                        record -> assertThat(record.value().form()).isEqualTo(ValueForm.JSON));
        assertThat(connection.call("TTL k")).isEqualTo(":100");
        assertThat(connection.call("INCR k")).isEqualTo(":13");
        assertThat(connection.call("INCRBYFLOAT k 0.5")).isEqualTo("$4 13.5");
        assertThat(connection.call("TTL k")).isEqualTo(":100");
    }

    @Test
    void integersAreIncrementedByTheLeader() {
        assertThat(connection.call("INCR n")).isEqualTo(":1");
        assertThat(connection.call("INCRBY n 9")).isEqualTo(":10");
        assertThat(connection.call("DECR n")).isEqualTo(":9");
        assertThat(connection.call("DECRBY n 10")).isEqualTo(":-1");
    }

    @Test
    void incrementErrorsMatchRedis() {
        cluster.store("text", "abc");
        cluster.store("most", Long.toString(Long.MAX_VALUE));
        assertThat(connection.call("INCR text")).isEqualTo("-ERR value is not an integer or out of range");
        assertThat(connection.call("INCR most")).isEqualTo("-ERR increment or decrement would overflow");
        assertThat(connection.call("INCRBY n 1.5")).isEqualTo("-ERR value is not an integer or out of range");
        assertThat(connection.call("INCRBY n +1")).isEqualTo("-ERR value is not an integer or out of range");
        assertThat(connection.call("DECRBY n -9223372036854775808")).isEqualTo("-ERR decrement would overflow");
        assertThat(connection.call("INCRBYFLOAT text 1")).isEqualTo("-ERR value is not a valid float");
        assertThat(connection.call("INCRBYFLOAT n nan")).isEqualTo("-ERR value is not a valid float");
        assertThat(connection.call("INCRBYFLOAT n inf")).isEqualTo("-ERR increment would produce NaN or Infinity");
        cluster.store("endless", "-Infinity");
        assertThat(connection.call("INCRBYFLOAT endless 1")).isEqualTo("-ERR increment would produce NaN or Infinity");
        assertThat(connection.call("INCRBYFLOAT n 1e999999999")).isEqualTo("-ERR value is not a valid float");
    }

    @ParameterizedTest
    @CsvSource({"10.50, 0.1, 10.6", "5.0e3, 200, 5200", "1, -1.0, 0", "0.1, 0.2, 0.3", "3, 1.1e-20, 3"})
    void decimalsAreAddedExactly(String before, String amount, String sum) {
        cluster.store("n", before);
        assertThat(connection.call("INCRBYFLOAT n " + amount)).isEqualTo("$" + sum.length() + " " + sum);
    }

    @Test
    void aDecimalHasTheRangeOfADouble() {
        assertThat(connection.call("INCRBYFLOAT n 1e308")).isEqualTo("$309 1" + "0".repeat(308));
        assertThat(connection.call("INCRBYFLOAT n -1e308")).isEqualTo("$1 0");
    }

    @ParameterizedTest
    @CsvSource({"NO_LEADER, NOREPLICAS", "MISDIRECTED, TRYAGAIN", "DISK_FULL, MISCONF", "NOT_READY, LOADING"})
    void aRejectedWriteHasTheErrorPrefixOfItsProblem(Problem problem, String word) {
        cluster.nextWrites.add(new Outcome.NotApplied(problem, "for a reason"));
        cluster.nextRuns.add(new RedisOutcome.NotServed(problem, "for a reason"));
        assertThat(connection.call("SET k v")).isEqualTo("-" + word + " for a reason");
        assertThat(connection.metered).containsExactly("string " + word.toLowerCase(java.util.Locale.ROOT));
    }

    @Test
    void anUnknownOutcomeIsNotReportedAsAFailure() {
        cluster.nextWrites.add(new Outcome.Unknown("the leader was lost"));
        cluster.nextRuns.add(new RedisOutcome.Unknown());
        assertThat(connection.call("INCR n")).isEqualTo("-UNKNOWN the write may or may not have been applied");
        cluster.nextWrites.add(new Outcome.Unknown("the leader was lost"));
        cluster.nextRuns.add(new RedisOutcome.Unknown());
        assertThat(connection.call("APPEND k v")).isEqualTo("-UNKNOWN the write may or may not have been applied");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, ERR wrong number of arguments for 'get' command",
        "SET k v EX, ERR syntax error",
        "SET k v NX XX, ERR syntax error",
        "SET k v EX 10 KEEPTTL, ERR syntax error",
        "SET k v EX 0, ERR invalid expire time in 'set' command",
        "SET k v EX 9223372036854775807, ERR invalid expire time in 'set' command",
        "SET k v EX x, ERR value is not an integer or out of range",
        "SETEX k -1 v, ERR invalid expire time in 'setex' command",
        "GETEX k FOO, ERR syntax error",
        "MIGRATE k f v, 'ERR unknown command ''MIGRATE'', with args beginning with: ''k'' ''f'' ''v'''",
        "NOSUCH a b, 'ERR unknown command ''NOSUCH'', with args beginning with: ''a'' ''b'''",
    })
    void invalidCommandsAreExplained(String line, String expected) {
        assertThat(connection.call(line)).isEqualTo("-" + expected);
        assertThat(cluster.records).isEmpty();
    }

    @Test
    void keysAndValuesHaveLimits() {
        assertThat(connection.call("INCR " + "k".repeat((1 << 20) + 1)))
                .startsWith("-ERR the key is longer than 1048576 bytes");
        assertThat(connection.call("INCR " + "k".repeat(1 << 20))).isEqualTo(":1");
        assertThat(connection.call("SET k " + "v".repeat((1 << 20) + 1)))
                .isEqualTo("-ERR the value is longer than 1048576 bytes (MAX_VALUE_BYTES)");
    }

    @Test
    void aWorkerWithoutAMapIsNotReady() {
        cluster.partitions = 0;
        assertThat(connection.call("GET k")).startsWith("-LOADING ");
        assertThat(connection.call("DBSIZE")).startsWith("-LOADING ");
        assertThat(connection.call("PING")).isEqualTo("+PONG");
    }

    /** ioredis keeps its queued commands while INFO has loading:1, and rejects them all if INFO fails. */
    @Test
    void infoReportsThatAWorkerWithoutAMapIsLoading() {
        int partitions = cluster.partitions;
        cluster.partitions = 0;
        assertThat(connection.call("INFO")).contains("redis_version:").containsPattern("\\sloading:1");
        assertThat(connection.call("INFO persistence")).containsPattern("\\sloading:1");
        assertThat(connection.call("INFO server")).startsWith("-LOADING ");
        cluster.partitions = partitions;
        assertThat(connection.call("INFO")).containsPattern("\\sloading:0");
    }
}
