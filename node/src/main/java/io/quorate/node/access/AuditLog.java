package io.quorate.node.access;

import io.quorate.core.access.Caller;
import io.quorate.core.access.Denial;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The audit log: one JSON object per line, never containing a value or a secret. Events that the file
 * cannot take are dropped, and a later line reports how many. Confined to one event loop.
 */
public final class AuditLog implements AutoCloseable {
    /** Rate limit for unauthenticated events, so that they cannot displace all others. */
    static final int MAX_UNAUTHENTICATED_PER_MINUTE = 60;

    private static final int MAX_CHARS = 1_024;
    private static final int MAX_UNAUTHENTICATED_CHARS = 128;
    private static final JsonMapper MAPPER = new JsonMapper();

    /** Which events are logged. */
    public enum Scope {
        OFF,
        /** Authentication attempts, denials, and changes to users, roles and settings. */
        ON,
        /** Also every read and write. */
        ALL
    }

    private final AuditFile file;
    private final Scope scope;
    private Optional<Event> last = Optional.empty();
    private long repeated;
    private long dropped;
    private long minute;
    private int unauthenticated;

    public AuditLog(AuditFile file, Scope scope) {
        this.file = file;
        this.scope = scope;
    }

    boolean logsReadsAndWrites() {
        return scope == Scope.ALL;
    }

    private record Event(String kind, Caller caller, String what, String outcome, boolean isUnauthenticated) {}

    /**
     * Logs an event. Consecutive duplicates are counted instead, because a listing repeats one request per partition.
     *
     * @param what the subject, such as a path or a key
     */
    public void log(String kind, Caller caller, String what, String outcome) {
        log(new Event(kind, caller, what, outcome, caller.isAnonymous()));
    }

    /** Logs a rate-limited event for a caller who is unauthenticated or has no permissions. */
    void logUnauthenticated(String kind, Caller caller, String what, String outcome) {
        log(new Event(kind, caller, what, outcome, true));
    }

    private void log(Event event) {
        if (scope == Scope.OFF) {
            return;
        }
        if (last.equals(Optional.of(event))) {
            repeated++;
            return;
        }
        logRepeated();
        if (exceedsRateLimit(event) || !file.hasCapacity()) {
            dropped++;
            last = Optional.empty();
        } else {
            logDropped();
            append(event);
            last = Optional.of(event);
        }
    }

    private void logRepeated() {
        if (repeated > 0 && file.hasCapacity()) {
            append(new Event(
                    "repeated", Caller.ANONYMOUS, "previous event repeated " + repeated + " times", "", false));
        } else {
            dropped += repeated;
        }
        repeated = 0;
    }

    private void logDropped() {
        if (dropped > 0) {
            append(new Event(
                    "left-out", Caller.ANONYMOUS, dropped + " events dropped because of their rate", "", false));
            dropped = 0;
        }
    }

    private void append(Event event) {
        file.append(line(event));
    }

    /** {@link Scope#ALL} logs every executed operation, even for anonymous clients. */
    private boolean exceedsRateLimit(Event event) {
        if (!event.isUnauthenticated() || (scope == Scope.ALL && !isAttempt(event.kind()))) {
            return false;
        }
        long now = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
        unauthenticated = now == minute ? unauthenticated + 1 : 1;
        minute = now;
        return unauthenticated > MAX_UNAUTHENTICATED_PER_MINUTE;
    }

    /** Whether a client without any permissions can cause events of this kind. */
    static boolean isAttempt(String kind) {
        return kind.equals("sign-in") || kind.equals("refused");
    }

    private static String line(Event event) {

        int max = event.isUnauthenticated() ? MAX_UNAUTHENTICATED_CHARS : MAX_CHARS;
        ObjectNode line = MAPPER.createObjectNode();
        line.put("time", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
        line.put("event", event.kind());
        line.put("user", event.caller().isAnonymous() ? null : event.caller().user());
        line.put("from", event.caller().source());
        line.put("what", Denial.abbreviate(event.what(), max));
        line.put("outcome", event.outcome());
        return line.toString();
    }

    /** Flushes the queued events. */
    @Override
    public void close() {
        logRepeated();
        logDropped();
        file.close();
    }
}
