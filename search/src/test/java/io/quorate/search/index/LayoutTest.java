package io.quorate.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.search.MemoryCorpus;
import io.quorate.search.Recordings;
import io.quorate.search.query.SearchCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.LeafReaderContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutTest {

    private static long fingerprint(Indexed indexed) {
        return ((Indexed.Fields) indexed).fingerprint();
    }

    private static List<?> search(Corpus corpus, String query, Object... options) throws CommandException {
        Object[] words = Stream.concat(Stream.of("FT.SEARCH", "idx", query, "DIALECT", 2), Stream.of(options))
                .toArray();
        return (List<?>) Recordings.plain(SearchCommand.run(MemoryCorpus.command(words), corpus));
    }

    @Test
    void aFingerprintDependsOnlyOnIndexedValues() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("SCORE_FIELD s LANGUAGE_FIELD l SCHEMA a TEXT b TEXT c TAG NOINDEX");
        assertThat(fingerprint(corpus.hash("k", "a", "x", "c", 1, "other", 1)))
                .isEqualTo(fingerprint(corpus.hash("k", "a", "x", "c", 2)));
        assertThat(Stream.of(
                                corpus.hash("k", "a", "x"),
                                corpus.hash("k", "b", "x"),
                                corpus.hash("k", "a", "x", "b", ""),
                                corpus.hash("k", "a", "x", "s", 0.5),
                                corpus.hash("k", "a", "x", "l", "german"))
                        .map(LayoutTest::fingerprint))
                .doesNotHaveDuplicates();
    }

    @Test
    void aFilterOrAnotherTypeSkipsAKey() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("FILTER @n>9&&@__key!='c'&&@other=='x' SCHEMA number AS n NUMERIC");
        assertThat(corpus.hash("a", "number", 10, "other", "x")).isInstanceOf(Indexed.Fields.class);
        assertThat(List.of(
                        corpus.hash("b", "number", 9, "other", "x"),
                        corpus.hash("c", "number", 10, "other", "x"),
                        corpus.hash("d", "number", 10),
                        corpus.json("e", "{}")))
                .containsOnly(new Indexed.Skipped());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TEXT    | 1
            TAG     | {}
            NUMERIC | [1,"2"]
            GEO     | "1,89"
            GEO     | "1"
            VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 | [1]
            VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 | []
            VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 | [1,null,2]
            """)
    void aValueThatDoesNotFitFailsItsKey(String type, String value) throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("ON JSON SCHEMA $.f " + type);
        assertThat(corpus.json("k", "{\"f\":" + value + "}")).isInstanceOf(Indexed.Failed.class);
        assertThat(corpus.json("k", "{\"f\":null}")).isInstanceOf(Indexed.Fields.class);
    }

    @Test
    void termsBeyondTheLimitOfLuceneStayDistinct() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("SCHEMA t TEXT SORTABLE g TAG");
        String stem = "x".repeat(40_000);
        corpus.hash("a", "t", stem + "a", "g", stem + "a");
        corpus.hash("b", "t", stem + "b", "g", stem + "b");
        assertThat(search(corpus, stem + "a | @g:{" + stem + "a}", "NOCONTENT")).hasToString("[1, a]");
    }

    @ParameterizedTest
    @CsvSource({
        "FLOAT32, L2, 0000803f00000040, 8",
        "FLOAT64, IP, 000000000000f03f0000000000000040, -10",
        "FLOAT16, L2, 003c0040, 8",
        "BFLOAT16, L2, 803f0040, 8",
        "INT8, L2, ff02, 20",
        "UINT8, IP, ff00, -764",
        "FLOAT32, COSINE, 0000000000000000, 1"
    })
    void eachElementTypeHasTheDistancesOfRedis(String type, String metric, String blob, String distance)
            throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of(
                "ON JSON SCHEMA $.v AS v VECTOR FLAT 6 TYPE " + type + " DIM 2 DISTANCE_METRIC " + metric);
        corpus.json("k", "{\"v\":[3,4]}");
        assertThat(search(
                        corpus,
                        "*=>[KNN 1 @v $b AS d]",
                        "RETURN",
                        1,
                        "d",
                        "PARAMS",
                        2,
                        "b",
                        Bytes.wrap(HexFormat.of().parseHex(blob))))
                .hasToString("[1, k, [d, " + distance + "]]");
    }

    @Test
    void aVectorMayHaveTheMostDimensions() throws Exception {
        MemoryCorpus corpus = MemoryCorpus.of("SCHEMA v VECTOR HNSW 6 TYPE UINT8 DIM 32768 DISTANCE_METRIC L2");
        corpus.hash("a", "v", "a".repeat(32_768));
        corpus.searcher();
        corpus.hash("b", "v", "b".repeat(32_768));
        corpus.merge();
        assertThat(search(corpus, "*=>[KNN 1 @v $b]", "NOCONTENT", "PARAMS", 2, "b", "c".repeat(32_768)))
                .hasToString("[1, b]");
    }

    @ParameterizedTest
    @CsvSource({"HNSW, true", "FLAT, false"})
    void onlyMergesBuildGraphsWhichFindTheNearest(String algorithm, boolean hasGraph) throws Exception {
        MemoryCorpus corpus =
                MemoryCorpus.of("SCHEMA v VECTOR " + algorithm + " 6 TYPE INT8 DIM 4 DISTANCE_METRIC L2 n NUMERIC");
        Random random = new Random(0);
        Supplier<Bytes> vectors =
                () -> Bytes.wrap(ByteBuffer.allocate(4).putInt(random.nextInt()).array());
        for (int key = 0; key < 2_000; key++) {
            corpus.hash(key, "v", vectors.get(), "n", key % 100);
            if (key == 990) {
                assertThat(graphNodes(corpus)).isZero();
            }
        }
        corpus.searcher();
        if (hasGraph) {
            // The policy merges by itself.
            corpus.hash(0, "n", 0);
        } else {
            corpus.merge();
        }
        assertThat(graphNodes(corpus)).isEqualTo(hasGraph ? 2_000 : 0);
        for (String filter : List.of("*", "@n:[0 60]", "@n:[7 7]")) {
            Object[] options = {"NOCONTENT", "PARAMS", 2, "b", vectors.get()};
            assertThat(search(corpus, filter + "=>[KNN 5 @v $b]", options))
                    .hasSize(6)
                    .isEqualTo(search(corpus, filter + "=>[KNN 5 @v $b HYBRID_POLICY ADHOC_BF]", options));
        }
    }

    private static int graphNodes(Corpus corpus) throws IOException {
        int nodes = 0;
        for (LeafReaderContext segment : corpus.searcher().getIndexReader().leaves()) {
            if (segment.reader().getFloatVectorValues("f0") != null) {
                var fields = (PerFieldKnnVectorsFormat.FieldsReader) ((CodecReader) segment.reader()).getVectorReader();
                nodes += ((Lucene99HnswVectorsReader) fields.getFieldReader("f0"))
                        .getGraph("f0")
                        .size();
            }
        }
        return nodes;
    }
}
