package io.quorate.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

@Timeout(30)
class BenchMainTest {
    private final StringWriter printed = new StringWriter();

    @Test
    void aLoadIsMeasuredAndReadBack() throws IOException {
        try (LoopbackStore store = LoopbackStore.honest()) {
            assertThat(load(store, "put:2x2,get:2")).isZero();
        }
        assertThat(printed.toString()).contains("put:2x2").contains("get:2").contains("no acknowledged write was lost");
    }

    @Test
    void aLostWriteIsExitCode3() throws IOException {
        try (LoopbackStore store = LoopbackStore.forgetting("key-000000000007")) {
            assertThat(load(store, "get:2")).isEqualTo(3);
        }
        assertThat(printed.toString()).contains("LOST");
    }

    @Test
    void aLostServerIsExitCode1AndOneLine() throws IOException {
        LoopbackStore gone = LoopbackStore.honest();
        gone.close();
        assertThat(load(gone, "get:2")).isEqualTo(1);
        assertThat(printed.toString().lines().toList()).last().asString().startsWith("Cannot connect to");
    }

    @Test
    void aUsageErrorIsExitCode2() throws IOException {
        try (LoopbackStore store = LoopbackStore.honest()) {
            assertThat(load(store, "hop:2")).isEqualTo(2);
        }
        assertThat(run("load", "--load", "put:1")).isEqualTo(2);
        assertThat(run("peers", "--only", "mysql")).isEqualTo(2);
        assertThat(run("peers", "--only", "set", "--rounds", "0")).isEqualTo(2);
        assertThat(run("peers", "--baseline", "no-such-build")).isEqualTo(2);
        assertThat(run("peers", "--with", "mysql")).isEqualTo(2);
        assertThat(run("large", "--only", "get")).isEqualTo(2);
        assertThat(run("large", "--size", "10")).isEqualTo(2);
        assertThat(run("mix", "--minutes", "2")).isEqualTo(2);
        assertThat(run("mix", "--serve", "3", "--event", "drain")).isEqualTo(2);
        assertThat(run("search", "--documents", "15")).isEqualTo(2);
        assertThat(run("search", "--dimensions", "4096")).isEqualTo(2);
        assertThat(run("startup", "--rounds", "0")).isEqualTo(2);
        assertThat(run("jobs", "--faults", "0")).isEqualTo(2);
        assertThat(printed.toString()).contains("--rounds must be at least 1.", "no-such-build does not.");
    }

    private int load(LoopbackStore store, String load) {
        String address = "127.0.0.1:" + store.address().getPort();
        return run("load", "--at", address, "--load", load, "--seconds", "0.1", "--warm-up", "0", "--keys", "100");
    }

    private int run(String... words) {
        CommandLine line = BenchMain.commandLine();
        line.setOut(new PrintWriter(printed)).setErr(new PrintWriter(printed));
        return line.execute(words);
    }
}
