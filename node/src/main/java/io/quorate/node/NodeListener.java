package io.quorate.node;

/** Is notified, on any thread, when a node exits unexpectedly. */
@FunctionalInterface
public interface NodeListener {
    /** @param message what happened and what to do */
    void exited(Node node, String message);
}
