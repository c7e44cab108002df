package io.quorate.benchmarks.load;

/** Observes the measured interval of a load. Called on the load generator's thread. */
public interface Span {
    /** A listener that does nothing. */
    Span UNHEARD = new Span() {
        @Override
        public void begins() {}

        @Override
        public void ends() {}
    };

    /** Called when the warm-up ends. */
    void begins();

    /** Called when no more requests will be sent. */
    void ends();

    /** Whether the load should stop early. */
    default boolean isEnough() {
        return false;
    }
}
