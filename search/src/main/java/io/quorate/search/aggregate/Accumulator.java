package io.quorate.search.aggregate;

import io.quorate.core.redis.Reply;
import io.quorate.redis.expression.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The state of one reducer for one group. Missing properties are skipped, as are values that a numeric reducer cannot use. */
sealed interface Accumulator {
    /** Adds a row, and returns by how many bytes the state has grown, which may be negative. */
    long add(Row row);

    Value result();

    /** Returns the elements of an array, or else the value itself. */
    static List<Value> elements(Value value) {
        return value instanceof Value.Array(List<Value> items) ? items : List.of(value);
    }

    final class Count implements Accumulator {
        private long count;

        @Override
        public long add(Row row) {
            count++;
            return 0;
        }

        @Override
        public Value result() {
            return new Value.Numeric((double) count);
        }
    }

    /** The distinct values, or their number. A list takes the elements of an array one by one. */
    final class Distinct implements Accumulator {
        private final int slot;
        private final boolean isList;
        private final Set<Value> values = new LinkedHashSet<>(2);

        Distinct(int slot, boolean isList) {
            this.slot = slot;
            this.isList = isList;
        }

        @Override
        public long add(Row row) {
            long bytes = 0;
            for (Value value : isList ? elements(row.at(slot)) : List.of(row.at(slot))) {
                if (!(value instanceof Value.Null) && values.add(value)) {
                    bytes += value.memoryBytes() + 2 * Reply.ELEMENT_BYTES;
                }
            }
            return bytes;
        }

        @Override
        public Value result() {
            return isList ? new Value.Array(List.copyOf(values)) : new Value.Numeric(values.size());
        }
    }

    /** The statistics that need constant memory. The variance is computed as in Welford, Technometrics 4(3), 1962. */
    final class Statistics implements Accumulator {
        private final int slot;
        private final ToDoubleFunction<Statistics> statistic;
        private long count;
        private double sum;
        private double min = Double.POSITIVE_INFINITY;
        private double max = Double.NEGATIVE_INFINITY;
        private double mean;
        private double squaredDeviations;

        Statistics(int slot, ToDoubleFunction<Statistics> statistic) {
            this.slot = slot;
            this.statistic = statistic;
        }

        @Override
        public long add(Row row) {
            for (Value value : elements(row.at(slot))) {
                value.toNumber().ifPresent(this::include);
            }
            return 0;
        }

        private void include(double number) {
            count++;
            sum += number;
            min = Math.min(min, number);
            max = Math.max(max, number);
            double deviation = number - mean;
            mean += deviation / count;
            squaredDeviations += deviation * (number - mean);
        }

        double sum() {
            return sum;
        }

        double min() {
            return min;
        }

        double max() {
            return max;
        }

        double average() {
            return sum / count;
        }

        /** The standard deviation of a sample. */
        double deviation() {
            return count > 1 ? Math.sqrt(squaredDeviations / (count - 1)) : 0;
        }

        @Override
        public Value result() {
            return new Value.Numeric(statistic.applyAsDouble(this));
        }
    }

    /** An exact quantile, by nearest rank. */
    final class Quantile implements Accumulator {
        private final int slot;
        private final double fraction;
        private double[] numbers = new double[2];
        private int count;

        Quantile(int slot, double fraction) {
            this.slot = slot;
            this.fraction = fraction;
        }

        @Override
        public long add(Row row) {
            int capacity = numbers.length;
            for (Value value : elements(row.at(slot))) {
                OptionalDouble number = value.toNumber();
                if (number.isPresent()) {
                    numbers = count < numbers.length ? numbers : Arrays.copyOf(numbers, count + count / 2);
                    numbers[count++] = number.getAsDouble();
                }
            }
            return (long) Double.BYTES * (numbers.length - capacity);
        }

        @Override
        public Value result() {
            Arrays.sort(numbers, 0, count);
            return new Value.Numeric(
                    count == 0 ? Double.NaN : numbers[Math.max(0, (int) Math.ceil(fraction * count) - 1)]);
        }
    }

    /** The value in the first row, in the order of another property. Rows in which that is null come last. */
    final class First implements Accumulator {
        /** In place of the slot of that property, selects the order in which the rows arrive. */
        static final int UNORDERED = -1;

        private final int slot;
        private final int orderSlot;
        private final boolean isDescending;
        private Value value = Value.NULL;
        private @Nullable Value rank;
        private long keptBytes;

        First(int slot, int orderSlot, boolean isDescending) {
            this.slot = slot;
            this.orderSlot = orderSlot;
            this.isDescending = isDescending;
        }

        @Override
        public long add(Row row) {
            Value candidate = orderSlot == UNORDERED ? Value.NULL : row.at(orderSlot);
            if (rank != null && !precedes(candidate, rank)) {
                return 0;
            }
            long before = keptBytes;
            value = row.at(slot);
            rank = candidate;
            keptBytes = value.memoryBytes() + candidate.memoryBytes();
            return keptBytes - before;
        }

        private boolean precedes(Value candidate, Value best) {
            if (candidate instanceof Value.Null || best instanceof Value.Null) {
                return !(candidate instanceof Value.Null);
            }
            return (isDescending ? Value.compare(best, candidate) : Value.compare(candidate, best)) < 0;
        }

        @Override
        public Value result() {
            return value;
        }
    }

    /** A uniform sample, by algorithm R in Vitter, "Random sampling with a reservoir", 1985. */
    final class Sample implements Accumulator {
        private final int slot;
        private final int size;
        private final List<Value> values = new ArrayList<>();
        private long seen;

        Sample(int slot, int size) {
            this.slot = slot;
            this.size = size;
        }

        @Override
        public long add(Row row) {
            Value value = row.find(slot);
            if (value == null) {
                return 0;
            }
            seen++;
            if (values.size() < size) {
                values.add(value);
                return value.memoryBytes();
            }
            long index = ThreadLocalRandom.current().nextLong(seen);
            return index < size
                    ? value.memoryBytes() - values.set((int) index, value).memoryBytes()
                    : 0;
        }

        @Override
        public Value result() {
            return new Value.Array(values);
        }
    }
}
