package io.quorate.node.redisconf;

import io.quorate.node.Lifecycle;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.failure.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a configuration asks of the process rather than of the node: a PID file, syslog, and reports to systemd. */
public final class ServiceProcess implements Lifecycle {
    private static final long INIT_PID = 1;

    /** Test harnesses and scripts wait for this line of Redis. */
    private static final String READY = "Ready to accept connections ";

    private final List<String> ignored;
    private final boolean suggestsRelaxed;
    private final Optional<Path> pidFile;
    private final Optional<String> notifySocket;
    private final Optional<Syslog> syslog;
    private final Optional<Path> socket;
    private final String socketGroup;
    private final boolean wantsBackground;
    private final String readyLine;
    private final boolean hasUpstart;
    private final boolean hasLogFile;
    private final Consumer<String> output;
    private volatile boolean hasPidFile;

    /** @param output prints a line on standard output */
    public ServiceProcess(RedisConf config, Map<String, String> environment, Consumer<String> output)
            throws InvalidSettingsException {
        String supervised = config.choice(Directive.SUPERVISED, "no", "auto", "systemd", "upstart");
        this.hasUpstart = supervised.matches("auto|upstart") && environment.containsKey("UPSTART_JOB");
        this.readyLine = READY
                + (config.port(Directive.PORT, 1) > 0
                        ? "tcp"
                        : config.port(Directive.TLS_PORT, 0) > 0 ? "tls" : "unix");
        this.output = output;
        this.hasLogFile = config.nonEmpty(Directive.LOGFILE).isPresent();
        this.ignored = config.ignored();
        this.suggestsRelaxed = config.suggestsRelaxed();
        this.pidFile = config.path(Directive.PIDFILE);
        this.notifySocket =
                Optional.ofNullable(environment.get("NOTIFY_SOCKET")).filter(_ -> !supervised.equals("no"));
        this.syslog = Syslog.of(config, Syslog.SOCKET);
        this.socket = config.path(Directive.UNIXSOCKET);
        this.socketGroup = config.text(Directive.UNIXSOCKETGROUP, "");
        this.wantsBackground = config.isYes(Directive.DAEMONIZE, false) && notifySocket.isEmpty() && !hasUpstart;
    }

    /** The first process of a container stays in the foreground, because the container would end with it. */
    public boolean daemonizes() {
        return wantsBackground
                && !Daemon.isThisProcess()
                && ProcessHandle.current().pid() != INIT_PID;
    }

    /** Call it once logging is configured. */
    public void beginLog() {
        syslog.ifPresent(Syslog::attach);
        if (!ignored.isEmpty()) {
            log().warn("Ignoring directives that have no meaning in Quorate: {}", String.join(", ", ignored));
        }
        if (suggestsRelaxed) {
            log().info(
                            "Whatever appendfsync says, replies wait for the disk by default. For the effect of 'everysec', set 'durability relaxed'.");
        }
    }

    /** Only now is it certain that no other process runs with this configuration. */
    @Override
    public void started() throws StartupException {
        if (socket.isPresent() && !socketGroup.isEmpty()) {
            setGroup(socket.get());
        }
        if (pidFile.isPresent()) {
            try {
                Files.writeString(pidFile.get(), ProcessHandle.current().pid() + "\n");
                hasPidFile = true;
            } catch (IOException e) {
                log().warn("Cannot write the pidfile: {}. Continuing without it.", FileFailure.reason(e));
            }
        }
    }

    private void setGroup(Path file) throws StartupException {
        try {
            Files.getFileAttributeView(file, PosixFileAttributeView.class)
                    .setGroup(file.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByGroupName(socketGroup));
        } catch (IOException e) {
            throw new StartupException(
                    "Cannot give " + file + " to the group " + socketGroup + ": " + FileFailure.reason(e)
                            + ". Set unixsocketgroup to a group of this user.",
                    e);
        }
    }

    @Override
    public String explain(String failure) {
        return OwnSettings.withFlags(failure);
    }

    @Override
    public void ready() {
        if (hasLogFile) {
            log().info(readyLine);
        }
        output.accept("* " + readyLine);
        if (notifySocket.isPresent()
                && !UnixDatagram.send(notifySocket.get(), "STATUS=Ready to accept connections\nREADY=1\n")) {
            log().warn("Cannot report readiness to systemd at {}.", notifySocket.get());
        }
        if (hasUpstart) {
            suspend();
        }
    }

    /** A job with {@code expect stop} reports readiness by stopping itself, and Upstart lets it continue. */
    private static void suspend() {
        try {
            var _ = new ProcessBuilder(
                            "sh",
                            "-c",
                            "kill -s STOP " + ProcessHandle.current().pid())
                    .start();
        } catch (IOException e) {
            log().warn("Cannot report readiness to Upstart: {}.", FileFailure.reason(e));
        }
    }

    @Override
    public void stopped() {
        try {
            if (hasPidFile) {
                Files.deleteIfExists(pidFile.orElseThrow());
            }
        } catch (IOException e) {
            log().warn("Cannot remove the pidfile: {}.", FileFailure.reason(e));
        }
    }

    /** Not a constant, because the first logger fixes the configuration of logging. */
    private static Logger log() {
        return LoggerFactory.getLogger("RedisServer");
    }
}
