package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests {@code quorate salvage} against a controller that returns a fixed plan. */
class SalvageCommandTest {
    private static final byte[] PLAN = """
        {"lost": "replicas", "problem": "too few workers are left", "gone": ["w2", "w3"], "warnings": [],
         "losses": [{"partition": 5, "committedIndex": 9, "survivors": [{"worker": "w1", "term": 2, "index": 7, "damaged": false}]}]}
        """.getBytes(StandardCharsets.UTF_8);

    @Test
    void aPlanThatCannotRunIsShownBeforeTheError() throws IOException {
        HttpServer controller = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/admin/salvage", exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, PLAN.length);
                        exchange.getResponseBody().write(PLAN);
                    }
                });
        controller.start();
        try {
            CommandRun command = new CommandRun();
            String address = "http://127.0.0.1:" + controller.getAddress().getPort();

            assertThat(command.run(new String[] {"salvage", "--controller", address}))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(command.printed.toString())
                    .contains("Lost workers: w2, w3", "any write after revision 2-7; at least 2 of them")
                    .doesNotContain("--yes");
            assertThat(command.errors.toString()).contains("too few workers are left");
        } finally {
            controller.stop(0);
        }
    }
}
