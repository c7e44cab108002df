package io.quorate.resp.function;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.ScriptEngine.Program;
import io.quorate.core.redis.ScriptEngine.Registration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An immutable set of compiled libraries. The names of their functions are unique, without regard to case. */
public final class Libraries {
    public static final Libraries NONE = new Libraries();

    /** Each is run once when a worker first needs it. */
    private static final int MAX_LIBRARIES = 1_024;

    /** A function with the program of its library. */
    public record Callable(Program program, Registration function) {}

    private final SortedMap<String, Program> byName = new TreeMap<>();
    private final Map<String, Callable> functions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private Libraries() {}

    private Libraries(Map<String, Program> programs) throws CommandException {
        byName.putAll(programs);
        for (Program program : programs.values()) {
            for (Registration function : program.library().orElseThrow().functions()) {
                if (functions.put(function.name(), new Callable(program, function)) != null) {
                    throw new CommandException("ERR Function " + function.name() + " already exists");
                }
            }
        }
    }

    public static Program compile(Bytes source, ScriptEngine engine) throws CommandException {
        if (!source.startsWith(Bytes.utf8("#!"))) {
            throw new CommandException("ERR Missing library metadata");
        }
        return Optional.of(engine.load(source))
                .filter(program -> program.library().isPresent())
                .orElseThrow(() -> new CommandException("ERR Library name was not given"));
    }

    public Libraries with(List<Bytes> sources, boolean replaces, ScriptEngine engine) throws CommandException {
        Map<String, Program> programs = new LinkedHashMap<>(byName);
        for (Bytes source : sources) {
            Program program = compile(source, engine);
            String name = program.library().orElseThrow().name();
            if (programs.put(name, program) != null && !replaces) {
                throw new CommandException("ERR Library '" + name + "' already exists");
            }
            if (Math.max(programs.size(), sources.size()) > MAX_LIBRARIES) {
                throw new CommandException("ERR a cluster has at most " + MAX_LIBRARIES + " libraries");
            }
        }
        return new Libraries(programs);
    }

    public Libraries without(Bytes name) throws CommandException {
        Map<String, Program> programs = new TreeMap<>(byName);
        if (programs.remove(name.asUtf8().orElse("")) == null) {
            throw new CommandException("ERR Library not found");
        }
        return new Libraries(programs);
    }

    public boolean has(Bytes name) {
        return byName.containsKey(name.asUtf8().orElse(""));
    }

    public Optional<Callable> find(Bytes function) {
        return function.asUtf8().map(functions::get);
    }

    public Collection<Program> programs() {
        return byName.values();
    }

    public int countFunctions() {
        return functions.size();
    }

    public Bytes dump() throws CommandException {
        return FunctionDump.encode(programs().stream().map(Program::source).toList());
    }
}
