package io.quorate.lua;

import static io.quorate.lua.Values.multipleValues;

import io.quorate.core.redis.ScriptEngine;
import io.quorate.lua.Builtin.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;

/**
 * The state of one run of a script: its call stack, and the few settings that a script can change.
 *
 * <p>A call from Lua to Lua pushes a {@link Frame} and uses no Java stack. Only a call from a {@link Builtin} or of a
 * metamethod recurses, and so does resuming a {@link Coroutine}. Both depths are limited, and exceeding either exceeds the budget.
 */
final class Machine {

    static final int MAX_CALL_DEPTH = 10_000;

    /** The limit of nested calls through {@code pcall}, callbacks and metamethods. */
    static final int MAX_REENTRY_DEPTH = 100;

    /** The limit of the values that a built-in function returns, as in Redis. */
    static final int MAX_RESULTS = 8_000;

    /** The addresses below this one belong to the libraries. */
    private static final int FIRST_ADDRESS = 1 << 20;

    private static final int BUILTIN_WORK = 3;
    private static final int ERROR_WORK = 40;

    /** What starting a call returns when the function is a closure, whose result is not known yet. */
    private enum Started {
        FRAME
    }

    /** The result of {@code coroutine.yield}, which ends {@link #execute}. */
    record Yield(Object values) {}

    final Meter meter;
    final ScriptEngine.Host host;
    final Operators operators;

    final Replies replies;

    private final List<Frame> frames = new ArrayList<>();

    /** The frames of calls that have returned. With the others, there are at most {@link #MAX_CALL_DEPTH}. */
    private final List<Frame> spareFrames = new ArrayList<>();

    /** Whether the body of a library runs, as opposed to one of its functions or a script. */
    boolean isLoading;

    /** The table of the global variables, once the script has started. */
    Object globals = Values.NIL;

    /** Null outside of coroutines. */
    @Nullable Coroutine running;

    /** The settings of the global {@code cjson}. */
    final JsonSettings json = new JsonSettings();

    private int reentries;
    private long randomState;

    Machine(ScriptEngine.Host host, Table stringMetatable) {
        this.host = host;
        this.meter = new Meter(host.budget(), FIRST_ADDRESS);
        this.operators = new Operators(this, meter, stringMetatable);
        this.replies = new Replies(meter);
        seedRandom(host.randomSeed());
    }

    /** Seeds the generator as POSIX's {@code srand48} does. */
    void seedRandom(int seed) {
        randomState = Integer.toUnsignedLong(seed) << 16 | 0x330E;
    }

    /** Returns 31 random bits from POSIX's {@code lrand48}, which Redis uses. */
    int nextRandom() {
        randomState = (randomState * 0x5DEECE66DL + 0xB) & ((1L << 48) - 1);
        return (int) (randomState >> 17);
    }

    /** Calls a function, and returns its result. After an error, the stack stays as it was when the error was raised. */
    Object call(Object function, Object... arguments) {
        reenter(arguments);
        Object result = start(function, new Call(this).with(arguments), Frame.NO_REGISTER, false);
        if (result == Started.FRAME) {
            result = execute(frames.size());
        }
        reentries--;
        return result;
    }

    private void reenter(Object[] arguments) {
        if (++reentries > MAX_REENTRY_DEPTH) {
            throw meter.refuse(
                    "the script nested more than " + MAX_REENTRY_DEPTH
                            + " protected calls, callbacks, metamethods and coroutines",
                    1);
        }
        meter.charge(BUILTIN_WORK + arguments.length / 2);
    }

    /** Runs a coroutine on top of the stack until it yields or ends, and returns like {@link #callProtected}. */
    Object[] resume(Coroutine coroutine, Object[] arguments) {
        Coroutine resumer = running;
        running = coroutine;
        coroutine.reentries = reentries + 1;
        Object[] outcome = protect(() -> {
            int depth = frames.size();
            reenter(arguments);
            if (coroutine.frames.isEmpty()) {
                start(coroutine.body, new Call(this).with(arguments), Frame.NO_REGISTER, false);
            } else {
                frames.addAll(coroutine.frames);
                coroutine.frames.clear();
                frame().resume(arguments);
            }
            Object result = execute(depth + 1);
            reentries--;
            if (result instanceof Yield(Object values)) {
                coroutine.suspend(frames.subList(depth, frames.size()), meter);
                return values;
            }
            return result;
        });
        running = resumer;
        return outcome;
    }

    /** As in Lua 5.1, a coroutine cannot yield while a built-in function or a metamethod is on its stack. */
    boolean mayYield() {
        return running != null && running.reentries == reentries;
    }

    /** Calls a function, and returns its first value. */
    Object evaluate(Object function, Object... arguments) {
        return Values.at(call(function, arguments), 0);
    }

    /** Calls a function, and returns true and its values, or false and the error. */
    Object[] callProtected(Object function, Object... arguments) {
        return protect(() -> call(function, arguments));
    }

    private Object[] protect(Supplier<Object> body) {
        int depth = frames.size();
        int builtins = frame().builtins;
        int reentriesBefore = reentries;
        try {
            Object[] values = Values.all(body.get());
            meter.charge(values.length / 2);
            return Values.prepend(true, values);
        } catch (LuaError error) {
            meter.unwind(2 * (reentries - reentriesBefore));
            frames.subList(depth, frames.size()).clear();
            frame().builtins = builtins;
            reentries = reentriesBefore;
            return multipleValues(false, error.value());
        }
    }

    /** Runs until the frame at this depth returns, or until a {@link Yield}. */
    private Object execute(int depth) {
        Call call = new Call(this);
        while (true) {
            Frame frame = frame();
            int instruction = frame.advance(operators);
            int opcode = Lua.GET_OPCODE(instruction);
            int first = Lua.GETARG_A(instruction);
            int count = opcode == Lua.OP_TFORCALL ? 2 : Lua.GETARG_B(instruction) - 1;
            Object result;
            if (opcode == Lua.OP_RETURN) {
                result = count == 1 ? frame.register(first) : frame.values(first, count);
                spareFrames.add(frames.removeLast());
                if (frames.size() < depth) {
                    return result;
                }
            } else {
                int operand = opcode == Lua.OP_TFORCALL ? Frame.NO_REGISTER : first;
                result = start(
                        frame.register(first),
                        frame.arguments(call, first + 1, count),
                        operand,
                        opcode == Lua.OP_TAILCALL);
                if (result instanceof Yield) {
                    return result;
                }
            }
            if (result != Started.FRAME) {
                frame().resume(result);
            }
        }
    }

    private Object start(Object function, Call arguments, int operand, boolean isTailCall) {
        if (function instanceof Builtin builtin) {
            meter.charge(BUILTIN_WORK);
            Frame caller = frame();
            caller.builtins++;
            Object result = builtin.body.apply(arguments);
            caller.builtins--;
            return result;
        }
        if (function instanceof Closure closure) {
            if (isTailCall) {
                frames.removeLast();
            }
            if (frames.size() >= MAX_CALL_DEPTH) {
                throw meter.refuse("the script nested more than " + MAX_CALL_DEPTH + " calls", 1);
            }
            Frame frame = spareFrames.isEmpty() ? new Frame(closure, meter) : spareFrames.removeLast();
            frame.enter(closure, arguments, isTailCall);
            frames.add(frame);
            return Started.FRAME;
        }
        Object handler = operators.metamethod(function, "__call");
        if (!Values.isFunction(handler)) {
            throw typeError("call", function, operand);
        }
        return start(handler, arguments.with(Values.prepend(function, arguments.from(1))), operand, isTailCall);
    }

    Frame frame() {
        return frames.getLast();
    }

    /** Returns the name by which a script has called the running built-in function. */
    Optional<Bytecode.Variable> callee() {
        int opcode = Lua.GET_OPCODE(frame().instruction());
        boolean isCall = opcode == Lua.OP_CALL || opcode == Lua.OP_TAILCALL || opcode == Lua.OP_TFORCALL;
        return isCall && frame().builtins == 1
                ? frame().variable(Lua.GETARG_A(frame().instruction()))
                : Optional.empty();
    }

    /**
     * Returns an error whose message starts with the current line of a function, unless that function is built in.
     *
     * @param level 0 for the running function, 1 for its caller, and so on
     */
    LuaError error(long level, String message) {
        meter.charge(ERROR_WORK);
        meter.allocateString(2L * message.length());
        long remaining = level;
        for (int index = frames.size() - 1; index >= 0 && remaining >= 0; index--) {
            meter.charge(1);
            Frame frame = frames.get(index);
            if (remaining == frame.builtins) {
                return new LuaError(frame.location() + ": " + message);
            }
            remaining -= frame.builtins + (frame.isTailCall ? 2 : 1);
        }
        return new LuaError(message);
    }

    /** Returns the error for an operand of the current instruction that does not support an operation. */
    LuaError typeError(String operation, Object value, int operand) {
        String type = "a " + Values.type(value) + " value";
        String subject = frame().variable(operand)
                .map(variable -> variable.kind() + " '" + variable.name() + "' (" + type + ")")
                .orElse(type);
        return error(0, "attempt to " + operation + " " + subject);
    }
}
