package io.quorate.benchmarks.load;

import java.util.Locale;

/** What the requests of a load do. */
public enum Action {
    GET,
    PUT;

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
