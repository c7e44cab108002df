package io.quorate.core.controller;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Security;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataRecord.AccessChanged;
import java.util.Optional;
import java.util.function.Consumer;

/** Rules of access that people want, one change at a time. */
final class AccessRequests {
    private final ClusterState state;
    private final Upgrades upgrades;
    private final RequestSlot request = new RequestSlot();

    AccessRequests(ClusterState state, Upgrades upgrades) {
        this.state = state;
        this.upgrades = upgrades;
    }

    void add(long requestId, AccessRules rules, Consumer<ControllerEffect> effects) {
        request.add(
                requestId,
                new AccessChanged(rules),
                problem(rules),
                () -> state.access().equals(rules),
                effects);
    }

    private Optional<String> problem(AccessRules rules) {
        Optional<String> lacking = upgrades.levelProblem(new AccessChanged(rules).level());
        if (lacking.isPresent()) {
            return lacking;
        }
        if (rules.version() != state.access().version() + 1) {
            return Optional.of("somebody else is changing users or roles: try again");
        }
        return rules.problem().or(() -> uncertified(rules));
    }

    /** Who has no certificate would be shut out by those that ask for one. */
    private Optional<String> uncertified(AccessRules rules) {
        if (rules.security() != Security.REQUIRED || state.access().security() == Security.REQUIRED) {
            return Optional.empty();
        }
        String names = String.join(", ", upgrades.nodesWithoutCertificate());
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("these processes have no certificate for other processes, or were not heard of late: "
                        + names + "; start them with TLS_DIR, or forget a worker"
                        + " that will not come back");
    }

    RequestSlot request() {
        return request;
    }
}
