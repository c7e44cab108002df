package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.replica.resource.DiskSpace;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a leader with a nearly full disk accepts. */
class FullDiskTest extends RedisScenario {

    @BeforeEach
    void fill() {
        call(
                1,
                "SET string v EX 100",
                "RPUSH list a b c",
                "HSET hash a 1 b 2",
                "SADD set a b c",
                "ZADD zset 0 a 0 b 1 c");
        call(1, "XADD stream 1 f v", "XADD stream 2 f v", "XADD stream 3 f v", "XGROUP CREATE stream g 0");
        call(1, "XREADGROUP GROUP g c COUNT 1 STREAMS stream >");
    }

    private String callWith(DiskSpace space, String line) {
        cluster.worker("w1").act(core -> core.backpressure().disk(space, false));
        return call(1, line);
    }

    private void assertChanges(DiskSpace space, String line) {
        assertThat(callWith(space, line)).doesNotContain("MISCONF", "ERR");
        assertThat(done().acks()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LPOP list",
                "RPOP list",
                "LMPOP 1 list LEFT",
                "BLPOP list 0",
                "BRPOP list 0",
                "BLMPOP 0 1 list LEFT",
                "LTRIM list 0 1",
                "LREM list 0 a",
                "HDEL hash a",
                "SREM set a",
                "SPOP set",
                "ZREM zset a",
                "ZPOPMIN zset",
                "ZPOPMAX zset",
                "ZMPOP 1 zset MIN",
                "BZPOPMIN zset 0",
                "BZPOPMAX zset 0",
                "BZMPOP 0 1 zset MIN",
                "ZREMRANGEBYRANK zset 0 0",
                "ZREMRANGEBYSCORE zset 1 1",
                "ZREMRANGEBYLEX zset [a [a",
                "XTRIM stream MAXLEN 1",
                "XDEL stream 2",
                "XACK stream g 1",
                "EXPIRE list 9",
                "PEXPIRE hash 9000",
                "PERSIST string",
                "GETEX string EX 9",
                "GETDEL string;LPOP list;DEL hash;EXPIRE set 9"
            })
    void dataCanAlwaysBeRemoved(String line) {
        assertChanges(DiskSpace.EXHAUSTED, line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RPOPLPUSH list active", "BRPOPLPUSH list active 0", "LMOVE list active LEFT LEFT",
                "BLMOVE list active LEFT LEFT 0", "SMOVE set active a", "XREADGROUP GROUP g c STREAMS stream >",
                "XCLAIM stream g d 0 1", "XAUTOCLAIM stream g d 0 0", "XGROUP CREATECONSUMER stream g d",
                "LREM list 0 a;HSET job result 1", "SET lock token;SREM stalled job"
            })
    void consumersWorkWithinTheReserve(String line) {
        assertThat(callWith(DiskSpace.EXHAUSTED, line)).startsWith("MISCONF");
        assertChanges(DiskSpace.LOW, line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET new v",
                "RPUSH list d",
                "XADD stream MAXLEN 1 * f v",
                "HSET job data 1;EXPIRE job 9",
                "DEL string;SET new v"
            })
    void producersAreRejected(String line) {
        assertThat(callWith(DiskSpace.LOW, line)).startsWith("MISCONF");
        assertThat(done().acks()).isZero();
    }
}
