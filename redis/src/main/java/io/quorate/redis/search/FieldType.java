package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.redis.collection.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The type of a field in a schema, with its parameters. */
public sealed interface FieldType {

    record Text(double weight) implements FieldType {}

    /** @param separator one byte, or none if a value is one tag */
    record Tag(Bytes separator) implements FieldType {}

    record Numeric() implements FieldType {}

    record Geo() implements FieldType {}

    /**
     * The last three components apply only to {@code HNSW}.
     *
     * @param connections {@code M}, the neighbors of a node in the graph
     */
    record Vector(
            Algorithm algorithm,
            Element element,
            int dimensions,
            Metric metric,
            int connections,
            int efConstruction,
            int efRuntime)
            implements FieldType {

        public static final int MAX_DIMENSIONS = 32_768;
        public static final int MAX_EF_RUNTIME = 1_000_000;

        private static final int MAX_CONNECTIONS = 512;
        private static final int MAX_EF_CONSTRUCTION = 4_096;
        private static final int DEFAULT_CONNECTIONS = 16;
        private static final int DEFAULT_EF_CONSTRUCTION = 200;

        /** Redis has 10, which misses many neighbors. */
        private static final int DEFAULT_EF_RUNTIME = 100;

        public enum Algorithm {
            FLAT,
            HNSW
        }

        public enum Metric {
            L2,
            IP,
            COSINE
        }

        public enum Element {
            FLOAT32(4),
            FLOAT64(8),
            FLOAT16(2),
            BFLOAT16(2),
            INT8(1),
            UINT8(1);

            public final int bytes;

            Element(int bytes) {
                this.bytes = bytes;
            }
        }

        static Vector read(OptionReader outer) throws CommandException {
            outer.refuse("SVS-VAMANA");
            Algorithm algorithm = outer.constant("vector similarity algorithm", Algorithm.values());
            OptionReader options = new OptionReader(outer.counted("vector similarity number of parameters"));
            String index = "vector similarity " + algorithm + " index ";
            boolean isGraph = algorithm == Algorithm.HNSW;
            Element element = null;
            Metric metric = null;
            long dimensions = 0;
            long connections = DEFAULT_CONNECTIONS;
            long efConstruction = DEFAULT_EF_CONSTRUCTION;
            long efRuntime = DEFAULT_EF_RUNTIME;
            while (options.hasNext()) {
                if (options.accept("TYPE")) {
                    element = options.constant(index + "type", Element.values());
                } else if (options.accept("DIM")) {
                    dimensions = options.integer(index + "dim", 1, MAX_DIMENSIONS);
                } else if (options.accept("DISTANCE_METRIC")) {
                    metric = options.constant(index + "metric", Metric.values());
                } else if (isGraph && options.accept("M")) {
                    connections = options.integer(index + "m", 1, MAX_CONNECTIONS);
                } else if (isGraph && options.accept("EF_CONSTRUCTION")) {
                    efConstruction = options.integer(index + "efConstruction", 1, MAX_EF_CONSTRUCTION);
                } else if (isGraph && options.accept("EF_RUNTIME")) {
                    efRuntime = options.integer(index + "efRuntime", 1, MAX_EF_RUNTIME);
                } else if (options.accept("INITIAL_CAP")
                        || options.accept("BLOCK_SIZE")
                        || (isGraph && options.accept("EPSILON"))) {
                    // Nothing is allocated in advance, and a range query is exact.
                    options.number(index + "parameter");
                } else {
                    throw new CommandException(
                            "Bad arguments for algorithm " + algorithm + ": " + Errors.abbreviate(options.next(index)));
                }
            }
            if (element == null || dimensions == 0 || metric == null) {
                throw new CommandException("Missing mandatory parameter: cannot create " + algorithm
                        + " index without specifying "
                        + (element == null ? "TYPE" : dimensions == 0 ? "DIM" : "DISTANCE_METRIC") + " argument");
            }
            return new Vector(
                    algorithm, element, (int) dimensions, metric, (int) connections, (int) efConstruction, (int)
                            efRuntime);
        }

        /** The inverse of {@link #read}. */
        private List<Bytes> arguments() {
            List<Bytes> all = new ArrayList<>(words("TYPE", element, "DIM", dimensions, "DISTANCE_METRIC", metric));
            if (algorithm == Algorithm.HNSW) {
                all.addAll(words("M", connections, "EF_CONSTRUCTION", efConstruction, "EF_RUNTIME", efRuntime));
            }
            all.addAll(0, words(algorithm, all.size()));
            return all;
        }
    }

    default String keyword() {
        return switch (this) {
            case Text _ -> "TEXT";
            case Tag _ -> "TAG";
            case Numeric _ -> "NUMERIC";
            case Geo _ -> "GEO";
            case Vector _ -> "VECTOR";
        };
    }

    /** Returns the arguments that follow the keyword in {@code FT.CREATE}. */
    default List<Bytes> options() {
        return switch (this) {
            case Text(double weight) -> words("WEIGHT", Scores.format(weight));
            case Tag(Bytes separator) -> separator.isEmpty() ? List.of() : List.of(Bytes.utf8("SEPARATOR"), separator);
            case Numeric _, Geo _ -> List.of();
            case Vector vector -> vector.arguments();
        };
    }

    private static List<Bytes> words(Object... words) {
        return Stream.of(words).map(word -> Bytes.utf8(word.toString())).toList();
    }
}
