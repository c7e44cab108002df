package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commands stay on the event loop, and how early the others leave it. */
class ThresholdsTest extends RedisScenario {
    private static final String ELEMENT = "e".repeat(500);

    /** A script that follows a chain of keys, so that each round finds one miss. */
    private static final class Chase implements RedisEnvironment, ScriptEngine.Program {
        int runs;

        @Override
        public Optional<ScriptEngine.Program> program(RedisBatch.Script wanted) {
            return Optional.of(this);
        }

        @Override
        public Bytes sha1() {
            return Bytes.utf8("chase");
        }

        @Override
        public Bytes source() {
            return sha1();
        }

        @Override
        public Reply run(List<Bytes> keys, List<Bytes> arguments, ScriptEngine.Host host) {
            runs++;
            Bytes key = Bytes.utf8("0");
            while (host.call(List.of(Bytes.utf8("GET"), key)) instanceof Reply.Bulk(Bytes next)) {
                key = next;
            }
            return new Reply.Bulk(key);
        }
    }

    private final Chase chase = new Chase();

    @Test
    void ordinaryCallsStayShortOnColdData() {
        for (String line : List.of(
                "SET text " + "v".repeat(1 << 20),
                "GET text",
                "MSET" + each(1_000, index -> " k" + index + " " + ELEMENT),
                "MGET" + each(1_000, index -> " k" + index),
                "RPUSH list" + (" " + ELEMENT).repeat(1_000),
                "LRANGE list 0 999",
                "LPOS list none",
                "ZADD board" + each(1_000, index -> " " + index + " member" + index),
                "ZREM board" + each(500, index -> " member" + index),
                "FLUSHDB")) {
            run("checkpoint w1", "evict w1");
            assertThat(call(1, line)).doesNotContain("ERR");
            assertThat(leader().longRequests()).as(line.split(" ", 2)[0]).isZero();
        }
    }

    @Test
    void aFlushOfTheShardedDatabaseStaysShort() {
        for (int database = 0; database <= 5; database++) {
            call(database, "SETRANGE k 1048575 x");
        }
        assertThat(call(0, "FLUSHDB")).isEqualTo("OK");
        assertThat(leader().longRequests()).isZero();
        assertThat(List.of(call(0, "EXISTS k"), call(1, "EXISTS k"))).containsExactly("0", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LRANGE list 0 -1", "LREM list 0 none", "SORT list"})
    void aCommandWhoseSizeIsKnownBecomesLongBeforeItReadsAPage(String line) {
        call(1, "RPUSH list" + " 1".repeat(70_000));
        run("checkpoint w1", "evict w1", "hold w1 store");
        long before = leader().reads();
        int longRequests = leader().longRequests();

        send(1, line);
        run("settle", "wait 50ms", "settle");
        assertThat(leader().reads() - before).isLessThan(30);

        run("release w1");
        awaitReply();
        assertThat(leader().longRequests()).isEqualTo(longRequests + 1);
    }

    @Test
    void aSearchOfManyPagesBecomesLong() {
        call(1, "RPUSH list" + (" " + ELEMENT).repeat(2_500), "RPUSH list" + (" " + ELEMENT).repeat(2_500) + " last");
        assertThat(call(1, "LPOS list last")).isEqualTo("5000");
        assertThat(leader().longRequests()).isOne();
    }

    @Test
    void aScriptThatChasesKeysBecomesLongAndHoldsNoWriteBack() {
        call(1, "MSET" + each(200, index -> " " + index + " " + (index + 1)));
        leader().act(core -> core.attach(chase));
        run("checkpoint w1", "evict w1", "hold w1 loads");
        var request = new RedisBatch(
                0,
                1,
                new Database(1),
                1 << 20,
                false,
                List.of(atomicCommand("EVALSHA_RO chase 0")),
                List.of(new RedisBatch.Script(chase.sha1(), Optional.of(chase.source()), Optional.empty())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
        cluster.submit("chase", "w3", new ClientRequest.Redis(request), TIMEOUT_NANOS);
        run("settle");
        IntStream.range(0, 5).forEach(_ -> run("release w1 load"));

        send(1, "SET other v");
        IntStream.range(0, 8).forEach(_ -> run("settle", "release w1 load", "settle"));
        assertThat(cluster.result("chase")).isEqualTo("pending");
        assertThat(replies()).isEqualTo("OK");

        run("release w1", "settle");
        assertThat(cluster.response("chase"))
                .isInstanceOfSatisfying(
                        ClientReply.Executed.class,
                        reply -> assertThat(text(((RedisOutcome.Done) reply.outcome()).replies()))
                                .isEqualTo("200"));
        assertThat(chase.runs).isLessThan(20);
    }

    /** The sizes and densities cover inline lists, several levels, whole subtrees, and long requests. */
    @Test
    void removalsFromAListAgreeWithAModel() {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        for (int size : List.of(3, 40, 700, 6_000)) {
            List<String> model = new ArrayList<>();
            while (model.size() < size) {
                int kind = random.nextInt(4);
                int repeats = random.nextInt(50) == 0 ? random.nextInt(size / 4 + 1) : 1;
                model.addAll(Collections.nCopies(repeats, "e".repeat(1 + kind * kind * 40)));
            }
            call(1, "RPUSH list " + String.join(" ", model));
            while (!model.isEmpty()) {
                String element = model.get(random.nextInt(model.size()));
                int count = random.nextInt(3) == 0 ? 0 : random.nextInt(size) - size / 2;
                int removed = 0;
                for (var each = (count < 0 ? model.reversed() : model).iterator(); each.hasNext(); ) {
                    if (each.next().equals(element) && (count == 0 || removed < Math.abs(count))) {
                        each.remove();
                        removed++;
                    }
                }
                run("checkpoint w1", "evict w1");
                assertThat(call(1, "LREM list " + count + " " + element, "LRANGE list 0 -1"))
                        .isEqualTo(removed + " "
                                + text(List.of(new Reply.Array(
                                        model.stream().<Reply>map(Reply::bulk).toList()))));
                run("checkpoint w1");
                assertThat(pagesOf(leader()).size()).isLessThanOrEqualTo(2 * model.size());
            }
        }
    }

    private ScenarioWorker leader() {
        return cluster.worker("w1");
    }

    private static String each(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining());
    }
}
