package io.quorate.lua;

import static io.quorate.lua.Values.NIL;
import static io.quorate.lua.Values.multipleValues;

import io.quorate.lua.Builtin.Call;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A Lua thread, and the table {@code coroutine}. It needs no Java thread: the {@link Machine} moves its frames. */
final class Coroutine extends HeapObject {
    private static final int FRAME_WORK = 2;

    final Closure body;

    /** Its calls while it is suspended after a yield. */
    final List<Frame> frames = new ArrayList<>();

    /** The nested calls of the machine when it was last resumed. */
    int reentries;

    private boolean isActive;
    private boolean isDead;
    private long chargedBytes;

    private Coroutine(Closure body, Meter meter) {
        super(meter, 2L * Meter.OBJECT_BYTES);
        this.body = body;
    }

    static Table library(Meter meter) {
        Table library = new Table(meter);
        library.define("create", Coroutine::create);
        library.define("resume", call -> of(call).resume(call.machine, call.from(2)));
        library.define("status", call -> of(call).status(call.machine));
        library.define("running", call -> call.machine.running == null ? NIL : call.machine.running);
        library.define("wrap", Coroutine::wrap);
        library.define("yield", call -> {
            if (!call.machine.mayYield()) {
                throw call.machine.error(0, "attempt to yield across metamethod/C-call boundary");
            }
            return new Machine.Yield(call.from(1));
        });
        return library;
    }

    /** Takes its frames off the machine's stack, whose limited depth then no longer bounds their memory. */
    void suspend(List<Frame> top, Meter meter) {
        meter.charge((long) FRAME_WORK * top.size());
        long bytes = top.stream().mapToLong(Frame::bytes).sum();
        meter.allocate(Math.max(0, bytes - chargedBytes));
        chargedBytes = Math.max(bytes, chargedBytes);
        frames.addAll(top);
        top.clear();
    }

    private static Coroutine create(Call call) {
        if (call.at(1) instanceof Closure body) {
            return new Coroutine(body, call.meter);
        }
        throw call.badArgument(1, "Lua function expected");
    }

    private static Coroutine of(Call call) {
        if (call.at(1) instanceof Coroutine coroutine) {
            return coroutine;
        }
        throw call.badArgument(1, "coroutine expected");
    }

    private static Builtin wrap(Call creation) {
        Coroutine coroutine = create(creation);
        return new Builtin(creation.meter, call -> {
            Object[] outcome = coroutine.resume(call.machine, call.from(1));
            if (Values.isTrue(outcome[0])) {
                return Arrays.copyOfRange(outcome, 1, outcome.length);
            }
            throw Values.isText(outcome[1])
                    ? call.error(Values.text(outcome[1], call.meter))
                    : new LuaError(outcome[1]);
        });
    }

    private String status(Machine machine) {
        if (isActive) {
            return machine.running == this ? "running" : "normal";
        }
        return isDead ? "dead" : "suspended";
    }

    private Object[] resume(Machine machine, Object[] arguments) {
        if (isActive || isDead) {
            machine.meter.allocate(Meter.OBJECT_BYTES);
            return multipleValues(false, "cannot resume " + status(machine) + " coroutine");
        }
        isActive = true;
        Object[] outcome = machine.resume(this, arguments);
        isActive = false;
        isDead = frames.isEmpty();
        return outcome;
    }
}
