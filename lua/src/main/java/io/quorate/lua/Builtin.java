package io.quorate.lua;

import static io.quorate.lua.Values.NIL;
import static io.quorate.lua.Values.NONE;
import static io.quorate.lua.Values.isNil;

import java.util.Arrays;

/** A function that is implemented in Java. */
final class Builtin extends HeapObject {
    /** Returns a result as {@link Values} describes it, and charges for any work that is not constant. */
    interface Body {
        Object apply(Call call);
    }

    final Body body;

    Builtin(Meter meter, Body body) {
        super(meter, Meter.OBJECT_BYTES);
        this.body = body;
    }

    /** The arguments of one call. They are counted from 1, and converted and checked as Lua's C functions do.
     * They stay in the caller's registers, and its next call reuses this object, so a function must not keep it. */
    static final class Call {
        final Machine machine;
        final Meter meter;
        private Object[] values = NONE;
        private int first;
        private int count;

        Call(Machine machine) {
            this.machine = machine;
            this.meter = machine.meter;
        }

        Call with(Object[] arguments) {
            return with(arguments, 0, arguments.length);
        }

        Call with(Object[] registers, int firstRegister, int arguments) {
            values = registers;
            first = firstRegister;
            count = arguments;
            return this;
        }

        int count() {
            return count;
        }

        /** Returns an argument, or nil if it is missing. */
        Object at(int position) {
            return position <= count ? values[first + position - 1] : NIL;
        }

        boolean has(int position) {
            return !isNil(at(position));
        }

        Object[] from(int position) {
            return position > count ? NONE : Arrays.copyOfRange(values, first + position - 1, first + count);
        }

        Object any(int position) {
            check(position <= count, position, "value expected");
            return at(position);
        }

        String string(int position) {
            if (!Values.isText(at(position))) {
                throw expected(position, "string");
            }
            return Values.text(at(position), meter);
        }

        double number(int position) {
            if (Numbers.coerce(at(position), meter) instanceof Double number) {
                return number;
            }
            throw expected(position, "number");
        }

        long integer(int position) {
            return Numbers.truncate(number(position));
        }

        long integer(int position, long absent) {
            return has(position) ? integer(position) : absent;
        }

        Table table(int position) {
            if (at(position) instanceof Table table) {
                return table;
            }
            throw expected(position, "table");
        }

        Object function(int position) {
            if (!Values.isFunction(at(position))) {
                throw expected(position, "function");
            }
            return at(position);
        }

        void check(boolean holds, int position, String problem) {
            if (!holds) {
                throw badArgument(position, problem);
            }
        }

        private LuaError expected(int position, String type) {
            return badArgument(
                    position, type + " expected, got " + (position > count() ? "no value" : Values.type(at(position))));
        }

        LuaError badArgument(int position, String problem) {
            Bytecode.Variable callee = machine.callee().orElse(new Bytecode.Variable("", "?"));
            int shown = callee.kind().equals("method") ? position - 1 : position;
            return shown == 0 && position == 1
                    ? error("calling '" + callee.name() + "' on bad self (" + problem + ")")
                    : error("bad argument #" + shown + " to '" + callee.name() + "' (" + problem + ")");
        }

        /** Returns an error as the table {@code redis} raises it. */
        LuaError reject(String message) {
            return new LuaError(Table.of(meter, "err", "ERR " + message));
        }

        /** Returns an error that names the line of the call. */
        LuaError error(String message) {
            return machine.error(1, message);
        }
    }
}
