package io.quorate.benchmarks.search;

import static io.quorate.benchmarks.search.SearchPlan.MATCHES;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Seeded vectors of unit length, queries from the same distribution, and their exact nearest neighbors. Like the
 * embeddings of texts, they form overlapping clusters near a subspace with few dimensions.
 */
final class Embeddings {
    static final int QUERIES = 500;

    private static final int INTRINSIC_DIMENSIONS = 32;
    private static final int CLUSTERS = 100;

    /** The standard deviations of a cluster's center and of the noise, relative to that within a cluster. */
    private static final double CENTER_DEVIATION = 0.7;

    private static final double NOISE_DEVIATION = 0.2;

    private record Neighbor(int id, float similarity) {}

    private final SplittableRandom random = new SplittableRandom(0);
    private final List<float[]> basis;
    private final List<float[]> centers;
    final List<float[]> vectors;
    final List<float[]> queries;
    private final List<Set<Integer>> nearest;

    Embeddings(int count, int dimensions) {
        basis = generate(INTRINSIC_DIMENSIONS, () -> gaussian(dimensions, 1 / Math.sqrt(INTRINSIC_DIMENSIONS)));
        centers = generate(CLUSTERS, () -> gaussian(INTRINSIC_DIMENSIONS, CENTER_DEVIATION));
        vectors = generate(count, () -> next(dimensions));
        queries = generate(QUERIES, () -> next(dimensions));
        nearest = scan(dimensions);
    }

    /** Returns the fraction of the true neighbors that a search finds, over all queries. */
    double recall(Function<float[], List<Integer>> search) {
        long found = 0;
        for (int query = 0; query < QUERIES; query++) {
            List<Integer> ids = search.apply(queries.get(query));
            found += ids.stream()
                    .limit(MATCHES)
                    .distinct()
                    .filter(nearest.get(query)::contains)
                    .count();
        }
        return (double) found / (QUERIES * MATCHES);
    }

    private static List<float[]> generate(int count, Supplier<float[]> next) {
        return IntStream.range(0, count).mapToObj(_ -> next.get()).toList();
    }

    private float[] gaussian(int dimensions, double deviation) {
        float[] vector = new float[dimensions];
        for (int at = 0; at < dimensions; at++) {
            vector[at] = (float) random.nextGaussian(0, deviation);
        }
        return vector;
    }

    private float[] next(int dimensions) {
        float[] center = centers.get(random.nextInt(CLUSTERS));
        float[] vector = gaussian(dimensions, NOISE_DEVIATION);
        for (int axis = 0; axis < INTRINSIC_DIMENSIONS; axis++) {
            addScaled(vector, basis.get(axis), (float) random.nextGaussian(center[axis], 1));
        }
        double squares = 0;
        for (float component : vector) {
            squares += component * component;
        }
        float[] unit = new float[dimensions];
        addScaled(unit, vector, (float) (1 / Math.sqrt(squares)));
        return unit;
    }

    /** Compares each vector with all queries at once, because the JIT compiler does not vectorize a dot product. */
    private List<Set<Integer>> scan(int dimensions) {
        float[][] transposed = new float[dimensions][QUERIES];
        List<PriorityQueue<Neighbor>> best = new ArrayList<>();
        for (int query = 0; query < QUERIES; query++) {
            best.add(new PriorityQueue<>(Comparator.comparingDouble(Neighbor::similarity)));
            for (int at = 0; at < dimensions; at++) {
                transposed[at][query] = queries.get(query)[at];
            }
        }
        for (int id = 0; id < vectors.size(); id++) {
            float[] similarities = new float[QUERIES];
            for (int at = 0; at < dimensions; at++) {
                addScaled(similarities, transposed[at], vectors.get(id)[at]);
            }
            for (int query = 0; query < QUERIES; query++) {
                PriorityQueue<Neighbor> neighbors = best.get(query);
                if (neighbors.size() < MATCHES
                        || similarities[query] > neighbors.element().similarity()) {
                    neighbors.add(new Neighbor(id, similarities[query]));
                }
                if (neighbors.size() > MATCHES) {
                    neighbors.remove();
                }
            }
        }
        return best.stream()
                .map(neighbors -> neighbors.stream().map(Neighbor::id).collect(Collectors.toSet()))
                .toList();
    }

    private static void addScaled(float[] sum, float[] vector, float factor) {
        for (int at = 0; at < sum.length; at++) {
            sum[at] += factor * vector[at];
        }
    }
}
