package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.wire.RecordCodecV1;
import java.util.Optional;

/**
 * The last state of a key in a batch.
 *
 * @param encoded the {@linkplain RecordCodecV1 record}, or empty if the key was deleted. It may be a view of a memtable,
 *     so a store must not keep it
 */
public record StoredChange(Space space, Bytes key, Bytes encoded) {
    public StoredChange(Space space, Bytes key, Optional<Record> record) {
        this(space, key, record.map(RecordCodecV1::encode).orElse(Bytes.EMPTY));
    }

    /** Returns a copy of the record. */
    public Optional<Record> record() {
        return encoded.isEmpty() ? Optional.empty() : Optional.of(RecordCodecV1.decode(encoded));
    }

    public long expiresMillis() {
        return encoded.isEmpty() ? Record.NEVER : RecordCodecV1.expiresMillis(encoded);
    }

    /** Whether the store must remove all pages whose keys start with this one. */
    public boolean dropsCollection() {
        return PageKeys.isId(space, key);
    }
}
