package io.quorate.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.api.Bytes;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class TlsDetectorTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aRejectedHealthCheckIsNotLogged(@TempDir Path directory) throws Exception {
        NodeTls encryption = new TestCertificates(directory).encryption(new Subject(Subject.Kind.WORKER, "w1"));
        encryption.require(true);
        CompletableFuture<String> firstRejection = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getMessage().startsWith("Rejected")) {
                    firstRejection.complete(event.getFormattedMessage());
                }
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(NodeTls.class);
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        log.start();
        int port = vertx.createNetServer()
                .connectHandler(socket -> encryption.addTlsDetector(
                        ((NetSocketInternal) socket).channelHandlerContext().pipeline(), Bytes.utf8("TLS!")))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        try (Socket check = new Socket(InetAddress.getLoopbackAddress(), port);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            check.getOutputStream().write("GET /livez HTTP/1.1".getBytes(StandardCharsets.US_ASCII));
            assertThat(check.getInputStream().readAllBytes()).asString().isEqualTo("TLS!");
            client.getOutputStream().write("GET /kv/k HTTP/1.1".getBytes(StandardCharsets.US_ASCII));

            assertThat(firstRejection.get(20, TimeUnit.SECONDS)).contains(":" + client.getLocalPort());
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }
    }
}
