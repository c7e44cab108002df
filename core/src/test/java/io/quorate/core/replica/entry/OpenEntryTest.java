package io.quorate.core.replica.entry;

import static io.quorate.core.replica.Entries.delete;
import static io.quorate.core.replica.Entries.key;
import static io.quorate.core.replica.Entries.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.message.ClientReply;
import io.quorate.core.replica.Entries;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.context.MutableContext;
import io.quorate.core.replica.resource.WorkerResources;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.replica.state.Replica;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OpenEntryTest {
    private static final class NoResponder implements Responder {
        @Override
        public void busy(Origin origin, boolean isRunning) {}

        @Override
        public void respond(Origin origin, ClientReply response) {}

        @Override
        public void notLeader(Origin origin, long term) {}
    }

    private final MutableContext context = Entries.context();
    private final Replica replica = new ReplicaRoles(
                    RecoveredReplica.empty(0, 0, 1), WorkerResources.of(context, 0), new NoResponder())
            .replica;
    private final OpenEntry openEntry = new OpenEntry(replica, context, 1);

    private void add(String key, Change change) {
        openEntry.makeRoomFor(List.of(key(key)), Optional.empty());
        openEntry.add(change);
    }

    private List<Entry> log() {
        return replica.log.from(1, Long.MAX_VALUE);
    }

    @Test
    void changesOfDifferentKeysAreOneEntry() {
        add("a", put("a", "1"));
        add("b", delete("b"));
        assertThat(openEntry.index()).isEqualTo(1);
        assertThat(log()).isEmpty();
        openEntry.close();
        assertThat(log()).hasSize(1);
        assertThat(log().getFirst().changes()).containsExactly(put("a", "1"), delete("b"));
    }

    @Test
    void aSecondChangeOfAKeyStartsANewEntry() {
        add("a", put("a", "1"));
        add("b", put("b", "1"));
        add("a", delete("a"));
        assertThat(openEntry.index()).isEqualTo(2);
        openEntry.close();
        assertThat(log()).hasSize(2);
        assertThat(log().getLast().changes()).containsExactly(delete("a"));
        assertThat(log().getLast().previousTerm()).isEqualTo(1);
    }

    @Test
    void anEntryHasNoMoreChangesThanItsLimit() {
        for (int i = 0; i <= OpenEntry.MAX_CHANGES; i++) {
            add("k" + i, put("k" + i, "1"));
        }
        openEntry.close();
        assertThat(log()).extracting(entry -> entry.changes().size()).containsExactly(OpenEntry.MAX_CHANGES - 1, 2);
    }

    @Test
    void anEntryIsClosedWhenItIsLarge() {
        String large = "x".repeat(OpenEntry.MAX_BYTES);
        add("a", put("a", large));
        add("b", put("b", large));
        openEntry.close();
        assertThat(log()).hasSize(2);
    }

    @Test
    void anEmptyBatchAppendsNoEntry() {
        openEntry.close();
        assertThat(log()).isEmpty();
        assertThat(openEntry.lastAssignedIndex()).isZero();
        assertThat(context.drain()).isEmpty();
    }
}
