package io.quorate.search.index;

import io.quorate.redis.search.FieldType.Vector;
import org.apache.lucene.util.VectorUtil;

/**
 * Compares {@linkplain Vectors indexed vectors} with one target, in double precision. Lucene's own scores, such as {@code 1 / (1
 * + distance)} as a float, tie if the vectors are close together, and neither a graph nor its search then finds a direction.
 * Not thread-safe.
 */
public final class VectorProbe {
    /** Below this, too few digits are left of one minus a cosine. */
    private static final double SMALL_ANGLE = 1e-6;

    /** A smaller cosine distance is the rounding error of parallel vectors. */
    private static final double NO_ANGLE = 1e-30;

    /** Outside of these magnitudes, a score is compressed by the root below, which maps any double into the floats. */
    private static final double MIN_PLAIN = 0x1p-100;

    private static final double MAX_PLAIN = 0x1p100;
    private static final double ROOT = 1.0 / 40;

    /** Up to this cosine, single precision tells vectors apart well enough for a graph. */
    private static final float MAX_PLAIN_COSINE = 0.99f;

    private final Vector type;
    private final Vector.Metric metric;

    /** The target in single precision, with a last element that cancels that of any other vector. */
    private final float[] single;

    private float inverseLength;

    /** Of length 1 if the metric is the cosine. */
    private final double[] target;

    private final double[] other;

    public VectorProbe(Vector type) {
        this.type = type;
        this.single = new float[type.dimensions() + 1];
        this.metric = type.metric();
        single[type.dimensions()] = metric == Vector.Metric.L2 ? 1 : 0;
        this.target = new double[type.dimensions()];
        this.other = new double[type.dimensions()];
    }

    public void aimAt(float[] vector) {
        System.arraycopy(vector, 0, single, 0, type.dimensions());
        inverseLength = vector[type.dimensions()];
        Vectors.expand(type, vector, target);
        if (metric == Vector.Metric.COSINE) {
            scale(target, product(target, target));
        }
    }

    /** Returns the distance of Redis, but without the 1 that it adds to a negated inner product, which would absorb a small one. */
    public double measure(float[] vector) {
        Vectors.expand(type, vector, other);
        return switch (metric) {
            case L2 -> squaredDistance(target, other);
            case IP -> -product(target, other);
            case COSINE -> cosineDistance();
        };
    }

    public double distanceOf(double measure) {
        return metric == Vector.Metric.IP ? 1 + measure : measure;
    }

    /** Returns a score for Lucene's graphs, which is higher for a nearer vector and as precise at any scale. */
    public float score(float[] vector) {
        float quick = Vectors.isDouble(type) ? Float.NaN : quickMeasure(vector);
        double measure = Float.isNaN(quick) ? measure(vector) : quick;
        double size = Math.abs(measure);
        double bound = Math.clamp(size, MIN_PLAIN, MAX_PLAIN);
        return (float) -(size == bound ? measure : Math.copySign(bound * Math.pow(size / bound, ROOT), measure));
    }

    /** Computes the measure in single precision, which is up to twice as fast; NaN if too few of its digits would be right. */
    private float quickMeasure(float[] vector) {
        float scale = inverseLength * vector[type.dimensions()];
        if (scale == 0) {
            return Float.NaN;
        }
        if (metric == Vector.Metric.L2) {
            float distance = VectorUtil.squareDistance(single, vector);
            return distance > MIN_PLAIN ? distance : Float.NaN;
        }
        float product = VectorUtil.dotProduct(single, vector);
        if (Math.abs(product * scale) > MAX_PLAIN_COSINE) {
            return Float.NaN;
        }
        return metric == Vector.Metric.IP ? -product : 1 - product * scale;
    }

    private double cosineDistance() {
        double even = 0;
        double odd = 0;
        double evenSquares = 0;
        double oddSquares = 0;
        int at = 0;
        for (; at + 1 < other.length; at += 2) {
            even += target[at] * other[at];
            evenSquares += other[at] * other[at];
            odd += target[at + 1] * other[at + 1];
            oddSquares += other[at + 1] * other[at + 1];
        }
        if (at < other.length) {
            even += target[at] * other[at];
            evenSquares += other[at] * other[at];
        }
        double squares = evenSquares + oddSquares;
        double distance = squares == 0 ? 1 : 1 - (even + odd) / Math.sqrt(squares);
        if (distance >= SMALL_ANGLE) {
            return distance;
        }
        scale(other, squares);
        distance = squaredDistance(target, other) / 2;
        return distance < NO_ANGLE ? 0 : distance;
    }

    /** Scales a vector to length 1. A zero vector stays as it is. */
    private static void scale(double[] vector, double squaredLength) {
        double factor = squaredLength > 0 ? 1 / Math.sqrt(squaredLength) : 0;
        for (int at = 0; at < vector.length; at++) {
            vector[at] *= factor;
        }
    }

    /** Keeps four sums, so that no addition waits for the previous one. */
    private static double product(double[] first, double[] second) {
        double a = 0;
        double b = 0;
        double c = 0;
        double d = 0;
        int at = 0;
        for (; at + 3 < first.length; at += 4) {
            a += first[at] * second[at];
            b += first[at + 1] * second[at + 1];
            c += first[at + 2] * second[at + 2];
            d += first[at + 3] * second[at + 3];
        }
        for (; at < first.length; at++) {
            a += first[at] * second[at];
        }
        return a + b + c + d;
    }

    /** Overwrites the second vector. */
    private static double squaredDistance(double[] first, double[] second) {
        for (int at = 0; at < first.length; at++) {
            second[at] -= first[at];
        }
        return product(second, second);
    }
}
