package io.quorate.platform.files;

import ch.qos.logback.core.Appender;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.spi.ContextAware;
import ch.qos.logback.core.spi.LifeCycle;
import ch.qos.logback.core.util.FileSize;

/** The parts of Logback that a process's log and the audit log share. */
public final class LogParts {
    private LogParts() {}

    /** Returns a started appender that rotates its file at a size, and retains a number of rotated files. */
    public static <E> Appender<E> rotated(
            Context context, String file, Encoder<E> encoder, FileSize size, int retained) {
        RollingFileAppender<E> appender = new RollingFileAppender<>();
        FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
        rolling.setParent(appender);
        rolling.setFileNamePattern(file + ".%i");
        rolling.setMaxIndex(retained);
        SizeBasedTriggeringPolicy<E> limit = new SizeBasedTriggeringPolicy<>();
        limit.setMaxFileSize(size);
        appender.setName("file");
        appender.setFile(file);
        appender.setEncoder(started(context, encoder));
        appender.setRollingPolicy(started(context, rolling));
        appender.setTriggeringPolicy(started(context, limit));
        return started(context, appender);
    }

    public static <T extends ContextAware & LifeCycle> T started(Context context, T component) {
        component.setContext(context);
        component.start();
        return component;
    }
}
