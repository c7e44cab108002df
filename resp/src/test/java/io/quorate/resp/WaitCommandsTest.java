package io.quorate.resp;

import static io.quorate.resp.FakeKeyspace.inDatabase;
import static io.quorate.resp.FakeKeyspace.prefixOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.key.Database;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** WAIT and WAITAOF. */
class WaitCommandsTest {

    private final FakeKeyspace cluster = new FakeKeyspace();
    private final FakeConnection connection = new FakeConnection(cluster);

    @Test
    void whatTheWriteQuorumSatisfiesNeedsNoRequest() {
        connection.call("SET a v");
        assertThat(connection.call("WAITAOF 1 1 0")).isEqualTo("*2 :1 :1");
        assertThat(cluster.runs).hasSize(1);
        assertThat(cluster.writes).isEmpty();
    }

    @Test
    void withoutANewWriteOnlyTheFollowersThatAnswerNowAreCounted() {
        connection.call("SELECT 1");
        assertThat(connection.call("WAIT 0 0")).isEqualTo(":1");
        assertThat(cluster.partition(probedKey())).isEqualTo(cluster.partition(prefixOf(1)));
        assertThat(connection.call("WAITAOF 1 1 0")).isEqualTo("*2 :1 :1");

        connection.call("SET a v");
        assertThat(connection.call("WAITAOF 1 2 0")).isEqualTo("*2 :1 :2");
        cluster.nextWrites.add(new Outcome.Applied(new Revision(3, 9), false, 1, 3, 1, Optional.empty()));
        assertThat(connection.call("WAIT 0 0")).isEqualTo(":0");
    }

    /** The keyspace commits in term 3. */
    @ParameterizedTest
    @CsvSource({"3, *2 :1 :1", "2, *2 :0 :0"})
    void aRelaxedWriteIsConfirmedOnlyByACommitOfItsOwnLeader(long term, String reply) {
        cluster.nextRuns.add(new RedisOutcome.Done(List.of(Reply.OK), 2, 0, false, term, 0));
        connection.call("SET a v");

        assertThat(connection.call("WAITAOF 1 0 0")).isEqualTo(reply);
        assertThat(cluster.writes).extracting(WriteRequest::acks).containsExactly(2);
    }

    /** The second write is relaxed or durable. */
    @ParameterizedTest
    @CsvSource({"3", "0"})
    void aLaterWriteOrARepeatedWaitDoesNotHideAnEarlierLeader(long laterTerm) {
        for (long term : new long[] {2, laterTerm}) {
            cluster.nextRuns.add(new RedisOutcome.Done(List.of(Reply.OK), 2, 0, false, term, 0));
            connection.call("SET a v");
        }

        assertThat(connection.call("WAITAOF 1 1 0")).isEqualTo("*2 :0 :0");
        assertThat(connection.call("WAIT 1 0")).isEqualTo(":0");
        connection.call("SET a v");
        assertThat(connection.call("WAIT 1 0")).isEqualTo(":1");
    }

    @Test
    void aScriptWithoutDeclaredKeysIsWaitedFor() {
        connection.call("SELECT 1");
        connection.call("EVAL \"return redis.call('SET', 'a', 'v')\" 0");
        assertThat(connection.call("WAITAOF 0 9223372036854775807 0")).isEqualTo("*2 :1 :2");
        assertThat(cluster.partition(probedKey())).isEqualTo(cluster.partition(prefixOf(1)));
    }

    @ParameterizedTest
    @CsvSource({"app/, 0", "app/, 1", "'', 0"})
    void aUserWaitsWithinItsGrants(String prefix, int database) {
        FakeConnection user = new FakeConnection(
                cluster,
                FakeConnection.settings(7_001, false, false, FixedGrants.of("write-db:" + database + ":" + prefix)),
                FakeConnection.newRegistry());
        user.call("SELECT " + database);
        assertThat(user.call("SET app/a v")).isEqualTo("+OK");
        assertThat(user.call("WAIT 2 0")).isEqualTo(":2");
        assertThat(probedKey()).startsWith(new Database(database).prefix() + prefix);
        assertThat(cluster.partition(probedKey())).isEqualTo(cluster.partition(inDatabase(database, "app/a")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WAITAOF 2 0 0  | -ERR value is out of range, value must between 0 and 1
            WAITAOF 1 -1 0 | -ERR value is out of range, must be positive
            WAITAOF 1 0 x  | -ERR timeout is not an integer or out of range
            """)
    void invalidArgumentsAreRejected(String command, String reply) {
        assertThat(connection.call(command)).isEqualTo(reply);
    }

    private String probedKey() {
        assertThat(cluster.writes).hasSize(1);
        return cluster.writes.getFirst().key().asUtf8().orElseThrow();
    }
}
