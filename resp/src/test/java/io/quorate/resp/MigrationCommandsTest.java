package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.resp.discovery.ServerMode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MigrationCommandsTest {
    @Test
    void lockedDatabasesAreNamedByTheirNumbers() {
        FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);
        workers.keyspace.partitioning = new Partitioning(1);
        workers.lead(_ -> "w1");
        FakeConnection client = workers.connect("w1", ServerMode.STANDALONE);
        Reply locked = new Reply.Array(Stream.of(0, 16)
                .map(new Numbering(16)::database)
                .<Reply>map(database -> new Reply.Bulk(database.stored(Bytes.utf8("7"))))
                .toList());
        workers.keyspace.nextRuns.add(new RedisOutcome.Done(List.of(locked), 0, 0, false));

        assertThat(client.call("SELECT 16")).isEqualTo("+OK");
        assertThat(client.call("QUORATE.READONLY NOWAIT 0 7 3 7 16 7")).isEqualTo("*2 :0 :16");
    }
}
