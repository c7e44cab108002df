package io.quorate.redis.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexDefinitionTest {

    private static final String FULL =
            "FT.CREATE idx on json PREFIX 2 a: b: FILTER @n>1 LANGUAGE German LANGUAGE_FIELD $.l SCORE 0.5"
                    + " SCORE_FIELD $.s NOHL STOPWORDS 1 der INDEXALL ENABLE SCHEMA $.t AS t TEXT SORTABLE UNF WEIGHT 2.5 NOSTEM INDEXEMPTY"
                    + " $.g[*] AS g TAG CASESENSITIVE SEPARATOR ; INDEXMISSING $.h TAG $.n AS n NUMERIC NOINDEX SORTABLE $.p AS p GEO"
                    + " $.v AS v VECTOR HNSW 10 DIM 32768 TYPE bfloat16 DISTANCE_METRIC ip M 8 EPSILON 0.1"
                    + " $.w AS w VECTOR FLAT 8 TYPE INT8 DIM 2 DISTANCE_METRIC L2 BLOCK_SIZE 10";

    private static Arguments command(String words) {
        return new Arguments(Stream.of(words.split(" ", -1)).map(Bytes::utf8).toList());
    }

    @Test
    void theStoredFormKeepsEveryOption() throws CommandException {
        IndexDefinition definition = IndexDefinition.parse(command(FULL));
        assertThat(definition.toCommand())
                .isEqualTo(command(
                        "FT.CREATE idx ON JSON PREFIX 2 a: b: FILTER @n>1 LANGUAGE german LANGUAGE_FIELD $.l SCORE 0.5 SCORE_FIELD $.s NOHL"
                                + " STOPWORDS 1 der SCHEMA $.t AS t TEXT WEIGHT 2.5 NOSTEM INDEXEMPTY SORTABLE UNF"
                                + " $.g[*] AS g TAG SEPARATOR ; CASESENSITIVE INDEXMISSING $.h TAG $.n AS n NUMERIC SORTABLE UNF NOINDEX $.p AS p GEO"
                                + " $.v AS v VECTOR HNSW 12 TYPE BFLOAT16 DIM 32768 DISTANCE_METRIC IP M 8 EF_CONSTRUCTION 200 EF_RUNTIME 100"
                                + " $.w AS w VECTOR FLAT 6 TYPE INT8 DIM 2 DISTANCE_METRIC L2"));
        assertThat(IndexDefinition.parse(definition.toCommand())).isEqualTo(definition);
    }

    @Test
    void aDamagedCommandIsRejectedOrHasAStoredForm() throws CommandException {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        List<Bytes> all = command(FULL).argv();
        int accepted = 0;
        for (int round = 0; round < 3_000; round++) {
            List<Bytes> words = new ArrayList<>(all);
            words.add(2 + random.nextInt(all.size() - 2), all.get(random.nextInt(all.size())));
            words.remove(2 + random.nextInt(all.size() - 2));
            IndexDefinition definition;
            try {
                definition = IndexDefinition.parse(new Arguments(words.subList(0, 1 + random.nextInt(words.size()))));
            } catch (CommandException rejected) {
                continue;
            }
            accepted++;
            assertThat(IndexDefinition.parse(definition.toCommand())).isEqualTo(definition);
        }
        assertThat(accepted).isGreaterThan(100);
    }

    @Test
    void alterAppendsFields() throws CommandException {
        IndexDefinition first = IndexDefinition.parse(command("FT.CREATE idx SCHEMA a TEXT"));
        assertThat(first.alter(command("FT.ALTER idx SCHEMA ADD b TAG")))
                .isEqualTo(IndexDefinition.parse(command("FT.CREATE idx SCHEMA a TEXT b TAG")));
        assertThatThrownBy(() -> first.alter(command("FT.ALTER idx SCHEMA ADD a TAG")))
                .hasMessage("Duplicate field in schema - a");
        assertThatThrownBy(() -> first.alter(command("FT.ALTER idx SCHEMA ADD sortable TAG")))
                .isInstanceOf(CommandException.class);
        assertThatThrownBy(() -> first.alter(command("FT.ALTER idx SCHEMA ADD NOSTEM b TAG")))
                .isInstanceOf(CommandException.class);
    }

    @ParameterizedTest
    @CsvSource({"a TEXT, weight NUMERIC", "a TEXT SORTABLE, phonetic AS p TEXT", "a TAG, separator tag"})
    void aFieldMayHaveTheNameOfAnOptionWithAValue(String first, String second) throws CommandException {
        IndexDefinition altered = IndexDefinition.parse(command("FT.CREATE idx SCHEMA " + first))
                .alter(command("FT.ALTER idx SCHEMA ADD " + second));
        assertThat(altered.fields()).hasSize(2);
        assertThat(IndexDefinition.parse(altered.toCommand())).isEqualTo(altered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ON HASH SCHEMA                               | Fields arguments are missing
            ON HASH NOHL                                 | No schema found
            ON LIST SCHEMA a TEXT                        | Invalid rule type
            SCORE 2 SCHEMA a TEXT                        | Invalid score
            SCHEMA a WORD                                | Invalid field type for field `a`
            SCHEMA a TEXT SORTABLE NOSTEM unf TAG        | Field `TAG` does not have a type
            SCHEMA a TAG SEPARATOR ab                    | Tag separator must be a single character
            SCHEMA v VECTOR FLAT 4 DIM 2 TYPE FLOAT32    | without specifying DISTANCE_METRIC
            SCHEMA v VECTOR FLAT 2 DIM 32769             | Value is outside acceptable bounds
            TEMPORARY 5 SCHEMA a TEXT                    | TEMPORARY is not supported
            SKIPINITIALSCAN SCHEMA a TEXT                | SKIPINITIALSCAN is not supported
            LANGUAGE klingon SCHEMA a TEXT               | Invalid language
            SCHEMA a TEXT PHONETIC dm:en                 | PHONETIC is not supported
            SCHEMA a GEOSHAPE                            | GEOSHAPE is not supported
            SCHEMA v VECTOR SVS-VAMANA 0                 | SVS-VAMANA is not supported
            """)
    void anErrorSaysWhatIsWrong(String options, String message) {
        assertThatThrownBy(() -> IndexDefinition.parse(command("FT.CREATE idx " + options)))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining(message);
    }

    @Test
    void infoHasThePositionsThatClientsRead() throws CommandException {
        IndexDefinition definition = IndexDefinition.parse(command("FT.CREATE idx SCHEMA a TAG SORTABLE"));
        var statistics = new IndexInfo.Statistics(
                new IndexInfo.Sizes(7, 8, 9, 10, 10, 0, 11),
                new IndexInfo.Activity(List.of(0L), 0, Map.of()),
                IndexInfo.Failures.NONE,
                new IndexInfo.CursorCounts(0, 0, 1),
                0.5,
                3);
        Reply.Versioned info = (Reply.Versioned) IndexInfo.reply(definition, statistics);
        List<Reply> flat = Reply.flattened(((Reply.MapReply) info.resp2()).items());
        assertThat(flat.get(1)).isEqualTo(Reply.bulk("idx"));
        assertThat(flat.get(7))
                .isEqualTo(Reply.array(Reply.array(
                        command("identifier a attribute a type TAG SEPARATOR , SORTABLE")
                                .argv(),
                        Reply.Bulk::new)));
        assertThat(flat.subList(8, 10)).containsExactly(Reply.bulk("num_docs"), new Reply.Int(7));
        assertThat(flat)
                .containsSequence(
                        Reply.bulk("indexing"), Reply.ONE, Reply.bulk("percent_indexed"), new Reply.DoubleReply("0.5"));
        assertThat(flat)
                .endsWith(Reply.bulk("pending_keys"), new Reply.Int(3), Reply.bulk("size_bytes"), new Reply.Int(11));
    }
}
