package io.quorate.benchmarks.load;

/** What the requests of a load do. */
public enum Action {
    GET,
    PUT
}
