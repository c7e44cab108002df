package io.quorate.search.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.search.MemoryCorpus;
import io.quorate.search.Recordings;
import io.quorate.search.index.Corpus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchCommandTest {

    private final MemoryCorpus corpus = books();

    /** Two segments, one of which has a deleted document. */
    static MemoryCorpus books() {
        try {
            MemoryCorpus books =
                    MemoryCorpus.of("SCHEMA title TEXT WEIGHT 5 SORTABLE body TEXT INDEXEMPTY code TEXT NOSTEM"
                            + " tags TAG INDEXMISSING INDEXEMPTY exact TAG CASESENSITIVE n NUMERIC place GEO"
                            + " v VECTOR HNSW 6 TYPE INT8 DIM 2 DISTANCE_METRIC L2");
            books.hash("c", "title", "replaced", "tags", "gone");
            books.hash(
                    "a",
                    "title",
                    "Quick brown fox",
                    "body",
                    "jumps over the lazy dog",
                    "tags",
                    "Red, dark blue",
                    "n",
                    1,
                    "exact",
                    "Ab",
                    "place",
                    "13.4,52.5",
                    "v",
                    "AA");
            books.hash(
                    "b",
                    "title",
                    "brown dogs",
                    "body",
                    "a fox is quick, very quick",
                    "tags",
                    "red,a-b@c.d",
                    "n",
                    2.5,
                    "exact",
                    "ab",
                    "place",
                    "2.35 48.85",
                    "v",
                    "AC");
            books.searcher();
            books.hash("c", "title", "Émile e\\-mail", "body", "", "code", "jumping", "tags", "", "n", -3, "v", "AD");
            books.hash("d", "body", "jumping foxes");
            return books;
        } catch (CommandException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    /** @param options separated by spaces */
    static List<?> search(Corpus corpus, String query, String options) throws CommandException {
        Stream<String> words = Stream.concat(Stream.of("FT.SEARCH", "idx", query), Stream.of(options.split(" ", -1)));
        return (List<?>) Recordings.plain(SearchCommand.run(MemoryCorpus.command(words.toArray()), corpus));
    }

    private String keys(String query, String options) throws CommandException {
        List<?> reply = search(corpus, query, "NOCONTENT " + options);
        assertThat(reply.getFirst()).isEqualTo(reply.size() - 1L);
        return reply.stream().skip(1).map(Object::toString).sorted().collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '^', quoteCharacter = '`', textBlock = """
            *                                       # abcd # abcd
            quick FOX                               # ab   # ab
            the                                     # ``   # ``
            the fox                                 # abd  # abd
            jumped                                  # ad   # ad
            @code:jumping                           # c    # c
            "jumps"                                 # a    # a
            "brown fox"                             # a    # a
            "fox brown"                             # ``   # ``
            "fox jumps"                             # ``   # ``
            "over the lazy"                         # a    # a
            (fox quick)=>{$slop: 0}                 # b    # b
            (quick fox)=>{$slop: 1; $inorder: true} # a    # a
            (qui* (fox|cat))=>{$inorder: true}      # a    # a
            émile e\\-mail                          # c    # c
            @title|code:(dog|jumping)               # bc   # bc
            -lazy fox                               # bcd  # bd
            -lazy fo*                               # bcd  # bcd
            @title:brown fox                        # a    # ab
            "lazy" dog | foxes                      # a    # abd
            -@n:[1 1] @tags:{red}                   # bcd  # b
            ~lazy                                   # abcd # abcd
            fo*                                     # abd  # abd
            *ing                                    # cd   # cd
            *az*                                    # a    # a
            %quack%                                 # ab   # ab
            %%%lxxx%%% @n:[1 1]                     # a    # a
            @tags:{dark blue}                       # a    # a
            @tags:{a\\-b\\@c\\.d | gone}            # b    # b
            @tags:{DA*}                             # a    # a
            @exact:{Ab}                             # a    # a
            @n:[(1 +inf]                            # b    # b
            @n:[-inf (1]                            # c    # c
            @n:[3 1]                                # ``   # ``
            @place:[13 52 100 km]                   # a    # a
            @place:[13 52 600 mi]                   # ab   # ab
            """)
    void eachDialectHasItsOwnPrecedence(String query, String first, String second) throws CommandException {
        assertThat(keys(query, "DIALECT 1")).isEqualTo(first);
        assertThat(keys(query, "DIALECT 2")).isEqualTo(second);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '^', quoteCharacter = '`', textBlock = """
            w'?mil*'                              # DIALECT 2                     # c
            @tags:{w'*k b??e'}                    # DIALECT 2                     # a
            @tags:{"a-b@c.d"}                     # DIALECT 2                     # b
            @tags:{""}                            # DIALECT 2                     # c
            @body:""                              # DIALECT 2                     # c
            ismissing(@tags)                      # DIALECT 2                     # d
            @n>=1                                 # DIALECT 2                     # ab
            @n != 1                               # DIALECT 2                     # bc
            @n==-$x | @n:[1]                      # DIALECT 2 PARAMS 2 x 3        # ac
            @tags:{$x} $y*                        # DIALECT 2 PARAMS 4 x RED y la # a
            @v:[VECTOR_RANGE 4 $x]                # DIALECT 2 PARAMS 2 x AA       # ab
            (-lazy)=>[KNN 1 @v $x]                # DIALECT 2 PARAMS 2 x AA       # b
            @unknown:fox | @unknown:{red}         # DIALECT 1                     # ``
            jumped                                # VERBATIM                      # ``
            the fox                               # NOSTOPWORDS                   # ``
            quick fox                             # INFIELDS 1 body               # b
            quick fox                             # SLOP 1 INORDER                # a
            *                                     # INKEYS 2 d x                  # d
            *                                     # FILTER n (1 inf               # b
            *                                     # GEOFILTER place 2 49 50 km    # b
            """)
    void optionsAndLaterSyntaxSelectKeys(String query, String options, String expected) throws CommandException {
        assertThat(keys(query, options)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '^', quoteCharacter = '`', textBlock = """
            fox            # NOCONTENT SCORER BM25STD          # [3, d, a, b]
            dog            # NOCONTENT                         # [2, b, a]
            ~lazy          # NOCONTENT LIMIT 1 2               # [4, b, c]
            *              # LIMIT 0 0                         # [4]
            *              # SORTBY n RETURN 0                 # [4, c, a, b, d]
            *              # SORTBY n DESC NOCONTENT           # [4, b, a, c, d]
            *              # SORTBY exact DESC NOCONTENT       # [4, b, a, d, c]
            brown          # SORTBY title WITHSORTKEYS RETURN 0 # [2, b, $brown dogs, a, $quick brown fox]
            lazy           # RETURN 4 n AS m nothing           # [1, a, [m, 1]]
            @code:jumping  # SCORER DOCSCORE WITHSCORES RETURN 0 # [1, c, 1]
            "quick"        # SCORER DISMAX WITHSCORES RETURN 0 # [2, a, 5, b, 2]
            jumped         # HIGHLIGHT RETURN 1 body LIMIT 0 1 # [2, a, [body, <b>jumps</b> over the lazy dog]]
            lazy           # SUMMARIZE LEN 3 SEPARATOR ~ RETURN 1 body # [1, a, [body, the lazy dog~]]
            *=>[KNN 2 @v $x AS d] # DIALECT 2 PARAMS 2 x AD SORTBY d DESC RETURN 1 d # [2, b, [d, 1], c, [d, 0]]
            @v:[VECTOR_RANGE 0 $x]=>{$YIELD_DISTANCE_AS: d} | lazy # DIALECT 2 PARAMS 2 x AD RETURN 1 d # [2, a, [], c, [d, 0]]
            """)
    void aReplyHasTheOrderAndTheFieldsAskedFor(String query, String options, String expected) throws CommandException {
        assertThat(search(corpus, query, options)).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '^', quoteCharacter = '~', textBlock = """
            (fox                  # DIALECT 2                # Syntax error at offset 4 near fox
            @no:fox               # DIALECT 2                # Unknown field at offset 0 near no
            @n:{x}                # DIALECT 2                # Expected a TAG field
            $x                    # DIALECT 2                # No such parameter `x`
            *=>[KNN 1 @v $x]      # PARAMS 2 x AA            # Syntax error
            *=>[KNN 1 @v $x]      # DIALECT 2 PARAMS 2 x A   # blob size (1) does not match index's expected size (2)
            *=>[KNN 1 @v $x AS n] # DIALECT 2 PARAMS 2 x AA  # Property `n` already exists in schema
            ismissing(@n)         # DIALECT 2                # INDEXMISSING
            @exact:{""}           # DIALECT 2                # INDEXEMPTY
            *                     # SORTBY no                # Property `no` not loaded nor in schema
            *                     # LIMIT 0 1000001          # LIMIT exceeds maximum of 1000000
            *                     # SCORER HAMMING           # SCORER HAMMING is not supported
            *                     # WITHPAYLOADS             # WITHPAYLOADS is not supported
            """)
    void anErrorSaysWhatIsWrong(String query, String options, String message) {
        assertThatThrownBy(() -> search(corpus, query, options))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining(message);
    }

    @Test
    void scoresFollowTheirFormulas() throws CommandException {
        MemoryCorpus two = MemoryCorpus.of("SCORE_FIELD s SCHEMA t TEXT");
        two.hash("a", "t", "cat cat dog", "s", 0.5);
        two.hash("b", "t", "dog");
        double expected = 0.5 * Math.log(2) * 2 * 2.2 / (2 + 1.2 * (0.25 + 0.75 * 3 / 2));
        assertThat(Double.parseDouble((String) search(two, "cat", "WITHSCORES").get(2)))
                .isEqualTo(0.5 * 2);
        assertThat(Double.parseDouble(
                        (String) search(two, "cat", "WITHSCORES SCORER BM25STD").get(2)))
                .isBetween(expected - 1e-6, expected + 1e-6);
    }

    /** The elements are about 2.6e20, so their squares exceed single precision. */
    @ParameterizedTest
    @CsvSource({"FLAT", "HNSW"})
    void longVectorsThatAreCloseHaveAEuclideanDistance(String algorithm) throws CommandException {
        MemoryCorpus vectors =
                MemoryCorpus.of("SCHEMA v VECTOR " + algorithm + " 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2");
        vectors.hash("far", "v", "aaaaabaa");
        vectors.hash("near", "v", "aaaabaaa");
        assertThat(search(vectors, "*=>[KNN 1 @v $x]", "DIALECT 2 PARAMS 2 x aaaaaaaa NOCONTENT"))
                .hasToString("[1, near]");
    }

    @Test
    void keysThatTheUserMayNotReadAreNeitherFoundNorCounted() throws CommandException {
        corpus.readable = Optional.of(key -> !key.equals(Bytes.utf8("a")));
        assertThat(keys("*", "DIALECT 2")).isEqualTo("bcd");
        assertThat(search(corpus, "@tags:{red}", "LIMIT 0 0")).hasToString("[1]");
        assertThat(keys("*=>[KNN 1 @v $x]", "DIALECT 2 PARAMS 2 x AA")).isEqualTo("b");
        assertThat(Recordings.plain(TagValues.run(MemoryCorpus.command("FT.TAGVALS", "idx", "tags"), corpus)))
                .hasToString("[, a-b@c.d, red]");
    }

    @Test
    void anExpiredQueryHasNoPartialResult() {
        corpus.isExpired = true;
        assertThatThrownBy(() -> keys("*", "DIALECT 2")).hasMessage("Timeout limit was reached");
        assertThatThrownBy(() -> keys("*=>[KNN 1 @v $x]", "DIALECT 2 PARAMS 2 x AA"))
                .hasMessage("Timeout limit was reached");
    }

    @Test
    void longQueriesWorkAndDeepOnesAreRejected() throws CommandException {
        for (String dialect : List.of("DIALECT 1", "DIALECT 2")) {
            assertThat(keys("la* ".repeat(2_000), dialect)).isEqualTo("a");
            assertThat(keys("@tags:{" + "x|".repeat(20_000) + "red}", dialect)).isEqualTo("ab");
            assertThat(keys("(fox (cat | ".repeat(60) + "lazy" + "))".repeat(60), dialect))
                    .isEqualTo("a");
            for (String query :
                    List.of("(".repeat(9_999) + "a", "-".repeat(9_999) + "a", "fox" + "=>{}".repeat(9_999))) {
                assertThatThrownBy(() -> keys(query, dialect)).hasMessageContaining("nested more than");
            }
        }
    }

    @Test
    void anExpansionIsCompleteOrAnError() throws CommandException {
        MemoryCorpus many = MemoryCorpus.of("SCHEMA t TEXT u TEXT");
        for (int key = 0; key < 1_000; key++) {
            many.hash(key, key % 2 == 0 ? "t" : "u", "word" + key);
        }
        assertThat(search(many, "@t:wo*", "LIMIT 0 1 NOCONTENT")).hasToString("[500, 0]");
        assertThatThrownBy(() -> search(many, "wo* ".repeat(101), "NOCONTENT"))
                .hasMessageContaining("expands to more than");
    }

    @Test
    void aTotalIsExactBeyondThePage() throws CommandException {
        MemoryCorpus many = MemoryCorpus.of("SCHEMA n NUMERIC");
        for (int key = 0; key < 70_000; key++) {
            many.hash(key, "n", key % 7);
        }
        assertThat(search(many, "@n:[1 2]", "LIMIT 1 2 NOCONTENT")).hasToString("[20000, 2, 8]");
        many.hash(1, "n", 0);
        assertThat(search(many, "@n:[1 2]", "LIMIT 1 2 NOCONTENT")).hasToString("[19999, 8, 9]");
    }

    @Test
    void pathsOfADocumentCanHaveSeveralValues() throws CommandException {
        MemoryCorpus documents =
                MemoryCorpus.of("ON JSON SCHEMA $.t AS t TEXT $.g[*] AS g TAG $.n AS n NUMERIC $.p AS p GEO");
        documents.json(
                "a",
                "{\"t\":[\"one two\",null,\"three\"],\"g\":[true,\"x,y\"],\"n\":[1,9],\"p\":[\"1,1\",\"9,9\"],\"o\":{\"k\":2.0}}");
        for (String query :
                List.of("\"one two\" three", "@g:{true} @g:{x\\,y}", "@n:[9 9] -@n:[2 8]", "@p:[9 9 1 m]")) {
            assertThat(search(documents, query, "NOCONTENT DIALECT 2")).hasToString("[1, a]");
        }
        assertThat(search(documents, "\"two three\"", "NOCONTENT")).hasToString("[0]");
        assertThat(search(documents, "*", "RETURN 5 g $.o $.o.k AS k"))
                .hasToString("[1, a, [g, 1, $.o, {\"k\":2.0}, k, 2]]");
        assertThat(search(documents, "*", "RETURN 1 g DIALECT 3")).hasToString("[1, a, [g, [true,\"x,y\"]]]");
    }

    @ParameterizedTest
    @CsvSource({"FLAT", "HNSW"})
    void theNearestOfSeveralVectorsCounts(String algorithm) throws CommandException {
        MemoryCorpus documents = MemoryCorpus.of("ON JSON SCHEMA $.n AS n NUMERIC $.v[*] AS v VECTOR " + algorithm
                + " 6 TYPE INT8 DIM 2 DISTANCE_METRIC L2");
        documents.json("a", "{\"n\":1,\"v\":[[0,0],null,[65,67],[65,68]]}");
        documents.json("b", "{\"n\":2,\"v\":[[65,66]]}");
        documents.json("none", "{\"v\":[]}");
        documents.json("uneven", "{\"v\":[[65],[65,65,65]]}");
        String options = "RETURN 1 d PARAMS 2 p AA DIALECT 2";
        assertThat(search(documents, "*", "NOCONTENT")).hasToString("[3, a, b, none]");
        assertThat(search(documents, "*=>[KNN 9 @v $p AS d]", options)).hasToString("[2, b, [d, 1], a, [d, 4]]");
        assertThat(search(documents, "@n:[1 1]=>[KNN 1 @v $p AS d]", options)).hasToString("[1, a, [d, 4]]");
        assertThat(search(documents, "@v:[VECTOR_RANGE 3 $p]=>{$YIELD_DISTANCE_AS: d}", options))
                .hasToString("[1, b, [d, 1]]");
    }

    @Test
    void resp3HasMaps() throws CommandException {
        Reply reply = SearchCommand.run(MemoryCorpus.command("FT.SEARCH", "idx", "lazy", "RETURN", 1, "n"), corpus);
        assertThat(Recordings.plain(((Reply.Versioned) reply).resp3()))
                .hasToString(
                        "[attributes, [], format, STRING, results, [[id, a, extra_attributes, [n, 1], values, []]], total_results, 1, warning, []]");
    }
}
