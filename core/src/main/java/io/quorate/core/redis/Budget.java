package io.quorate.core.redis;

import io.quorate.api.Limits;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.PageSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The limits of one command, transaction or script. Once a limit is exceeded, the atomic command stops and all its changes are
 * discarded. Work is counted, not timed, so that a script has the same result on every machine and in the simulation.
 *
 * <p>Commands report what they use, and the budget decides whether that is too much. An atomic command first runs on the
 * event loop with a <em>short</em> budget. If it exceeds a <em>threshold</em>, it runs again as a long request (ADR
 * 53), which only its {@link Allowance} limits. The first attempt is then wasted, so each threshold stands for about 10
 * ms of a slow processor. An atomic command that cannot become long has the higher <em>limits</em> instead.
 */
public final class Budget {

    /** What a worker grants to one long request. */
    public interface Allowance {
        long maxWork();

        /** Reserves more memory until the request ends; returns false if there is none. */
        boolean reserve(long bytes);

        /** Whether nobody waits for the result any longer. */
        boolean isCancelled();

        /** Why it is cancelled. */
        default String cancellation() {
            return "the request was cancelled";
        }
    }

    /** What is limited on the event loop, with the threshold, the limit and the error. */
    public enum Usage {
        KEYS(KEYS_THRESHOLD, MAX_KEYS, "a command, transaction or script can use at most %s keys"),
        LISTED_KEYS(KEYS_THRESHOLD, MAX_KEYS, "a transaction or script can list at most %s keys"),
        LISTED_PAGES(MAX_LISTED_PAGES, "a transaction or script can list at most %s pages of keys"),
        READ_BYTES(4 << 20, MAX_READ_BYTES, READS_TOO_MUCH),
        TOUCHED_BYTES(
                TOUCHED_BYTES_THRESHOLD,
                MAX_TOUCHED_BYTES,
                "a command, transaction or script can process at most %s bytes"),
        TRANSACTION_BYTES(
                TOUCHED_BYTES_THRESHOLD,
                MAX_TOUCHED_BYTES,
                "the commands of a transaction can process at most %s bytes"),
        /** With the earlier replies to its request, a reply must fit into one frame. */
        REPLY_BYTES(
                MAX_READ_BYTES + (long) MAX_ELEMENTS * Reply.HEADER_BYTES,
                "the reply has more than " + MAX_READ_BYTES + " bytes"),
        MATCHES(ELEMENTS_THRESHOLD, MAX_ELEMENTS, "more than %s elements match: give a smaller count"),
        PICKS(4_096, MAX_ELEMENTS, "at most %s elements can be picked at a time"),
        /** The fields and values of the stream entries that are returned. More would not fit into a reply. */
        FIELDS(65_536, 2_000_000, "the stream entries have more than %s fields and values: read fewer at a time"),
        /** The pending entries of a group that one command adds, changes or removes. About this many fit into a log entry. */
        PENDING_CHANGES(
                2_048, 20_000, "a command can change at most %s pending entries: use COUNT, or XACK with fewer IDs"),
        SET_BYTES(MAX_CHANGED_BYTES, "the result has more than %s bytes: use SSCAN and SADD"),
        SORTED_SET_BYTES(MAX_CHANGED_BYTES, "the result has more than %s bytes: store it in parts, with ZADD"),
        MESSAGE_BYTES(Limits.MAX_VALUE_BYTES, "the message is longer than %s bytes"),
        /** What RESTORE decodes. A payload can expand greatly, also into data that is not stored. */
        RESTORED_BYTES(4 << 20, 16 << 20, "the value is too large to be restored by one command: use 'quorate import'"),
        SCRIPT_BYTES(64 << 20, "the script allocated more than %s bytes"),
        /** The large elements that are copied in order to find or change them, counted each time. */
        COPIED_BYTES(
                16 << 20,
                128 << 20,
                "a command, transaction or script can copy at most %s bytes of large elements: use fewer of them at a time"),
        /** Only a long request creates a chunked string, so none exists below the feature level of long requests. */
        NEW_CHUNKED_STRINGS(
                0,
                "a string of more than " + Limits.MAX_VALUE_BYTES
                        + " bytes cannot be created by a command or transaction whose keys span partitions"),
        SEARCHES(0, "a transaction or script that uses several databases cannot search an index"),
        /** What the regular expressions of one command take at worst. */
        PATTERN_STEPS(WORK_THRESHOLD, MAX_WORK, "the regular expressions of a command can take at most %s steps"),
        /** The pages of collections that are read or missed, each counted once. */
        PAGES(4_096),
        /** The pages that are written or freed. */
        CHANGED_PAGES(4_096),
        /** The small pages and elements that are copied in order to find or change them, counted each time. */
        EDITED_BYTES(4 << 20),
        /** The elements of a list that one command compares. */
        COMPARISONS(65_536),
        /** How often the atomic command waits for the store. It starts again each time. */
        ROUNDS(16);

        private final long threshold;
        private final long max;
        private final String error;

        Usage(long threshold) {
            this(threshold, Long.MAX_VALUE, "the request is too large for the event loop");
        }

        Usage(long max, String error) {
            this(max, max, error);
        }

        Usage(long threshold, long max, String error) {
            this.threshold = threshold;
            this.max = max;
            this.error = error.formatted(max);
        }
    }

    /** The work of an atomic command's scripts. One unit of work is about the cost of one Lua instruction. */
    public static final long MAX_WORK = 3_000_000;

    private static final long WORK_THRESHOLD = 400_000;

    /** The distinct keys that an atomic command reads or changes. */
    public static final int MAX_KEYS = 16_384;

    static final int KEYS_THRESHOLD = 2_048;

    /** The values that an atomic command reads, and the size of its reply. */
    public static final long MAX_READ_BYTES = 16L << 20;

    /** The values and pages that an atomic command's commands look at, counted each time. */
    private static final long MAX_TOUCHED_BYTES = 96_000_000;

    private static final long TOUCHED_BYTES_THRESHOLD = 16_000_000;

    /** The pages of keys that it lists. Each may have to be loaded, after which the atomic command runs again. */
    public static final int MAX_LISTED_PAGES = 64;

    /** The elements of collections that an atomic command's commands return or combine. */
    private static final int MAX_ELEMENTS = 250_000;

    private static final int ELEMENTS_THRESHOLD = 16_384;

    /** The changes and messages of an atomic command, which must fit into one log entry together with its reply. */
    public static final long MAX_CHANGED_BYTES = 5L << 19;

    /** What each change or message counts in addition to its bytes. */
    public static final int CHANGE_BYTES = 96;

    /** Why a read of too many values is rejected. */
    public static final String READS_TOO_MUCH =
            "the values have together more than " + MAX_READ_BYTES + " bytes: read fewer at a time";

    /** A long request reserves memory in steps of at least this size. */
    private static final long RESERVATION_BYTES = 1 << 20;

    /** It keeps no page or chunk of 64 KiB, so that taking a large element needs no more memory than adding it. */
    private static final PageSource.Bounds LONG_BOUNDS = new PageSource.Bounds(64, 8 << 20, 64 << 10, true);

    /** What a returned element counts toward the work of a script or transaction. */
    private static final int ELEMENT_BYTES = 32;

    /** The heap memory of an element of a reply, without its bytes. */
    private static final int REPLY_HEAP_BYTES = 64;

    /** The number of smaller copies is bounded by the arguments and the elements that an atomic command can have. */
    private static final int LARGE_COPY_BYTES = 4 << 10;

    /** What a change or lookup costs in addition to the bytes that it copies. */
    private static final int COPY_BYTES = 128;

    /** Null on the event loop. */
    private final @Nullable Allowance allowance;

    private final long maxWork;
    private boolean hasThresholds;
    private long work;
    private long readBytes;
    private long touchedBytes;
    private long changedBytes;
    private long changedPageBytes;
    private long newPages;
    private long newPageBytes;
    private long copiedBytes;
    private long largeCopiedBytes;
    private long fields;

    /** In a long request, only those of the current command. */
    private long elements;

    // The memory of a long request: what it has reserved but not used, and what its current command uses.
    private long spareBytes;
    private long heldBytes;
    private long largestCopy;

    private @Nullable String exceeded;
    private boolean isSpent;
    private @Nullable String refusal;

    /** Creates a budget for the event loop. */
    public Budget() {
        this.allowance = null;
        this.maxWork = MAX_WORK;
    }

    public Budget(Allowance allowance) {
        this.allowance = allowance;
        this.maxWork = allowance.maxWork();
    }

    /** Prepares the event loop's budget for the next atomic command. */
    void reset() {
        hasThresholds = false;
        work = 0;
        readBytes = 0;
        touchedBytes = 0;
        changedBytes = 0;
        changedPageBytes = 0;
        newPages = 0;
        newPageBytes = 0;
        copiedBytes = 0;
        largeCopiedBytes = 0;
        fields = 0;
        elements = 0;
        exceeded = null;
        isSpent = false;
        refusal = null;
    }

    /** Applies the thresholds to the current atomic command if it can run again as a long request, or else the limits. */
    public void mayBecomeLong(boolean may) {
        hasThresholds = may;
    }

    /** Returns whether a total is within its limit, and stops the atomic command if not. */
    public boolean admit(Usage usage, long total) {
        if (total > bound(usage)) {
            exceed(usage.error);
            return false;
        }
        return true;
    }

    /**
     * Returns whether a script may run that only a long request compiles. An atomic command that cannot become long never
     * may, so that its result does not depend on earlier ones.
     */
    public boolean admitLargeScript(boolean isCompiled) {
        if (allowance == null && !(isCompiled && hasThresholds)) {
            exceed(
                    "the script is too large for keys that span partitions: give them the same hash tag, or use a database"
                            + " that is not sharded");
        }
        return exceeded == null;
    }

    /** Whether a total is within its limit, for work that can be left out. No threshold applies. */
    boolean allows(Usage usage, long total) {
        return fits(total, usage.max);
    }

    /** Returns how many of the wanted items are worth collecting: one beyond the limit suffices to exceed it. */
    public long cap(Usage usage, long wanted) {
        return wanted <= bound(usage) ? wanted : bound(usage) + 1;
    }

    private long bound(Usage usage) {
        return allowance != null ? Long.MAX_VALUE : hasThresholds ? usage.threshold : usage.max;
    }

    private boolean fits(long total, long max) {
        return total <= max || allowance != null;
    }

    PageSource.Bounds pageBounds() {
        return allowance == null ? PageSource.Bounds.NONE : LONG_BOUNDS;
    }

    /** Counts a script's work; returns whether it may continue. */
    public boolean charge(long units) {
        work += Math.min(units, maxWork + 1);
        if (work > (hasThresholds ? WORK_THRESHOLD : maxWork)) {
            exceed("the script exceeded its budget of " + maxWork + " steps"
                    + (allowance == null ? "" : " (the setting SCRIPT_STEPS)"));
        } else if (allowance != null && allowance.isCancelled()) {
            exceed(allowance.cancellation());
        }
        return exceeded == null;
    }

    /**
     * Counts heap memory that the atomic command is about to keep; returns whether it may. On the event loop it always
     * may, because the other limits bound its memory.
     *
     * @param bytes negative for memory that it no longer keeps
     */
    public boolean retain(long bytes) {
        if (allowance == null) {
            return true;
        }
        spareBytes -= bytes;
        if (spareBytes < 0 && exceeded == null) {
            long more = Math.max(RESERVATION_BYTES, -spareBytes);
            spareBytes += more;
            if (!allowance.reserve(more)) {
                stop("OOM the request needs more memory than the leader has free for large requests, which share a"
                        + " third of its heap: raise that with QUORATE_JAVA_OPTS=-Xmx");
            }
        }
        return exceeded == null;
    }

    /** Like {@link #retain}, but only until the current command {@linkplain #endCommand ends}. */
    public boolean borrow(long bytes) {
        if (allowance == null) {
            return true;
        }
        heldBytes += bytes;
        return retain(bytes) && charge(0);
    }

    /** Like {@link #borrow}, for data that the command has read. */
    public boolean hold(long bytes) {
        return admit(Usage.READ_BYTES, bytes) && borrow(bytes);
    }

    /** Releases the memory that a command has borrowed, and counts that of its reply instead. */
    public Reply endCommand(Reply reply) {
        if (allowance != null) {
            retain(Reply.size(reply) + elements * REPLY_HEAP_BYTES - heldBytes);
            heldBytes = 0;
            largestCopy = 0;
            elements = 0;
        }
        return reply;
    }

    /**
     * Counts a value or page that was read.
     *
     * @param type null for a string
     */
    public void countRead(long bytes, @Nullable CollectionType type) {
        readBytes += bytes;
        if (readBytes > bound(Usage.READ_BYTES)) {
            exceed(type == null ? READS_TOO_MUCH : READS_TOO_MUCH + ", with " + type.pagingCommand());
        }
    }

    public void countTouched(long bytes) {
        touchedBytes += bytes;
    }

    /** Counts elements that are about to be returned or combined; returns whether the command may continue. */
    public boolean admitElements(CollectionType type, long items) {
        elements += items;
        touchedBytes += items * ELEMENT_BYTES;
        if (!fits(elements, hasThresholds ? ELEMENTS_THRESHOLD : MAX_ELEMENTS)) {
            exceed("a command, transaction or script can read at most " + MAX_ELEMENTS + " elements: use "
                    + type.pagingCommand());
        }
        return exceeded == null;
    }

    /** Counts a field or value of a stream entry; returns whether the command may continue. */
    public boolean admitField() {
        return admit(Usage.FIELDS, ++fields) && exceeded == null;
    }

    void countCopied(int bytes) {
        copiedBytes += COPY_BYTES + bytes;
        largeCopiedBytes += bytes > LARGE_COPY_BYTES ? bytes : 0;
        admit(Usage.COPIED_BYTES, largeCopiedBytes);
        admit(Usage.EDITED_BYTES, copiedBytes - largeCopiedBytes);
        // Copies are short-lived: no more than two exist at a time.
        borrow(2 * Math.max(0, bytes - largestCopy));
        largestCopy = Math.max(largestCopy, bytes);
    }

    /** Counts the change of a key, or a message. */
    void countChange(long bytes) {
        changedBytes += bytes;
        if (!fits(changedBytes(), MAX_CHANGED_BYTES)) {
            exceedChanges(changedPageBytes > 0);
        }
    }

    /** The limit is checked with the change of the collection's key, which follows. */
    void countPageChange(long bytes) {
        changedPageBytes += bytes;
    }

    /** Stops a large command before it has built pages that it could not write. Later commands may free some. */
    void countNewPage(int bytes) {
        admit(Usage.CHANGED_PAGES, ++newPages);
        newPageBytes += bytes;
        if (!fits(newPageBytes, 2 * MAX_CHANGED_BYTES)) {
            exceedChanges(true);
        }
    }

    private void exceedChanges(boolean changesPages) {
        exceed("a command, transaction or script can write at most " + MAX_CHANGED_BYTES + " bytes"
                + (changesPages ? ": change fewer elements at a time, or use DEL" : ""));
    }

    /** Stops the atomic command at one of the limits here. The first reason is reported. */
    private void exceed(String reason) {
        isSpent |= exceeded == null;
        stop("ERR " + reason);
    }

    /** Stops the atomic command at a command that only Redis accepts. The first error is reported. */
    public void stop(String error) {
        if (exceeded == null) {
            exceeded = error;
        }
    }

    /** Notes an error that a script would not get from Redis. The script may catch it and continue. */
    public void refused(String error) {
        refusal = error;
    }

    /** Returns and forgets the latest such error. */
    public Optional<String> takeRefusal() {
        Optional<String> latest = Optional.ofNullable(refusal);
        refusal = null;
        return latest;
    }

    /** The error with which {@link #stop} was called, unless a limit here was exceeded first. */
    public Optional<String> stopError() {
        return Optional.ofNullable(isSpent ? null : exceeded);
    }

    public boolean isExceeded() {
        return exceeded != null;
    }

    /** Whether the atomic command has exceeded a limit here, so that running it again may be expensive. */
    public boolean isSpent() {
        return isSpent;
    }

    public long work() {
        return work;
    }

    /** The size of all values and pages that commands have looked at or written, counted each time. */
    public long touchedBytes() {
        return touchedBytes;
    }

    public long copiedBytes() {
        return copiedBytes;
    }

    /** An upper bound of what the changes and messages add to a log entry. */
    public long changedBytes() {
        return changedBytes + changedPageBytes;
    }

    /** The reply of an atomic command that was stopped. */
    public Reply.ErrorReply failure() {
        return new Reply.ErrorReply(exceeded + "; nothing was changed");
    }
}
