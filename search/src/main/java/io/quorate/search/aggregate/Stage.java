package io.quorate.search.aggregate;

import io.quorate.core.redis.CommandException;

/** A step of a running pipeline. It passes its rows to the next stage, either at once or when its input ends. */
interface Stage {
    /** Processes a row, and returns whether more rows are needed. */
    boolean accept(Row row, Sink next) throws CommandException;

    /** Passes on the rows that were kept until the end of the input. */
    default void finish(Sink next) throws CommandException {}

    /** The rest of a pipeline. */
    interface Sink {
        /** Returns whether more rows are needed. */
        boolean accept(Row row) throws CommandException;
    }
}
