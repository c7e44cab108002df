package io.quorate.transfer.source;

/** What a double quote at the start of a CSV cell means. */
public enum Quotes {
    /** Like {@link #CSV}, but a quoted cell whose lines look like separate rows is an error. */
    AUTO,
    /** It opens a quoted cell, as in RFC 4180. */
    CSV,
    /** It is an ordinary character. */
    NONE
}
