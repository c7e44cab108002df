package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transfer.admin.StoringWorker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports one hash from a fake Redis server. */
class ImportServerTest {
    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    @AutoClose
    private final StoringWorker worker = new StoringWorker();

    private final CommandRun command = new CommandRun();
    private final List<Thread> connections = new CopyOnWriteArrayList<>();

    ImportServerTest() throws IOException {}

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
        assertThat(importFrom(words -> reply(words, expiries), options)).isEqualTo(exitCode);
        assertThat(command.errors.toString()).contains(message);
    }

    @ParameterizedTest
    @CsvSource({"--dry-run, 2", "--dry-run --accept-loss, 0"})
    void aDisconnectedReplicaIsAnOutdatedSource(String options, int exitCode) {
        Function<List<String>, String> replica =
                words -> words.contains("default") ? "=master_link_status:down" : reply(words, "*1 :-1");

        assertThat(importFrom(replica, options)).isEqualTo(exitCode);
        assertThat(command.errors.toString()).contains("may be out of date");
    }

    @Test
    void otherDatabasesAreFoundWithoutInfo() {
        AtomicInteger selected = new AtomicInteger();
        Function<List<String>, String> restricted = words -> switch (words.getFirst()) {
            case "INFO" -> "-NOPERM";
            case "HELLO" -> "*1 $10 standalone";
            case "SELECT" -> {
                int database = Integer.parseInt(words.get(1));
                selected.set(database < 16 ? database : selected.get());
                yield database < 16 ? "+OK" : "-ERR_DB_index_is_out_of_range";
            }
            case "SCAN" -> selected.get() == 3 ? reply(words, "") : "*2 $1 0 *0";
            default -> reply(words, "*1 :-1");
        };

        assertThat(importFrom(restricted, "--dry-run --strict")).isZero();
        assertThat(command.errors.toString()).contains("would go to database 3.", "h = ");
    }

    /** A source that has denied a command is not asked again. The payload here is one that no release can decode. */
    @ParameterizedTest
    @CsvSource({":100, $1 x, 40, 40", ":100, -NOPERM, 20, 20", "-NOPERM, $1 x, 20, 0", ":99999999, $1 x, 40, 0"})
    void aCollectionThatIsLargeOrCannotBeDumpedIsReadWithCommands(String size, String dump, int asked, int dumped) {
        List<String> received = new CopyOnWriteArrayList<>();
        String keys = IntStream.range(10, 30).mapToObj(key -> " $2 " + key).collect(Collectors.joining());
        Function<List<String>, String> source = words -> {
            received.add(words.getFirst());
            return switch (words.getFirst()) {
                case "SCAN" -> "*2 $1 " + (words.get(1).equals("0") ? 1 : 0) + " *20" + keys;
                case "MEMORY" -> size;
                case "DUMP" -> dump;
                case "HPEXPIRETIME" -> "*1 :-1";
                default -> reply(words, "");
            };
        };

        assertThat(importFrom(source, "--dry-run")).isZero();
        assertThat(Stream.of("MEMORY", "DUMP", "HSCAN").map(name -> Collections.frequency(received, name)))
                .containsExactly(asked, dumped, 40);
    }

    @Test
    void bothConnectionsAreClosedIfTheServerCannotBeInspected() throws InterruptedException {
        Function<List<String>, String> failing = words -> words.contains("default") ? "-ERR" : reply(words, "*1 :-1");

        assertThat(importFrom(failing, "--dry-run")).isNotZero();
        assertThat(connections).hasSize(2);
        for (Thread connection : connections) {
            assertThat(connection.join(Duration.ofSeconds(10))).isTrue();
        }
    }

    private int importFrom(Function<List<String>, String> replies, String options) {
        Thread.startVirtualThread(() -> accept(replies));
        return command.run(
                new String[] {"import", "redis://127.0.0.1:" + server.getLocalPort(), "--controller", worker.address()},
                options.split(" "));
    }

    private void accept(Function<List<String>, String> replies) {
        try {
            while (!server.isClosed()) {
                Socket socket = server.accept();
                Thread connection = Thread.ofVirtual().unstarted(() -> serve(socket, replies));
                connections.add(connection);
                connection.start();
            }
        } catch (IOException closed) { // The test has ended.
        }
    }

    private static void serve(Socket socket, Function<List<String>, String> replies) {
        try (socket) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            for (String header = in.readLine(); header != null; header = in.readLine()) {
                List<String> words = new ArrayList<>();
                while (words.size() < Integer.parseInt(header.substring(1))) {
                    in.readLine();
                    words.add(in.readLine());
                }
                String text = replies.apply(words);
                String reply = text.startsWith("=")
                        ? "$%d\r\n%s\r\n".formatted(text.length() - 1, text.substring(1))
                        : (text + " ").replace(" ", "\r\n").replace('_', ' ');
                socket.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException closed) { // The import has ended.
        }
    }

    /** A space represents a line break, and an underscore a space, except in a bulk string that follows "=". */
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
