package io.quorate.transfer.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompatibilityTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        cmdstat_bf.add;         calls=1,;    true;  BF.ADD
        cmdstat_object|freq;    calls=1,;    true;  OBJECT FREQ
        cmdstat_client|foo;     calls=1,;    true;  CLIENT FOO
        cmdstat_client|pause;   calls=1,;    false; CLIENT PAUSE
        cmdstat_evalsha;        calls=1,;    false; hash tag
        repl_backlog_size;      1048576;     false; repl-backlog-size 256mb
        maxmemory;              90000000;    true;  repl-backlog-size 42mb
        min-replicas-to-write;  1;           false; Raise it
        """)
    void eachRiskIsOneFinding(String field, String value, boolean isProblem, String text) {
        Map<String, String> source = new HashMap<>(Map.of(
                "repl_backlog_size",
                "99999999",
                "min-replicas-to-write",
                "0",
                "maxmemory",
                "999999999",
                "cmdstat_psync",
                "calls=1,",
                "cmdstat_object|encoding",
                "calls=1,",
                "cmdstat_swapdb",
                "calls=0,"));
        source.put(field, value);
        assertThat(Stream.concat(
                        Compatibility.ofCommands(source, Set.of("client", "object", "object|encoding", "evalsha"), true)
                                .stream(),
                        Compatibility.ofReplication(source).stream()))
                .singleElement()
                .matches(finding ->
                        finding.isProblem() == isProblem && finding.text().contains(text));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1048576, false"})
    void aBacklogHarmsAFullSourceOnlyIfItHasYetToBeAllocated(String allocated, boolean isProblem) {
        Map<String, String> source = Map.of(
                "maxmemory",
                "9000000",
                "used_memory",
                "9000001",
                "repl_backlog_size",
                "1048576",
                "mem_replication_backlog",
                allocated);
        assertThat(Compatibility.ofReplication(source))
                .singleElement()
                .matches(finding ->
                        finding.isProblem() == isProblem && finding.text().contains("Raise maxmemory"));
    }
}
