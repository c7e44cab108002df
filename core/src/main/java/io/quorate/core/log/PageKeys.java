package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import java.nio.ByteBuffer;

/**
 * The keys of {@link Space#PAGES}.
 * <pre>
 * id      = databasePrefix term:number index:number serial:number [qualifier:number] 0x00
 * page    = id page:number 0x01
 * garbage = id page:u64 0x02
 * </pre>
 *
 * <p>A number is its length in bytes, then those bytes, most significant first. The prefix of the collection's Redis
 * database lets one {@link Change.Clear} cover keys and pages alike. An ID is never used twice in a partition, and no
 * record is stored under it: removing an ID removes all its pages.
 */
public final class PageKeys {

    private static final byte ID = 0;
    private static final byte PAGE = 1;
    private static final byte GARBAGE = 2;
    private static final int GARBAGE_SUFFIX_BYTES = Long.BYTES + 1;

    /** Follows the database's prefix in the pages of pending deliveries. Any other ID has a length of at most 8 there. */
    private static final Bytes DELIVERIES = Bytes.utf8(".");

    private PageKeys() {}

    /** Returns the prefix of the IDs that a stored key may own. Release 0.6.0 gave a value in the place of a marker none. */
    public static Bytes prefixFor(Bytes storedKey) {
        Database database = Database.of(storedKey);
        return switch (InternalRecord.of(storedKey)) {
            case LEASES, ELEMENTS -> database.storedPrefix(DELIVERIES);
            case MARKER -> Bytes.EMPTY;
            case FUNCTIONS, INDEXES, UPLOAD, MIGRATION -> database.prefix();
            case null -> database.prefix();
        };
    }

    public static boolean isOfDeliveries(Bytes page) {
        return page.hasAt(Database.of(page).prefix().length(), DELIVERIES);
    }

    /** @param serial distinguishes the IDs that a leader creates while the same entry is open */
    public static Bytes id(Bytes databasePrefix, Revision open, long serial) {
        return key(databasePrefix, ID, open.term(), open.index(), serial);
    }

    /**
     * Returns an ID that differs from all with another qualifier, or with none. A transaction uses its coordinating
     * partition.
     */
    public static Bytes qualified(Bytes id, int qualifier) {
        return key(Bytes.copyOf(id.toArray(), 0, id.length() - 1), ID, qualifier + 1L);
    }

    /** Returns the key that a page, or the ID itself, has under another ID. */
    public static Bytes moved(Bytes page, Bytes from, Bytes to) {
        return Bytes.wrap(ByteBuffer.allocate(to.length() + page.length() - from.length())
                .put(to.asBuffer())
                .put(page.toArray(), from.length(), page.length() - from.length())
                .array());
    }

    public static Bytes page(Bytes id, long number) {
        return key(id, PAGE, number);
    }

    /**
     * Returns the key of a garbage record.
     *
     * @param page the first root that it lists. A page is detached only once
     */
    public static Bytes garbage(Bytes id, long page) {
        return Bytes.wrap(ByteBuffer.allocate(id.length() + GARBAGE_SUFFIX_BYTES)
                .put(id.asBuffer())
                .putLong(page)
                .put(GARBAGE)
                .array());
    }

    public static boolean isPage(Bytes key) {
        return key.length() > 1 && key.at(key.length() - 1) == PAGE;
    }

    public static boolean isGarbage(Bytes key) {
        return key.length() > GARBAGE_SUFFIX_BYTES && key.at(key.length() - 1) == GARBAGE;
    }

    public static Bytes idOfGarbage(Bytes key) {
        return key.slice(0, key.length() - GARBAGE_SUFFIX_BYTES);
    }

    private static Bytes key(Bytes prefix, byte end, long... numbers) {
        int length = prefix.length() + 1;
        for (long number : numbers) {
            length += 1 + bytesOf(number);
        }
        byte[] key = new byte[length];
        prefix.copyTo(key, 0);
        int at = prefix.length();
        for (long number : numbers) {
            key[at++] = (byte) bytesOf(number);
            for (int index = bytesOf(number) - 1; index >= 0; index--) {
                key[at++] = (byte) (number >>> (Byte.SIZE * index));
            }
        }
        key[at] = end;
        return Bytes.wrap(key);
    }

    private static int bytesOf(long number) {
        return (Long.SIZE - Long.numberOfLeadingZeros(number) + Byte.SIZE - 1) / Byte.SIZE;
    }

    /** Whether a key in a space is an ID, whose removal drops a collection. It sorts directly before its pages. */
    public static boolean isId(Space space, Bytes key) {
        return space == Space.PAGES && key.at(key.length() - 1) == ID;
    }

    /** Returns the least key after the pages of an ID, or after the keys with any prefix that does not end in 0xFF. */
    public static Bytes end(Bytes id) {
        byte[] end = id.toArray();
        end[end.length - 1]++;
        return Bytes.wrap(end);
    }
}
