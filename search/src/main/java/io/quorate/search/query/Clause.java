package io.quorate.search.query;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.FieldType;
import io.quorate.search.index.Column;
import io.quorate.search.index.VectorProbe;
import io.quorate.search.index.Vectors;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** A part of a parsed query, with its parameters substituted. */
sealed interface Clause {

    /** Stop words, which the enclosing clause drops. */
    Clause OMITTED = new Omitted();

    Clause NONE = new Or(List.of());

    record Omitted() implements Clause {}

    record All() implements Clause {}

    record And(List<Clause> operands) implements Clause {}

    record Or(List<Clause> operands) implements Clause {}

    record Not(Clause operand) implements Clause {}

    /** Matches everything, and adds the score of its operand. */
    record Preferred(Clause operand) implements Clause {}

    /** Limits the text in its operand to the {@code TEXT} fields with these numbers. */
    record InFields(BitSet fields, Clause operand) implements Clause {}

    /**
     * @param slop the number of other words that may stand between those of an intersection, or -1 for any
     * @param isInOrder whether the words of an intersection must occur in the order given
     */
    record Attributed(Clause operand, double weight, Optional<Integer> slop, Optional<Boolean> isInOrder)
            implements Clause {}

    record Text(TermPattern pattern, boolean isStemmed) implements Clause {}

    record Tags(Column column, List<TermPattern> patterns) implements Clause {}

    record Missing(Column column) implements Clause {}

    record Keys(List<Bytes> keys) implements Clause {}

    /** Both ends are inclusive. */
    record Range(Column column, double min, double max) implements Clause {}

    record Circle(Column column, double longitude, double latitude, double meters) implements Clause {

        static Circle of(Column column, double longitude, double latitude, double radius, Bytes unit)
                throws CommandException {
            double metersPerUnit = switch (Arguments.keyword(unit)) {
                case "M" -> 1;
                case "KM" -> 1_000;
                case "FT" -> 0.3048;
                case "MI" -> 1_609.34;
                default -> throw new CommandException("Invalid GeoFilter unit");
            };
            if (Math.abs(longitude) > 180 || Math.abs(latitude) > 90) {
                throw new CommandException("Invalid GeoFilter lat/lon");
            }
            if (radius <= 0) {
                throw new CommandException("Invalid GeoFilter radius");
            }
            return new Circle(column, longitude, latitude, radius * metersPerUnit);
        }
    }

    /** @param name the name under which its distances are returned */
    record VectorRange(Target target, double radius, Optional<Bytes> name) implements Clause {}

    /** A vector from which distances are measured. */
    final class Target {
        final Column column;
        final FieldType.Vector type;
        final VectorProbe probe;

        Target(Column column, FieldType.Vector type, Bytes blob) throws CommandException {
            this.column = column;
            this.type = type;
            float[] vector = Vectors.ofBlob(type, blob);
            if (vector.length == 0) {
                throw new CommandException("Error parsing vector similarity query: query vector blob size ("
                        + blob.length() + ") does not match index's expected size ("
                        + type.dimensions() * type.element().bytes + ").");
            }
            if (!Vectors.isFinite(vector)) {
                throw new CommandException(
                        "Error parsing vector similarity query: the vector is infinite or undefined");
            }
            probe = new VectorProbe(type);
            probe.aimAt(vector);
        }
    }
}
