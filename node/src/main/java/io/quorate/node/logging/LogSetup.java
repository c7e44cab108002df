package io.quorate.node.logging;

import static io.quorate.platform.files.LogParts.started;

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
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import ch.qos.logback.core.util.FileSize;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.LogParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Configures logging. Lines go to stderr, or to a file; with a file, stderr shows only errors and cluster events.
 *
 * <p>The configuration is code because parsing XML would add noticeably to startup time. A {@code logback-test.xml} on
 * the class path takes precedence.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_TOP_PRIORITY)
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String FORMAT = "quorate.log.format";
    private static final String LEVEL = "quorate.log.level";
    private static final String FILE = "quorate.log.file";
    private static final String OPERATORS_FILE = "quorate.log.append";
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %msg%n";
    private static final String CONSOLE_PATTERN = "%d{HH:mm:ss.SSS} %msg%n%nopex";

    /** Loggers that report cluster events and warn about a cluster without authentication. */
    private static final List<String> CONSOLE_LOGGERS =
            List.of("io.quorate.node.wiring.controller.ControllerLoop", "io.quorate.node.access.Authenticator");

    private static final List<String> FAILURE_DETECTION_LOGGERS =
            List.of("io.quorate.node.wiring.controller.ControllerLoop", "io.quorate.node.peer.link.OutgoingLink");

    /** The log file is rotated at this size; one rotated file is retained. */
    private static final FileSize FILE_LIMIT = FileSize.valueOf("32MB");

    private static final List<String> VERBOSE_LIBRARIES = List.of("io.netty", "io.vertx");

    /** Logs a stack trace for every connection that arrives during shutdown. */
    private static final String ACCEPTOR = "io.netty.bootstrap.ServerBootstrap";

    /** Duplicates the controller's own warnings, with stack traces. */
    private static final String RATIS = "org.apache.ratis";

    /** These log an error when another controller is unreachable or this one shuts down. */
    private static final List<String> FALSE_ALARM_LOGGERS =
            List.of("org.apache.ratis.util.LifeCycle", "org.apache.ratis.server.RaftServer$Division");

    /**
     * Selects the format and level. Must be called before anything is logged; otherwise the level is {@code warn}.
     *
     * @param format {@code text} or {@code json}
     */
    public static void select(String format, String level) {
        System.setProperty(FORMAT, format);
        System.setProperty(LEVEL, level);
    }

    /** Like {@link #select}, but logs to a file. */
    public static void selectWithFile(String format, String level, Path file) {
        select(format, level);
        System.setProperty(FILE, file.toString());
    }

    /** Sends the whole log to a file that the operator rotates. Must be called before anything is logged. */
    public static void appendTo(String file) throws IOException {
        LogFile.write(file, new byte[0]);
        System.setProperty(OPERATORS_FILE, file);
    }

    /** Keeps the controller of a node that shuts down from reporting its own worker as failed. */
    public static void silenceFailureDetection() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            FAILURE_DETECTION_LOGGERS.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
        }
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (LogSetup.class.getResource("/logback-test.xml") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        // Failures here, such as a read-only directory, are reported by the command that needs the directory.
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
        String operatorsFile = System.getProperty(OPERATORS_FILE);
        if (operatorsFile != null) {
            root.addAppender(started(context, new LogFile(operatorsFile, started(context, encoder()))));
        } else if (file == null) {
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
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.setEncoder(started(context, encoder));
        return started(context, appender);
    }

    private static Appender<ILoggingEvent> file(LoggerContext context, String file) {
        try {
            // Logback would create the data directory with the permissions of the umask.
            Directories.createPrivate(Path.of(file).resolveSibling(""));
        } catch (IOException unusable) {
            // Reported by the command, which needs the directory too.
        }
        return LogParts.rotated(context, file, encoder(), FILE_LIMIT, 1);
    }

    /** Forwards errors to the target, except those of loggers that already write to it. */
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
        return started(context, errors);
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
