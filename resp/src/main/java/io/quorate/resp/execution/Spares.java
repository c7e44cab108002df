package io.quorate.resp.execution;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** Objects that the connections of a worker reuse from one command to the next. Confined to the event loop. */
public final class Spares<T> {
    private static final int MAX_SPARES = 4_096;

    private final Deque<T> free = new ArrayDeque<>();
    private final Supplier<T> factory;

    public Spares(Supplier<T> factory) {
        this.factory = factory;
    }

    public T take() {
        return free.isEmpty() ? factory.get() : free.pop();
    }

    /** Nothing may use the object afterwards. */
    public void release(T unused) {
        if (free.size() < MAX_SPARES) {
            free.push(unused);
        }
    }
}
