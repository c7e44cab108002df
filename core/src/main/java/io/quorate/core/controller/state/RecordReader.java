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
import io.quorate.core.wire.ByteReader;
import java.util.List;
import java.util.function.Supplier;

/** Reads what a {@link RecordWriter} wrote. */
final class RecordReader {
    private final StateReader chunks;
    private final ByteReader in;

    RecordReader(StateReader chunks) {
        this.chunks = chunks;
        this.in = chunks.in;
    }

    MetadataRecord record() {
        int code = in.u8();
        return switch (code) {
            case RecordWriter.CLUSTER_CREATED -> new ClusterCreated(in.uuid(), chunks.settings());
            case RecordWriter.SETTINGS_CHANGED -> new SettingsChanged(in.nonNegativeInt(), in.nonNegativeInt());
            case RecordWriter.WORKER_REGISTERED -> new WorkerRegistered(chunks.worker());
            case RecordWriter.TERMS_STARTED -> new TermsStarted(batch(this::start));
            case RecordWriter.LEADERS_ELECTED -> new LeadersElected(batch(this::election));
            case RecordWriter.LEADERS_ESTABLISHED -> new LeadersEstablished(batch(this::establishment));
            case RecordWriter.LEARNERS_CHANGED -> new LearnersChanged(batch(this::learning));
            case RecordWriter.LEVEL_RAISED -> new LevelRaised(in.nonNegativeInt());
            case RecordWriter.WORKERS_FORGOTTEN -> new WorkersForgotten(chunks.workers());
            case RecordWriter.BACKUP_CHANGED -> new MetadataRecord.BackupChanged(BackupCodecV1.readState(in));
            case RecordWriter.ACCESS_CHANGED -> new AccessChanged(AccessRulesCodec.read(in));
            case RecordWriter.SALVAGED ->
                new Salvaged(
                        in.nonNegative(),
                        chunks.mark(),
                        chunks.members(),
                        batch(chunks::partition),
                        in.nonNegative(),
                        in.nonNegative());
            case RecordWriter.WORKERS_DRAINED -> new WorkersDrained(chunks.workers(), in.flag());
            case RecordWriter.WATERMARKS_RAISED -> new MetadataRecord.WatermarksRaised(chunks.watermarks());
            case RecordWriter.COPIES_ACCEPTED ->
                new MetadataRecord.StaleDisksAccepted(in.nonNegative(), chunks.registered());
            default -> throw in.unknown("kind of record", code);
        };
    }

    private <T> List<T> batch(Supplier<T> element) {
        return in.list(Limits.MAX_PARTITIONS, 1, from -> element.get());
    }

    private TermsStarted.Start start() {
        return new TermsStarted.Start(in.nonNegativeInt(), in.nonNegative(), in.nonNegative(), chunks.configuration());
    }

    private LeadersElected.Election election() {
        return new LeadersElected.Election(in.nonNegativeInt(), in.nonNegative(), chunks.elected());
    }

    private LeadersEstablished.Establishment establishment() {
        return new LeadersEstablished.Establishment(in.nonNegativeInt(), in.nonNegative());
    }

    private LearnersChanged.LearnerChange learning() {
        return new LearnersChanged.LearnerChange(
                in.nonNegativeInt(), in.nonNegative(), chunks.members(), chunks.optional(chunks::move));
    }
}
