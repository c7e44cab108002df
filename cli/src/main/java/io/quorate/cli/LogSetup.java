package io.quorate.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import ch.qos.logback.core.util.FileSize;
import io.quorate.server.files.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * How log lines look and which of them are written: on stderr, or into a file while stderr has only what a person who
 * watches a cluster wants to know, the controller's decisions and errors.
 *
 * <p>In code, because reading a file of XML takes a good part of the start of a process. A {@code logback-test.xml} on
 * the class path wins.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_TOP_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String FORMAT = "quorate.log.format";
    private static final String LEVEL = "quorate.log.level";
    private static final String FILE = "quorate.log.file";
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %msg%n";
    private static final String CONSOLE_PATTERN = "%d{HH:mm:ss.SSS} %msg%n%nopex";

    /** Tell of the controller's decisions, and of a cluster that is open to everybody. */
    private static final List<String> CONSOLE_LOGGERS =
            List.of("io.quorate.server.wiring.controller.ControllerLoop", "io.quorate.server.access.Authenticator");

    /** A log file is set aside at this size, and the one that was set aside before is dropped. */
    private static final FileSize FILE_LIMIT = FileSize.valueOf("32MB");

    /** Libraries that tell more than anybody wants to know. */
    private static final List<String> VERBOSE_LIBRARIES = List.of("io.netty", "io.vertx");

    /** Reports with a stack trace what happens to every connection that comes while a process stops. */
    private static final String ACCEPTOR = "io.netty.bootstrap.ServerBootstrap";

    /** Warns in terms of its own, with stack traces, of what the controllers' own lines say once. */
    private static final String RATIS = "org.apache.ratis";

    /** Report in the same way as errors that another controller is away, or that this one stops. */
    private static final List<String> FALSE_ALARM_LOGGERS =
            List.of("org.apache.ratis.util.LifeCycle", "org.apache.ratis.server.RaftServer$Division");

    /**
     * Says what is wanted; before the first line is logged. Processes that do not say write warnings only.
     *
     * @param format {@code text} or {@code json}
     * @param level the least severe lines that are written
     */
    public static void select(String format, String level) {
        System.setProperty(FORMAT, format);
        System.setProperty(LEVEL, level);
    }

    /** As {@link #select}, with the lines in a file. */
    public static void selectWithFile(String format, String level, Path file) {
        select(format, level);
        System.setProperty(FILE, file.toString());
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (LogSetup.class.getResource("/logback-test.xml") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        // What goes wrong here, such as a folder that cannot be written, is told in one line by whoever needs it.
        context.getStatusManager().add(new NopStatusListener());
        Level level = Level.toLevel(System.getProperty(LEVEL, "warn"), Level.INFO);
        if (level.isGreaterOrEqual(Level.INFO)) {
            VERBOSE_LIBRARIES.forEach(
                    name -> context.getLogger(name).setLevel(level.isGreaterOrEqual(Level.WARN) ? level : Level.WARN));
            context.getLogger(ACCEPTOR).setLevel(Level.ERROR);
            context.getLogger(RATIS).setLevel(Level.ERROR);
            FALSE_ALARM_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.OFF));
        }
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(level);
        String file = System.getProperty(FILE);
        if (file == null) {
            root.addAppender(console(context, encoder()));
        } else {
            root.addAppender(file(context, file));
            Appender<ILoggingEvent> console = console(context, text(CONSOLE_PATTERN));
            CONSOLE_LOGGERS.forEach(name -> context.getLogger(name).addAppender(console));
            root.addAppender(errorsOf(context, console));
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Appender<ILoggingEvent> console(LoggerContext context, Encoder<ILoggingEvent> encoder) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.setEncoder(started(context, encoder));
        appender.start();
        return appender;
    }

    private static Appender<ILoggingEvent> file(LoggerContext context, String file) {
        try {
            // Logback would create the cluster's folder with the permissions of the umask.
            Directories.createPrivate(Path.of(file).resolveSibling(""));
        } catch (IOException unusable) {
            // Reported by the command, which needs the folder too.
        }
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
        rolling.setContext(context);
        rolling.setParent(appender);
        rolling.setFileNamePattern(file + ".%i");
        rolling.setMaxIndex(1);
        SizeBasedTriggeringPolicy<ILoggingEvent> limit = new SizeBasedTriggeringPolicy<>();
        limit.setContext(context);
        limit.setMaxFileSize(FILE_LIMIT);
        appender.setContext(context);
        appender.setName("file");
        appender.setFile(file);
        appender.setEncoder(started(context, encoder()));
        appender.setRollingPolicy(rolling);
        appender.setTriggeringPolicy(limit);
        rolling.start();
        limit.start();
        appender.start();
        return appender;
    }

    /** Whatever is an error, unless the controller said it and it is written already. */
    private static Appender<ILoggingEvent> errorsOf(LoggerContext context, Appender<ILoggingEvent> target) {
        AppenderBase<ILoggingEvent> errors = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getLevel().isGreaterOrEqual(Level.ERROR)
                        && !CONSOLE_LOGGERS.contains(event.getLoggerName())) {
                    target.doAppend(event);
                }
            }
        };
        errors.setContext(context);
        errors.start();
        return errors;
    }

    private static Encoder<ILoggingEvent> started(LoggerContext context, Encoder<ILoggingEvent> encoder) {
        encoder.setContext(context);
        encoder.start();
        return encoder;
    }

    private static Encoder<ILoggingEvent> encoder() {
        return System.getProperty(FORMAT, "text").equals("json") ? json() : text(PATTERN);
    }

    private static Encoder<ILoggingEvent> text(String pattern) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setPattern(pattern);
        return encoder;
    }

    private static Encoder<ILoggingEvent> json() {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        return encoder;
    }
}
