package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.PageKeys;
import io.quorate.core.transaction.KeyUse;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys of other partitions as the coordinator of a transaction sees them, and the changes that it makes to them. A key is
 * evaluated at the revision and log time of its partition's intent.
 *
 * <p>The IDs of collections are unique only within a partition, so those of other partitions get aliases here.
 */
public final class RemoteKeys {
    /** For a request within one partition. */
    public static final RemoteKeys NONE = new RemoteKeys(-1);

    /** One partition's share. */
    private static final class Part {
        final int partition;
        final TransactionReply.Records reply;
        final Evaluation evaluation;
        final List<Change> changes = new ArrayList<>(2);

        Part(int partition, TransactionReply.Records reply) {
            this.partition = partition;
            this.reply = reply;
            this.evaluation = new Evaluation(reply.revision(), reply.logTimeMillis(), reply.offset());
        }
    }

    private record Key(Part part, Optional<Record> record) {}

    /** A collection, with its ID in its partition and here. */
    private record Owner(Part part, Bytes id, Bytes alias) {
        Bytes translate(Bytes page) {
            return PageKeys.moved(page, alias, id);
        }
    }

    /** Pages to read from a partition, by their keys there and here. */
    public record MissedPages(int partition, Revision intent, List<Bytes> keys, List<Bytes> aliases) {}

    private final int coordinator;
    private final List<Part> parts = new ArrayList<>(2);
    private final Map<Bytes, Key> keys = new LinkedHashMap<>();
    private final Map<Bytes, Owner> owners = new LinkedHashMap<>();
    private final Map<Bytes, Optional<Record>> pages = new LinkedHashMap<>();
    private final SequencedSet<Bytes> missedPages = new LinkedHashSet<>();
    private long bytes;

    public RemoteKeys(int coordinator) {
        this.coordinator = coordinator;
    }

    public void add(int partition, List<KeyUse> uses, TransactionReply.Records reply) {
        Part part = new Part(partition, reply);
        parts.add(part);
        for (int index = 0; index < uses.size(); index++) {
            Optional<Record> record = reply.records().get(index);
            bytes += record.map(Record::bytes).orElse(0L);
            keys.put(uses.get(index).key(), new Key(part, record.map(found -> withAlias(part, found))));
        }
    }

    private Record withAlias(Part part, Record record) {
        Bytes id = StoredCollection.idOf(record.value());
        if (id.isEmpty()) {
            return record;
        }
        Bytes alias = PageKeys.qualified(id, Limits.MAX_PARTITIONS + part.partition);
        owners.put(alias, new Owner(part, id, alias));
        return withId(record, alias);
    }

    private static Record withId(Record record, Bytes id) {
        return record.withValue(StoredCollection.withId(record.value(), id));
    }

    /** The size of the values that have been read. */
    public long bytes() {
        return bytes;
    }

    public boolean has(Bytes key) {
        return !keys.isEmpty() && keys.containsKey(key);
    }

    private Key key(Bytes key) {
        return Objects.requireNonNull(keys.get(key));
    }

    /** Returns the record as stored, expired or not. */
    public Optional<Record> stored(Bytes key) {
        return key(key).record();
    }

    public Optional<Record> unexpired(Bytes key) {
        Key known = key(key);
        return known.record()
                .filter(record -> !record.expiredAt(known.part().reply.logTimeMillis()));
    }

    /** Returns the evaluator for a key, which is that of the open entry unless the key is remote. */
    public Evaluation evaluation(Bytes key, Evaluation local) {
        return has(key) ? key(key).part().evaluation : local;
    }

    public Revision lastRemoval(Bytes key) {
        return key(key).part().reply.lastRemoval();
    }

    public Revision revision(Bytes key, Revision local) {
        return has(key) ? key(key).part().reply.revision() : local;
    }

    /** Turns an ID that is new in the coordinating partition into one that is new in all. */
    public Bytes newId(Bytes local) {
        return this == NONE ? local : PageKeys.qualified(local, coordinator);
    }

    /** Takes the change if its key is remote. The key of a collection must be changed before its pages. */
    public boolean take(Change change) {
        Key known = keys.isEmpty() ? null : change.clientKey().map(keys::get).orElse(null);
        if (known == null) {
            return false;
        }
        Change translated = change;
        if (change instanceof Change.Put(Bytes key, Record record)
                && !StoredCollection.idOf(record.value()).isEmpty()) {
            Owner owner = owners.computeIfAbsent(
                    StoredCollection.idOf(record.value()), id -> new Owner(known.part(), id, id));
            translated = new Change.Put(key, withId(record, owner.id()));
        }
        known.part().changes.add(translated);
        return true;
    }

    /**
     * Takes the change of a page if it is remote.
     *
     * @param content empty to remove the page, or all pages if the key is an ID
     */
    public boolean takePage(Bytes key, Bytes content) {
        Owner owner = ownerOf(key);
        if (owner == null) {
            return false;
        }
        Part part = owner.part();
        Record record =
                Record.of(Value.raw(content, ""), part.reply.revision(), part.reply.logTimeMillis(), Record.NEVER);
        Bytes page = owner.translate(key);
        part.changes.add(content.isEmpty() ? new Change.DeletePage(page) : new Change.PutPage(page, record));
        return true;
    }

    private @Nullable Owner ownerOf(Bytes page) {
        return owners.isEmpty()
                ? null
                : owners.values().stream()
                        .filter(owner -> page.startsWith(owner.alias()))
                        .findFirst()
                        .orElse(null);
    }

    public boolean hasPage(Bytes key) {
        return ownerOf(key) != null;
    }

    /** Returns a remote page. It is absent and counts as missed until it has been read. */
    public Optional<Record> page(Bytes key) {
        Optional<Record> known = pages.get(key);
        if (known == null) {
            missedPages.add(key);
            return Optional.empty();
        }
        return known;
    }

    public boolean hasMisses() {
        return !missedPages.isEmpty();
    }

    /** Returns the missed pages of one partition. The others are missed again in the next round. */
    public MissedPages takeMisses() {
        Part part = Objects.requireNonNull(ownerOf(missedPages.getFirst())).part();
        var missed = new MissedPages(part.partition, part.reply.revision(), new ArrayList<>(), new ArrayList<>());
        for (Bytes alias : missedPages) {
            Owner owner = Objects.requireNonNull(ownerOf(alias));
            if (owner.part() == part && missed.keys().size() < TransactionPlan.MAX_KEYS) {
                missed.keys().add(owner.translate(alias));
                missed.aliases().add(alias);
            }
        }
        missedPages.clear();
        return missed;
    }

    public void addPages(MissedPages missed, List<Optional<Record>> records) {
        for (int index = 0; index < records.size(); index++) {
            pages.put(missed.aliases().get(index), records.get(index));
        }
    }

    /** Returns the changes by partition, as a {@link TransactionRecord.Decision} holds them. */
    public Map<Integer, Entry> changes() {
        Map<Integer, Entry> entries = new TreeMap<>();
        for (Part part : parts) {
            Revision intent = part.reply.revision();
            if (!part.changes.isEmpty()) {
                entries.put(
                        part.partition,
                        new Entry(
                                intent.term(),
                                intent.index(),
                                intent.term(),
                                part.reply.logTimeMillis(),
                                intent.index(),
                                part.changes));
            }
        }
        return entries;
    }
}
