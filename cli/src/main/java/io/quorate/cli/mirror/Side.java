package io.quorate.cli.mirror;

/** One of the two clusters. */
public enum Side {
    FROM,
    TO;

    Side other() {
        return this == FROM ? TO : FROM;
    }

    <T> T pick(T from, T to) {
        return this == FROM ? from : to;
    }
}
