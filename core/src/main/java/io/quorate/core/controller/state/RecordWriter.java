package io.quorate.core.controller.state;

import io.quorate.api.Limits;
import io.quorate.core.controller.state.MetadataRecord.AccessChanged;
import io.quorate.core.controller.state.MetadataRecord.ClusterCreated;
import io.quorate.core.controller.state.MetadataRecord.LeadersElected;
import io.quorate.core.controller.state.MetadataRecord.LeadersEstablished;
import io.quorate.core.controller.state.MetadataRecord.LearnersChanged;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.controller.state.MetadataRecord.SettingsChanged;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import io.quorate.core.controller.state.MetadataRecord.WorkerRegistered;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import io.quorate.core.wire.BackupCodecV1;
import io.quorate.core.wire.ByteWriter;

/** Writes the records of a command. */
final class RecordWriter {
    static final int CLUSTER_CREATED = 1;
    static final int SETTINGS_CHANGED = 2;
    static final int WORKER_REGISTERED = 3;
    static final int TERMS_STARTED = 4;
    static final int LEADERS_ELECTED = 5;
    static final int LEADERS_ESTABLISHED = 6;
    static final int LEARNERS_CHANGED = 7;
    static final int LEVEL_RAISED = 8;
    static final int WORKERS_FORGOTTEN = 9;
    static final int ACCESS_CHANGED = 10;
    static final int WORKERS_DRAINED = 11;
    static final int SALVAGED = 12;

    static final int BACKUP_CHANGED = 20;
    static final int WATERMARKS_RAISED = 21;
    static final int COPIES_ACCEPTED = 22;

    private final StateWriter chunks;
    private final ByteWriter out;

    RecordWriter(StateWriter chunks) {
        this.chunks = chunks;
        this.out = chunks.out;
    }

    void record(MetadataRecord record) {
        switch (record) {
            case ClusterCreated created -> {
                out.u8(CLUSTER_CREATED);
                out.uuid(created.cluster());
                chunks.settings(created.settings());
            }
            case SettingsChanged changed -> {
                out.u8(SETTINGS_CHANGED);
                out.varint(changed.replicas());
                out.varint(changed.writeQuorum());
            }
            case WorkerRegistered registered -> {
                out.u8(WORKER_REGISTERED);
                chunks.worker(registered.worker());
            }
            case TermsStarted started -> {
                out.u8(TERMS_STARTED);
                out.list(started.starts(), Limits.MAX_PARTITIONS, (to, start) -> start(start));
            }
            case LeadersElected elected -> {
                out.u8(LEADERS_ELECTED);
                out.list(elected.elections(), Limits.MAX_PARTITIONS, (to, election) -> election(election));
            }
            case LeadersEstablished established -> {
                out.u8(LEADERS_ESTABLISHED);
                out.list(established.establishments(), Limits.MAX_PARTITIONS, (to, each) -> establishment(each));
            }
            case LearnersChanged changed -> {
                out.u8(LEARNERS_CHANGED);
                out.list(changed.changes(), Limits.MAX_PARTITIONS, (to, learning) -> learning(learning));
            }
            case LevelRaised raised -> {
                out.u8(LEVEL_RAISED);
                out.varint(raised.level());
            }
            case WorkersForgotten forgotten -> {
                out.u8(WORKERS_FORGOTTEN);
                chunks.workers(forgotten.workers());
            }
            case MetadataRecord.BackupChanged changed -> {
                out.u8(BACKUP_CHANGED);
                BackupCodecV1.writeState(out, changed.next());
            }
            case AccessChanged changed -> {
                out.u8(ACCESS_CHANGED);
                AccessRulesCodec.write(out, changed.rules());
            }
            case Salvaged salvaged -> salvage(salvaged);
            case MetadataRecord.WatermarksRaised raised -> watermarks(raised);
            case MetadataRecord.StaleDisksAccepted accepted -> copies(accepted);
            case WorkersDrained drained -> {
                out.u8(WORKERS_DRAINED);
                chunks.workers(drained.workers());
                out.flag(drained.draining());
            }
        }
    }

    private void watermarks(MetadataRecord.WatermarksRaised raised) {
        out.u8(WATERMARKS_RAISED);
        chunks.watermarks(raised.watermarks());
    }

    private void copies(MetadataRecord.StaleDisksAccepted accepted) {
        out.u8(COPIES_ACCEPTED);
        out.nonNegative(accepted.basedOn());
        chunks.registered(accepted.workers());
    }

    private void salvage(Salvaged salvaged) {
        out.u8(SALVAGED);
        out.nonNegative(salvaged.basedOn());
        chunks.mark(salvaged.salvage());
        out.list(salvaged.survivors(), StateWriter.MAX_MEMBERS_OF_PARTITION, (to, member) -> chunks.member(member));
        out.list(salvaged.partitions(), Limits.MAX_PARTITIONS, (to, partition) -> chunks.partition(partition));
        out.nonNegative(salvaged.mapVersion());
        out.nonNegative(salvaged.accessVersion());
    }

    private void start(TermsStarted.Start start) {
        out.varint(start.partition());
        out.nonNegative(start.previousTerm());
        out.nonNegative(start.term());
        chunks.configuration(start.configuration());
    }

    private void election(LeadersElected.Election election) {
        out.varint(election.partition());
        out.nonNegative(election.term());
        chunks.elected(election.elected());
    }

    private void establishment(LeadersEstablished.Establishment establishment) {
        out.varint(establishment.partition());
        out.nonNegative(establishment.term());
    }

    private void learning(LearnersChanged.LearnerChange learning) {
        out.varint(learning.partition());
        out.nonNegative(learning.term());
        chunks.learners(learning.learners());
        chunks.optional(learning.move(), chunks::move);
    }
}
