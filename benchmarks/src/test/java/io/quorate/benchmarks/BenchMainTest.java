package io.quorate.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.Routing;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

@Timeout(30)
class BenchMainTest {
    private final StringWriter printed = new StringWriter();

    @Test
    void aLostWriteIsExitCode3() throws IOException {
        try (LoopbackStore store = LoopbackStore.forgetting("key-000000000007")) {
            assertThat(fillAndVerify(store)).isEqualTo(3);
        }
        assertThat(printed.toString()).contains("LOST");
    }

    @Test
    void aLostServerIsExitCode1AndOneLine() throws IOException {
        LoopbackStore gone = LoopbackStore.honest();
        gone.close();
        assertThat(fillAndVerify(gone)).isEqualTo(1);
        assertThat(printed.toString().lines().toList()).last().asString().startsWith("Cannot connect to");
    }

    @Test
    void aUsageErrorIsExitCode2() {
        assertThat(run("peers", "--only", "mysql")).isEqualTo(2);
        assertThat(run("peers", "--only", "set", "--rounds", "0")).isEqualTo(2);
        assertThat(run("peers", "--baseline", "no-such-build")).isEqualTo(2);
        assertThat(run("peers", "--with", "mysql")).isEqualTo(2);
        assertThat(run("large", "--only", "get")).isEqualTo(2);
        assertThat(run("large", "--size", "10")).isEqualTo(2);
        assertThat(run("mix", "--sync-latency", "3")).isEqualTo(2);
        assertThat(run("mix", "--serial-syncs")).isEqualTo(2);
        assertThat(run("mix", "--with", "waitaof")).isEqualTo(2);
        assertThat(run("mix", "--nodes", "3", "--event", "drain")).isEqualTo(2);
        assertThat(run("search", "--documents", "15")).isEqualTo(2);
        assertThat(run("search", "--dimensions", "4096")).isEqualTo(2);
        assertThat(run("startup", "--rounds", "0")).isEqualTo(2);
        assertThat(run("jobs", "--faults", "0")).isEqualTo(2);
        assertThat(printed.toString()).contains("--rounds must be at least 1.", "no-such-build does not.");
    }

    /** Runs a subcommand that does what every benchmark does. */
    private int fillAndVerify(LoopbackStore store) {
        Routing routing = Routing.local(IntStream.of(store.address().getPort()));
        LoadGenerator generator = LoadGenerator.over(routing, _ -> new RedisCodec(new Content(20), Wait.NOTHING), 100);
        Runnable benchmark = () -> {
            generator.fill();
            generator.verify("The store");
        };
        return run(BenchMain.commandLine().addSubcommand("fill", CommandSpec.wrapWithoutInspection(benchmark)), "fill");
    }

    private int run(String... words) {
        return run(BenchMain.commandLine(), words);
    }

    private int run(CommandLine line, String... words) {
        line.setOut(new PrintWriter(printed)).setErr(new PrintWriter(printed));
        return line.execute(words);
    }
}
