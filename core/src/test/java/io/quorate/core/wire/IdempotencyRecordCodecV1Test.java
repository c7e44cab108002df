package io.quorate.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.log.IdempotencyRecord;
import io.quorate.core.log.IdempotencyRecord.Status;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdempotencyRecordCodecV1Test {
    private static final IdempotencyRecord OUTCOME =
            new IdempotencyRecord(5, Status.APPLIED, Samples.REVISION, 0, true, Optional.of(Bytes.utf8("42")));
    private static final int FLAGS_AT = 9;

    @Test
    void unknownFlagsAreMalformed() {
        byte[] encoded = IdempotencyRecordCodecV1.encode(OUTCOME).toArray();
        encoded[FLAGS_AT] |= 1 << 5;
        assertThatThrownBy(() -> IdempotencyRecordCodecV1.decode(Bytes.wrap(encoded)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("flags");
    }

    @Test
    void anOutcomeWithoutAResultTakesFewBytes() {
        IdempotencyRecord without =
                new IdempotencyRecord(-1, Status.APPLIED, Samples.REVISION, 0, true, Optional.empty());
        assertThat(IdempotencyRecordCodecV1.encode(without).length()).isLessThanOrEqualTo(13);
    }
}
