package io.quorate.lua;

import static io.quorate.lua.Values.NIL;
import static io.quorate.lua.Values.isNil;

import java.util.List;
import org.luaj.vm2.Lua;

/**
 * The operators of Lua 5.1, with their coercions and metamethods. A parameter named {@code operand} says where a value came
 * from, for the error message; see {@link Frame#variable}.
 */
final class Operators {

    static final String READ_ONLY = "Attempt to modify a readonly table";

    /** The limit of a chain of {@code __index} or {@code __newindex} tables, as in Lua. */
    private static final int MAX_CHAIN = 100;

    private static final int POWER_WORK = 16;

    /** In the order of the opcodes. */
    private static final List<String> ARITHMETIC_EVENTS =
            List.of("__add", "__sub", "__mul", "__div", "__mod", "__pow", "__unm");

    private final Machine machine;
    private final Meter meter;
    private final Table stringMetatable;

    Operators(Machine machine, Meter meter, Table stringMetatable) {
        this.stringMetatable = stringMetatable;
        this.machine = machine;
        this.meter = meter;
    }

    Object metatable(Object value) {
        if (value instanceof Table table) {
            return table.metatable();
        }
        return value instanceof String ? stringMetatable : NIL;
    }

    Object metamethod(Object value, String event) {
        if (metatable(value) instanceof Table metatable) {
            meter.charge(2);
            return metatable.get(event);
        }
        return NIL;
    }

    Object get(Object container, Object key, int operand) {
        Object current = container;
        for (int step = 0; step < MAX_CHAIN; step++) {
            meter.charge(1);
            Object value = current instanceof Table table ? table.get(key) : NIL;
            if (!isNil(value)) {
                return value;
            }
            Object handler = metamethod(current, "__index");
            if (isNil(handler)) {
                if (current instanceof Table) {
                    return NIL;
                }
                throw machine.typeError("index", current, step == 0 ? operand : Frame.NO_REGISTER);
            }
            if (Values.isFunction(handler)) {
                return machine.evaluate(handler, current, key);
            }
            current = handler;
        }
        throw machine.error(0, "loop in gettable");
    }

    void set(Object container, Object key, Object value, int operand) {
        Object current = container;
        for (int step = 0; step < MAX_CHAIN; step++) {
            meter.charge(1);
            Object handler = metamethod(current, "__newindex");
            if (current instanceof Table table && (isNil(handler) || !isNil(table.get(key)))) {
                setRaw(table, key, value);
                return;
            }
            if (isNil(handler)) {
                throw machine.typeError("index", current, step == 0 ? operand : Frame.NO_REGISTER);
            }
            if (Values.isFunction(handler)) {
                machine.call(handler, current, key, value);
                return;
            }
            current = handler;
        }
        throw machine.error(0, "loop in settable");
    }

    void setRaw(Table table, Object key, Object value) {
        if (table.isReadOnly()) {
            throw machine.error(0, READ_ONLY);
        }
        if (isNil(key) || (key instanceof Double number && number.isNaN())) {
            throw machine.error(0, isNil(key) ? "table index is nil" : "table index is NaN");
        }
        table.put(key, value);
    }

    Object arithmetic(int opcode, Object left, Object right, int leftOperand, int rightOperand) {
        if (left instanceof Double x && right instanceof Double y) {
            return calculate(opcode, x, y);
        }
        Object first = Numbers.coerce(left, meter);
        if (first instanceof Double x && Numbers.coerce(right, meter) instanceof Double y) {
            return calculate(opcode, x, y);
        }
        Object handler = eitherMetamethod(left, right, ARITHMETIC_EVENTS.get(opcode - Lua.OP_ADD));
        if (isNil(handler)) {
            throw machine.typeError(
                    "perform arithmetic on", isNil(first) ? left : right, isNil(first) ? leftOperand : rightOperand);
        }
        return machine.evaluate(handler, left, right);
    }

    private double calculate(int opcode, double x, double y) {
        return switch (opcode) {
            case Lua.OP_ADD -> x + y;
            case Lua.OP_SUB -> x - y;
            case Lua.OP_MUL -> x * y;
            case Lua.OP_DIV -> x / y;
            case Lua.OP_MOD -> x - Math.floor(x / y) * y;
            case Lua.OP_POW -> power(x, y);
            default -> -x;
        };
    }

    double power(double base, double exponent) {
        meter.charge(POWER_WORK);
        // In these two cases C returns 1 and Java returns NaN.
        return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : StrictMath.pow(base, exponent);
    }

    private Object eitherMetamethod(Object left, Object right, String event) {
        Object handler = metamethod(left, event);
        return isNil(handler) ? metamethod(right, event) : handler;
    }

    double loopValue(Object value, String role) {
        if (Numbers.coerce(value, meter) instanceof Double number) {
            return number;
        }
        throw machine.error(0, "'for' " + role + " must be a number");
    }

    double length(Object value, int operand) {
        if (value instanceof Table table) {
            return table.length();
        }
        if (value instanceof String text) {
            return text.length();
        }
        throw machine.typeError("get length of", value, operand);
    }

    /** Concatenates a range of temporary registers from right to left, overwriting them. */
    Object concatenate(Object[] registers, int first, int last) {
        int end = last;
        while (end > first) {
            int start = end - 1;
            Object left = registers[start];
            Object right = registers[end];
            if (Values.isText(left) && Values.isText(right)) {
                while (start > first && Values.isText(registers[start - 1])) {
                    start--;
                }
                registers[start] = join(registers, start, end);
            } else {
                Object handler = eitherMetamethod(left, right, "__concat");
                if (isNil(handler)) {
                    int invalidOperand = Values.isText(left) ? end : start;
                    throw machine.typeError("concatenate", registers[invalidOperand], invalidOperand);
                }
                registers[start] = machine.evaluate(handler, left, right);
            }
            end = start;
        }
        return registers[first];
    }

    private String join(Object[] registers, int first, int last) {
        String[] parts = new String[last - first + 1];
        long length = 0;
        for (int index = 0; index < parts.length; index++) {
            parts[index] = Values.text(registers[first + index], meter);
            length += parts[index].length();
        }
        meter.charge(2L * parts.length);
        meter.allocateString(length);
        return parts.length == 2 ? parts[0].concat(parts[1]) : String.join("", parts);
    }

    boolean areEqual(Object left, Object right) {
        if (Values.areEqual(left, right, meter)) {
            return true;
        }
        Object handler = left instanceof Table && right instanceof Table ? sharedMetamethod(left, right, "__eq") : NIL;
        return !isNil(handler) && Values.isTrue(machine.evaluate(handler, left, right));
    }

    boolean isLess(Object left, Object right, boolean orEqual) {
        if (left instanceof Double x && right instanceof Double y) {
            return orEqual ? x <= y : x < y;
        }
        if (left instanceof String x && right instanceof String y) {
            meter.compare(Math.min(x.length(), y.length()));
            return x.compareTo(y) < (orEqual ? 1 : 0);
        }
        String type = Values.type(left);
        if (!type.equals(Values.type(right))) {
            throw machine.error(0, "attempt to compare " + type + " with " + Values.type(right));
        }
        Object handler = sharedMetamethod(left, right, orEqual ? "__le" : "__lt");
        if (!isNil(handler)) {
            return Values.isTrue(machine.evaluate(handler, left, right));
        }
        if (orEqual) {
            return !isLess(/* left= */ right, /* right= */ left, false);
        }
        throw machine.error(0, "attempt to compare two " + type + " values");
    }

    private Object sharedMetamethod(Object left, Object right, String event) {
        Object handler = metamethod(left, event);
        return !isNil(handler) && Values.areEqual(handler, metamethod(right, event), meter) ? handler : NIL;
    }
}
