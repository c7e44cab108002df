package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.port.SearchEngine.Snapshot;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.redis.search.IndexDefinition;
import io.quorate.search.index.Indexed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** The indexes of a view as a transaction or script sees them after its own writes, also to their definitions (ADR 125). */
final class WrittenIndexes {
    /** The heap memory of a key in a set and in a reply, without its bytes. */
    private static final int KEY_BYTES = 128;

    private final IndexView view;
    private final Snapshot snapshot;
    private final Budget budget;

    /** The stored keys in the order of the writes. Each overlay has read a part of them. */
    private final List<Bytes> written = new ArrayList<>();

    private final Set<Database> redefined = new TreeSet<>();
    private final Map<DerivedIndex, IndexOverlay> overlays = new HashMap<>();
    private final List<DerivedIndex> created = new ArrayList<>();

    WrittenIndexes(IndexView view, Snapshot snapshot, Budget budget) {
        this.view = view;
        this.snapshot = snapshot;
        this.budget = budget;
    }

    void add(List<Bytes> storedKeys) {
        written.addAll(storedKeys);
        storedKeys.stream().filter(InternalRecord.INDEXES::is).forEach(key -> redefined.add(Database.of(key)));
    }

    /** @param name that of the index or of an alias */
    Optional<DerivedIndex> find(Database database, Bytes name) throws CommandException {
        Map<Bytes, DerivedIndex> known = view.names().getOrDefault(database, Map.of());
        if (!redefined.contains(database) && known.containsKey(name)) {
            return Optional.of(known.get(name));
        }
        Optional<Arguments> create = snapshot.key(InternalRecord.INDEXES.in(database))
                .flatMap(record -> IndexCatalog.decode(record.value()))
                .flatMap(catalog -> catalog.resolve(name).map(catalog.definitions()::get));
        if (create.isEmpty()) {
            return Optional.empty();
        }
        IndexDefinition definition = IndexDefinition.parse(create.get());
        Optional<DerivedIndex> same = Stream.concat(known.values().stream(), created.stream())
                .filter(index -> index.database.equals(database)
                        && index.layout.definition().equals(definition))
                .findAny();
        if (same.isEmpty()) {
            // It is never updated, so it has no files.
            created.add(new DerivedIndex(database, definition, Path.of(""), view.settings(), new Semaphore(0)));
        }
        return same.or(() -> Optional.of(created.getLast()));
    }

    /** Reads the keys and not the index, so that it works on a full disk too. */
    Set<Bytes> members(DerivedIndex index) throws CommandException {
        Set<Bytes> members = new LinkedHashSet<>();
        index.forEachKey(snapshot, stored -> addIfMember(index, stored, members));
        for (Bytes stored : written) {
            if (index.covers(stored)) {
                addIfMember(index, stored, members);
            }
        }
        return members;
    }

    private void addIfMember(DerivedIndex index, Bytes stored, Set<Bytes> members) throws CommandException {
        Bytes key = index.database.name(stored);
        if (!budget.retain(KEY_BYTES + (long) key.length()) || !budget.charge(0)) {
            throw new CommandException(budget.failure().text());
        }
        try {
            Optional<StoredContent> content = index.load(snapshot, key);
            if (content.isPresent() && index.layout.extract(key, content.get().content()) instanceof Indexed.Fields) {
                members.add(key);
            }
        } catch (CommandException limit) {
            throw new CommandException("TRYAGAIN a key cannot be compared with the index: " + limit.getMessage());
        }
    }

    DerivedIndex.State stateOf(DerivedIndex index) throws IOException, CommandException {
        DerivedIndex.State state = view.states().get(index);
        if (state != null && (!state.isComplete() || written.isEmpty())) {
            return state;
        }
        IndexOverlay overlay = overlays.get(index);
        if (overlay == null) {
            overlay = new IndexOverlay(index, state == null ? null : state.reader(), snapshot, budget);
            overlays.put(index, overlay);
        }
        return (state == null ? DerivedIndex.State.empty(index) : state).with(overlay.read(written));
    }
}
