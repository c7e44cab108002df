package io.quorate.storage.backup;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupFile.FullBackup;
import io.quorate.core.backup.BackupFile.Increment;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.controller.state.AccessRulesCodec;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.wire.BackupCodecV1;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.Codec;
import io.quorate.core.wire.Codecs;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.core.wire.MalformedException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads and writes the files of the backup in one target. Thread-safe.
 * <pre>
 * cluster/UUID             the {@link Label}, a manifest that identifies the owning cluster
 * catalog/NUMBER-WRITER    a {@link CatalogPage}
 * copies/TIME-RANDOM.PART  one part of a full backup: length-prefixed snapshot chunks
 * increments/TIME-RANDOM   an incremental backup: its entry ranges, then pairs of partition and entry
 * </pre>
 */
public final class Archive {
    static final String LABELS = "cluster";
    static final String CATALOG = "catalog";
    static final String FULL_BACKUPS = "copies";
    static final String INCREMENTS = "increments";

    /** Files are read and deleted concurrently, because each may need a network round trip. */
    private static final int MAX_CONCURRENT_REQUESTS = 8;

    private static final int CHUNK_BYTES = 64 << 10;
    private static final int MAX_CONCURRENT_PARTS = 4;
    private static final int PART_BYTES = 1 << 20;
    private static final Pattern S3 = Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,62})(?:/+([^?#]*?)/*)?");
    private static final Pattern NAME = Pattern.compile("[a-z]+/[0-9a-f]+(-[0-9a-f]+)+(\\.\\d+)?");

    /**
     * The manifest of a backup, which identifies the cluster that owns it.
     *
     * @param token the writer ID of the controller that writes the catalog; 0 before the first
     * @param access the latest users and roles, without access tokens and old passwords
     */
    public record Label(UUID cluster, long token, AccessRules access, RedisConfig redis) {
        public Label {
            access = access.forBackup();
        }
    }

    final Storage storage;
    final BackupFormatV1 format;
    private final String target;

    Archive(String target, Storage storage, BackupFormatV1 format) {
        this.target = target;
        this.storage = storage;
        this.format = format;
    }

    /** @param target an absolute path, or {@code s3://bucket/path} */
    public static Archive at(String target, BackupSecrets secrets) {
        return new Archive(target, storage(target, secrets), new BackupFormatV1(secrets.key()));
    }

    private static Storage storage(String target, BackupSecrets secrets) {
        Matcher s3 = S3.matcher(target);
        if (s3.matches()) {
            String path = Objects.requireNonNullElse(s3.group(2), "");
            return new S3Storage(
                    s3.group(1),
                    path.isEmpty() ? "" : path + "/",
                    secrets.s3File()
                            .orElseThrow(
                                    () -> new BackupException("an S3 target needs credentials: set BACKUP_S3_FILE")));
        }
        if (!target.startsWith("/") || target.contains("\0")) {
            throw new BackupException(
                    "the target must be an absolute directory path, or s3://bucket/path without credentials");
        }
        return new DirectoryStorage(Path.of(target), true);
    }

    /** Claims the target for this cluster. If two clusters race, at least one sees the other and withdraws. */
    public void claim(Label label) {
        storage.create(List.of(LABELS, CATALOG, FULL_BACKUPS, INCREMENTS));
        String own = LABELS + "/" + label.cluster();
        if (names(LABELS).isEmpty()) {
            if (!names(CATALOG).isEmpty()) {
                throw new BackupException(target + " holds a backup whose label is missing: choose another target");
            }
            write(label);
            if (names(LABELS).size() > 1) {
                storage.delete(own);
            }
        }
        checkOwner(label.cluster());
    }

    /**
     * Also verifies the encryption key. A corrupt label is tolerated: its name identifies the owner, and it is
     * rewritten.
     */
    void checkOwner(UUID cluster) {
        if (!owner().equals(cluster)) {
            throw new BackupException(
                    target + " holds the backup of another cluster, " + owner() + ": choose another target");
        }
        if (unlessLost(this::label).isEmpty()) {
            names(CATALOG).stream().findFirst().ifPresent(this::page);
        }
    }

    /**
     * Rejects a cluster that runs on copied data directories if the original cluster has written here since the copy
     * was made. The two would assign the same log positions to different entries.
     *
     * @param tokens the writer IDs that this cluster has used
     */
    public Archive checkLastWriter(List<Long> tokens) {
        long last = unlessLost(this::label).map(Label::token).orElse(0L);
        if (last != 0 && !tokens.contains(last)) {
            throw new BackupException(
                    target + " was last written by a controller unknown to this cluster, which may be running on"
                            + " copied data directories: choose another target");
        }
        return this;
    }

    /** Whether there is no label, and so no backup. */
    public boolean isEmpty() {
        return names(LABELS).isEmpty();
    }

    private UUID owner() {
        return names(LABELS).stream()
                .findFirst()
                .map(name -> UUID.fromString(name.substring(LABELS.length() + 1)))
                .orElseThrow(() -> new BackupException("there is no backup in " + target));
    }

    /** The layout of a label. The cluster's UUID is the name of the file. */
    private static Codec<Label> labelOf(UUID cluster, int version) {
        return Codec.record(f -> new Label(
                cluster,
                f.field(Codecs.FIXED64, Label::token),
                f.field(AccessRulesCodec.RULES, Label::access),
                f.fieldIf(
                        version == BackupFormatV1.VERSION_WITH_REDIS,
                        Codecs.REDIS_CONFIG,
                        Label::redis,
                        RedisConfig.NONE)));
    }

    public Label label() {
        UUID cluster = owner();
        return readVersioned(
                LABELS + "/" + cluster,
                (version, in) -> labelOf(cluster, version).read(in));
    }

    /** Returns the latest Redis settings; empty if the label is lost, which does not prevent a restore. */
    public Optional<RedisConfig> redisConfig() {
        return names(LABELS).isEmpty()
                ? Optional.empty()
                : unlessLost(this::label).map(Label::redis);
    }

    /** Verifies that this is the target that the controller with that token writes to, with the same encryption key. */
    public void checkToken(long token) {
        if (names(LABELS).isEmpty() || label().token() != token) {
            throw new BackupException(
                    target + " differs from what the controller sees under that name: all nodes must share"
                            + " the same directory or bucket");
        }
    }

    void write(Label label) {
        ByteWriter out = new ByteWriter();
        byte version = BackupFormatV1.VERSION_WITH_REDIS;
        labelOf(label.cluster(), version).write(out, label);
        String name = LABELS + "/" + label.cluster();
        storage.put(name, format.seal(name, out.toArray(), version));
    }

    /** Returns the size of the stored file. */
    int write(String name, byte[] content) {
        Bytes encoded = format.seal(name, content);
        storage.put(name, encoded);
        return encoded.length();
    }

    /**
     * Stores a snapshot as a full backup.
     *
     * @param throttle called with the size of each part; it may block, or throw to abort the backup
     */
    public FullBackup writeFullBackup(
            int partition, LogPosition position, long logTimeMillis, SnapshotSource source, IntConsumer throttle) {
        String name = newName(FULL_BACKUPS);
        Deque<CompletableFuture<Integer>> writing = new ArrayDeque<>();
        int parts = 0;
        long bytes = 0;
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (byte[] part = nextPart(source); part.length > 0; part = nextPart(source)) {
                String partName = FullBackup.part(name, parts++);
                byte[] content = part;
                writing.add(CompletableFuture.supplyAsync(() -> write(partName, content), writers));
                bytes += writing.size() < MAX_CONCURRENT_PARTS
                        ? 0
                        : writing.removeFirst().join();
                throttle.accept(content.length);
            }
            bytes += writing.stream().mapToLong(CompletableFuture::join).sum();
        } catch (RuntimeException failure) {
            // Without this cleanup, every retry would use up more of a nearly full target.
            try {
                IntStream.range(0, parts).forEach(number -> storage.delete(FullBackup.part(name, number)));
            } catch (BackupException cleanupFailure) {
                failure.addSuppressed(cleanupFailure);
            }
            throw failure.getCause() instanceof BackupException cause ? cause : failure;
        }
        return new FullBackup(
                name, bytes, parts, partition, position, logTimeMillis, ClockOffset.NONE, System.currentTimeMillis());
    }

    /** Returns an empty part at the end of the snapshot. It never pauses, so that its buffers are not promoted. */
    private static byte[] nextPart(SnapshotSource source) {
        List<Bytes> chunks = new ArrayList<>();
        int size = 0;
        while (size < PART_BYTES) {
            Optional<Bytes> chunk = source.next(CHUNK_BYTES);
            if (chunk.isEmpty()) {
                break;
            }
            chunks.add(chunk.get());
            size += Long.BYTES + chunk.get().length();
        }
        ByteWriter part = new ByteWriter(size, BackupFormatV1.MAX_BYTES);
        chunks.forEach(chunk -> part.bytes(chunk, BackupFormatV1.MAX_BYTES));
        return part.toArray();
    }

    static String newName(String directory) {
        return String.format(
                Locale.ROOT, "%s/%013d-%016x", directory, System.currentTimeMillis(), new SecureRandom().nextLong());
    }

    /** Returns the records of a full backup by space and key, holding one part in memory at a time. */
    Stream<KeyRecord> records(FullBackup copy) {
        return records(copy.fileNames());
    }

    /** Returns the records of one space in key order. The parts after that space are not read. */
    Stream<KeyRecord> records(FullBackup copy, Space space) {
        return records(copy)
                .takeWhile(each -> each.space().compareTo(space) <= 0)
                .filter(each -> each.space() == space);
    }

    /** Returns the records of a space whose keys are in a range. The first part is found by binary search. */
    Stream<KeyRecord> records(FullBackup copy, Space space, Bytes first, Bytes last) {
        Comparator<KeyRecord> order = Comparator.comparing(KeyRecord::space).thenComparing(KeyRecord::key);
        ToIntBiFunction<KeyRecord, Bytes> compare =
                (each, key) -> order.compare(each, new KeyRecord(space, key, each.record()));
        List<String> parts = copy.fileNames();
        int low = 0;
        for (int high = parts.size() - 1; low < high; ) {
            int middle = (low + high) / 2;
            if (records(List.of(parts.get(middle))).allMatch(each -> compare.applyAsInt(each, first) < 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return records(parts.subList(low, parts.size()))
                .dropWhile(each -> compare.applyAsInt(each, first) < 0)
                .takeWhile(each -> compare.applyAsInt(each, last) <= 0);
    }

    private Stream<KeyRecord> records(List<String> parts) {
        return parts.stream().flatMap(part -> read(part, Archive::recordsOfPart).stream());
    }

    private static List<KeyRecord> recordsOfPart(ByteReader in) {
        List<KeyRecord> records = new ArrayList<>();
        while (in.remaining() > 0) {
            KeyRecordsV1.read(in.bytes(BackupFormatV1.MAX_BYTES)).forEachRemaining(records::add);
        }
        return records;
    }

    /** Passes each entry of the incremental backups, with its partition, to the consumer on the calling thread. */
    void entries(Stream<Increment> increments, BiConsumer<Integer, Entry> each) {
        mapConcurrently(increments, increment -> read(increment.name(), in -> in))
                .forEach(in -> {
                    BackupCodecV1.RANGES.read(in);
                    while (in.remaining() > 0) {
                        each.accept(in.nonNegativeInt(), EntryCodecV1.read(in));
                    }
                });
    }

    CatalogPage page(String name) {
        return readVersioned(name, (version, in) -> pageLayout(version).read(in));
    }

    /** Writes a page, and returns its size before compression. */
    int writePage(String name, CatalogPage page) {
        ByteWriter content = new ByteWriter();
        pageLayout(BackupFormatV1.VERSION_WITH_POINT_SETTINGS).write(content, page);
        storage.put(name, format.seal(name, content.toArray(), BackupFormatV1.VERSION_WITH_POINT_SETTINGS));
        return content.size();
    }

    private static Codec<CatalogPage> pageLayout(int version) {
        return BackupCodecV1.page(
                version >= BackupFormatV1.VERSION_WITH_PARTITIONER,
                version >= BackupFormatV1.VERSION_WITH_POINT_SETTINGS);
    }

    public RestorePoint restorePoint(RestorePoint.Location location) {
        return page(location.page()).restorePoints().stream()
                .skip(location.number())
                .findFirst()
                .orElseThrow(() -> new BackupException("the backup has no such restore point"));
    }

    private <T> T read(String name, Function<ByteReader, T> content) {
        return readVersioned(name, (_, in) -> content.apply(in));
    }

    private <T> T readVersioned(String name, BiFunction<Integer, ByteReader, T> content) {
        Bytes encoded = Optional.of(name)
                .filter(NAME.asMatchPredicate())
                .flatMap(storage::get)
                .orElseThrow(() -> new BackupException.LostFile(name, "is missing"));
        try {
            ByteReader in = new ByteReader(format.open(name, encoded));
            return content.apply(BackupFormatV1.version(encoded), in);
        } catch (MalformedException e) {
            throw new BackupException.LostFile(name, "is corrupt: " + e.getMessage());
        }
    }

    /** Returns empty if the file that is read is missing or corrupt. */
    static <T> Optional<T> unlessLost(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (BackupException.LostFile lost) {
            return Optional.empty();
        }
    }

    /** Lists the complete backup files in a directory, ignoring any other files. */
    List<String> names(String directory) {
        return storage.list(directory).stream().filter(NAME.asMatchPredicate()).toList();
    }

    /** Maps elements concurrently and preserves their order. */
    static <T, R> Stream<R> mapConcurrently(Stream<T> elements, Function<T, R> request) {
        return elements.gather(Gatherers.mapConcurrent(MAX_CONCURRENT_REQUESTS, request));
    }
}
