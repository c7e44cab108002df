package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.redis.search.FieldType.Vector;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.util.VectorUtil;

/** Decodes vectors to single precision, in which all are indexed, and computes the distances of Redis. */
public final class Vectors {

    /** No inner product of two vectors of at most this squared length overflows, which could make it NaN. */
    private static final double MAX_SQUARED_LENGTH = Float.MAX_VALUE / 8.0;

    private Vectors() {}

    /** Decodes little-endian elements. The result is empty if the blob has the wrong size. */
    public static float[] ofBlob(Vector type, Bytes blob) {
        float[] vector = new float[blob.length() == type.dimensions() * type.element().bytes ? type.dimensions() : 0];
        ByteBuffer in = blob.asBuffer().order(ByteOrder.LITTLE_ENDIAN);
        for (int index = 0; index < vector.length; index++) {
            vector[index] = switch (type.element()) {
                case FLOAT32 -> in.getFloat();
                case FLOAT64 -> (float) in.getDouble();
                case FLOAT16 -> Float.float16ToFloat(in.getShort());
                case BFLOAT16 -> Float.intBitsToFloat(in.getShort() << Short.SIZE);
                case INT8 -> in.get();
                case UINT8 -> in.get() & 0xFF;
            };
        }
        return vector;
    }

    /** Rounds JSON numbers to the type of the elements. */
    static float[] ofNumbers(Vector type, List<Bytes> numbers) {
        float[] vector = new float[numbers.size()];
        for (int index = 0; index < vector.length; index++) {
            float number =
                    (float) Double.parseDouble(new String(numbers.get(index).toArray(), StandardCharsets.ISO_8859_1));
            int bits = Float.floatToIntBits(number);
            vector[index] = switch (type.element()) {
                case FLOAT32, FLOAT64 -> number;
                case FLOAT16 -> Float.float16ToFloat(Float.floatToFloat16(number));
                case BFLOAT16 -> Float.intBitsToFloat((bits + 0x7FFF + (bits >>> Short.SIZE & 1)) & 0xFFFF_0000);
                case INT8 -> (byte) number;
                case UINT8 -> (int) number & 0xFF;
            };
        }
        return vector;
    }

    /**
     * Scales a vector to length 1 if the metric is the cosine, which is then an inner product. A zero vector stays as it is.
     *
     * @return whether distances to the vector are defined. A Euclidean distance may overflow to infinity, as in Redis.
     */
    public static boolean prepare(Vector type, float[] vector) {
        double squaredLength = 0;
        for (float element : vector) {
            squaredLength += (double) element * element;
        }
        if (type.metric() == Vector.Metric.COSINE) {
            double scale = squaredLength > 0 ? 1 / Math.sqrt(squaredLength) : 0;
            for (int index = 0; index < vector.length; index++) {
                vector[index] = (float) (vector[index] * scale);
            }
        }
        return type.metric() == Vector.Metric.IP ? squaredLength <= MAX_SQUARED_LENGTH : Double.isFinite(squaredLength);
    }

    /** Returns the distance between two {@linkplain #prepare prepared} vectors. */
    public static float distance(Vector type, float[] first, float[] second) {
        return type.metric() == Vector.Metric.L2
                ? VectorUtil.squareDistance(first, second)
                : 1 - VectorUtil.dotProduct(first, second);
    }

    static VectorSimilarityFunction similarity(Vector type) {
        return switch (type.metric()) {
            case L2 -> VectorSimilarityFunction.EUCLIDEAN;
            case IP -> VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;
            case COSINE -> VectorSimilarityFunction.DOT_PRODUCT;
        };
    }
}
