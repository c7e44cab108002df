package io.quorate.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.StoredChange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Models the expected content of one partition after each seeded step: a batch, a snapshot or a deletion. */
final class ReplicaModel {
    private static final int KEYS = 40;
    private static final int MAX_CHANGES = 12;
    private static final int MAX_EXPIRY_MILLIS = 100;
    private static final int EXPIRED_AT_ONCE = 5;

    private record Step(ReplicaMeta meta, NavigableMap<SpaceKey, Record> after, Consumer<KeyValueStore> action) {}

    private final int partition;
    private final Random random;
    private final List<Step> steps = new ArrayList<>();
    private int durable;

    ReplicaModel(int partition, long seed) {
        this.partition = partition;
        this.random = new Random(seed * 31 + partition);
    }

    /** Generates the next step and applies it to the store. */
    void step(KeyValueStore store) {
        generateStep();
        steps.getLast().action().accept(store);
    }

    /** Generates the next step without applying it. */
    void generateStep() {
        int choice = random.nextInt(100);
        if (steps.isEmpty() || !meta().present()) {
            write(steps.isEmpty() ? 0 : meta().generation() + 1);
        } else if (choice < 84) {
            write(meta().generation());
        } else if (choice < 95) {
            install();
        } else {
            steps.add(step(meta().generation(), false, new TreeMap<>(), KeyRanges.NONE, List.of()));
        }
    }

    private void write(int generation) {
        NavigableMap<SpaceKey, Record> after = new TreeMap<>(content());
        KeyRanges cleared = switch (random.nextInt(12)) {
            case 0 -> KeyRanges.ALL;
            case 1 -> randomRanges();
            case 2 -> randomRanges().complement();
            default -> KeyRanges.NONE;
        };
        after.keySet().removeIf(at -> at.space() == Space.KEYS && cleared.contains(at.key()));
        NavigableMap<SpaceKey, StoredChange> changes = new TreeMap<>();
        for (int i = random.nextInt(MAX_CHANGES); i > 0; i--) {
            SpaceKey at = randomKey();
            Optional<Record> record = random.nextInt(4) == 0 ? Optional.empty() : Optional.of(record());
            changes.put(at, new StoredChange(at.space(), at.key(), record));
            after.remove(at);
            record.ifPresent(value -> after.put(at, value));
        }
        steps.add(step(generation, true, after, cleared, List.copyOf(changes.values())));
    }

    private Step step(
            int generation,
            boolean present,
            NavigableMap<SpaceKey, Record> after,
            KeyRanges cleared,
            List<StoredChange> changes) {
        ReplicaMeta meta = next(generation, present, after);
        return new Step(meta, after, store -> store.write(meta, cleared, changes));
    }

    private void install() {
        NavigableMap<SpaceKey, Record> after = new TreeMap<>();
        for (int i = random.nextInt(KEYS); i > 0; i--) {
            after.put(randomKey(), record());
        }
        ReplicaMeta meta = next(meta().generation() + 1, true, after);
        steps.add(new Step(meta, after, store -> StoreSamples.installAll(store, meta, after)));
    }

    private ReplicaMeta next(int generation, boolean present, NavigableMap<SpaceKey, Record> after) {
        int index = steps.size() + 1;
        long remembered =
                after.keySet().stream().filter(at -> at.space() == Space.SYSTEM).count();
        return new ReplicaMeta(
                partition,
                generation,
                present,
                1,
                new LogPosition(1, index),
                index,
                ClockOffset.NONE,
                Math.toIntExact(remembered));
    }

    private KeyRanges randomRanges() {
        return new KeyRanges(Stream.generate(() -> randomKey().key())
                .limit(1 + random.nextInt(4))
                .distinct()
                .sorted()
                .toList());
    }

    private SpaceKey randomKey() {
        Space space = random.nextInt(3) == 0 ? Space.SYSTEM : Space.KEYS;
        return new SpaceKey(space, StoreSamples.key("p" + partition + "-" + random.nextInt(KEYS)));
    }

    private Record record() {
        long expiresMillis = random.nextInt(3) == 0 ? random.nextInt(MAX_EXPIRY_MILLIS) : Record.NEVER;
        String text = "v".repeat(random.nextInt(50)) + random.nextInt();
        return StoreSamples.expiring(steps.size() + 1, text, expiresMillis);
    }

    private ReplicaMeta meta() {
        return steps.getLast().meta();
    }

    private NavigableMap<SpaceKey, Record> content() {
        return steps.isEmpty() ? new TreeMap<>() : steps.getLast().after();
    }

    int size() {
        return steps.size();
    }

    /** Marks all steps so far as durable. */
    void synced() {
        durable = steps.size();
    }

    /** Marks the steps up to this one as durable. */
    void synced(int step) {
        durable = step;
    }

    /**
     * Checks a store after a crash and replays the lost steps.
     *
     * @param exact whether the records must match the meta; otherwise some may come from later steps
     */
    void checkAndRepeat(KeyValueStore store, boolean exact) {
        ReplicaMeta found = store.replicas().get(partition);
        int survived = found == null ? 0 : (int) found.applied().index();
        assertThat(survived).isBetween(durable, steps.size());
        if (survived > 0) {
            assertThat(found).isEqualTo(steps.get(survived - 1).meta());
        }
        if (exact) {
            checkContent(
                    store,
                    survived == 0 ? new TreeMap<>() : steps.get(survived - 1).after());
        }
        steps.subList(survived, steps.size()).forEach(step -> step.action().accept(store));
        check(store);
    }

    void check(KeyValueStore store) {
        assertThat(store.replicas().get(partition)).isEqualTo(steps.isEmpty() ? null : meta());
        checkContent(store, content());
    }

    private void checkContent(KeyValueStore store, NavigableMap<SpaceKey, Record> content) {
        assertThat(StoreSamples.everything(store, partition)).isEqualTo(content);
        content.forEach((at, record) -> {
            store.readCached(partition, at.space(), at.key())
                    .ifPresent(cached -> assertThat(cached.record()).contains(record));
            assertThat(store.read(partition, at.space(), at.key())).contains(record);
        });
        assertThat(StoreSamples.ofClients(StoreSamples.content(store, partition)))
                .isEqualTo(content.headMap(new SpaceKey(Space.SYSTEM, Bytes.EMPTY)));
        assertThat(store.digest(partition)).isEqualTo(StoreSamples.digest(content));
        for (int millis = 0; millis <= MAX_EXPIRY_MILLIS; millis += MAX_EXPIRY_MILLIS / 4) {
            Expiries expected = StoreSamples.expiries(content, millis, EXPIRED_AT_ONCE);
            Expiries found = store.expired(partition, 0, millis, EXPIRED_AT_ONCE);
            assertThat(found.due()).isEqualTo(expected.due());
            assertThat(found.nextMillis()).isLessThanOrEqualTo(expected.nextMillis());
        }
        assertThat(store.expired(partition, 0, MAX_EXPIRY_MILLIS, content.size() + 1))
                .isEqualTo(StoreSamples.expiries(content, MAX_EXPIRY_MILLIS, content.size() + 1));
    }
}
