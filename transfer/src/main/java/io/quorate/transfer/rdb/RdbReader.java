package io.quorate.transfer.rdb;

import static io.quorate.redis.rdb.RdbException.require;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.json.Dialect;
import io.quorate.redis.json.Meter;
import io.quorate.redis.rdb.Crc64;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.rdb.RdbInput;
import io.quorate.redis.rdb.ValueReader;
import io.quorate.redis.rdb.ValueType;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.rdb.AppendOnlyFiles.LaterWrites;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads an RDB file from a stream. A large collection goes to a temporary file. Not thread-safe. */
public final class RdbReader implements KeySource {
    public static final Pattern SIGNATURE = Pattern.compile("REDIS\\d{4}|VALKEY\\d{3}");
    static final int SIGNATURE_BYTES = 9;

    /** The versions of Redis 8.12 and Valkey 10. A later one could give a known type another meaning. */
    private static final int LAST_REDIS_VERSION = 17;

    private static final int LAST_VALKEY_VERSION = 82;

    /** The module type in which RediSearch saves what FT.DICTADD has added. */
    private static final String DICTIONARIES = "scdtype00";

    private static final int CHUNK_BYTES = 32 << 10;
    private static final int FIRST_VERSION_WITH_CHECKSUM = 5;

    /** A diskless transfer ends with this mark, which {@code redis-cli --rdb} cannot remove from a pipe. */
    private static final int END_MARK_BYTES = 40;

    /** The limit on one element, or on the pending entries of one consumer group. They are copied a few times. */
    private static final long MAX_PENDING_BYTES = Runtime.getRuntime().maxMemory() / 6;

    private final InputStream stream;
    private final RdbInput in;
    private final int version;
    private final LaterWrites laterWrites;
    private final Path spoolDirectory;

    /** The records of a module's auxiliary data that have not been returned. */
    private final Deque<Item> auxiliary = new ArrayDeque<>();

    private Dialect jsonDialect = Dialect.UNKNOWN;
    private boolean keepsElements = true;

    /** The checksum of the bytes before the current chunk, in which the snapshot may end. */
    private long checksum;

    private long chunkStart;
    private Bytes chunk = Bytes.EMPTY;
    private int database;
    private long expiresMillis = Record.NEVER;
    private long pendingBytes;
    private boolean isOversized;
    private boolean hasEnded;

    public RdbReader(InputStream stream) throws IOException {
        this(stream, LaterWrites.UNKNOWN);
    }

    /** @param laterWrites applies if the snapshot is a part of an append-only file */
    public RdbReader(InputStream stream, LaterWrites laterWrites) throws IOException {
        this(stream, laterWrites, ElementSpool.TEMPORARY);
    }

    /** @param spoolDirectory has the temporary files */
    public RdbReader(InputStream stream, LaterWrites laterWrites, Path spoolDirectory) throws IOException {
        this.stream = stream;
        this.laterWrites = laterWrites;
        this.spoolDirectory = spoolDirectory;
        Bytes signature = Bytes.wrap(stream.readNBytes(SIGNATURE_BYTES));
        version = version(signature);
        checksum = Crc64.update(0, signature);
        in = new RdbInput(this::chunk, Long.MAX_VALUE, this::admit);
    }

    static int version(Bytes signature) throws IOException {
        int version = signature
                .asUtf8()
                .filter(SIGNATURE.asMatchPredicate())
                .map(text -> Integer.parseInt(text.replaceAll("\\D", "")))
                .orElseThrow(
                        () -> new IOException("it is not an RDB file, or Valkey has compressed it as a whole, which"
                                + " 'rdbcompression yes' prevents"));
        if (version > (signature.at(0) == 'V' ? LAST_VALKEY_VERSION : LAST_REDIS_VERSION)) {
            throw new IOException("it is an RDB file of a later server (RDB version " + version
                    + "), which only a later" + " release of Quorate or an import from the running server can read");
        }
        return version;
    }

    /** Reads a whole file, and throws unless it is intact. Returns its {@link #position} at the end. */
    public static long verify(InputStream stream, LaterWrites laterWrites) throws IOException {
        RdbReader reader = new RdbReader(stream, laterWrites);
        reader.keepsElements = false;
        while (!reader.hasEnded) {
            reader.next();
        }
        return reader.position();
    }

    /** The number of bytes that have been consumed. */
    public long position() {
        return SIGNATURE_BYTES + in.position();
    }

    @Override
    public void copyTo(KeyTarget target) throws IOException, CommandFailedException {
        try (stream) {
            for (Optional<Item> next = next(); next.isPresent(); next = next()) {
                target.write(next.get());
            }
        }
    }

    /** Returns the next item. The result is empty only if the checksum was right, and no further data followed it. */
    public Optional<Item> next() throws IOException {
        try {
            Optional<Item> next = Optional.ofNullable(auxiliary.poll());
            while (next.isEmpty() && !hasEnded) {
                pendingBytes = 0;
                isOversized = false;
                next = read(in.unsignedByte());
                next = next.isPresent() ? next : Optional.ofNullable(auxiliary.poll());
            }
            return next;
        } catch (RdbException rejected) {
            throw new IOException(
                    "the RDB file is damaged or unsupported at byte " + position() + ": " + rejected.getMessage(),
                    rejected);
        } catch (ElementSpool.SpoolException unwritable) {
            throw unwritable;
        } catch (UncheckedIOException unreadable) {
            throw Objects.requireNonNull(unreadable.getCause());
        }
    }

    private Optional<Item> read(int opcode) throws IOException {
        switch (opcode) {
            case Opcode.EOF -> end();
            case Opcode.SELECT_DB -> {
                long number = in.number();
                require(number >= 0 && number <= Integer.MAX_VALUE, "the number of a database is invalid");
                database = (int) number;
            }
            case Opcode.EXPIRE_SECONDS -> expiresMillis = 1_000 * in.littleEndian(Integer.BYTES);
            case Opcode.EXPIRE_MILLIS -> expiresMillis = Math.clamp(in.littleEndian(Long.BYTES), 1, Record.NEVER - 1);
            case Opcode.FREQ -> in.skip(1);
            case Opcode.IDLE -> skipNumbers(1);
            case Opcode.RESIZE_DB -> skipNumbers(2);
            case Opcode.SLOT_INFO -> skipNumbers(3);
            case Opcode.MODULE_AUX -> {
                auxiliary.addAll(ofModule(in.number()));
            }
            case Opcode.KEY_META -> {
                require(!RdbFormat.isValkey(version), "it was saved during a slot migration; save it again afterwards");
                in.repeat(() -> {
                    in.skip(Integer.BYTES);
                    ValueReader.skipModuleData(in);
                });
            }
            case Opcode.AUX -> {
                String name = in.string().toString();
                Bytes value = in.string();
                if (laterWrites == LaterWrites.UNKNOWN && name.equals("aof-base") && value.equals(Bytes.utf8("1"))) {
                    throw new IOException(AppendOnlyFiles.LONE_BASE);
                }
                noteServer(name, value.toString());
                return name.equals(RdbWriter.INDEXES) ? Optional.of(indexes(value)) : Optional.empty();
            }
            case Opcode.FUNCTION -> {
                return Optional.of(new Item.Libraries(List.of(in.string())));
            }
            default -> {
                Optional<Item> key = key(opcode, in.string());
                expiresMillis = Record.NEVER;
                return key;
            }
        }
        return Optional.empty();
    }

    /** Valkey also names a release of Redis. Redis includes its JSON module from release 8. */
    private void noteServer(String field, String release) {
        if (field.equals("valkey-ver")) {
            jsonDialect = Dialect.VALKEY;
        } else if (field.equals("redis-ver") && jsonDialect == Dialect.UNKNOWN) {
            jsonDialect = release.matches("[1-7]\\..*")
                    ? release.startsWith("7") ? Dialect.REDISJSON_2 : Dialect.EARLY_REDISJSON
                    : release.matches("\\d\\d?\\..*") ? Dialect.REDIS_8 : Dialect.UNKNOWN;
        }
    }

    /** The JSON module of the server that has written the records so far. */
    public Dialect jsonDialect() {
        return jsonDialect;
    }

    /** A module that has nothing to save writes at most some counts. */
    private List<Item> ofModule(long id) {
        String name = ValueReader.moduleType(id);
        if (SearchModule.hasId(id)) {
            return SearchModule.read(id, in).stream().toList();
        } else if (name.equals(ValkeySearch.MODULE)) {
            return ValkeySearch.read(in);
        } else if (!ValueReader.skipModuleData(in)) {
            return List.of();
        }
        String data = name.equals(DICTIONARIES) ? "the spelling dictionaries" : "the settings and data";
        return List.of(new Item.Indexes(
                0, IndexCatalog.empty(), List.of("Warning: " + data + " of the module " + name + " are not copied.")));
    }

    private Item indexes(Bytes encoded) {
        IndexCatalog catalog = IndexCatalog.decode(Value.raw(encoded, IndexCatalog.CONTENT_TYPE))
                .orElseThrow(() -> RdbException.corrupt("the definitions of search indexes are invalid"));
        return new Item.Indexes(database, catalog, List.of());
    }

    private void skipNumbers(int count) {
        for (int index = 0; index < count; index++) {
            in.number();
        }
    }

    private Optional<Item> key(int type, Bytes key) {
        if (type == ValueType.STRING && !isOversized && in.hasShortString()) {
            return Optional.of(new Item.Key(database, WholeKey.of(key, in.string(), expiresMillis)));
        }
        try {
            return WholeKey.decode(key, expiresMillis, new ElementSpool(spoolDirectory), sink -> value(type, sink))
                    .map(whole -> new Item.Key(database, whole));
        } catch (RdbException rejected) {
            if (!rejected.isUnsupported()) {
                throw rejected;
            }
            return Optional.of(Item.unsupported(database, key, String.valueOf(rejected.getMessage())));
        }
    }

    private Optional<Value> value(int type, Consumer<Element> sink) {
        Consumer<Element> counted = _ -> pendingBytes = 0;
        Optional<Value> string =
                new ValueReader(in, version, new Meter(), keepsElements ? counted.andThen(sink) : counted).read(type);
        if (isOversized) {
            throw RdbException.unsupported("an element has more than " + Limits.MAX_STRING_BYTES + " bytes");
        }
        return string;
    }

    private boolean admit(long length) {
        boolean fits = length <= Limits.MAX_STRING_BYTES;
        isOversized |= !fits;
        pendingBytes += RdbInput.STRING_HEAP_BYTES + (fits ? length : 0);
        require(
                pendingBytes <= MAX_PENDING_BYTES,
                "an element or consumer group is too large for the heap (QUORATE_JAVA_OPTS=-Xmx)");
        return fits;
    }

    /** A server with {@code rdbchecksum no} writes 0. */
    private void end() throws IOException {
        long stored = version < FIRST_VERSION_WITH_CHECKSUM ? 0 : in.littleEndian(Long.BYTES);
        require(
                stored == 0 || Crc64.update(checksum, chunk.view(0, (int) (in.position() - chunkStart))) == 0,
                "the checksum is wrong");
        StringBuilder rest = new StringBuilder();
        while (laterWrites != LaterWrites.IGNORED && rest.length() <= END_MARK_BYTES && !in.isAtEnd()) {
            rest.append((char) in.unsignedByte());
        }
        if (!rest.toString().matches("(\\p{XDigit}{" + END_MARK_BYTES + "})?")) {
            throw new IOException(
                    "*#".indexOf(rest.charAt(0)) >= 0
                            ? AppendOnlyFiles.LATER_COMMANDS
                            : "more data follows the end of the RDB file, as when files are concatenated, or redis-cli"
                                    + " 6.2 overwrites a longer one. To import only the first snapshot, add --base-only");
        }
        hasEnded = true;
    }

    private Bytes chunk() {
        try {
            byte[] buffer = new byte[CHUNK_BYTES];
            checksum = Crc64.update(checksum, chunk);
            chunkStart += chunk.length();
            chunk = Bytes.wrap(buffer, 0, stream.readNBytes(buffer, 0, CHUNK_BYTES));
            return chunk;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
