package io.quorate.server.access;

import ch.qos.logback.core.AsyncAppenderBase;
import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import io.quorate.core.access.Caller;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Who did what, or was refused it: a file with a JSON object on each line, never with a value or a secret. There is no
 * file before the first line. Used on one event loop; the disk has a thread of its own.
 */
public final class AuditLog implements AutoCloseable {
    /** A file is set aside at this size. */
    private static final FileSize FILE_LIMIT = new FileSize(16L << 20);

    /** Files that were set aside, the latest ones. */
    private static final int KEPT_FILES = 8;

    /** Lines that wait for the disk. Further ones are left out, which a line says once there is room again. */
    private static final int MAX_WAITING = 8_192;

    /** Lines in a minute about people who have not signed in, so that they cannot push out all the others. */
    static final int STRANGERS_A_MINUTE = 60;

    private static final int MAX_CHARS = 1_024;
    private static final int MAX_CHARS_OF_STRANGERS = 128;
    private static final JsonMapper MAPPER = new JsonMapper();

    /** What is noted. */
    public enum Extent {
        OFF,
        /** Sign-ins, refusals, and changes of users, roles and settings. */
        ON,
        /** Each read and write as well. */
        ALL
    }

    private final Path file;
    private final Extent extent;
    private @Nullable AsyncAppenderBase<String> queue;
    private @Nullable RollingFileAppender<String> disk;
    private Optional<Event> last = Optional.empty();
    private long repeated;
    private long leftOut;
    private long minute;
    private int strangers;

    public AuditLog(Path file, Extent extent) {
        this.file = file;
        this.extent = extent;
    }

    boolean hasReadsAndWrites() {
        return extent == Extent.ALL;
    }

    private record Event(String kind, Caller caller, String what, String outcome, boolean isStranger) {}

    /**
     * Notes an event. One that comes again and again is counted: a listing asks each partition for the same.
     *
     * @param what it was about, such as a path or a key
     */
    public void note(String kind, Caller caller, String what, String outcome) {
        note(new Event(kind, caller, what, outcome, caller.isNobody()));
    }

    /** Notes an event under a name that the caller has not proved, or that has no rights; it is rate-limited. */
    void noteStranger(String kind, Caller caller, String what, String outcome) {
        note(new Event(kind, caller, what, outcome, true));
    }

    private void note(Event event) {
        if (extent == Extent.OFF) {
            return;
        }
        if (last.equals(Optional.of(event))) {
            repeated++;
            return;
        }
        tellRepeated();
        if (isOneStrangerTooMany(event) || !hasRoom()) {
            leftOut++;
            last = Optional.empty();
        } else {
            tellLeftOut();
            append(event);
            last = Optional.of(event);
        }
    }

    private void tellRepeated() {
        if (repeated > 0 && hasRoom()) {
            append(new Event("repeated", Caller.NOBODY, "the event before, " + repeated + " times more", "", false));
        } else {
            leftOut += repeated;
        }
        repeated = 0;
    }

    private void tellLeftOut() {
        if (leftOut > 0) {
            append(new Event("left-out", Caller.NOBODY, leftOut + " events, as there were too many", "", false));
            leftOut = 0;
        }
    }

    /** Whether the queue takes an event and the line about omitted events before it. */
    private boolean hasRoom() {
        return queue == null || queue.getRemainingCapacity() > 1;
    }

    private void append(Event event) {
        Optional.ofNullable(queue).orElseGet(this::open).doAppend(line(event));
    }

    /** {@link Extent#ALL} keeps everything that was carried out, also for anonymous clients. */
    private boolean isOneStrangerTooMany(Event event) {
        if (!event.isStranger() || (extent == Extent.ALL && !isAttempt(event.kind()))) {
            return false;
        }
        long now = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
        strangers = now == minute ? strangers + 1 : 1;
        minute = now;
        return strangers > STRANGERS_A_MINUTE;
    }

    /** Whether a client without any rights can cause events of this kind. */
    static boolean isAttempt(String kind) {
        return kind.equals("sign-in") || kind.equals("refused");
    }

    private static String line(Event event) {
        String what = event.what();
        int most = event.isStranger() ? MAX_CHARS_OF_STRANGERS : MAX_CHARS;
        ObjectNode line = MAPPER.createObjectNode();
        line.put("time", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
        line.put("event", event.kind());
        line.put("user", event.caller().isNobody() ? null : event.caller().user());
        line.put("from", event.caller().source());
        line.put("what", what.length() > most ? what.substring(0, most) + "…" : what);
        line.put("outcome", event.outcome());
        return line.toString();
    }

    private AsyncAppenderBase<String> open() {
        ContextBase context = new ContextBase();
        RollingFileAppender<String> appender = new RollingFileAppender<>();
        FixedWindowRollingPolicy aside = new FixedWindowRollingPolicy();
        aside.setContext(context);
        aside.setParent(appender);
        aside.setFileNamePattern(file + ".%i");
        aside.setMaxIndex(KEPT_FILES);
        SizeBasedTriggeringPolicy<String> limit = new SizeBasedTriggeringPolicy<>();
        limit.setContext(context);
        limit.setMaxFileSize(FILE_LIMIT);
        EchoEncoder<String> encoder = new EchoEncoder<>();
        encoder.setContext(context);
        encoder.start();
        appender.setContext(context);
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        appender.setRollingPolicy(aside);
        appender.setTriggeringPolicy(limit);
        aside.start();
        limit.start();
        appender.start();
        AsyncAppenderBase<String> started = new AsyncAppenderBase<>();
        started.setContext(context);
        started.setQueueSize(MAX_WAITING);
        started.addAppender(appender);
        started.start();
        disk = appender;
        queue = started;
        return started;
    }

    /** Writes what waits. */
    @Override
    public void close() {
        tellRepeated();
        tellLeftOut();
        if (queue != null && disk != null) {
            queue.stop();
            disk.stop();
            queue = null;
        }
    }
}
