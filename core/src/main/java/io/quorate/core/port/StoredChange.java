package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.core.wire.WireLimits;
import java.util.Optional;

/**
 * The last state of a key in a batch.
 *
 * @param bytes the key, followed by its {@linkplain RecordCodecV1 record} unless it was deleted. They may be a view of a
 *     memtable, so a store may keep only the copies that {@link #key} and {@link #record} return
 */
public record StoredChange(Space space, Bytes bytes, int keyLength) {
    /** Enough for the fields of most records. */
    private static final int HEADER_BYTES = 64;

    public StoredChange(Space space, Bytes key, Optional<Record> record) {
        this(space, record.isEmpty() ? key : encode(key, record.get()), key.length());
    }

    private static Bytes encode(Bytes key, Record record) {
        ByteWriter writer =
                new ByteWriter(key.length() + HEADER_BYTES + (int) record.bytes(), WireLimits.MAX_ENCODED_BYTES);
        writer.raw(key);
        RecordCodecV1.write(writer, record);
        return writer.view();
    }

    public Bytes key() {
        return bytes.slice(0, keyLength);
    }

    public boolean isDeletion() {
        return bytes.length() == keyLength;
    }

    public Optional<Record> record() {
        return isDeletion() ? Optional.empty() : Optional.of(RecordCodecV1.decode(encodedRecord()));
    }

    public Bytes encodedRecord() {
        return bytes.view(keyLength, bytes.length());
    }

    /** Whether the store must remove all pages whose keys start with this one. */
    public boolean dropsCollection() {
        return isDeletion() && PageKeys.isId(space, bytes);
    }
}
