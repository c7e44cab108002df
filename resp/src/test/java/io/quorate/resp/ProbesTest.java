package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.resp.discovery.ServerMode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands with which programs find out what their server is and can do. */
class ProbesTest {
    private final FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            STANDALONE; MODULE LIST; .*ReJSON.*80800.*
            STANDALONE; MODULE LOAD json.so; -ERR modules cannot be loaded.*
            STANDALONE; INFO memory; .* used_memory_lua:[1-9].* number_of_cached_scripts:\\d+ .* mem_allocator:jvm
            STANDALONE; INFO stats; .* sync_full:0 .* io_threaded_writes_processed:0
            STANDALONE; INFO replication; .* master_repl_offset:0 master_replid:[0-9a-f]{40} repl_backlog_active:0 .*
            STANDALONE; EVAL "return redis.call('INFO', 'replication')" 0; .* role:master
            STANDALONE; CONFIG GET cluster-enabled appendfsync; appendfsync always cluster-enabled no
            STANDALONE; CONFIG GET slowlog-*; slowlog-log-slower-than 100000 slowlog-max-len 128
            STANDALONE; CONFIG GET min-replicas-to-write; min-replicas-to-write 1
            STANDALONE; CONFIG SET stop-writes-on-bgsave-error no; \\+OK
            STANDALONE; CONFIG SET stop-writes-on-bgsave-error yes; -ERR CONFIG SET failed.*
            STANDALONE; CONFIG SET activedefrag yes; -ERR CONFIG SET failed.*
            STANDALONE; MEMORY DOCTOR; Keys are stored on disk.*
            STANDALONE; MEMORY MALLOC-STATS; Stats not supported.*
            STANDALONE; LATENCY GRAPH command; -ERR No samples available for event 'command'
            STANDALONE; OBJECT REFCOUNT a; :1
            STANDALONE; COMMAND GETKEYSANDFLAGS BITOP NOT b a; b \\+RW \\+access \\+update a \\+RO \\+access
            STANDALONE; COMMAND INFO config|get config|nosuch; config\\|get :-2 .* :0 :0 :0 \\+@slow \\$-1
            STANDALONE; COMMAND INFO object|encoding; object\\|encoding :-2 \\+readonly :2 :2 :1 .*
            CLUSTER; CONFIG GET cluster-enabled; cluster-enabled yes
            CLUSTER; CLUSTER LINKS; ''
            CLUSTER; CLUSTER COUNT-FAILURE-REPORTS id; :0
            SENTINEL; SENTINEL PENDING-SCRIPTS; ''
            SENTINEL; INFO; .* run_id:[0-9a-f]{40} tcp_port:.*
            """)
    void aProbeIsAnswered(ServerMode mode, String probe, String expected) {
        workers.call(workers.connect("w1", ServerMode.STANDALONE), "SET a 1");
        assertThat(workers.call(workers.connect("w1", mode), probe)).matches(expected);
    }

    @Test
    void theClientListShowsHowLongAConnectionHasBeenIdle() {
        AtomicLong nanos = new AtomicLong();
        var registry = FakeConnection.newRegistry(nanos::get);
        var idle = new FakeConnection(workers.keyspace, FakeConnection.SETTINGS, registry);
        var asking = new FakeConnection(workers.keyspace, FakeConnection.SETTINGS, registry);
        nanos.set(TimeUnit.SECONDS.toNanos(3));
        idle.call("PING");
        nanos.set(TimeUnit.SECONDS.toNanos(10));
        assertThat(asking.call("CLIENT LIST")).containsSubsequence(" idle=7 ", " redir=-1 ", " idle=0 ");
        assertThat(idle.call("CLIENT INFO")).contains(" idle=0 ");
    }

    @Test
    void clientInfoHasEveryFieldThatRedisPyParses() {
        var connection = workers.connect("w1", ServerMode.STANDALONE);
        String info = " " + workers.call(connection, "CLIENT INFO");
        for (String field :
                List.of("idle", "multi", "qbuf", "qbuf-free", "obl", "argv-mem", "oll", "omem", "tot-mem")) {
            assertThat(info).containsPattern(" " + field + "=-?\\d+ ");
        }
    }

    @Test
    void slowCommandsAreDrawn() {
        AtomicLong nanos = new AtomicLong();
        var registry = FakeConnection.newRegistry(() -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(1)));
        var connection = new FakeConnection(workers.keyspace, FakeConnection.SETTINGS, registry);
        connection.call("SET a 1");
        assertThat(connection.call("LATENCY GRAPH command")).containsPattern("Z #{40} \\d+000 ms");
    }
}
