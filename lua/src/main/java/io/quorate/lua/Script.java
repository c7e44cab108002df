package io.quorate.lua;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A compiled script or library. Any thread may run it. Each call of a function runs the body of its library first. */
record Script(Bytes sha1, Bytes source, Bytecode bytecode, List<String> flags, Optional<ScriptEngine.Library> library)
        implements ScriptEngine.Program {

    /** The limit of what is compiled on the event loop. */
    static final int MAX_SOURCE_BYTES = 256 << 10;

    /** Compiles a script if that is quick, and otherwise returns a {@link LargeScript}. */
    static ScriptEngine.Program load(Bytes source) throws CommandException {
        String tooLarge = "ERR the library has more than " + MAX_SOURCE_BYTES + " bytes: divide it into several";
        if (source.length() <= MAX_SOURCE_BYTES) {
            try {
                return compile(source, Compiler.Bounds.ON_LOOP, new Budget());
            } catch (Compiler.OutOfBounds exceeded) {
                tooLarge = exceeded.error().reply().text();
            }
        }
        // Every worker has to know the functions of a library.
        String start = Values.fromBytes(source.view(0, Math.min(source.length(), MAX_SOURCE_BYTES)));
        if (start.startsWith("#!") && start.lines().findFirst().orElse("").contains("name=")) {
            throw CommandException.limit(tooLarge);
        }
        return new LargeScript(source);
    }

    static Script compile(Bytes source, Compiler.Bounds bounds, Budget budget)
            throws CommandException, Compiler.OutOfBounds {
        String text = Values.fromBytes(source);
        int bodyStart = text.startsWith("#!") ? text.indexOf('\n') : 0;
        if (bodyStart < 0) {
            throw new CommandException("ERR Invalid script shebang");
        }
        List<String> words =
                List.of(Values.toLine(text.substring(0, bodyStart)).strip().split("\\s+", -1));
        Bytes sha1 = Bytes.utf8(Checksums.sha1Hex(source));
        boolean isLibrary = words.size() == 2
                && words.getFirst().equalsIgnoreCase("#!lua")
                && words.getLast().startsWith("name=");
        List<String> flags = bodyStart > 0 && !isLibrary ? flags(words) : List.of();
        Bytecode bytecode = Compiler.compile(text.substring(bodyStart), bounds, budget);
        return new Script(
                sha1,
                source,
                bytecode,
                flags,
                isLibrary
                        ? Optional.of(describe(words.getLast().substring("name=".length()), bytecode))
                        : Optional.empty());
    }

    /** The body of a library cannot call its host. */
    private record LoadingHost(Budget budget) implements ScriptEngine.Host {
        @Override
        public Reply call(List<Bytes> argv) {
            throw new IllegalStateException("a library is being loaded");
        }

        @Override
        public Optional<Boolean> isAllowed(List<Bytes> argv) {
            return Optional.empty();
        }

        @Override
        public void forbidWrites() {}
    }

    private static ScriptEngine.Library describe(String name, Bytecode bytecode) throws CommandException {
        Functions.checkName("Library", name);
        Machine machine = new Machine(new LoadingHost(new Budget()), Globals.STRING_METATABLE);
        try {
            return new ScriptEngine.Library(name, registrations(bytecode, machine));
        } catch (Meter.Exceeded _) {
            throw new CommandException(machine.host.budget().failure().text());
        }
    }

    private static List<ScriptEngine.Registration> registrations(Bytecode bytecode, Machine machine)
            throws CommandException {
        try {
            List<ScriptEngine.Registration> functions = load(bytecode, machine).registered;
            if (functions.isEmpty()) {
                throw new CommandException("ERR No functions registered");
            }
            for (ScriptEngine.Registration function : functions) {
                Functions.checkName("Function", function.name());
            }
            return functions;
        } catch (LuaError error) {
            throw new CommandException("ERR Error registering functions: " + message(error.value(), machine));
        }
    }

    private static Functions load(Bytecode bytecode, Machine machine) {
        Functions functions = new Functions();
        machine.isLoading = true;
        evaluate(bytecode, Globals.create(functions, machine), machine);
        machine.isLoading = false;
        return functions;
    }

    private static Object evaluate(Bytecode bytecode, Table globals, Machine machine) {
        machine.globals = globals;
        return machine.evaluate(Closure.ofChunk(bytecode, machine));
    }

    private static List<String> flags(List<String> words) throws CommandException {
        if (!words.getFirst().equals("#!lua")) {
            throw new CommandException("ERR Unexpected engine in script shebang: " + words.getFirst());
        }
        List<String> flags = new ArrayList<>();
        for (String option : words.subList(1, words.size())) {
            if (!option.startsWith("flags=")) {
                throw new CommandException("ERR Unknown lua shebang option: " + option);
            }
            String list = option.substring("flags=".length());
            for (String flag : list.isEmpty() ? new String[0] : list.split(",", -1)) {
                if (!Functions.FLAGS.contains(flag)) {
                    throw new CommandException("ERR Unexpected flag in script shebang: " + flag);
                }
                flags.add(flag);
            }
        }
        return flags;
    }

    @Override
    public Reply run(List<Bytes> keys, List<Bytes> arguments, ScriptEngine.Host host) {
        if (flags.contains("no-writes")) {
            host.forbidWrites();
        }
        if (flagsOfCall(arguments).contains("allow-oom")) {
            host.allowOom();
        }
        try {
            return run(new Machine(host, Globals.STRING_METATABLE), keys, arguments);
        } catch (Meter.Exceeded _) {
            return host.budget().failure();
        }
    }

    /** The first argument of a library names its function. */
    private List<String> flagsOfCall(List<Bytes> arguments) {
        return library.isEmpty() || arguments.isEmpty()
                ? flags
                : library.get().functions().stream()
                        .filter(function -> function.name().equalsIgnoreCase(Values.fromBytes(arguments.getFirst())))
                        .findFirst()
                        .map(function -> List.copyOf(function.flags()))
                        .orElse(List.of());
    }

    private Reply run(Machine machine, List<Bytes> keys, List<Bytes> arguments) {
        try {
            if (library.isEmpty()) {
                return machine.replies.toReply(evaluate(bytecode, Globals.create(keys, arguments, machine), machine));
            }
            Object function = arguments.isEmpty()
                    ? Values.NIL
                    : load(bytecode, machine).callback(Values.fromBytes(arguments.getFirst()));
            return Values.isNil(function)
                    ? Errors.failure("ERR Function not found")
                    : machine.replies.toReply(machine.evaluate(
                            function,
                            Globals.strings(keys, machine),
                            Globals.strings(arguments.subList(1, arguments.size()), machine)));
        } catch (LuaError error) {
            return failure(error.value(), machine);
        }
    }

    private static String message(Object error, Machine machine) {
        String message;
        if (error instanceof Table table) {
            message = Values.isText(table.get("err"))
                    ? Values.text(table.get("err"), machine.meter)
                    : "ERR unknown error";
        } else {
            message = "ERR " + Values.text(error, machine.meter);
        }
        machine.meter.scan(message.length());
        return Values.toLine(message);
    }

    private Reply failure(Object error, Machine machine) {
        String place = machine.frame().builtins > 1
                ? "=[C]:-1"
                : "@" + Values.toLine(machine.frame().location());
        return new Reply.ErrorReply(
                message(error, machine) + " script: " + Values.fromBytes(sha1) + ", on " + place + ".");
    }
}
