package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.key.WholeKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lets a two-way mirror treat a chunked string like any other. One of up to 1 MiB is read whole, because the other side
 * may store it as one record. A digest stands for a larger one while the two sides are compared, and its chunks are copied
 * only if it wins.
 */
final class ChunkedStrings {
    /** No client can store this content type. */
    private static final String DIGEST = "\0digest";

    private ChunkedStrings() {}

    /** Like {@link Site#read}, with digests. */
    static List<Optional<Record>> read(Site site, List<Bytes> keys) throws RequestFailedException {
        List<Optional<Record>> records = new ArrayList<>(site.read(keys));
        for (int index = 0; index < keys.size(); index++) {
            Record record = records.get(index).orElse(null);
            long length = record == null ? -1 : WholeKey.chunkedLength(record).orElse(-1L);
            if (record != null && length >= 0) {
                // A version that has been replaced equals no other, and can be neither copied nor overwritten.
                try (WholeKey whole = version(site, keys.get(index), record)) {
                    Value value = whole == null
                            ? Value.raw(Bytes.utf8(UUID.randomUUID().toString()), DIGEST)
                            : length <= Limits.MAX_VALUE_BYTES
                                    ? whole.joined().value()
                                    : Value.raw(whole.digestOfChunks(), DIGEST);
                    records.set(index, Optional.of(ClusterSite.asCopied(record.withValue(value))));
                }
            }
        }
        return records;
    }

    /** Like {@link Site#write}, with the source's strings in place of their digests. */
    static List<Optional<Revision>> write(Site source, Site target, List<Site.Copy> copies)
            throws RequestFailedException {
        List<Site.Copy> small = copies.stream().filter(copy -> !isDigest(copy)).toList();
        List<Optional<Revision>> written = new ArrayList<>(small.isEmpty() ? List.of() : target.write(small));
        for (int index = 0; index < copies.size(); index++) {
            Site.Copy copy = copies.get(index);
            if (isDigest(copy)) {
                try (WholeKey whole = version(source, copy.key(), copy.version().orElseThrow())) {
                    written.add(index, whole == null ? Optional.empty() : target.write(whole, copy.expected()));
                }
            }
        }
        return written;
    }

    private static boolean isDigest(Site.Copy copy) {
        return copy.version()
                .filter(record -> record.value().contentType().equals(DIGEST))
                .isPresent();
    }

    /** Returns null if the key no longer has this version. */
    private static @Nullable WholeKey version(Site site, Bytes key, Record version) throws RequestFailedException {
        Optional<WholeKey> read = site.readCollection(key, Long.MAX_VALUE);
        if (read.isPresent() && read.get().record().revision().equals(version.revision())) {
            return read.get();
        }
        read.ifPresent(WholeKey::close);
        return null;
    }
}
