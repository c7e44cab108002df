package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.LongKeys;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.log.Space;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a search for expired records.
 *
 * @param due the expired records, in expiry order
 * @param nextMillis when to search again, no later than the next expiry; {@link Record#NEVER} if there is none
 */
public record Expiries(List<Due> due, long nextMillis) {
    /**
     * Computes the result by scanning all of a store's records.
     *
     * @param limit the {@link #weight} at which the result ends, at least 1
     */
    public static Expiries among(Stream<Due> records, long fromMillis, long logTimeMillis, int limit) {
        List<Due> expiring = records.filter(
                        each -> each.expiresMillis() >= fromMillis && each.expiresMillis() != Record.NEVER)
                .sorted()
                .toList();
        return first(expiring, fromMillis, logTimeMillis, limit);
    }

    /** Like {@link #among}, for records in expiry order. */
    public static Expiries first(Iterable<Due> sorted, long fromMillis, long logTimeMillis, int limit) {
        List<Due> found = new ArrayList<>();
        int weight = 0;
        for (Due due : sorted) {
            if (due.expiresMillis() > logTimeMillis || weight >= limit) {
                return new Expiries(found, due.expiresMillis());
            }
            if (due.expiresMillis() >= fromMillis) {
                found.add(due);
                weight += LongKeys.weight(due.key());
            }
        }
        return new Expiries(found, Record.NEVER);
    }

    /** The number of expired records, of which one with a long key counts as {@linkplain LongKeys#weight several}. */
    public int weight() {
        return due.stream().mapToInt(each -> LongKeys.weight(each.key())).sum();
    }

    /**
     * A record and the time at which it expires. Ordered by that time.
     *
     * @param pagesId the ID of the pages that the record owns; empty if there are none
     * @param keyMillis when the whole record expires, which is later if only a field of a hash is due
     */
    public record Due(Space space, Bytes key, long expiresMillis, Bytes pagesId, long keyMillis)
            implements Comparable<Due> {
        private static final Comparator<Due> ORDER = Comparator.comparingLong(Due::expiresMillis)
                .thenComparing(Due::space)
                .thenComparing(Due::key);

        public Due(Space space, Bytes key, long expiresMillis) {
            this(space, key, expiresMillis, Bytes.EMPTY, expiresMillis);
        }

        public static Due of(Space space, Bytes key, Record record) {
            return new Due(
                    space,
                    key,
                    FieldTimes.dueMillis(record),
                    StoredCollection.idOf(record.value()),
                    record.expiresMillis());
        }

        @Override
        public int compareTo(Due other) {
            return ORDER.compare(this, other);
        }
    }
}
