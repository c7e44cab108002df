package io.quorate.redis.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.RedisEnvironment;
import io.quorate.core.redis.Reply;
import io.quorate.redis.PartitionFixture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A logged command has the effect that it had in its server, or fails. */
class DialectTest {
    private final PartitionFixture redis = new PartitionFixture();

    private void startLoading() {
        redis.environment = new RedisEnvironment() {
            @Override
            public boolean isLoading() {
                return true;
            }
        };
    }

    private Reply replay(String command, Dialect dialect) {
        Arguments logged = PartitionFixture.command((Object[]) command.split(" "));
        List<Arguments> replayed = JsonCommands.replayed(logged, dialect);
        return replayed.stream().map(redis::run).toList().getLast();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
        {"a":1}              | JSON.DEL k $.a              | nil                  | {}                   | {}                  | stops
        [1]                  | JSON.FORGET k [0]           | nil                  | []                   | []                  | stops
        {"a":1}              | JSON.DEL k $                | nil                  | nil                  | nil                 | nil
        {"a":1,"b":2}        | JSON.DEL k $.a              | {"b":2}              | {"b":2}              | {"b":2}             | {"b":2}
        {"t":"x","a":true}   | JSON.CLEAR k $.*            | {"t":"x","a":true}   | {"t":"x","a":true}   | {"t":"","a":false}  | stops
        {"t":"","a":[1]}     | JSON.CLEAR k $.*            | {"t":"","a":[]}      | {"t":"","a":[]}      | {"t":"","a":[]}     | {"t":"","a":[]}
        [1.5,2]              | JSON.CLEAR k $[*] ignored   | [0,0]                | [0,0]                | [0.0,0]             | [0,0]
        [1,2,3]              | JSON.ARRTRIM k $ -2 2       | [2,3]                | [2,3]                | [1,2,3]             | stops
        [1,2,3]              | JSON.ARRTRIM k $ 0 -1       | [1,2,3]              | [1,2,3]              | []                  | stops
        [1,2,3]              | JSON.ARRTRIM k $ 1 9        | [2,3]                | [2,3]                | [2,3]               | [2,3]
        [1.5]                | JSON.NUMINCRBY k $[0] 0.5   | [2.0]                | [2.0]                | [2]                 | [2.0]
        [9007199254740993]   | JSON.NUMMULTBY k $[0] 1     | [9007199254740993]   | [9007199254740993]   | [9007199254740992]  | stops
        [1]                  | JSON.NUMINCRBY k $[0,0] 1   | [3]                  | [3]                  | stops               | stops
        [{"a":1},{}]         | JSON.SET k $[*].a 2         | [{"a":2},{}]         | [{"a":2},{}]         | stops               | stops
        [{"a":1},{}]         | JSON.MSET k $[*].a 2        | [{"a":2},{}]         | [{"a":2},{}]         | stops               | stops
        [{"a":1}]            | JSON.SET k $[*].a 2         | [{"a":2}]            | [{"a":2}]            | [{"a":2}]           | [{"a":2}]
        [{"a":1},2]          | JSON.DEL k $[?(@.a!=1)]     | [{"a":1}]            | [{"a":1}]            | stops               | stops
        {"a":1}              | JSON.MERGE k $.a null       | {"a":null}           | {"a":null}           | stops               | stops
        {}                   | JSON.SET k $.a.b 1          | stops                | {}                   | {}                  | {}
        {}                   | JSON.ARRAPPEND k $.a 1      | stops                | {}                   | {}                  | {}
        """)
    void theEffectIsThatOfTheModule(
            String before, String command, String redis8, String redisJson2, String valkey, String unknown) {
        startLoading();
        assertThat(List.of(Dialect.REDIS_8, Dialect.REDISJSON_2, Dialect.VALKEY, Dialect.UNKNOWN))
                .map(dialect -> {
                    redis.call("JSON.SET", "k", "$", before);
                    if (replay(command, dialect) instanceof Reply.ErrorReply(String error)) {
                        return error.startsWith("AMBIGUOUS ") ? "stops" : error;
                    }
                    return redis.call("JSON.GET", "k") instanceof Reply.Bulk bulk
                            ? bulk.bytes().toString()
                            : "nil";
                })
                .containsExactly(redis8, redisJson2, valkey, unknown);
    }

    @Test
    void anEarlyRedisJsonKeepsAnEmptyRootButMayHaveClearedAString() {
        startLoading();
        redis.call("JSON.SET", "k", "$", "[\"a\"]");
        assertThat(replay("JSON.CLEAR k $[0]", Dialect.EARLY_REDISJSON)).isInstanceOf(Reply.ErrorReply.class);
        replay("JSON.DEL k $[0]", Dialect.EARLY_REDISJSON);
        assertThat(redis.call("JSON.GET", "k")).isEqualTo(Reply.bulk("[]"));
    }

    @Test
    void nothingIsReplayedAfterTheLoad() {
        assertThat(replay("JSON.SET k $ 1", Dialect.VALKEY)).isInstanceOf(Reply.ErrorReply.class);
    }
}
