package io.quorate.search;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageSource;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.port.SearchEngine.Snapshot;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.redis.collection.StoredHash;
import io.quorate.redis.search.Content;
import io.quorate.search.index.Layout;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash or document as a snapshot has it.
 *
 * @param expiresMillis when the key or one of its fields expires
 */
record StoredContent(Content content, long expiresMillis) {
    /** Up to this size, reading a whole hash is about as fast as looking up its indexed fields. */
    private static final long WHOLE_HASH_BYTES = 256 << 10;

    /** Returns a number that differs between any two versions of a key, even those of different clusters. */
    static long versionOf(Record record) {
        return ((record.revision().term() << 40) + record.revision().index()) * 1_000_003
                ^ record.modifiedMillis() * 0x9E3779B97F4A7C15L;
    }

    /**
     * Returns empty if the key has expired, or has another type.
     *
     * @throws CommandException if it is too large, or a follower has applied only a part of a write to it
     */
    static Optional<StoredContent> load(Snapshot snapshot, Record record, boolean isJson, long maxBytes)
            throws CommandException {
        Value value = record.value();
        if (record.expiredAt(snapshot.timeMillis()) || !Content.isOfType(value, isJson)) {
            return Optional.empty();
        }
        if (!Keyspace.isCollection(value)) {
            return Optional.of(new StoredContent(new Content.Json(value.bytes()), record.expiresMillis()));
        }
        try {
            StoredCollection stored = StoredCollection.open(value, new Pages(snapshot, maxBytes));
            if (!isJson) {
                return hash(new StoredHash(stored, snapshot.timeMillis()), record.expiresMillis());
            }
            ChunkedString text = new ChunkedString(stored);
            if (text.length() <= maxBytes) {
                return Optional.of(
                        new StoredContent(new Content.Json(text.read(0, text.length())), record.expiresMillis()));
            }
        } catch (PageUnavailable | IndexOutOfBoundsException unreadable) {
            // A large write changes the pages first and the key last, which has it indexed again.
        }
        throw tooLarge(maxBytes);
    }

    /** Returns the size of the document, or of the values of the hash. */
    long bytes() {
        return switch (content) {
            case Content.Json json -> json.text().length();
            case Content.Hash hash ->
                hash.fields().values().stream().mapToLong(Bytes::length).sum();
        };
    }

    /** Like {@link #load}, but of a large hash it reads only the fields that the index uses. */
    static Optional<StoredContent> forIndex(Snapshot snapshot, Record record, Layout layout, long maxBytes)
            throws CommandException {
        boolean isJson = layout.definition().isJson();
        if (isJson || record.expiredAt(snapshot.timeMillis()) || !Content.isOfType(record.value(), false)) {
            return load(snapshot, record, isJson, maxBytes);
        }
        try {
            Pages pages = new Pages(snapshot, Math.min(maxBytes, WHOLE_HASH_BYTES));
            return hash(open(snapshot, record, pages), record.expiresMillis());
        } catch (PageUnavailable | IndexOutOfBoundsException tooLarge) {
            try {
                return part(open(snapshot, record, new Pages(snapshot, maxBytes)), record, layout.hashFields());
            } catch (PageUnavailable | IndexOutOfBoundsException unreadable) {
                throw tooLarge(maxBytes);
            }
        }
    }

    private static StoredHash open(Snapshot snapshot, Record record, Pages pages) {
        return new StoredHash(StoredCollection.open(record.value(), pages), snapshot.timeMillis());
    }

    private static CommandException tooLarge(long maxBytes) {
        return new CommandException("the key needs more than " + maxBytes
                + " bytes of memory, or is being written: raise QUORATE_JAVA_OPTS=-Xmx");
    }

    private static Optional<StoredContent> part(StoredHash hash, Record record, Set<Bytes> wanted) {
        SequencedMap<Bytes, Bytes> fields = new LinkedHashMap<>();
        wanted.forEach(field -> hash.get(field).ifPresent(value -> fields.put(field, value)));
        // Without one of these fields, the expiry of any other may end the hash.
        long fieldMillis = fields.keySet().stream()
                .mapToLong(hash::expiresMillis)
                .min()
                .orElse(Math.max(hash.stored().fieldTimes().earliestMillis(), hash.nowMillis() + 1));
        return hash.size() == 0
                ? Optional.empty()
                : Optional.of(
                        new StoredContent(new Content.Hash(fields), Math.min(record.expiresMillis(), fieldMillis)));
    }

    private static Optional<StoredContent> hash(StoredHash hash, long keyExpiresMillis) {
        SequencedMap<Bytes, Bytes> fields = new LinkedHashMap<>();
        hash.read(0, hash.stored().length(), fields::put);
        long expiresMillis = keyExpiresMillis;
        if (!hash.stored().fieldTimes().isNone()) {
            for (Bytes field : fields.keySet()) {
                expiresMillis = Math.min(expiresMillis, hash.expiresMillis(field));
            }
        }
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(new StoredContent(new Content.Hash(fields), expiresMillis));
    }

    private static final class Pages implements PageSource {
        /** The heap memory of a field, without its bytes. */
        private static final int FIELD_BYTES = 128;

        private final Snapshot snapshot;
        private long leftBytes;

        Pages(Snapshot snapshot, long maxBytes) {
            this.snapshot = snapshot;
            this.leftBytes = maxBytes;
        }

        @Override
        public @Nullable Bytes read(CollectionType type, Bytes pageKey) {
            Optional<Record> page = isOverLimit() ? Optional.empty() : snapshot.page(pageKey);
            leftBytes -= page.map(Record::bytes).orElse(0L);
            return page.map(found -> found.value().bytes()).orElse(null);
        }

        @Override
        public boolean admit(CollectionType type, long items) {
            leftBytes -= items * FIELD_BYTES;
            return !isOverLimit();
        }

        @Override
        public boolean isOverLimit() {
            return leftBytes < 0;
        }
    }
}
