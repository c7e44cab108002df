package io.quorate.node.access;

import ch.qos.logback.core.AsyncAppenderBase;
import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.util.FileSize;
import io.quorate.platform.files.LogParts;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The file of the audit log, which is created for the first line, and written and rotated in the background. Thread-safe. */
public final class AuditFile {
    /** The size at which the file is rotated. */
    private static final FileSize FILE_LIMIT = new FileSize(16L << 20);

    private static final int MAX_ROTATED_FILES = 8;
    private static final int MAX_QUEUED = 8_192;

    /** Each of the two roles may add an event, and a line about dropped ones. */
    private static final int RESERVED_LINES = 4;

    private final Path file;
    private @Nullable AsyncAppenderBase<String> queue;

    public AuditFile(Path file) {
        this.file = file;
    }

    /** Whether two more lines can be appended without waiting. */
    public synchronized boolean hasCapacity() {
        return queue == null || queue.getRemainingCapacity() >= RESERVED_LINES;
    }

    public synchronized void append(String line) {
        if (queue == null) {
            queue = open();
        }
        queue.doAppend(line);
    }

    /** Writes the queued lines, and closes the file. A further line opens it again. */
    public synchronized void close() {
        if (queue != null) {
            queue.stop();
            queue.detachAndStopAllAppenders();
            queue = null;
        }
    }

    private AsyncAppenderBase<String> open() {
        ContextBase context = new ContextBase();

        AsyncAppenderBase<String> started = new AsyncAppenderBase<>();
        started.setContext(context);
        started.setQueueSize(MAX_QUEUED);
        started.addAppender(
                LogParts.rotated(context, file.toString(), new EchoEncoder<>(), FILE_LIMIT, MAX_ROTATED_FILES));
        started.start();
        return started;
    }
}
