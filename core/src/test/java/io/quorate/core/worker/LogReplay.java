package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.log.Change;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.replica.evaluation.Evaluation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Replays a log entry by entry, and checks the outcomes of writes against the result. */
final class LogReplay {
    private record Changed(ScenarioKey place, long index) {}

    private final Map<ScenarioKey, Record> state = new TreeMap<>();
    /** What a key had before an entry changed it. */
    private final Map<Changed, Optional<Record>> before = new HashMap<>();

    private final Map<Long, Entry> entries = new HashMap<>();

    LogReplay(Collection<Entry> log) {
        log.forEach(this::replay);
    }

    private void replay(Entry entry) {
        entries.put(entry.index(), entry);
        for (Change change : entry.changes()) {
            switch (change) {
                case Change.Put put -> set(entry, new ScenarioKey(Space.KEYS, put.key()), Optional.of(put.record()));
                case Change.Delete delete -> set(entry, new ScenarioKey(Space.KEYS, delete.key()), Optional.empty());
                case Change.Expire expire -> {
                    ScenarioKey place = new ScenarioKey(expire.space(), expire.key());
                    assertThat(Optional.ofNullable(state.get(place)))
                            .as("removed as expired")
                            .hasValueSatisfying(record -> assertThat(record.expiredAt(entry.logTimeMillis()))
                                    .isTrue());
                    set(entry, place, Optional.empty());
                }
                case Change.RecordOutcome remember -> {
                    ScenarioKey place = new ScenarioKey(Space.SYSTEM, remember.id());
                    assertThat(state).as("remembered before").doesNotContainKey(place);
                    set(entry, place, Optional.of(remember.record()));
                }
                case Change.PutSystem renew -> {
                    ScenarioKey place = new ScenarioKey(Space.SYSTEM, renew.id());
                    assertThat(Optional.ofNullable(state.get(place)))
                            .as("a session that has not ended")
                            .hasValueSatisfying(record -> assertThat(record.expiredAt(entry.logTimeMillis()))
                                    .isFalse());
                    set(entry, place, Optional.of(renew.record()));
                }
                case Change.Clear _ -> {
                    assertThat(entry.changes()).as("by itself").hasSize(1);
                    List.copyOf(state.keySet()).stream()
                            .filter(place -> place.space() == Space.KEYS)
                            .forEach(place -> set(entry, place, Optional.empty()));
                }
                case Change.PutPage _, Change.DeletePage _ -> throw new AssertionError("no collections are replayed");
                case Change.Barrier _, Change.Checksum _, Change.Time _, Change.Publish _ -> {}
            }
        }
    }

    private void set(Entry entry, ScenarioKey place, Optional<Record> record) {
        Optional<Record> there = Optional.ofNullable(state.get(place));
        assertThat(before.put(new Changed(place, entry.index()), there))
                .as("changed before in one entry")
                .isNull();
        record.ifPresentOrElse(now -> state.put(place, now), () -> state.remove(place));
    }

    /** How many idempotency keys and sessions there are after the whole log. */
    long idempotencyRecords() {
        return state.keySet().stream()
                .filter(place -> place.space() == Space.SYSTEM)
                .count();
    }

    /** Checks the outcome against the state at the write's position in the log. */
    void check(WriteRequest request, Outcome outcome) {
        Command command = request.command();
        switch (outcome) {
            case Outcome.Applied applied -> applied(command, applied);
            case Outcome.ConditionFailed failed -> failed(command, failed.current());
            case Outcome.NotApplied _, Outcome.Unknown _ -> {}
        }
    }

    private void applied(Command command, Outcome.Applied applied) {
        long index = applied.revision().index();
        Entry entry = Objects.requireNonNull(entries.get(index));
        Changed changed = new Changed(new ScenarioKey(Space.KEYS, command.key()), index);
        Optional<Record> current = Objects.requireNonNull(before.get(changed), "the entry does not change the key")
                .filter(record -> !record.expiredAt(entry.logTimeMillis()));
        var result =
                new Evaluation(applied.revision(), entry.logTimeMillis(), entry.clockOffset()).of(command, current);
        assertThat(applied.existed()).isEqualTo(current.isPresent());
        if (result instanceof Evaluation.Result.Store store) {
            assertThat(entry.changes()).contains(new Change.Put(command.key(), store.record()));
            assertThat(applied.result()).isEqualTo(store.result());
        } else {
            assertThat(result).isInstanceOf(Evaluation.Result.Remove.class);
            assertThat(entry.changes()).contains(new Change.Delete(command.key()));
        }
    }

    private void failed(Command command, Revision current) {
        Optional<Record> there = Optional.ofNullable(entries.get(current.index()))
                .flatMap(entry -> entry.changes().stream()
                        .filter(Change.Put.class::isInstance)
                        .map(Change.Put.class::cast)
                        .filter(put -> put.key().equals(command.key()))
                        .map(Change.Put::record)
                        .findFirst());
        assertThat(there.map(Record::revision).orElse(Revision.NONE)).isEqualTo(current);
        assertThat(new Evaluation(new Revision(9, 9), 0, ClockOffset.NONE).of(command, there))
                .isInstanceOf(Evaluation.Result.Reject.class);
    }
}
