package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.quorate.platform.failure.ExitCode;
import io.quorate.transfer.admin.StoringWorker;
import io.quorate.transfer.cluster.ClusterReads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that need every partition, while one has no leader. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class UnavailablePartitionTest {
    private static final String REASON = "Partition 3 has no leader.";

    @TempDir
    Path directory;

    @AutoClose
    private final StoringWorker worker = new StoringWorker();

    private final CommandRun command = new CommandRun();

    UnavailablePartitionTest() throws IOException {}

    private void rejectUntilReported(HttpExchange exchange) throws IOException {
        if (command.errors.toString().contains(REASON)) {
            exchange.getRequestBody().readAllBytes();
            boolean opensSnapshot =
                    String.valueOf(exchange.getRequestURI().getQuery()).contains("cursor=" + ClusterReads.NEW_SNAPSHOT);
            StoringWorker.respond(
                    exchange,
                    200,
                    exchange.getRequestMethod().equals("POST")
                            ? "{'items':[{'status':201,'revision':'7-41'}]}"
                            : "{'items':[],'count':0,'deleted':0" + (opensSnapshot ? ",'cursor':'opened'}" : "}"));
        } else {
            StoringWorker.reject(exchange, 503, "no-leader", REASON);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "scan --count --worker",
                "export FILE --controller",
                "import FILE --controller",
                "del-prefix p --yes --controller"
            })
    void theReasonIsShownWhileTheCommandWaits(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("f"), "key,value\na,1\n");
        worker.server.removeContext("/batch");
        worker.server.createContext("/batch", this::rejectUntilReported);
        worker.server.createContext("/kv", this::rejectUntilReported);
        worker.server.createContext("/functions", StoringWorker::noDefinitions);
        worker.server.createContext("/indexes", StoringWorker::noDefinitions);
        String[] words = line.split(" ", -1);
        words[1] = words[1].replace("FILE", file.toString());

        assertThat(command.run(words, worker.address())).isZero();
        assertThat(command.errors.toString()).contains(REASON, "quorate status");
    }

    @Test
    void keysFailsInsteadOfPrintingAPartialList() {
        worker.server.createContext(
                "/ui/api/keys",
                exchange -> StoringWorker.respond(exchange, 200, "{'keys':['a'],'withoutAnswerOf':[]}"));
        worker.server.createContext("/ui/api/kv", exchange -> StoringWorker.reject(exchange, 503, "no-leader", REASON));

        assertThat(command.run(new String[] {"keys", "--controller", worker.address()}))
                .isEqualTo(ExitCode.UNREACHABLE);
        assertThat(command.errors.toString()).contains(REASON, "--worker ID");
        assertThat(command.run(new String[] {"keys", "--worker", "w1", "--controller", worker.address()}))
                .isZero();
        assertThat(command.printed.toString().lines()).containsExactly("a");
    }
}
