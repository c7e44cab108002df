package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.api.Limits;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisBusyException;
import redis.clients.jedis.exceptions.JedisDataException;

/** What scripts and keys that cannot exist need from real leaders and from other workers. */
class ScriptsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String ENDLESS = "redis.call('SET', 'written', 1) while true do pcall(type, 1) end";

    @AutoClose
    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.inOneProcess(
            "scripts", "--workers=2", "--replicas=2", "--write-quorum=2", "--partitions=4", "--allow-flush=yes");

    private static Jedis connect(String worker, int database) {
        Jedis client = new Jedis("127.0.0.1", CLUSTER.redisPort(worker), (int) TIMEOUT.toMillis());
        client.select(database);
        return client;
    }

    private static String replyOf(Supplier<Object> command) {
        try {
            return String.valueOf(command.get());
        } catch (JedisDataException error) {
            return String.valueOf(error.getMessage());
        }
    }

    /** One of the two workers is not the leader. */
    private static void killAtEachWorker(
            String name, Function<Jedis, Object> run, Function<Jedis, Object> kill, Function<Jedis, Object> otherKill) {
        for (String worker : List.of("w1", "w2")) {
            try (Jedis runner = connect("w1", 1);
                    Jedis killer = connect(worker, 0)) {
                var reply = CompletableFuture.supplyAsync(() -> replyOf(() -> run.apply(runner)));
                await("a running script")
                        .atMost(TIMEOUT)
                        .until(() -> reply.isDone()
                                || replyOf(() -> otherKill.apply(killer)).startsWith("BUSY "));
                assertThat(replyOf(() -> kill.apply(killer))).isEqualTo("OK");
                assertThat(reply.join()).isEqualTo("ERR Script killed by user with " + name + "; nothing was changed");
                assertThat(replyOf(() -> kill.apply(killer))).startsWith("NOTBUSY ");
                assertThat(runner.exists("written")).isFalse();
            }
        }
    }

    @Test
    void scriptKillStopsAScriptFromAnyWorker() {
        killAtEachWorker("SCRIPT KILL", client -> client.eval(ENDLESS), Jedis::scriptKill, Jedis::functionKill);
    }

    @Test
    void functionKillStopsAFunctionFromAnyWorker() {
        try (Jedis client = connect("w1", 0)) {
            client.functionLoad("#!lua name=lib\nredis.register_function('spin', function() " + ENDLESS + " end)");
        }
        killAtEachWorker(
                "FUNCTION KILL",
                client -> client.fcall("spin", List.of(), List.of()),
                Jedis::functionKill,
                ScriptsIT::killScriptBesideFunction);
    }

    /** A function that refuses SCRIPT KILL is running. */
    private static String killScriptBesideFunction(Jedis client) {
        try {
            return client.scriptKill();
        } catch (JedisBusyException busy) {
            assertThat(client.functionStats().getRunningScript()).containsEntry("name", "spin");
            throw busy;
        }
    }

    @Test
    void keysThatCannotExistReadAsMissingAcrossPartitionsAndInBlockingPops() {
        String tooLong = "k".repeat(Limits.MAX_KEY_BYTES + 1);
        try (Jedis client = connect("w2", 0)) {
            client.mset("a", "1", "b", "2", "c", "3", "d", "4");
            assertThatThrownBy(() -> client.mset("a", "0", "b", "0", "c", "0", "d", "0", tooLong, "0"))
                    .hasMessageContaining("the key is longer than");
            assertThat(client.mget("", "a", "b", tooLong, "c", "d"))
                    .isEqualTo(Arrays.asList(null, "1", "2", null, "3", "4"));
            assertThatThrownBy(() -> client.msetnx("e", "0", "f", "0", "g", "0", "h", "0", tooLong, "0"))
                    .hasMessageContaining("nothing was changed");
            assertThat(client.exists("e", "f", "g", "h")).isZero();
            assertThat(client.copy(tooLong, "a", 3, false)).isFalse();
            assertThat(client.del("", "a", "b", tooLong, "c", "d")).isEqualTo(4);
            for (int database : List.of(0, 2)) {
                client.select(database);
                assertThat(client.blpop(0.05, tooLong)).isNull();
                client.rpush("queue", "job");
                assertThat(client.blpop(1, tooLong, "queue", tooLong)).containsExactly("queue", "job");
            }
        }
    }

    @Test
    void aScriptFlushesItsDatabaseWhereThatIsAllowed() {
        try (Jedis client = connect("w2", 4)) {
            client.eval("for i = 1, 20000 do redis.call('SET', i, i) end");
            client.eval("redis.call('FLUSHDB') redis.call('SET', 'after', 1)");
            assertThat(client.keys("*")).containsExactly("after");
            assertThatThrownBy(() -> client.eval("redis.call('FLUSHALL')")).hasMessageContaining("all partitions");
        }
    }

    @Test
    void aScriptCanAskAboutTheServerAlsoAsALongRequest() {
        String script = """
                for i = 1, ARGV[1] do end
                local call = redis.call
                return {call('PUBSUB', 'NUMSUB', 'news')[2], call('PUBSUB', 'NUMPAT'), call('PUBSUB', 'CHANNELS', 'n*'),
                  call('WAIT', 1, 0), call('WAITAOF', 0, 1, 0), call('CLUSTER', 'KEYSLOT', 'a'), call('LOLWUT'):sub(1, 7),
                  call('COMMAND', 'INFO', 'get')[1][1], call('OBJECT', 'HELP')[2].ok, redis.pcall('MULTI').err}""";
        try (Jedis subscriber = connect("w1", 0);
                Jedis client = connect("w2", 5)) {
            subscriber.sendCommand(Protocol.Command.SUBSCRIBE, "news");
            subscriber.sendCommand(Protocol.Command.PSUBSCRIBE, "n*");
            for (String steps : List.of("0", "4000000")) {
                assertThat(client.eval(script, 0, steps))
                        .hasToString("[1, 1, [news], 1, [1, 1], 15495, Quorate, get, ENCODING <key>,"
                                + " ERR This Redis command is not allowed from script]");
            }
        }
    }
}
