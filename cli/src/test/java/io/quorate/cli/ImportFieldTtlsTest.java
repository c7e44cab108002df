package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports one hash from a fake Redis server, because Redis 7.0 has no TTLs on fields. */
class ImportFieldTtlsTest {
    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    private final CommandRun command = new CommandRun();

    ImportFieldTtlsTest() throws IOException {}

    @ParameterizedTest
    @CsvSource({
        "*1 :5000, --dry-run --as-json, 2, no longer expire. Affected keys: h.",
        "*1 :5000, --dry-run --strict, 0, --db 0:1",
        "*1 :5000, --dry-run --strict --as-json, 2, no longer expire",
        "-NOPERM, --dry-run --strict, 2, denied HPEXPIRETIME",
        "*1 :-1, --dry-run --strict, 0, --db 0:1",
        "-ERR_unknown_command, --dry-run --strict, 0, --db 0:1"
    })
    void aLostTtlIsReported(String expiries, String options, int exitCode, String message) {
        Thread.startVirtualThread(() -> accept(expiries));
        String[] words = {"import", "redis://127.0.0.1:" + server.getLocalPort()};

        assertThat(command.run(words, options.split(" "))).isEqualTo(exitCode);
        assertThat(command.errors.toString()).contains(message);
    }

    private void accept(String expiries) {
        try {
            while (!server.isClosed()) {
                Socket socket = server.accept();
                Thread.startVirtualThread(() -> serve(socket, expiries));
            }
        } catch (IOException closed) { // The test has ended.
        }
    }

    private static void serve(Socket socket, String expiries) {
        try (socket) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            for (String header = in.readLine(); header != null; header = in.readLine()) {
                List<String> words = new ArrayList<>();
                while (words.size() < Integer.parseInt(header.substring(1))) {
                    in.readLine();
                    words.add(in.readLine());
                }
                String reply =
                        (reply(words, expiries) + " ").replace(" ", "\r\n").replace('_', ' ');
                socket.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException closed) { // The import has ended.
        }
    }

    /** A space represents a line break, and an underscore a space. */
    private static String reply(List<String> words, String expiries) {
        return switch (words.getFirst()) {
            case "INFO" -> "$10 db0:keys=1";
            case "SCAN" -> "*2 $1 0 *1 $1 h";
            case "PTTL" -> ":-1";
            case "GET" -> "-WRONGTYPE";
            case "TYPE" -> "+hash";
            case "HSCAN" -> "*2 $1 0 *2 $1 f $1 v";
            case "HGETALL" -> "*2 $1 f $1 v";
            case "HPEXPIRETIME" -> words.equals(List.of("HPEXPIRETIME", "h", "FIELDS", "1", "f")) ? expiries : "-ERR";
            default -> "+OK";
        };
    }
}
