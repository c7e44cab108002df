package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.core.wire.ByteReader;
import io.quorate.core.wire.ByteWriter;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.files.Directories;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.rocksdb.shared.RocksLibrary;
import io.quorate.transfer.cluster.ClusterReads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The mirror's persistent state: the {@link CommonAncestor} of every key, stored in RocksDB, which provides the checksums.
 * Thread-safe.
 *
 * <p>The empty key holds the {@linkplain #header header}. Every other row has a stored key, and holds, for the source and then the target,
 * the term and index of the revision as varints and a list of 64-bit digests, followed by a 64-bit expiry time if the
 * key has a TTL.
 */
final class LedgerV1 implements AutoCloseable {
    /** Explains the effect of starting with a new ledger. */
    static final String NEW_LEDGER_ADVICE =
            "With a new --state directory, the mirror deletes no existing keys: with --both-ways it copies such"
                    + " writes back; otherwise the source's versions overwrite the target's.";

    private static final Pattern HEADER = Pattern.compile("(?s)(?:1 |2\n(.+?\n)\n)(.*)");
    private static final int TEXT_LOGS = 2;

    private final org.rocksdb.Options options = new org.rocksdb.Options()
            .setCreateIfMissing(true)
            .setKeepLogFileNum(TEXT_LOGS)
            .setAllowFAllocate(false);
    private final org.rocksdb.WriteOptions synced = new org.rocksdb.WriteOptions().setSync(true);
    private final RocksDB db;
    private final Set<String> rollbacks = new HashSet<>();

    private LedgerV1(Path directory) throws RocksDBException {
        this.db = RocksDB.open(options, directory.toString());
    }

    /**
     * Opens or creates the ledger.
     *
     * @param identity the clusters and the prefix; a ledger with another identity is rejected, because it would cause
     *     deletions
     * @param fromRollbacks the source's rollbacks so far; only a new ledger records them, as they affect none of its
     *     keys
     * @param toRollbacks the same for the target
     */
    static LedgerV1 open(Path directory, String identity, List<String> fromRollbacks, List<String> toRollbacks)
            throws CommandFailedException {
        try {
            RocksLibrary.load();
            LedgerV1 ledger = new LedgerV1(Directories.ensurePrivate(
                    Directories.createPrivate(directory).resolve("ledger")));
            byte[] stored = ledger.db.get(new byte[0]);
            String header = stored == null
                    ? header(identity, fromRollbacks, toRollbacks)
                    : new String(stored, StandardCharsets.UTF_8);
            Matcher parts = HEADER.matcher(header);
            if (!parts.matches() || !isFor(parts.group(2), identity)) {
                ledger.close();
                throw CommandFailedException.usage(directory
                        + " belongs to other clusters, another database or prefix, or a newer release. Specify another"
                        + " directory with --state. If a cluster was replaced, the other one may have the"
                        + " only copy of some writes. " + NEW_LEDGER_ADVICE);
            }
            ledger.rollbacks.addAll(
                    Objects.requireNonNullElse(parts.group(1), "").lines().toList());
            ledger.db.put(ledger.synced, new byte[0], header.getBytes(StandardCharsets.UTF_8));
            return ledger;
        } catch (RocksDBException | IOException | StoreOpenException e) {
            throw new CommandFailedException(
                    directory + " cannot be opened, or is in use by another mirror: " + e.getMessage());
        }
    }

    /** Release 0.6.0 could mirror all unsharded databases by their common prefix. A mirror of all databases continues that. */
    private static boolean isFor(String stored, String identity) {
        return stored.equals(identity)
                || (identity.matches("\\S+ \\S+ ") && stored.equals(identity + Database.COMMON_PREFIX));
    }

    /** Version 1 contains only the identity. Version 2 precedes it with one line per rollback and an empty line. */
    static String header(String identity, List<String> fromRollbacks, List<String> toRollbacks) {
        StringBuilder lines = new StringBuilder();
        for (Side side : Side.values()) {
            side.pick(fromRollbacks, toRollbacks)
                    .forEach(rollback -> lines.append(line(side, rollback)).append('\n'));
        }
        return (lines.isEmpty() ? "1 " : "2\n" + lines + "\n") + identity;
    }

    private static String line(Side side, String rollback) {
        return side.pick("from ", "to ") + rollback;
    }

    /** Whether the rollback happened before this ledger was created. */
    boolean hasRollback(Side side, String rollback) {
        return rollbacks.contains(line(side, rollback));
    }

    CommonAncestor get(Bytes key) {
        try {
            byte[] stored = db.get(key.toArray());
            return stored == null ? CommonAncestor.NONE : decode(Bytes.wrap(stored));
        } catch (RocksDBException e) {
            throw storageFailure(e);
        }
    }

    /** Writes the rows atomically and durably. */
    void save(Map<Bytes, CommonAncestor> bases) {
        if (bases.isEmpty()) {
            return;
        }
        try (WriteBatch batch = new WriteBatch()) {
            for (Map.Entry<Bytes, CommonAncestor> each : bases.entrySet()) {
                if (each.getValue().equals(CommonAncestor.NONE)) {
                    batch.delete(each.getKey().toArray());
                } else {
                    batch.put(each.getKey().toArray(), encode(each.getValue()).toArray());
                }
            }
            db.write(synced, batch);
        } catch (RocksDBException e) {
            throw storageFailure(e);
        }
    }

    /**
     * Merges a page of a side's sorted listing with the ledger, and reports every key that was added, changed or removed.
     *
     * @param after the last key of the earlier pages, or empty
     */
    void compare(Side side, Bytes after, ClusterReads.Page page, Consumer<Bytes> differing) {
        try (RocksIterator rows = db.newIterator()) {
            rows.seek(after.successor().toArray());
            for (KeyedRecord listed : page.records()) {
                for (; rows.isValid() && Bytes.wrap(rows.key()).compareTo(listed.key()) < 0; rows.next()) {
                    differing.accept(Bytes.wrap(rows.key()));
                }
                boolean known = rows.isValid() && Bytes.wrap(rows.key()).equals(listed.key());
                if (!known
                        || !decode(Bytes.wrap(rows.value()))
                                .isUnchanged(side, listed.record().revision())) {
                    differing.accept(listed.key());
                }
                if (known) {
                    rows.next();
                }
            }
            for (; page.cursor().isEmpty() && rows.isValid(); rows.next()) {
                differing.accept(Bytes.wrap(rows.key()));
            }
            rows.status();
        } catch (RocksDBException e) {
            throw storageFailure(e);
        }
    }

    static Bytes encode(CommonAncestor base) {
        ByteWriter writer = new ByteWriter();
        for (CommonAncestor.SideState state : List.of(base.from(), base.to())) {
            writer.nonNegative(state.revision().term());
            writer.nonNegative(state.revision().index());
            writer.list(state.sent(), CommonAncestor.MAX_SENT, ByteWriter::fixed64);
        }
        if (base.expiresMillis() != Record.NEVER) {
            // Release 0.2.0 ignores trailing bytes.
            writer.fixed64(base.expiresMillis());
        }
        return writer.toBytes();
    }

    static CommonAncestor decode(Bytes row) {
        ByteReader reader = new ByteReader(row);
        return new CommonAncestor(
                readSide(reader), readSide(reader), reader.remaining() > 0 ? reader.fixed64() : Record.NEVER);
    }

    private static CommonAncestor.SideState readSide(ByteReader reader) {
        return new CommonAncestor.SideState(
                new Revision(reader.nonNegative(), reader.nonNegative()),
                reader.list(CommonAncestor.MAX_SENT, Long.BYTES, ByteReader::fixed64));
    }

    private static UncheckedIOException storageFailure(RocksDBException e) {
        return new UncheckedIOException(e.getMessage(), new IOException(e));
    }

    @Override
    public void close() {
        db.close();
        synced.close();
        options.close();
    }
}
