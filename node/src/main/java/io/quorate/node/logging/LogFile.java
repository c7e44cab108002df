package io.quorate.node.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Appends the log to LOG_FILE. Like Redis, it opens the file for each line, so that logrotate may rename or truncate it
 * without a signal. A line that cannot be written goes to standard error.
 */
final class LogFile extends AppenderBase<ILoggingEvent> {
    private final String path;
    private final Encoder<ILoggingEvent> encoder;

    LogFile(String path, Encoder<ILoggingEvent> encoder) {
        this.path = path;
        this.encoder = encoder;
    }

    /** Unlike a channel, this stream also works on a thread that has been interrupted. */
    static void write(String path, byte[] bytes) throws IOException {
        try (OutputStream file = new FileOutputStream(path, true)) {
            file.write(bytes);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        byte[] line = encoder.encode(event);
        try {
            write(path, line);
        } catch (IOException unwritable) {
            System.err.writeBytes(line);
        }
    }
}
