package io.quorate.cli.node;

/** Hears that a part ended by itself; called on any thread. */
@FunctionalInterface
public interface NodeListener {
    /**
     * The part does not run any more, although nobody stopped it.
     *
     * @param message what happened and what to do
     */
    void exited(Node node, String message);
}
