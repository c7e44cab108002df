package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.optional;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.NAME;
import static io.quorate.core.wire.Codecs.PARTITION;
import static io.quorate.core.wire.Codecs.REVISION;
import static io.quorate.core.wire.Codecs.ZIGZAG;

import io.quorate.api.Explanation;
import io.quorate.api.Explanation.ReplicaTimes;
import io.quorate.api.Limits;
import java.util.OptionalLong;

/** The layout of the timings of a write that the client asked to have explained. */
final class ExplanationCodecV1 {
    private static final Codec<OptionalLong> TIME = optional(ZIGZAG)
            .as(
                    time -> time.stream().boxed().findAny(),
                    time -> time.map(OptionalLong::of).orElse(OptionalLong.empty()));

    private static final Codec<ReplicaTimes> REPLICA = record(f -> new ReplicaTimes(
            f.field(NAME, ReplicaTimes::worker),
            f.field(TIME, ReplicaTimes::receivedMicros),
            f.field(TIME, ReplicaTimes::onDiskMicros),
            f.field(TIME, ReplicaTimes::acknowledgedMicros),
            f.field(TIME, ReplicaTimes::appliedMicros)));

    static final Codec<Explanation> EXPLANATION = record(f -> new Explanation(
            f.field(NAME, Explanation::takenBy),
            f.field(NAME, Explanation::leader),
            f.field(PARTITION, Explanation::partition),
            f.field(REVISION, Explanation::revision),
            f.field(INT, Explanation::quorum),
            f.field(ZIGZAG, Explanation::arrivedMicros),
            f.field(ZIGZAG, Explanation::appendedMicros),
            f.field(ZIGZAG, Explanation::committedMicros),
            f.field(ZIGZAG, Explanation::answeredMicros),
            f.field(ZIGZAG, Explanation::explainedMicros),
            f.field(list(Limits.MAX_REPLICAS, REPLICA), Explanation::replicas)));

    private ExplanationCodecV1() {}
}
