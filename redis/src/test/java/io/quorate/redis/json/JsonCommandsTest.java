package io.quorate.redis.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.Reply;
import io.quorate.redis.CommandFixture;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonCommandsTest {
    private static final String DOCUMENT = """
        {"n":1,"s":"é\\n","t":true,"a":[1,2.5,"x"],"o":{"n":7,"a":[]}}""";

    private final CommandFixture redis = new CommandFixture();

    @BeforeEach
    void createsADocument() {
        redis.run("JSON.SET", "k", "$", DOCUMENT);
        assertThat(redis.events()).containsExactly("new k", "json.set k");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
        JSON.GET k $..n                        | [1,7]
        JSON.GET k o.n                         | 7
        JSON.GET k ["o"]['n']                  | 7
        JSON.GET k $.a[-1] .n                  | {"$.a[-1]":["x"],".n":[1]}
        JSON.GET k .t n                        | {".t":true,"n":1}
        JSON.GET k $.a[::2]                    | [1,"x"]
        JSON.GET k $.a[2,0,9]                  | ["x",1]
        JSON.GET k $.a[-9]                     | [1]
        JSON.GET k $.a[?@>$.n]                 | [2.5]
        JSON.GET k $.a[?(@==1.0)]              | [1]
        JSON.GET k $.a[?(@=~'(?i)^X')]         | ["x"]
        JSON.GET k $.a[?(@=~'(')]              | []
        JSON.GET k $[?(@.n&&@.m!=1)].n         | [7]
        JSON.GET k INDENT - NEWLINE / SPACE _ o | {/-"n":_7,/-"a":_[]/}
        JSON.GET none                          | nil
        JSON.MGET k none k .n                  | 1 nil 1
        JSON.MGET k .none                      | nil
        JSON.TYPE k $.a[*]                     | integer number string
        JSON.TYPE k .none                      | nil
        JSON.STRLEN k $['s','n']               | 3 nil
        JSON.ARRLEN k $..a                     | 3 0
        JSON.ARRLEN none                       | nil
        JSON.ARRINDEX k .a "x"                 | 2
        JSON.ARRINDEX k .a "x" 0 -1            | -1
        JSON.ARRINDEX k .a 1.0                 | -1
        JSON.OBJKEYS k o                       | n a
        JSON.OBJLEN k $..*                     | nil nil nil nil 2 nil nil nil nil nil
        JSON.RESP k .o                         | { n 7 a [
        JSON.DEBUG MEMORY k .a                 | 11
        TYPE k                                 | ReJSON-RL
        OBJECT ENCODING k                      | raw
        MGET k                                 | nil
        JSON.SET k $.n 2 NX                    | nil
        JSON.SET k $.m 2 XX                    | nil
        JSON.SET k $.m.m 2                     | nil
        JSON.ARRPOP k $.o.a                    | nil
        JSON.ARRPOP k .o.a                     | nil
        JSON.NUMPOWBY k .o.n 9999999999        | ERR numeric overflow
        JSON.DEL k $.none                      | 0
        """)
    void aReadOrAWriteWithoutAMatchChangesNothing(String command, String reply) {
        assertUnchanged(command, reply);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ^\\w+$       | ["José","٤٢","a1"]
        ^[\\w-]+$    | ["José","٤٢","é-é","a1"]
        ^\\d+$       | ["٤٢"]
        ^\\D+$       | ["José","é-é","a\u2003b"]
        \\s          | ["a\u2003b"]
        ^[\\S]+$     | ["José","٤٢","é-é","a1"]
        \\W          | ["é-é","a\u2003b"]
        ^[^]\\W]+$   | ["José","٤٢","a1"]
        ^[[:digit:]\\w]+$ | ["José","٤٢","a1"]
        """)
    void theClassesOfARegularExpressionCoverUnicode(String expression, String matches) {
        redis.run("JSON.SET", "k", "$", "[\"José\",\"٤٢\",\"é-é\",\"a\u2003b\",\"a1\"]");
        assertThat(redis.run("JSON.GET", "k", "$[?(@=~'" + expression + "')]")).isEqualTo(Reply.bulk(matches));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
        JSON.GET k .none                       | ERR Path does not exist
        JSON.GET k $.a[                        | Error occurred at position 4, expected one of the following: a string, an index, a slice, '*' or a filter
        JSON.GET k FORMAT EXPAND $             | ERR FORMAT argument is not supported on RESP2
        JSON.SET none $.a 1                    | ERR new objects must be created at the root
        JSON.SET k $..m 1                      | Err wrong static path
        JSON.SET k $.a[3] 1                    | ERR array index out of range
        JSON.SET k $ text                      | expected ident at line 1 column 2
        JSON.SET k $ 1 NX XX                   | ERR syntax error
        JSON.SET k $ [1e6] FPHA FP16           | value out of range for FP16 at line 1 column 4
        JSON.MSET k $.n 2 none $.n 2           | ERR new objects must be created at the root
        JSON.MSET k $.n 2 k                    | ERR wrong number of arguments for 'json.mset' command
        JSON.NUMMULTBY k $..n 2000000000000000000 | ERR numeric overflow
        JSON.NUMMULTBY k $.a[1] 1e308          | ERR result is not a number
        JSON.NUMINCRBY k .s 1                  | ERR Path does not exist or does not contains a number
        JSON.STRAPPEND k $.s 1                 | WRONGTYPE wrong type of path value - expected string
        JSON.ARRINSERT k $..a 1 0              | ERR index out of bounds
        JSON.ARRPOP k .n                       | ERR Path does not exist or not an array
        JSON.TOGGLE none $                     | ERR could not perform this operation on a key that doesn't exist
        GET k                                  | WRONGTYPE Operation against a key holding the wrong kind of value
        APPEND k x                             | WRONGTYPE Operation against a key holding the wrong kind of value
        HSET k f v                             | WRONGTYPE Operation against a key holding the wrong kind of value
        """)
    void aRejectedCommandChangesNothing(String command, String error) {
        assertUnchanged(command, error);
    }

    private void assertUnchanged(String command, String reply) {
        assertThat(redis.call(command)).isEqualTo(reply);
        assertThat(redis.call("JSON.GET k")).isEqualTo(DOCUMENT);
        assertThat(redis.events()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
        JSON.SET k o.ü null                    | OK           | .o   | {"n":7,"a":[],"ü":null}
        JSON.SET k $..n {}                     | OK           | $..n | [{},{}]
        JSON.SET k .a [0.1,3,1.23456] FPHA FP16 | OK          | .a   | [0.1,3.0,1.234]
        JSON.MSET k .n 2 k .m 3                | OK           | $['n','m'] | [2,3]
        JSON.MSET k .a 2 k .a[0] 3             | OK           | .a   | 2
        JSON.MERGE k $.o {"n":null,"b":{"c":null}} | OK       | .o   | {"a":[],"b":{}}
        JSON.DEL k $..a                        | 2            | $.o  | [{"n":7}]
        JSON.CLEAR k $..*                      | 3            | $.*  | [0,"é\\n",true,[],{}]
        JSON.NUMINCRBY k $.a[*] 1              | [2,3.5,null] | .a   | [2,3.5,"x"]
        JSON.NUMINCRBY k $.a[0,0] 1            | [2,3]        | .a[0] | 3
        JSON.NUMINCRBY k n 9223372036854775806 | 9223372036854775807 | n | 9223372036854775807
        JSON.NUMMULTBY k .a[1] 2               | 5.0          | .a[1] | 5.0
        JSON.NUMPOWBY k .o.n 3                 | 343          | .o.n | 343
        JSON.TOGGLE k .t                       | false        | .t   | false
        JSON.TOGGLE k $.t                      | 0            | .t   | false
        JSON.STRAPPEND k .s "\\u0001"          | 4            | .s   | "é\\n\\u0001"
        JSON.ARRAPPEND k $..a 8 9              | 5 2          | $..a | [[1,2.5,"x",8,9],[8,9]]
        JSON.ARRINSERT k .a -1 []              | 4            | .a   | [1,2.5,[],"x"]
        JSON.ARRPOP k $..a 0                   | 1 nil        | .a   | [2.5,"x"]
        JSON.ARRTRIM k .a 1 9                  | 2            | .a   | [2.5,"x"]
        """)
    void aWriteKeepsTheTtlAndHasAnEvent(String command, String reply, String path, String after) {
        redis.call("PEXPIRE k 500");
        redis.events();
        assertThat(redis.call(command)).isEqualTo(reply);
        assertThat(redis.call("JSON.GET k " + path)).isEqualTo(after);
        assertThat(redis.call("PTTL k")).isEqualTo("500");
        assertThat(redis.events())
                .containsExactly(command.substring(0, command.indexOf(' ')).toLowerCase(Locale.ROOT) + " k");
    }

    @ParameterizedTest
    @CsvSource({"JSON.DEL k, 1", "JSON.FORGET k $, 1", "JSON.DEL k $.*, 5"})
    void removingEverythingDeletesTheKey(String command, String removed) {
        assertThat(redis.call(command)).isEqualTo(removed);
        assertThat(redis.call("EXISTS k")).isEqualTo("0");
    }

    @Test
    void anUnsignedIntegerStaysExact() {
        redis.call("JSON.SET k .n 18446744073709551614");
        assertThat(redis.call("JSON.NUMINCRBY k .n 1")).isEqualTo("18446744073709551615");
        assertThat(redis.call("JSON.NUMINCRBY k .n 1")).isEqualTo("ERR numeric overflow");
        assertThat(redis.call("JSON.GET k $[?(@>18446744073709551614)]")).isEqualTo("[18446744073709551615]");
    }

    @Test
    void aStringWithJsonIsNoDocument() {
        redis.call("SET k {}");
        assertThat(redis.call("JSON.GET k")).startsWith("WRONGTYPE");
        assertThat(redis.call("JSON.SET k $ 1")).startsWith("WRONGTYPE");
        assertThat(redis.call("TYPE k")).isEqualTo("string");
    }

    @Test
    void resp3HasItsOwnReplies() {
        assertThat(resp3("JSON.TYPE", "k", "$.n")).isEqualTo(Reply.array(Reply.array(Reply.bulk("integer"))));
        assertThat(resp3("JSON.NUMINCRBY", "k", "$.a[*]", "1"))
                .isEqualTo(Reply.array(new Reply.Int(2), new Reply.DoubleReply("3.5"), Reply.NULL));
        assertThat(resp3("JSON.GET", "k", "FORMAT", "EXPAND1", "$['t','o']"))
                .isEqualTo(Reply.array(Reply.array(new Reply.Bool(true), Reply.bulk("{\"n\":7,\"a\":[]}"))));
        assertThat(resp3("JSON.GET", "k", "FORMAT", "EXPAND", "$.o"))
                .isEqualTo(Reply.array(Reply.array(new Reply.MapReply(List.of(
                        Map.entry(Reply.bulk("n"), new Reply.Int(7)), Map.entry(Reply.bulk("a"), Reply.array()))))));
    }

    private Reply resp3(String... command) {
        return ((Reply.Versioned) redis.run(command)).resp3();
    }
}
