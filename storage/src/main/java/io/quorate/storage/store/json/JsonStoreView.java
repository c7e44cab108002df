package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoreView;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.SpaceKey;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Random access to a {@link JsonView}. */
final class JsonStoreView implements StoreView {
    private final JsonView view;
    private final CloseGuard store;
    private final CloseGuard guard;
    private final NavigableSet<Bytes> keys;
    private final Map<SpaceKey, Record> journaled;

    JsonStoreView(JsonView view, CloseGuard store) {
        this.view = view;
        this.store = store;
        this.guard = new CloseGuard("the view of partition " + view.partition());
        this.keys = new TreeSet<>(view.keys());
        this.journaled = view.journaled().stream()
                .collect(Collectors.toMap(each -> new SpaceKey(each.space(), each.key()), KeyRecord::record));
    }

    @Override
    public Optional<Record> read(Space space, Bytes key) {
        try (var _ = guard.enter();
                var _ = store.enter()) {
            return space == Space.KEYS && keys.contains(key)
                    ? Optional.of(view.readFile(key))
                    : Optional.ofNullable(journaled.get(new SpaceKey(space, key)));
        }
    }

    @Override
    public List<KeyedRecord> recordsFrom(Bytes from, int limit) {
        try (var _ = guard.enter();
                var _ = store.enter()) {
            return JsonReplica.records(keys.tailSet(from, true), limit, view::readFile);
        }
    }

    @Override
    public void close() {
        guard.close(view::delete);
    }
}
