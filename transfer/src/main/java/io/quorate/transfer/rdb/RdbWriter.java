package io.quorate.transfer.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.redis.rdb.Crc64;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.rdb.RdbOutput;
import io.quorate.redis.rdb.ValueWriter;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.WholeKey;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Writes an RDB file, or continues one that ends after a record. The signature is raised in place when a value needs a later
 * version, so the checksum is computed at the end. Not thread-safe.
 */
public final class RdbWriter implements KeyTarget {
    /** The auxiliary field with the search indexes of the selected database. Redis and Valkey ignore a field that they do not know. */
    static final String INDEXES = "quorate-indexes";

    private static final int BUFFER_BYTES = 1 << 16;

    private final FileChannel file;
    private final RdbFormat reader;
    private final OutputStream buffered;
    private final RdbOutput out = new RdbOutput(this::append);
    private int version;
    private int selected = -1;

    /**
     * @param file open for reading and writing
     * @param reader see {@link WholeKey#encode}
     */
    public RdbWriter(FileChannel file, RdbFormat reader) throws IOException {
        this.reader = reader;
        this.file = file;
        this.buffered = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES);
        if (file.size() == 0) {
            raiseTo(RdbFormat.REDIS_5);
        } else {
            version = RdbReader.version(
                    Bytes.wrap(Channels.newInputStream(file.position(0)).readNBytes(RdbReader.SIGNATURE_BYTES)));
        }
        file.position(file.size());
    }

    public int version() {
        return version;
    }

    @Override
    public void write(Item item) throws IOException {
        switch (item) {
            case Item.Key(int database, WholeKey whole) -> {
                try (whole) {
                    write(database, whole.key(), whole.record().expiresMillis(), whole.encode(reader));
                }
            }
            case Item.Indexes indexes ->
                write(() -> {
                    select(indexes.database());
                    out.unsignedByte(Opcode.AUX)
                            .string(Bytes.utf8(INDEXES))
                            .string(indexes.catalog().encode().bytes());
                });
            case Item.Libraries(List<Bytes> sources) -> {
                raiseTo(RdbFormat.REDIS_7_0);
                write(() -> sources.forEach(
                        source -> out.unsignedByte(Opcode.FUNCTION).string(source)));
            }
            case Item.Rejected rejected -> throw new IOException(rejected.reason());
        }
    }

    private void write(int database, Bytes key, long expiresMillis, ValueWriter value) throws IOException {
        raiseTo(value.format());
        write(() -> {
            select(database);
            if (expiresMillis != Record.NEVER) {
                out.unsignedByte(Opcode.EXPIRE_MILLIS).littleEndian(expiresMillis, Long.BYTES);
            }
            value.content().accept(out.unsignedByte(value.type()).string(key));
        });
    }

    private void select(int database) {
        if (database != selected) {
            out.unsignedByte(Opcode.SELECT_DB).number(database);
            selected = database;
        }
    }

    public void flush() throws IOException {
        buffered.flush();
    }

    /** Ends the file, which must then be flushed. */
    public void finish() throws IOException {
        buffered.write(Opcode.EOF);
        buffered.flush();
        long checksum = checksum();
        write(() -> out.littleEndian(checksum, Long.BYTES));
    }

    private long checksum() throws IOException {
        long checksum = 0;
        file.position(0);
        for (ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES); file.read(buffer) >= 0; buffer.clear()) {
            checksum = Crc64.update(checksum, Bytes.wrap(buffer.array(), 0, buffer.position()));
        }
        return checksum;
    }

    private void raiseTo(RdbFormat format) throws IOException {
        if (format.version() > version) {
            version = format.version();
            String text = String.format(Locale.ROOT, RdbFormat.isValkey(version) ? "VALKEY%03d" : "REDIS%04d", version);
            for (ByteBuffer signature = Bytes.utf8(text).asBuffer(); signature.hasRemaining(); ) {
                file.write(signature, signature.position());
            }
        }
    }

    private static void write(Runnable record) throws IOException {
        try {
            record.run();
        } catch (UncheckedIOException unwritable) {
            throw Objects.requireNonNull(unwritable.getCause());
        }
    }

    private void append(Bytes bytes) {
        try {
            buffered.write(bytes.toArray());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
