package io.quorate.lua;

/** Builds a Lua string, and charges for it as it grows. */
final class Buffer {

    private final StringBuilder text = new StringBuilder();
    private final Meter meter;

    Buffer(Meter meter) {
        this.meter = meter;
    }

    Buffer add(String part) {
        // A builder's capacity is up to twice its length.
        meter.allocate(2L * part.length());
        meter.charge(1);
        text.append(part);
        return this;
    }

    Buffer add(String part, int from, int to) {
        return add(part.substring(from, to));
    }

    /** Adds the lowest eight bits. */
    Buffer addByte(long value) {
        meter.allocate(2);
        meter.charge(1);
        text.append((char) (value & 0xff));
        return this;
    }

    /** Adds an integer in two's complement. */
    Buffer addInteger(long value, int bytes, boolean isBigEndian) {
        for (int index = 0; index < bytes; index++) {
            int position = isBigEndian ? bytes - 1 - index : index;
            addByte(position < Long.BYTES ? value >> (8 * position) : 0);
        }
        return this;
    }

    int length() {
        return text.length();
    }

    String build() {
        meter.allocateString(text.length());
        return text.toString();
    }
}
