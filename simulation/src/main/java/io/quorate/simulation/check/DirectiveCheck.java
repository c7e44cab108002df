package io.quorate.simulation.check;

import io.quorate.core.message.Directive;
import io.quorate.core.message.Message;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a controller fences and appoints only what the group has committed. Otherwise two replicas can lead in one
 * term, but only if two elections overlap, which few seeds achieve.
 */
public final class DirectiveCheck {
    private record Election(String worker, int partition, long term) {}

    private final SimulatedCluster cluster;

    /** These two keep what a loss of the controllers removes from the metadata, because its directives may be in flight. */
    private final Map<Integer, Long> highestTerms = new HashMap<>();

    private final Set<Election> elections = new HashSet<>();

    public DirectiveCheck(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    public void metadataCommitted(int partition) {
        cluster.controllers.committedState().partition(partition).ifPresent(state -> {
            highestTerms.merge(partition, state.term(), Math::max);
            state.elected()
                    .ifPresent(elected ->
                            elections.add(new Election(elected.leader().worker(), partition, state.term())));
        });
    }

    public void received(String worker, Message message) {
        if (message instanceof Message.Directives directives) {
            directives.directives().forEach(directive -> checkCommitted(worker, directive));
        }
    }

    private void checkCommitted(String worker, Directive directive) {
        boolean isCommitted = switch (directive) {
            case Directive.Fence fence -> fence.term() <= highestTerms.getOrDefault(fence.partition(), 0L);
            case Directive.Lead lead -> elections.contains(new Election(worker, lead.partition(), lead.term()));
            case Directive.Create _, Directive.Drop _, Directive.SetLearners _ -> true;
        };
        if (!isCommitted) {
            throw new Violation(
                    Invariant.ONE_LEADER_PER_TERM,
                    "%s receives %s, which no controller has committed".formatted(worker, directive));
        }
    }
}
