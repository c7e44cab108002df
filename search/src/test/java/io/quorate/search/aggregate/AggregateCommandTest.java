package io.quorate.search.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.search.MemoryCorpus;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AggregateCommandTest {
    private static final MemoryCorpus FRUIT = fruit();

    private static MemoryCorpus fruit() {
        try {
            MemoryCorpus corpus = MemoryCorpus.of("SCHEMA name TEXT SORTABLE color TAG price NUMERIC SORTABLE"
                    + " kg AS weight NUMERIC v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
            corpus.hash("a", "name", "Apples", "color", "red", "price", "3.0", "kg", 2, "uses", "pie,juice");
            corpus.hash("b", "name", "Banana", "color", "yellow", "price", 10, "uses", "juice", "v", vector(1));
            corpus.hash("c", "name", "Cherry", "color", "red", "price", 8, "kg", 1, "v", vector(2));
            corpus.hash("d", "name", "Date");
            return corpus;
        } catch (CommandException rejected) {
            throw new AssertionError(rejected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '"', textBlock = """
            * => [4 {} {} {} {}]
            apple LOAD 5 @__key weight AS w price => [1 {__key=a w=2 price=3}]
            apple VERBATIM => [0]
            apple LOAD * => [1 {name=Apples color=red price=3.0 kg=2 uses=pie,juice}]
            apple LOAD * APPLY @kg*@price AS cost => [1 {kg=2 price=3 cost=6 name=Apples color=red uses=pie,juice}]
            apple APPLY @name => [1 {name=apples @name=apples}]
            apple LOAD 1 name APPLY @name AS copy => [1 {name=Apples copy=Apples}]
            apple APPLY @price*2 AS price APPLY @price+1 AS price => [1 {price=7}]
            $word LOAD 1 __key PARAMS 2 word date DIALECT 2 TIMEOUT 500 => [1 {__key=d}]
            * LOAD 2 __key weight FILTER !exists(@weight) => [2 {__key=b} {__key=d}]
            * SORTBY 1 @price => [4 {price=3} {price=8} {price=10} {}]
            * SORTBY 2 @price DESC => [4 {price=10} {price=8} {price=3} {}]
            * SORTBY 4 @color ASC @price DESC MAX 2 => [4 {color=red price=8} {color=red price=3}]
            * LIMIT 1 2 SORTBY 2 @name DESC => [4 {name=cherry} {name=banana}]
            * LOAD 1 __key LIMIT 1 1 => [2 {__key=b}]
            * LOAD 1 __key LIMIT 1 1 WITHCOUNT => [4 {__key=b}]
            * LIMIT 0 0 => [4]
            * GROUPBY 1 @color APPLY 1 AS n LIMIT 0 1 => [3 {color=red n=1}]
            * GROUPBY 1 @color REDUCE COUNT 0 AS n => [3 {color=red n=2} {color=yellow n=1} {color=nil n=1}]
            * GROUPBY 1 @color REDUCE COUNT 0 AS n FILTER @n<2 GROUPBY 0 REDUCE SUM 1 @n AS n => [1 {n=2}]
            * SORTBY 2 @price DESC MAX 2 GROUPBY 0 REDUCE AVG 1 price AS mean => [1 {mean=9}]
            * GROUPBY 0 REDUCE MIN 1 @price AS a REDUCE MAX 1 @price AS z => [1 {a=3 z=10}]
            * GROUPBY 0 REDUCE STDDEV 1 @price AS s => [1 {s=3.60555127546}]
            * GROUPBY 0 REDUCE QUANTILE 2 @price 0.5 => [1 {__generated_aliasquantileprice,0.5=8}]
            * GROUPBY 0 REDUCE QUANTILE 2 @price 0 AS a REDUCE QUANTILE 2 @price 1 AS z => [1 {a=3 z=10}]
            * GROUPBY 0 REDUCE COUNT_DISTINCT 1 @color AS a REDUCE COUNT_DISTINCTISH 1 @name AS b => [1 {a=2 b=4}]
            * GROUPBY 0 REDUCE TOLIST 1 @color AS a REDUCE RANDOM_SAMPLE 2 @weight 5 AS b => [1 {a=[red yellow] b=[2 1]}]
            @color:{red} GROUPBY 0 REDUCE RANDOM_SAMPLE 2 @color 1 AS a => [1 {a=[red]}]
            * GROUPBY 0 REDUCE FIRST_VALUE 1 @name AS a REDUCE FIRST_VALUE 3 @name BY @weight AS b => [1 {a=apples b=cherry}]
            * GROUPBY 0 REDUCE FIRST_VALUE 4 @name BY @price DESC AS a => [1 {a=banana}]
            apple|banana LOAD 1 uses APPLY split(@uses) AS u GROUPBY 1 @u REDUCE COUNT 0 AS n => [2 {u=pie n=1} {u=juice n=2}]
            """)
    void aPipelineReturnsItsRows(String command, String expected) throws CommandException {
        assertThat(print(run(FRUIT, command).reply())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '"', textBlock = """
            * APPLY @weight => Property `weight` not loaded nor in pipeline
            * APPLY @price+1 => consider using EXISTS if applicable for price
            * SORTBY 1 @uses => Property `uses` not loaded nor in schema
            * SORTBY 2 @price UP => MISSING ASC or DESC after sort field (UP)
            * SORTBY 1 @price SORTBY 1 @name => Multiple SORTBY steps are not allowed
            * GROUPBY 1 color => Did you mean `@color`?
            * GROUPBY 1 @color GROUPBY 1 @name => No such property `name`
            * GROUPBY 1 @color REDUCE COUNT 0 AS color => Property `color` specified more than once
            * GROUPBY 0 LOAD * => LOAD cannot be applied after projectors or reducers
            * GROUPBY 0 REDUCE MEDIAN 1 @price => No such reducer: MEDIAN
            * GROUPBY 0 REDUCE COLLECT 1 @price => COLLECT is not supported
            * GROUPBY 0 REDUCE SUM 0 => Missing arguments for SUM
            * GROUPBY 0 REDUCE QUANTILE 2 @price 2 => Percentage must be between
            * GROUPBY 0 REDUCE FIRST_VALUE 2 @price @name => Unknown argument `@name`
            * LOAD 3 name => Bad arguments for LOAD
            * LIMIT 1 0 => must be 0
            * WITHSCHEMA => WITHSCHEMA is not supported
            * QUICKLY => Unknown argument `QUICKLY`
            """)
    void anInvalidPipelineIsRejected(String command, String error) {
        assertRejected(FRUIT, command, error);
    }

    @Test
    void aPathLoadsItsFirstValueAndShowsAllOfThemInDialect3() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("ON JSON SCHEMA $.n[*] AS n NUMERIC");
        String text = "{\"n\":[2,3],\"yes\":true,\"no\":null,\"s\":\"x\"}";
        corpus.json("k", text);
        assertThat(print(run(corpus, "* LOAD 8 n $.n AS all $.yes $.no $.s $.absent")
                        .reply()))
                .isEqualTo("[1 {n=2 all=[2,3] $.yes=1 $.no=nil $.s=x}]");
        assertThat(print(run(corpus, "* LOAD *").reply())).isEqualTo("[1 {$=" + text + "}]");
        assertThat(print(run(corpus, "* LOAD 3 __key n $.s APPLY @n*2 AS m DIALECT 3")
                        .reply()))
                .isEqualTo("[1 {__key=k n=[2,3] $.s=[\"x\"] m=4}]");
    }

    @Test
    void aHybridQueryCombinesScoresAndDistances() throws CommandException {
        List<Object> words = new ArrayList<>(List.of("FT.AGGREGATE", "idx", "(~@name:(cherry))=>[KNN 2 @v $v AS d]"));
        words.addAll(List.of(("SCORER BM25STD ADDSCORES LOAD 2 __key d APPLY @__score>0 AS __score"
                        + " APPLY 5*@__score-@d AS rank SORTBY 2 @rank DESC DIALECT 2 PARAMS 2 v")
                .split(" ", -1)));
        words.add(vector(0));
        assertThat(print(AggregateCommand.run(MemoryCorpus.command(words.toArray()), FRUIT)
                        .reply()))
                .isEqualTo("[2 {d=4 __score=1 __key=c rank=1} {d=1 __score=0 __key=b rank=-1}]");
    }

    @Test
    void anyRangeOfRowsIsRenderedInBothProtocols() throws CommandException {
        Aggregation result = run(FRUIT, "* WITHCURSOR MAXIDLE 50 COUNT 3 LOAD 1 __key");
        assertThat(result.cursor()).contains(new Aggregation.Cursor(3, 50));
        assertThat(print(result.reply(1, 2))).isEqualTo("[4 {__key=b} {__key=c}]");
        assertThat(print(result.reply(6, 3))).isEqualTo("[4]");
        assertThat(print(((Reply.Versioned) result.reply(3, 3)).resp3()))
                .isEqualTo("{attributes=[] format=STRING results=[{extra_attributes={__key=d} values=[]}]"
                        + " total_results=4 warning=[]}");
        assertThat(run(FRUIT, "* WITHCURSOR").cursor()).contains(new Aggregation.Cursor(1_000, 300_000));
        assertThat(run(FRUIT, "*").cursor()).isEmpty();
    }

    @Test
    void groupingAndSortingKeepOnlyTheGroupsAndTheTopRows() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("SCHEMA n NUMERIC SORTABLE");
        for (int number = 0; number < 5_000; number++) {
            corpus.hash(number, "n", number);
        }
        assertThat(run(corpus, "* SORTBY 2 @n DESC").rows()).hasSize(10);
        assertThat(run(corpus, "* APPLY @n%7 AS r GROUPBY 1 @r REDUCE SUM 1 @n").rows())
                .hasSize(7);
        assertThat(corpus.heldBytes).isLessThan(50_000);
        for (String command : List.of(
                "* GROUPBY 1 @n LIMIT 0 1",
                "* SORTBY 1 @n LIMIT 4999 1",
                "* LOAD 1 n",
                "* GROUPBY 0 REDUCE COUNT_DISTINCT 1 @n")) {
            corpus.heldBytes = 0;
            Aggregation result = run(corpus, command);
            assertThat(corpus.heldBytes).as(command).isGreaterThan(400_000).isGreaterThan(result.memoryBytes());
        }
    }

    @Test
    void keysThatTheUserMayNotReadAreNotCounted() throws CommandException {
        MemoryCorpus corpus = fruit();
        corpus.readable = Optional.of(Bytes.utf8("c")::equals);
        assertThat(print(run(corpus, "* GROUPBY 0 REDUCE SUM 1 @price AS sum").reply()))
                .isEqualTo("[1 {sum=8}]");
    }

    @Test
    void timeAndSizeAreLimited() throws CommandException {
        assertThat(run(FRUIT, "*" + " FILTER 1".repeat(128)).rows()).hasSize(4);
        assertRejected(FRUIT, "*" + " FILTER 1".repeat(129), "more than 128 steps");
        assertRejected(FRUIT, "* GROUPBY 129" + " @name".repeat(129), "more than 128 properties");
        assertRejected(FRUIT, "* LOAD 4097" + " name".repeat(4_097), "more than 4096 properties");
        MemoryCorpus corpus = fruit();
        corpus.isExpired = true;
        assertRejected(corpus, "*", "Timeout");
    }

    @Test
    void aRandomPipelineReturnsRowsOrIsRejected() throws CommandException {
        MemoryCorpus documents =
                MemoryCorpus.of("ON JSON SCHEMA $.name AS name TEXT SORTABLE $.price AS price NUMERIC");
        documents.json("a", "{\"name\":\"a,b\",\"price\":[1,2],\"color\":null}");
        documents.json("b", "{\"price\":1e308,\"color\":{}}");
        Random random = new Random(Long.getLong("quorate.seed", 0));
        int completed = 0;
        int rounds = 5_000;
        for (int round = 0; round < rounds; round++) {
            List<String> words = new ArrayList<>(List.of("*", "LOAD", "*"));
            IntStream.range(0, random.nextInt(5)).forEach(_ -> words.addAll(randomOption(random)));
            if (random.nextInt(3) == 0) {
                words.set(random.nextInt(words.size()), pick(random, "-1 0 2 1e18 9223372036854775807 AS @ $..* * "));
                words.subList(random.nextInt(words.size()) + 1, words.size()).clear();
            }
            try {
                assertThat(print(run(random.nextBoolean() ? FRUIT : documents, String.join(" ", words))
                                .reply()))
                        .isNotEmpty();
                completed++;
            } catch (CommandException rejected) {
                assertThat(rejected.getMessage()).isNotEmpty();
            } catch (RuntimeException bug) {
                throw new AssertionError(words.toString(), bug);
            }
        }
        assertThat(completed).isBetween(rounds / 4, rounds - rounds / 10);
    }

    private static List<String> randomOption(Random random) {
        String template = pick(
                random,
                "LOAD_3_P_AS_name LOAD_1_$..* APPLY_E_AS_color APPLY_E_AS_price FILTER_E LIMIT_N_N"
                        + " SORTBY_3_P_DESC_P SORTBY_1_P_MAX_N GROUPBY_2_P_P GROUPBY_1_P_REDUCE_R_1_P_AS_price"
                        + " GROUPBY_0_REDUCE_R_2_P_N_AS_color GROUPBY_0_REDUCE_R_3_P_BY_P DIALECT_N ADDSCORES WITHCURSOR_COUNT_N");
        return Stream.of(template.split("_", -1))
                .map(word -> switch (word) {
                    case "P" -> pick(random, "@name @price @color @__key");
                    case "N" -> pick(random, "0 1 3 2147483648");
                    case "E" -> pick(random, "split('a,b') split('') 0/0 NULL exists(@color) @price @name");
                    case "R" -> pick(random, "SUM STDDEV QUANTILE TOLIST COUNT_DISTINCT FIRST_VALUE RANDOM_SAMPLE");
                    default -> word;
                })
                .toList();
    }

    private static String pick(Random random, String choices) {
        String[] words = choices.split(" ", -1);
        return words[random.nextInt(words.length)];
    }

    private static Bytes vector(float coordinate) {
        return Bytes.wrap(ByteBuffer.allocate(Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putFloat(coordinate)
                .array());
    }

    private static void assertRejected(MemoryCorpus corpus, String command, String error) {
        assertThatThrownBy(() -> run(corpus, command))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining(error);
    }

    private static Aggregation run(MemoryCorpus corpus, String command) throws CommandException {
        return AggregateCommand.run(
                MemoryCorpus.command((Object[]) ("FT.AGGREGATE idx " + command).split(" ", -1)), corpus);
    }

    private static String print(Reply reply) {
        return switch (reply) {
            case Reply.Versioned both -> print(both.resp2());
            case Reply.Array(List<Reply> items) ->
                items.stream().map(AggregateCommandTest::print).collect(Collectors.joining(" ", "[", "]"));
            case Reply.MapReply(var pairs) ->
                pairs.stream()
                        .map(pair -> print(pair.getKey()) + "=" + print(pair.getValue()))
                        .collect(Collectors.joining(" ", "{", "}"));
            case Reply.Bulk(Bytes bytes) -> bytes.toString();
            case Reply.Simple(String text) -> text;
            case Reply.Int(long number) -> Long.toString(number);
            case Reply.Null _ -> "nil";
            default -> throw new AssertionError(reply);
        };
    }
}
