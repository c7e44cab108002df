package io.quorate.lua;

/** A function that is implemented in Java. */
final class Builtin {

    /** Returns a result as {@link Values} describes it, and charges for any work that is not constant. */
    interface Body {
        Object apply(Call call);
    }

    final Body body;
    private final int address;

    Builtin(Meter meter, Body body) {
        this.body = body;
        this.address = meter.allocate(Meter.OBJECT_BYTES);
    }

    int address() {
        return address;
    }
}
