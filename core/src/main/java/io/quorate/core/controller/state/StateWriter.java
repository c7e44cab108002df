package io.quorate.core.controller.state;

import io.quorate.api.Limits;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.wire.BackupCodecV1;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.WireLimits;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Writes the pieces that commands and states have in common. */
final class StateWriter {
    static final int MAX_WORKERS = 65_536;
    static final int MAX_MEMBERS_OF_PARTITION = 1_024;
    static final int MAX_KEPT = 1 << 20;
    static final int MAX_MARKS = 2 * ClusterState.MAX_SALVAGES_PER_KIND;

    private final MemberTable members;
    final ByteWriter out;

    StateWriter(MemberTable members, ByteWriter out) {
        this.members = members;
        this.out = out;
    }

    void member(Member member) {
        out.varint(members.placeOf(member));
    }

    void configuration(Configuration configuration) {
        out.list(configuration.members(), MAX_MEMBERS_OF_PARTITION, (to, member) -> member(member));
        out.varint(configuration.writeQuorum());
    }

    void elected(ElectedLeader elected) {
        member(elected.leader());
        out.nonNegative(elected.incarnation());
    }

    void move(Move move) {
        out.u8(
                switch (move.kind()) {
                    case REPAIR -> 1;
                    case BALANCE -> 2;
                });
        configuration(move.target());
    }

    void settings(ClusterSettings settings) {
        out.varint(settings.partitions());
        out.varint(settings.replicas());
        optional(settings.writeQuorum(), quorum -> out.varint(quorum));
    }

    void worker(RegisteredWorker worker) {
        out.text(worker.id(), WireLimits.MAX_NAME_BYTES);
        out.uuid(worker.disk());
        out.nonNegative(worker.incarnation());
        out.text(worker.address().http(), WireLimits.MAX_NAME_BYTES);
        out.text(worker.address().peer(), WireLimits.MAX_NAME_BYTES);
        out.text(worker.zone(), WireLimits.MAX_NAME_BYTES);
    }

    void learners(List<Member> learners) {
        out.list(learners, MAX_MEMBERS_OF_PARTITION, (to, learner) -> member(learner));
    }

    void partition(PartitionState state) {
        out.varint(state.partition());
        out.nonNegative(state.term());
        configuration(state.configuration());
        optional(state.elected(), this::elected);
        out.nonNegative(state.establishedTerm());
        out.list(state.retained(), MAX_KEPT, (to, kept) -> {
            out.nonNegative(kept.term());
            configuration(kept.configuration());
            elected(kept.elected());
        });
        learners(state.learners());
        optional(state.move(), this::move);
    }

    void workers(Collection<String> ids) {
        out.list(ids, MAX_WORKERS, (to, id) -> to.text(id, WireLimits.MAX_NAME_BYTES));
    }

    void mark(SalvageRecord mark) {
        out.flag(mark.kind() == SalvageRecord.Kind.CONTROLLERS);
        out.nonNegative(mark.atMillis());
        workers(mark.lostWorkers());
        out.list(mark.partitions(), Limits.MAX_PARTITIONS, (to, partition) -> to.varint(partition));
    }

    void state(ClusterState.Contents state) {
        out.nonNegative(state.mapVersion());
        optional(state.cluster(), out::uuid);
        optional(state.settings(), this::settings);
        registered(state.workers());
        out.list(state.incarnations().entrySet(), MemberTable.MAX_MEMBERS, (to, entry) -> incarnation(entry));
        out.list(state.partitions(), Limits.MAX_PARTITIONS, (to, partition) -> partition(partition));
        if (state.level() > FeatureLevel.FIRST) {
            out.varint(state.level());
        }
        if (state.level() >= AccessRulesCodec.LEVEL) {
            AccessRulesCodec.write(out, state.access());
            workers(state.drained());
        }
        if (state.level() >= Salvaged.LEVEL) {
            out.list(state.salvages(), MAX_MARKS, (to, mark) -> mark(mark));
            BackupCodecV1.writeState(out, state.backup());
        }
        if (state.level() >= FeatureLevel.V0_3) {
            watermarks(state.watermarks());
        }
    }

    void registered(List<RegisteredWorker> workers) {
        out.list(workers, MAX_WORKERS, (to, worker) -> worker(worker));
    }

    void watermarks(SortedMap<Member, Watermark> watermarks) {
        out.list(watermarks.entrySet(), MemberTable.MAX_MEMBERS, (to, entry) -> {
            member(entry.getKey());
            to.nonNegative(entry.getValue().confirmed());
            to.nonNegative(entry.getValue().sequence());
        });
    }

    private void incarnation(Map.Entry<Member, Long> entry) {
        member(entry.getKey());
        out.nonNegative(entry.getValue());
    }

    <T> void optional(Optional<T> value, Consumer<T> writer) {
        out.flag(value.isPresent());
        value.ifPresent(writer);
    }
}
