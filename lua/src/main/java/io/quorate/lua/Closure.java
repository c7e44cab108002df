package io.quorate.lua;

/** A function that a script has defined, with the variables that it has captured. */
final class Closure extends HeapObject {
    /** A captured variable. It refers to a register until the variable's block ends. */
    static final class Upvalue {
        private Object[] values;
        private int index;

        Upvalue(Object[] values, int index) {
            this.values = values;
            this.index = index;
        }

        Object get() {
            return values[index];
        }

        void set(Object value) {
            values[index] = value;
        }

        void close() {
            values = new Object[] {get()};
            index = 0;
        }
    }

    final Bytecode bytecode;
    final Upvalue[] upvalues;

    Closure(Bytecode bytecode, Upvalue[] upvalues, Meter meter) {
        super(meter, Meter.OBJECT_BYTES * (1L + upvalues.length));
        this.bytecode = bytecode;
        this.upvalues = upvalues;
    }

    /** Returns the function that runs a whole chunk. */
    static Closure ofChunk(Bytecode bytecode, Machine machine) {
        return new Closure(bytecode, new Upvalue[] {new Upvalue(new Object[] {machine.globals}, 0)}, machine.meter);
    }
}
