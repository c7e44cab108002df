package io.quorate.node.redisconf;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import ch.qos.logback.core.AppenderBase;
import io.quorate.node.config.InvalidSettingsException;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Copies the log to the machine's syslog, in the format of RFC 3164. Lines that it does not accept at once are dropped. */
final class Syslog extends AppenderBase<ILoggingEvent> {
    static final String SOCKET = "/dev/log";

    private static final int USER = 1;
    private static final int LOCAL_0 = 16;
    private static final int SEVERITIES = 8;

    private final String socket;
    private final String tag;
    private final int facility;

    private Syslog(String socket, String tag, int facility) {
        this.socket = socket;
        this.tag = tag;
        this.facility = facility;
    }

    static Optional<Syslog> of(RedisConf config, String socket) throws InvalidSettingsException {
        String name = config.choice(
                Directive.SYSLOG_FACILITY, "local0 local1 local2 local3 local4 local5 local6 local7 user".split(" "));
        int facility = name.equals("user") ? USER : LOCAL_0 + Integer.parseInt(name.substring("local".length()));
        String tag = config.text(Directive.SYSLOG_IDENT, "redis") + "["
                + ProcessHandle.current().pid() + "]";
        return config.isYes(Directive.SYSLOG_ENABLED, false)
                ? Optional.of(new Syslog(socket, tag, facility))
                : Optional.empty();
    }

    void attach() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        setContext(root.getLoggerContext());
        start();
        root.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        IThrowableProxy cause = event.getThrowableProxy();
        UnixDatagram.send(
                socket,
                "<" + (facility * SEVERITIES + LevelToSyslogSeverity.convert(event)) + ">" + tag + ": "
                        + event.getFormattedMessage()
                        + (cause == null ? "" : " (" + cause.getClassName() + ": " + cause.getMessage() + ")"));
    }
}
