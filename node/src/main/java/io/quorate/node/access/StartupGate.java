package io.quorate.node.access;

import io.quorate.core.access.Caller;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.port.Gate;
import java.util.Optional;
import java.util.UUID;

/** The gate that the controller and the worker of one node share. It is open unless it is closed before they start. */
public final class StartupGate implements Gate {
    private volatile State state = State.OPEN;
    private volatile String ownWorker = "";
    private volatile Caller loader = Caller.ANONYMOUS;
    private volatile Optional<NodeAccess> awaited = Optional.empty();

    /** Makes new Redis connections wait. */
    public void hold() {
        state = State.STARTING;
    }

    /** Admits only the loader, and the worker with this ID. */
    public void close(String worker) {
        ownWorker = worker;
        // Leaders know a caller only by its name, so no user or certificate must be able to have that.
        loader = Caller.delegated("loader-" + UUID.randomUUID(), "");
        state = State.LOADING;
    }

    /** Admits no other worker until the cluster has this node's password. It would serve anonymous clients meanwhile. */
    public void awaitUsers(String worker, NodeAccess access) {
        ownWorker = worker;
        awaited = Optional.of(access);
    }

    public void open() {
        state = State.OPEN;
    }

    public Caller loader() {
        return loader;
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public boolean isLoader(Caller caller) {
        return isLoading() && caller.user().equals(loader.user());
    }

    @Override
    public Optional<String> refusalOf(String worker) {
        Optional<String> reason = isLoading()
                ? Optional.of(REASON)
                : awaited.filter(access -> !access.isSettled()).map(_ -> "its node is storing its password and users");
        return reason.filter(_ -> !LoopId.shareProcess(ownWorker, worker));
    }
}
