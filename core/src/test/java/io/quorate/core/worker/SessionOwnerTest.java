package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.SessionSequence;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Session ownership. */
class SessionOwnerTest {
    private static final Bytes KEY = Bytes.utf8("n");
    private static final long TIMEOUT_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    private final ScenarioCluster cluster = new ScenarioCluster();
    private final ScenarioScript script = new ScenarioScript(cluster);
    private String leader = "w1";
    private long requestId = 1_000;

    @BeforeEach
    void w1Leads() {
        run("workers w1 w2 w3 quorum 2", "create term 1", "sync", "lead w1 term 1", "settle");
    }

    @Test
    void anotherUserCanNeitherAdvanceASessionNorReadItsOutcomes() {
        Session session = open("ann");
        assertThat(add("bob", session, 9)).isEqualTo("not-applied forbidden");
        String first = add("ann", session, 1);

        assertThat(add("bob", session, 9)).isEqualTo("not-applied forbidden");
        assertThat(add("bob", session, 1)).isEqualTo("not-applied forbidden");
        assertThat(add("ann", session, 1)).isEqualTo(first).startsWith("applied");
        run("expect w1 has n=1");
    }

    @Test
    void theNextLeaderKnowsTheOwner() {
        Session session = open("ann");
        String first = add("ann", session, 1);

        run("crash w1", "fence w2 w3 term 2", "settle", "lead w2 term 2", "settle");
        leader = "w2";

        assertThat(add("bob", session, 9)).isEqualTo("not-applied forbidden");
        assertThat(add("ann", session, 1)).isEqualTo(first);
    }

    /** An anonymous client leaves the same record as a leader of release 0.2.0. */
    @Test
    void aSessionWithoutAnOwnerKeepsItsOutcomesAndGetsOne() {
        Session session = open("");
        String first = add("", session, 1);

        assertThat(add("ann", session, 1)).isEqualTo(first);
        assertThat(add("ann", session, 2)).startsWith("applied");
        assertThat(add("bob", session, 9)).isEqualTo("not-applied forbidden");
        run("expect w1 has n=2");
    }

    @Test
    void aSessionContinuesWhileSecurityIsOffAndKeepsItsOwner() {
        Session session = open("ann");
        String first = add("ann", session, 1);

        assertThat(add("", session, 1)).isEqualTo(first);
        assertThat(add("", session, 2)).startsWith("applied");
        assertThat(add("bob", session, 9)).isEqualTo("not-applied forbidden");
    }

    private void run(String... lines) {
        for (String line : lines) {
            script.run(line);
        }
    }

    private Session open(String user) {
        write(user, WriteRequest.of(new Command.OpenSession(KEY)));
        return new Session(
                ScenarioCluster.PARTITION,
                ((Outcome.Applied) cluster.outcome("").orElseThrow()).revision());
    }

    private String add(String user, Session session, long sequence) {
        SessionSequence name = SessionSequence.of(session, sequence, sequence, KEY);
        write(user, new WriteRequest(new Command.Add(KEY, 1), Optional.of(name)));
        return cluster.result("");
    }

    /** The cluster stores the response to a request ID that it did not issue under the empty name. */
    private void write(String user, WriteRequest request) {
        ScenarioWorker worker = cluster.worker(leader);
        Now now = worker.now();
        worker.act(core -> core.request(
                ++requestId, user, new ClientRequest.Write(request), now.monotonicNanos() + TIMEOUT_NANOS, now));
        cluster.settle();
    }
}
