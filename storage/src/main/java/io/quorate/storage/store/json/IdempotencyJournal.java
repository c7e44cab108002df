package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.platform.text.Urls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Version 1 of the journal of a partition's idempotency records: a {@link LineJournal}. Not thread-safe.
 *
 * <p>A line is {@code +KEY=RECORD} or {@code -KEY}, with the key URL-encoded and the {@link RecordCodecV1} bytes in
 * Base64.
 */
final class IdempotencyJournal extends LineJournal {
    private static final String FORMAT = "quorate-remembered 1";

    IdempotencyJournal(Path directory, String name) {
        super(directory, name, FORMAT);
    }

    /** Replays the journal. Corrupt lines, such as a line torn by a crash, are dropped. */
    NavigableMap<Bytes, Record> read() throws IOException {
        NavigableMap<Bytes, Record> records = new TreeMap<>();
        replay(entry -> apply(entry, records), records::remove, () -> lines(records), "idempotency keys");
        return records;
    }

    /** Durably records puts and deletions (empty values); {@code before} is the previous content. */
    void append(Map<Bytes, Optional<Record>> changes, Map<Bytes, Record> before) throws IOException {
        List<String> added = new ArrayList<>();
        changes.forEach((key, record) -> {
            if (record.isPresent()) {
                added.add(put(key, record.get()));
            } else if (before.containsKey(key)) {
                added.add("-" + Urls.encode(key));
            }
        });
        appendLines(added, before.size(), () -> lines(before));
    }

    private static void apply(String entry, NavigableMap<Bytes, Record> records) {
        int split = entry.indexOf('=');
        if (split < 0) {
            throw new MalformedException("the entry has no record");
        }
        Bytes encoded = Bytes.wrap(Base64.getDecoder().decode(entry.substring(split + 1)));
        records.put(JsonNames.decode(entry.substring(0, split)), RecordCodecV1.decode(encoded));
    }

    private static Collection<String> lines(Map<Bytes, Record> records) {
        return records.entrySet().stream()
                .map(each -> put(each.getKey(), each.getValue()))
                .toList();
    }

    private static String put(Bytes key, Record record) {
        byte[] encoded = RecordCodecV1.encode(record).toArray();
        return "+" + Urls.encode(key) + "=" + Base64.getEncoder().encodeToString(encoded);
    }
}
