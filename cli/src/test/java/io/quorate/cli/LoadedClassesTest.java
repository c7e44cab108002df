package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Scripts call short commands in loops, and every library that they load slows them down. */
class LoadedClassesTest {
    private static final String[] HEAVY = {
        "tools.jackson.",
        "org.slf4j.",
        "ch.qos.logback.",
        "io.vertx.",
        "io.netty.",
        "io.micrometer.",
        "sun.security.ssl."
    };

    @Test
    void aReadLoadsNoHeavyLibrary() throws IOException {
        HttpServer worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("ETag", "\"1-2\"");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("the value".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        worker.start();
        try {
            assertThat(get("http://127.0.0.1:" + worker.getAddress().getPort()))
                    .contains("the value", "io.quorate.client.QuorateClient")
                    .doesNotContain(HEAVY);
        } finally {
            worker.stop(0);
        }
    }

    /** Returns the command's output together with the JVM's class loading log. */
    private static String get(String worker) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xlog:class+load",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "get",
                        "k",
                        "--worker",
                        worker)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
