package io.quorate.resp.stats;

import io.quorate.api.Bytes;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.Refusal;
import io.quorate.core.activity.Refusal.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * What a worker has refused: the commands that Redis would have run, and the denials of ACL LOG. Each kind keeps its latest
 * entries. Confined to the event loop, except for {@link #total}.
 */
public final class RefusalLog {
    static final int MAX_ENTRIES = 128;
    private static final int MAX_DETAIL_CHARS = 200;

    /**
     * @param storedKey of a denial, if it is known; the detail then names it
     * @param context {@code toplevel}, {@code multi} or {@code lua}
     */
    public record Subject(
            Reason reason,
            String command,
            String detail,
            Optional<Bytes> storedKey,
            String context,
            String user,
            String client) {}

    /** @param clientInfo the latest connection's line in CLIENT LIST, for a denial */
    public record Entry(Subject subject, long id, long count, long firstMillis, long lastMillis, String clientInfo) {
        /** The permission to monitor does not include the names of keys and channels. */
        public Refusal shownTo(Permissions reader) {
            boolean isShown = switch (subject.reason()) {
                case KEY ->
                    reader.admin()
                            || subject.storedKey().filter(reader::canRead).isPresent();
                case CHANNEL -> reader.admin() || reader.canSubscribe(Bytes.utf8(subject.detail()));
                case UNSUPPORTED, LIMIT, CROSSSLOT, AUTH, COMMAND -> true;
            };
            return new Refusal(
                    subject.reason().label(),
                    subject.command(),
                    isShown ? subject.detail() : "",
                    subject.user(),
                    subject.client(),
                    count,
                    lastMillis);
        }
    }

    private final LongSupplier wallMillis;

    /** The latest last. */
    private final SequencedMap<Subject, Entry> refusals = new LinkedHashMap<>();

    private final SequencedMap<Subject, Entry> denials = new LinkedHashMap<>();
    private final Map<Reason, Long> totals = new ConcurrentHashMap<>();
    private long nextId;

    public RefusalLog(LongSupplier wallMillis) {
        this.wallMillis = wallMillis;
    }

    public static String shortened(String detail) {
        return Denial.abbreviate(detail, MAX_DETAIL_CHARS).replaceAll("\\p{Cc}", "?");
    }

    public void add(Subject subject, String clientInfo) {
        totals.merge(subject.reason(), 1L, Long::sum);
        SequencedMap<Subject, Entry> entries = subject.reason().isDenial() ? denials : refusals;
        long now = wallMillis.getAsLong();
        Entry last = entries.get(subject);
        entries.putLast(
                subject,
                last == null
                        ? new Entry(subject, nextId++, 1, now, now, clientInfo)
                        : new Entry(subject, last.id(), last.count() + 1, last.firstMillis(), now, clientInfo));
        if (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
    }

    /** The latest first. */
    public List<Entry> entries(boolean ofDenials) {
        return List.copyOf((ofDenials ? denials : refusals).sequencedValues().reversed());
    }

    public void clear(boolean ofDenials) {
        (ofDenials ? denials : refusals).clear();
    }

    /** Since the worker started. Thread-safe. */
    public long total(Reason reason) {
        return totals.getOrDefault(reason, 0L);
    }
}
