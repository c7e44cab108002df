package io.quorate.core.wire;

import io.quorate.api.Consistency;
import io.quorate.api.ReadOutcome;
import java.util.List;

/**
 * Encodes the outcome of a read. This is on the hot path, so it is written by hand.
 * <pre>
 * outcome = FOUND record served | MISSING served | NOT_SERVED problemType:text detail:text
 * served  = worker:text role:text consistency:u8 applied:revision
 * </pre>
 */
final class ReadOutcomeCodecV1 {
    private static final int FOUND = 1;
    private static final int MISSING = 2;
    private static final int NOT_SERVED = 3;

    /** In the order of their codes, from 1. */
    private static final List<Consistency> CONSISTENCIES =
            List.of(Consistency.LINEARIZABLE, Consistency.LOCAL, Consistency.BOUNDED);

    private ReadOutcomeCodecV1() {}

    static void write(ByteWriter writer, ReadOutcome outcome) {
        switch (outcome) {
            case ReadOutcome.Found found -> {
                writer.u8(FOUND);
                RecordCodecV1.write(writer, found.record());
                writeServed(writer, found.served());
            }
            case ReadOutcome.Missing missing -> {
                writer.u8(MISSING);
                writeServed(writer, missing.served());
            }
            case ReadOutcome.NotServed notServed -> {
                writer.u8(NOT_SERVED);
                OutcomeCodecV1.writeProblem(writer, notServed.problem());
                writer.text(notServed.detail(), WireLimits.MAX_TEXT_BYTES);
            }
        }
    }

    static ReadOutcome read(ByteReader reader) {
        int kind = reader.u8();
        return switch (kind) {
            case FOUND -> new ReadOutcome.Found(RecordCodecV1.read(reader), readServed(reader));
            case MISSING -> new ReadOutcome.Missing(readServed(reader));
            case NOT_SERVED ->
                new ReadOutcome.NotServed(OutcomeCodecV1.readProblem(reader), reader.text(WireLimits.MAX_TEXT_BYTES));
            default -> throw reader.unknown("read outcome kind", kind);
        };
    }

    static void writeServed(ByteWriter writer, ReadOutcome.Served served) {
        writer.text(served.worker(), WireLimits.MAX_NAME_BYTES);
        writer.text(served.role(), WireLimits.MAX_NAME_BYTES);
        writer.u8(CONSISTENCIES.indexOf(served.consistency()) + 1);
        OutcomeCodecV1.writeRevision(writer, served.applied());
    }

    static ReadOutcome.Served readServed(ByteReader reader) {
        String worker = reader.text(WireLimits.MAX_NAME_BYTES);
        String role = reader.text(WireLimits.MAX_NAME_BYTES);
        Consistency consistency = reader.constant("consistency", 1, CONSISTENCIES);
        return new ReadOutcome.Served(worker, role, consistency, OutcomeCodecV1.readRevision(reader));
    }
}
