package io.quorate.lua;

/** A value that is compared by identity. Its address shows in {@code tostring}, and in the order of a table's keys. */
abstract class HeapObject {
    final int address;

    HeapObject(Meter meter, long bytes) {
        this.address = meter.allocate(bytes);
    }
}
