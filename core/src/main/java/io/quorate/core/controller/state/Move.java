package io.quorate.core.controller.state;

import io.quorate.core.cluster.Configuration;

/** A replica move in progress, which ends in the configuration {@code target}. */
public record Move(Kind kind, Configuration target) {
    public enum Kind {
        /** A replica was lost, or the replica count or write quorum differs from the cluster's settings. */
        REPAIR,
        /** Load is being rebalanced. */
        BALANCE
    }
}
