package io.quorate.node.redisconf;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceProcessTest {
    private static final long PID = ProcessHandle.current().pid();

    @TempDir
    Path directory = Path.of("");

    @Test
    void thePidFileExistsOnlyWhileTheNodeRuns() throws Exception {
        ServiceProcess process =
                new ServiceProcess(Configs.ofArguments(directory, "--pidfile", "pid"), Map.of(), _ -> {});
        assertThat(directory).isEmptyDirectory();

        process.started();
        assertThat(directory.resolve("pid")).hasContent(Long.toString(PID));

        process.stopped();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFailureNamesDirectivesInsteadOfVariablesThatHaveNoEffect() throws Exception {
        ServiceProcess process = new ServiceProcess(Configs.ofArguments(directory), Map.of(), _ -> {});

        assertThat(process.explain("Use REDIS_PORT, REDIS_TLS_PORT=off or REDIS_BIND, and START_TIMEOUT=0."))
                .startsWith("Use --port, --tls-port 0 or --bind, and")
                .contains("--start-timeout");
    }

    @Test
    void aSupervisedProcessStaysInTheForeground() throws Exception {
        RedisConf config = Configs.ofLines("daemonize yes; supervised auto");

        assertThat(new ServiceProcess(config, Map.of(), _ -> {}).daemonizes()).isTrue();
        assertThat(new ServiceProcess(config, Map.of("NOTIFY_SOCKET", "unused"), _ -> {}).daemonizes())
                .isFalse();
        RedisConf upstart = Configs.ofLines("daemonize yes; supervised upstart");
        assertThat(new ServiceProcess(upstart, Map.of(), _ -> {}).daemonizes()).isTrue();
        assertThat(new ServiceProcess(upstart, Map.of("UPSTART_JOB", "redis"), _ -> {}).daemonizes())
                .isFalse();
    }

    @Test
    void systemdAndSyslogGetDatagrams() throws Exception {
        String socket = directory.resolve("socket").toString();
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        try {
            listen(loop, socket, received);
            RedisConf config =
                    Configs.ofLines("supervised systemd; syslog-enabled yes; syslog-ident q; syslog-facility local3");
            LoggingEvent event = new LoggingEvent();
            event.setLevel(Level.WARN);
            event.setMessage("full");

            new ServiceProcess(config, Map.of("NOTIFY_SOCKET", socket), _ -> {}).ready();
            Syslog.of(config, socket).orElseThrow().append(event);

            assertThat(received.poll(30, TimeUnit.SECONDS)).endsWith("\nREADY=1\n");
            assertThat(received.poll(30, TimeUnit.SECONDS)).isEqualTo("<156>q[" + PID + "]: full");
            assertThat(UnixDatagram.send(socket + ".missing", "lost")).isFalse();
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync().getNow();
        }
    }

    private static void listen(EventLoopGroup loop, String socket, BlockingQueue<String> received)
            throws InterruptedException {
        new Bootstrap()
                .group(loop)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
                        received.add(packet.content().toString(StandardCharsets.UTF_8));
                    }
                })
                .bind(new DomainSocketAddress(socket))
                .sync()
                .getNow();
    }
}
