package io.quorate.core.replica.lead.pipeline;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.table.Lookup;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The Redis databases whose keys a partition refuses to write, as of the end of the log (ADR 87). The record {@link
 * SystemKeys#READ_ONLY} has one bit for each, the least significant first.
 */
public final class ReadOnlyDatabases implements LeaderComponent {
    private static final String DETAIL =
            "the database is read-only since the cutover of a reverse migration: see 'quorate database allow-writes'";
    public static final Reply ERROR = Errors.failure("READONLY " + DETAIL);
    public static final Outcome.NotApplied REJECTION = new Outcome.NotApplied(Problem.FORBIDDEN, DETAIL);

    private final LeaderContext leader;
    private final Set<Database> databases = new TreeSet<>();

    ReadOnlyDatabases(LeaderContext leader) {
        this.leader = leader;
    }

    /** Whether earlier leaders may have left a record. Most partitions have none, and need not wait for a load. */
    public boolean mayBeStored() {
        return leader.openEntry().lookup(Space.SYSTEM, SystemKeys.READ_ONLY) instanceof Lookup.Found
                || leader.worker().redis().mayStore(leader.replica().partition, Space.SYSTEM, SystemKeys.READ_ONLY);
    }

    public void inherit(Optional<Record> stored) {
        stored.ifPresent(record -> BitSet.valueOf(record.value().bytes().toArray()).stream()
                .forEach(code -> databases.add(new Database(code))));
        report();
    }

    public boolean isEmpty() {
        return databases.isEmpty();
    }

    public boolean has(Database database) {
        return databases.contains(database);
    }

    /** Whether a write of these stored keys is refused. */
    public boolean refuses(Stream<Bytes> keys) {
        return keys.anyMatch(key -> has(Database.of(key)));
    }

    public boolean refuses(AtomicCommand command, Set<Database> changed) {
        return changed.stream().anyMatch(this::has) && !InternalCommands.isMaintenance(command);
    }

    /** Logs the change. An earlier write that holds its locks may still take effect after it. */
    public void set(List<Database> changed, boolean isReadOnly) {
        if (changed.stream().anyMatch(database -> has(database) != isReadOnly)) {
            changed.forEach(isReadOnly ? databases::add : databases::remove);
            BitSet bits = new BitSet();
            databases.forEach(database -> bits.set(database.code()));
            leader.openEntry().makeRoomFor(List.of(), Optional.of(SystemKeys.READ_ONLY));
            leader.openEntry().putSystem(SystemKeys.READ_ONLY, Bytes.wrap(bits.toByteArray()), Record.NEVER);
            report();
        }
    }

    private void report() {
        leader.worker().redis().readOnly(leader.replica().partition, List.copyOf(databases));
    }

    @Override
    public void stepDown() {
        leader.worker().redis().readOnly(leader.replica().partition, List.of());
    }
}
