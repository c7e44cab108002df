package io.quorate.cli.command.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.cli.command.KeyText;
import io.quorate.cli.command.Output;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.WholeKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists what a restore would change, by comparing the keys of a backup with those of the cluster. Not thread-safe. */
final class RestorePreview {
    /** Their present values are read together. */
    private static final int BATCH_KEYS = 64;

    /** In the order of the summary. */
    private enum Change {
        CREATE,
        REPLACE,
        /** The key exists, and would not be overwritten. */
        KEEP,
        /** The key would be overwritten with the value and the TTL that it has. */
        SAME,
        EXPIRED
    }

    private record Candidate(int database, Bytes name, Record record, boolean isWhole) {}

    private final ClusterKeys cluster;
    private final Bytes keyPrefix;
    private final boolean overwrites;
    private final Output out;
    private final List<Candidate> batch = new ArrayList<>();
    private final Map<Change, Long> counts = new EnumMap<>(Change.class);

    RestorePreview(ClusterKeys cluster, Bytes keyPrefix, boolean overwrites, Output out) {
        this.cluster = cluster;
        this.keyPrefix = keyPrefix;
        this.overwrites = overwrites;
        this.out = out;
    }

    /** Prints a line for each change, and returns a summary. */
    String list(KeySource backup) throws IOException, CommandFailedException {
        backup.copyTo(item -> {
            switch (item) {
                case Item.Key(int database, WholeKey whole) -> {
                    Bytes name = BytePacker.join(List.of(keyPrefix, whole.key()));
                    batch.add(new Candidate(
                            database, name, whole.record(), whole.elements().isEmpty()));
                    item.discard();
                    if (batch.size() == BATCH_KEYS) {
                        flush();
                    }
                }
                case Item.Indexes indexes ->
                    indexes.catalog()
                            .definitions()
                            .keySet()
                            .forEach(name -> out.note("The index " + Key.printable(name) + " of database "
                                    + indexes.database() + " would be created"
                                    + (overwrites ? " or replaced." : ", unless it exists.")));
                case Item.Libraries(List<Bytes> sources) ->
                    out.note("Of " + sources.size() + " libraries of functions, the missing ones would be loaded.");
                case Item.Rejected rejected -> out.note("A key would be left out: " + rejected.reason() + ".");
            }
        });
        flush();
        return "%d to create, %d to replace, %d that exist and stay, %d with the same value, %d expired"
                .formatted(Stream.of(Change.values())
                        .map(change -> counts.getOrDefault(change, 0L))
                        .toArray());
    }

    private void flush() throws CommandFailedException {
        Numbering numbering = cluster.numbering();
        List<Optional<Record>> present = cluster.read(batch.stream()
                .map(each -> numbering.database(each.database()).stored(each.name()))
                .toList());
        for (int at = 0; at < batch.size(); at++) {
            Candidate key = batch.get(at);
            Change change = compare(key, present.get(at));
            counts.merge(change, 1L, Long::sum);
            if (change == Change.CREATE || change == Change.REPLACE) {
                String label = change.name().toLowerCase(Locale.ROOT);
                Map<String, Object> json = new LinkedHashMap<>(Map.of("change", label));
                json.put("db", key.database());
                KeyText.putBytes(json, "key", key.name());
                out.print("%-7s  %3d  %s".formatted(label, key.database(), Key.printable(key.name())), json);
            }
        }
        batch.clear();
    }

    private Change compare(Candidate key, Optional<Record> present) {
        if (key.record().expiredAt(System.currentTimeMillis())) {
            return Change.EXPIRED;
        } else if (present.isEmpty()) {
            return Change.CREATE;
        } else if (!overwrites) {
            return Change.KEEP;
        }
        return key.isWhole()
                        && present.get().value().equals(key.record().value())
                        && present.get().expiresMillis() == key.record().expiresMillis()
                ? Change.SAME
                : Change.REPLACE;
    }
}
