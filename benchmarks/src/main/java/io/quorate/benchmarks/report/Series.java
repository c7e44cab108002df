package io.quorate.benchmarks.report;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.stores.Subject;

/** One load on one subject, measured once in each round. */
public record Series(Subject subject, Load load) {
    static Series of(Subject subject, String load) {
        return new Series(subject, Load.parse(load));
    }
}
