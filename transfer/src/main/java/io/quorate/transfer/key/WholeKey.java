package io.quorate.transfer.key;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.Checksums;
import io.quorate.core.collection.CompactSize;
import io.quorate.core.key.Database;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.RdbFormat;
import io.quorate.redis.rdb.ValueWriter;
import io.quorate.redis.transfer.StringElements;
import io.quorate.transfer.redis.Resp;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.StreamSupport;

/**
 * A key with all its data: what every source yields, and every target takes. Whoever has it last closes it.
 *
 * @param record if there are elements, its value is their summary
 * @param elements those of a collection, or of a chunked string
 */
public record WholeKey(Bytes key, Record record, Optional<ElementSpool> elements) implements AutoCloseable {
    public static WholeKey of(KeyedRecord string) {
        return new WholeKey(string.key(), string.record(), Optional.empty());
    }

    /** @param expiresMillis a Unix time, which may have passed, or {@link Record#NEVER} */
    public static WholeKey of(Bytes key, Bytes string, long expiresMillis) {
        return of(key, Value.raw(string, Value.OCTET_STREAM), expiresMillis);
    }

    public static WholeKey of(Bytes key, Value value, long expiresMillis) {
        return of(new KeyedRecord(key, Record.of(value, Revision.NONE, 0, expiresMillis)));
    }

    /**
     * Decodes a value of the RDB format. As in Redis, an empty collection is no key.
     *
     * @param elements an empty spool, which the result takes over
     */
    public static Optional<WholeKey> decode(
            Bytes key, long expiresMillis, ElementSpool elements, Function<Consumer<Element>, Optional<Value>> reader) {
        try {
            Optional<WholeKey> string = reader.apply(elements::add).map(value -> of(key, value, expiresMillis));
            return elements.isEmpty()
                    ? string
                    : Optional.of(of(key, Bytes.EMPTY, expiresMillis).with(elements));
        } catch (RuntimeException failure) {
            elements.close();
            throw failure;
        }
    }

    public WholeKey with(ElementSpool spool) {
        return new WholeKey(key, record.withValue(spool.summary().toValue()), Optional.of(spool));
    }

    public WholeKey with(Value value) {
        return new WholeKey(key, record.withValue(value), Optional.empty());
    }

    public boolean hasExpiringField() {
        return elements.filter(ElementSpool::hasExpiringField).isPresent();
    }

    /**
     * Returns a key with elements, with other expiry times for its fields.
     *
     * @param copy an empty spool, which receives the elements
     */
    public WholeKey withFieldTimes(LongUnaryOperator times, ElementSpool copy) {
        for (Element element : elements.orElseThrow()) {
            List<Bytes> parts = element.parts();
            copy.add(
                    element.kind() == Element.Kind.EXPIRING_FIELD
                            ? new Element(
                                    element.kind(),
                                    Resp.command(parts.subList(0, 2), times.applyAsLong(Resp.number(parts.getLast()))))
                            : element);
        }
        return with(copy);
    }

    public WholeKey named(Bytes name) {
        return new WholeKey(name, record, elements);
    }

    public boolean isDocument() {
        return elements.map(all -> StringElements.isDocument(all.iterator().next()))
                .orElse(record.value().isDocument());
    }

    /** Whether a record stands for a key with elements, as it does in a listing. */
    public static boolean isSummary(Record record) {
        return CollectionSummary.of(record.value()).isPresent();
    }

    /** Returns the length of the string or document whose chunks a record stands for; empty for any other record. */
    public static Optional<Long> chunkedLength(Record record) {
        return CollectionSummary.of(record.value())
                .filter(CollectionSummary::isChunked)
                .map(CollectionSummary::length);
    }

    /** Divides a string that exceeds one record into chunks. */
    public WholeKey split() {
        return record.value().bytes().length() > Limits.MAX_VALUE_BYTES
                ? with(ElementSpool.of(StringElements.of(record.value())))
                : this;
    }

    /** Returns the record of a string, with any chunks joined in memory. */
    public Record joined() {
        return elements.map(ElementSpool::iterator)
                .map(chunks -> record.withValue(StringElements.join(chunks.next(), chunks)))
                .orElse(record);
    }

    /** Returns the SHA-256 of a chunked string. It ignores the zeros at the end of a chunk, which a copy need not store. */
    public Bytes digestOfChunks() {
        MessageDigest digest = Checksums.sha256();
        for (Element element : elements.orElseThrow()) {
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

    /** Whether the value has no RDB encoding that all servers accept. */
    public boolean isDisputed() {
        return elements.stream()
                .flatMap(all -> StreamSupport.stream(all.spliterator(), false))
                .anyMatch(ValueWriter::isDisputed);
    }

    public long bytes() {
        return record.value().bytes().length()
                + (elements.isPresent() ? elements.get().bytes() : 0);
    }

    /** Estimates what the key adds to the size of its database. */
    public long compactBytes() {
        return CompactSize.KEY_BYTES
                + key.length()
                - Database.of(key).prefix().length()
                + elements.map(ElementSpool::compactBytes).orElseGet(() -> CompactSize.ofValue(record.value()));
    }

    /** See {@link ValueWriter#of(Iterable, RdbFormat)}. */
    public ValueWriter encode(RdbFormat reader) {
        return elements.map(all -> ValueWriter.of(all, reader)).orElseGet(() -> ValueWriter.of(record.value()));
    }

    /** Returns the Redis command that writes the key. */
    public List<Bytes> restore(RdbFormat reader, boolean replaces) {
        return restore(key, Payload.encode(encode(reader)), record.expiresMillis(), replaces);
    }

    public static List<Bytes> restore(Bytes key, Bytes payload, long expiresMillis, boolean replaces) {
        long millis = expiresMillis == Record.NEVER ? 0 : Math.max(1, expiresMillis);
        return Resp.command("RESTORE", key, millis, payload, replaces ? "REPLACE" : List.of(), "ABSTTL");
    }

    @Override
    public void close() {
        elements.ifPresent(ElementSpool::close);
    }
}
