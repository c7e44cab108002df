package io.quorate.search.index;

import io.quorate.api.Bytes;
import io.quorate.redis.search.FieldType.Vector;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decodes vectors into the form in which they are indexed: one float for each element, or two for a {@code FLOAT64}. These hold
 * its upper half, and its lower half without the last two bits, so that neither is a NaN, which Lucene would reject.
 *
 * <p>The other types have one more float: 0 if the vector's length is extreme, and otherwise its inverse, or 1 for {@code L2}.
 */
public final class Vectors {
    /** No sum of the squares of smaller elements overflows. */
    private static final double MAX_ELEMENT = 1e150;

    /** Between this length and its inverse, an inner product stays far within single precision. */
    private static final double MAX_PLAIN_LENGTH = 1e12;

    private static final int DROPPED_BITS = 2;

    private Vectors() {}

    /** Returns the number of floats of a vector. */
    public static int width(Vector type) {
        return isDouble(type) ? 2 * type.dimensions() : type.dimensions() + 1;
    }

    static boolean isDouble(Vector type) {
        return type.element().bytes == Double.BYTES;
    }

    /** Decodes little-endian elements. The result is empty if the blob has the wrong size. */
    public static float[] ofBlob(Vector type, Bytes blob) {
        float[] vector = new float[blob.length() == type.dimensions() * type.element().bytes ? width(type) : 0];
        ByteBuffer in = blob.asBuffer().order(ByteOrder.LITTLE_ENDIAN);
        for (int index = 0; vector.length > 0 && index < type.dimensions(); index++) {
            double element = switch (type.element()) {
                case FLOAT32 -> in.getFloat();
                case FLOAT64 -> in.getDouble();
                case FLOAT16 -> Float.float16ToFloat(in.getShort());
                case BFLOAT16 -> Float.intBitsToFloat(in.getShort() << Short.SIZE);
                case INT8 -> in.get();
                case UINT8 -> in.get() & 0xFF;
            };
            put(type, vector, index, element);
        }
        return withLength(type, vector);
    }

    /** Rounds JSON numbers to the type of the elements. The result is empty if their number is wrong. */
    static float[] ofNumbers(Vector type, List<Bytes> numbers) {
        float[] vector = new float[numbers.size() == type.dimensions() ? width(type) : 0];
        for (int index = 0; vector.length > 0 && index < type.dimensions(); index++) {
            double number = Double.parseDouble(new String(numbers.get(index).toArray(), StandardCharsets.ISO_8859_1));
            int bits = Float.floatToIntBits((float) number);
            double element = switch (type.element()) {
                case FLOAT32, FLOAT64 -> number;
                case FLOAT16 -> Float.float16ToFloat(Float.floatToFloat16((float) number));
                case BFLOAT16 -> Float.intBitsToFloat((bits + 0x7FFF + (bits >>> Short.SIZE & 1)) & 0xFFFF_0000);
                case INT8 -> (byte) number;
                case UINT8 -> (int) number & 0xFF;
            };
            put(type, vector, index, element);
        }
        return withLength(type, vector);
    }

    private static float[] withLength(Vector type, float[] vector) {
        if (vector.length > 0 && !isDouble(type)) {
            double squares = 0;
            for (float element : vector) {
                squares += (double) element * element;
            }
            double length = Math.sqrt(squares);
            float inverse = type.metric() == Vector.Metric.L2 ? 1 : (float) (1 / length);
            vector[type.dimensions()] = length < MAX_PLAIN_LENGTH && length > 1 / MAX_PLAIN_LENGTH ? inverse : 0;
        }
        return vector;
    }

    private static void put(Vector type, float[] vector, int index, double element) {
        if (isDouble(type)) {
            long bits = Double.doubleToRawLongBits(element);
            vector[2 * index] =
                    Math.abs(element) < MAX_ELEMENT ? Float.intBitsToFloat((int) (bits >> Integer.SIZE)) : Float.NaN;
            vector[2 * index + 1] = Float.intBitsToFloat((int) bits >>> DROPPED_BITS);
        } else {
            vector[index] = (float) element;
        }
    }

    /** Whether distances to the vector are defined. */
    public static boolean isFinite(float[] vector) {
        return IntStream.range(0, vector.length).allMatch(index -> Float.isFinite(vector[index]));
    }

    static void expand(Vector type, float[] vector, double[] elements) {
        if (!isDouble(type)) {
            for (int index = 0; index < elements.length; index++) {
                elements[index] = vector[index];
            }
            return;
        }
        for (int index = 0; index < elements.length; index++) {
            elements[index] = Double.longBitsToDouble((long) Float.floatToRawIntBits(vector[2 * index]) << Integer.SIZE
                    | (long) Float.floatToRawIntBits(vector[2 * index + 1]) << DROPPED_BITS);
        }
    }
}
