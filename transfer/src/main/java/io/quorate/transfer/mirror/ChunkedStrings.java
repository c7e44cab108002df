package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.Checksums;
import io.quorate.redis.transfer.StringElements;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.collection.ElementSpool;
import io.quorate.transfer.collection.WholeKey;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Iterator;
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
            Optional<Record> chunked = records.get(index)
                    .filter(record -> CollectionSummary.of(record.value())
                            .filter(CollectionSummary::isChunked)
                            .isPresent());
            if (chunked.isPresent()) {
                // A version that has been replaced equals no other, and can be neither copied nor overwritten.
                try (ElementSpool chunks = chunks(site, keys.get(index), chunked.get())) {
                    Value value = chunks == null
                            ? Value.raw(Bytes.utf8(UUID.randomUUID().toString()), DIGEST)
                            : valueOrDigest(chunks);
                    records.set(
                            index,
                            Optional.of(ClusterSite.asCopied(chunked.get().withValue(value))));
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
                try (ElementSpool chunks =
                        chunks(source, copy.key(), copy.version().orElseThrow())) {
                    written.add(index, chunks == null ? Optional.empty() : target.writeCollection(copy, chunks));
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
    private static @Nullable ElementSpool chunks(Site site, Bytes key, Record version) throws RequestFailedException {
        Optional<WholeKey> read = site.readCollection(key);
        if (read.isPresent() && read.get().record().revision().equals(version.revision())) {
            return read.get().elements().orElseThrow();
        }
        read.ifPresent(WholeKey::close);
        return null;
    }

    private static Value valueOrDigest(ElementSpool spool) {
        Iterator<Element> elements = spool.iterator();
        Element header = elements.next();
        return StringElements.fitsOneRecord(header)
                ? StringElements.join(header, elements)
                : Value.raw(digest(spool), DIGEST);
    }

    /** Ignores the zeros at the end of a chunk, which a copy need not store. */
    private static Bytes digest(ElementSpool elements) {
        MessageDigest digest = Checksums.sha256();
        for (Element element : elements) {
            Bytes bytes = element.parts().getLast();
            int end = bytes.length();
            while (end > 0 && bytes.at(end - 1) == 0) {
                end--;
            }
            if (end > 0 || element.kind() != Element.Kind.CHUNK) {
                Bytes.utf8(element.parts().getFirst() + " " + end + " ").addTo(digest);
                bytes.view(0, end).addTo(digest);
            }
        }
        return Bytes.wrap(digest.digest());
    }
}
