package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Partitioner;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.resp.discovery.ServerMode;
import org.junit.jupiter.api.Test;

class StoredFunctionsTest {

    /** Release 0.4.0 accepted any value over HTTP. */
    @Test
    void aForeignValueInTheKeyOfTheLibrariesIsReplaced() {
        FakeWorkers workers = new FakeWorkers(Partitioner.SHA256);
        workers.keyspace.store(InternalRecord.FUNCTIONS.in(Database.SHARDED).toString(), "1");
        FakeConnection client = workers.connect("w1", ServerMode.STANDALONE);

        assertThat(workers.call(
                        client,
                        "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('f', function() return 7 end)\""))
                .isEqualTo("lib");
        assertThat(workers.call(client, "FCALL f 0")).isEqualTo(":7");
    }
}
