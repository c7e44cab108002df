package io.quorate.transfer.mirror;

/** The source or the target cluster. */
enum Side {
    FROM,
    TO;

    Side other() {
        return this == FROM ? TO : FROM;
    }

    <T> T pick(T from, T to) {
        return this == FROM ? from : to;
    }
}
