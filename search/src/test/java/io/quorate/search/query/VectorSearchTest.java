package io.quorate.search.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.search.MemoryCorpus;
import io.quorate.search.Recordings;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VectorSearchTest {
    private static final int VECTORS = 1_500;
    private static final int QUERIES = 20;
    private static final int NEAREST = 10;

    private final Random random = new Random(0);

    private static List<?> search(MemoryCorpus corpus, String query, Bytes blob) throws CommandException {
        Object[] command = {"FT.SEARCH", "idx", query, "DIALECT", 2, "RETURN", 1, "d", "PARAMS", 2, "b", blob};
        return (List<?>) Recordings.plain(SearchCommand.run(MemoryCorpus.command(command), corpus));
    }

    private double[] vector(String type, int dimensions, double offset, double scale) {
        return random.doubles(dimensions, -1, 1)
                .map(element -> offset + scale * element)
                .map(element -> switch (type) {
                    case "FLOAT64" -> element;
                    case "FLOAT16" -> Float.float16ToFloat(Float.floatToFloat16((float) element));
                    default -> (float) element;
                })
                .toArray();
    }

    private static Bytes blob(String type, double... vector) {
        ByteBuffer out = ByteBuffer.allocate(vector.length * Double.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (double element : vector) {
            switch (type) {
                case "FLOAT64" -> out.putDouble(element);
                case "FLOAT16" -> out.putShort(Float.floatToFloat16((float) element));
                default -> out.putFloat((float) element);
            }
        }
        return Bytes.wrap(out.array(), 0, out.position());
    }

    private static double distance(String metric, double[] first, double[] second) {
        IntStream indexes = IntStream.range(0, first.length);
        return switch (metric) {
            case "L2" ->
                indexes.mapToDouble(at -> Math.pow(first[at] - second[at], 2)).sum();
            case "IP" -> 1 - indexes.mapToDouble(at -> first[at] * second[at]).sum();
            default -> distance("L2", unit(first), unit(second)) / 2;
        };
    }

    private static double[] unit(double[] vector) {
        double length = Math.sqrt(distance("L2", vector, new double[vector.length]));
        return Arrays.stream(vector).map(element -> element / length).toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "FLOAT32, L2, 2, 50, 0.01",
        "FLOAT32, L2, 9, 0, 1e-4",
        "FLOAT32, L2, 9, 0, 1e-25",
        "FLOAT32, L2, 9, 0, 1e25",
        "FLOAT32, IP, 9, 0, 1e-4",
        "FLOAT32, IP, 9, 0, 1e6",
        "FLOAT32, IP, 2, 50, 0.01",
        "FLOAT32, IP, 9, 1000, 0.01",
        "FLOAT32, COSINE, 2, 50, 0.01",
        "FLOAT32, COSINE, 9, 1000, 0.1",
        "FLOAT16, L2, 9, 0, 1e-4",
        "FLOAT64, L2, 9, 1e9, 1",
        "FLOAT64, L2, 9, 0, 1e60",
        "FLOAT64, COSINE, 9, 0, 1e-60"
    })
    void resultsDoNotDependOnScaleOrOffset(String type, String metric, int dimensions, double offset, double scale)
            throws Exception {
        MemoryCorpus corpus = MemoryCorpus.of(
                "SCHEMA v VECTOR HNSW 10 TYPE %s DIM %d DISTANCE_METRIC %s EF_CONSTRUCTION 50 EF_RUNTIME 40"
                        .formatted(type, dimensions, metric));
        double[][] vectors = new double[VECTORS][];
        for (int key = 0; key < VECTORS; key++) {
            vectors[key] = vector(type, dimensions, offset, scale);
            corpus.hash(key, "v", blob(type, vectors[key]));
            if (key == 0) {
                corpus.searcher();
            }
        }
        corpus.merge();
        long found = 0;
        for (int query = 0; query < QUERIES; query++) {
            double[] target = vector(type, dimensions, offset, scale);
            double[] distances = Arrays.stream(vectors)
                    .mapToDouble(vector -> distance(metric, target, vector))
                    .toArray();
            List<Integer> order = IntStream.range(0, VECTORS)
                    .boxed()
                    .sorted(Comparator.comparingDouble(key -> distances[key]))
                    .toList();
            List<String> nearest =
                    order.stream().limit(NEAREST).map(String::valueOf).toList();
            Bytes blob = blob(type, target);
            found += nearest.stream()
                    .filter(search(corpus, "*=>[KNN 10 @v $b]", blob)::contains)
                    .count();
            List<?> exact = search(corpus, "*=>[KNN 10 @v $b HYBRID_POLICY ADHOC_BF AS d]", blob);
            assertThat(nearest).allMatch(exact::contains);
            assertThat(Double.parseDouble((String) ((List<?>) exact.get(2)).get(1)))
                    .isCloseTo(distances[order.getFirst()], withinPercentage(0.001));
            double radius = (distances[order.get(NEAREST - 1)] + distances[order.get(NEAREST)]) / 2;
            if (!metric.equals("IP")) {
                assertThat(search(corpus, "@v:[VECTOR_RANGE " + radius + " $b]", blob)
                                .getFirst())
                        .isEqualTo((long) NEAREST);
            }
        }
        assertThat(found).isGreaterThanOrEqualTo(QUERIES * NEAREST * 97 / 100);
    }

    @Test
    void aKeyWhoseVectorIsNotFiniteIsFoundByItsOtherFields() throws CommandException {
        MemoryCorpus corpus = MemoryCorpus.of("SCHEMA t TAG v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2");
        corpus.hash("k", "t", "x", "v", blob("FLOAT32", Double.NaN));
        assertThat(search(corpus, "@t:{x}", blob("FLOAT32", 0)).getFirst()).isEqualTo(1L);
        assertThat(search(corpus, "*=>[KNN 1 @v $b]", blob("FLOAT32", 0)).getFirst())
                .isEqualTo(0L);
    }
}
