package io.quorate.lua;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A compiled script. Any thread may run it. */
record Script(Bytes sha1, Bytes source, Bytecode bytecode, boolean isReadOnly, Values.StringCache strings)
        implements ScriptEngine.Program {

    static final int MAX_SOURCE_BYTES = 256 << 10;

    /** Only {@code no-writes} has an effect. */
    private static final Set<String> FLAGS =
            Set.of("no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

    static Script compile(Bytes source, Values.StringCache strings) throws CommandException {
        if (source.length() > MAX_SOURCE_BYTES) {
            throw CommandException.limit(
                    "ERR the script has more than " + MAX_SOURCE_BYTES + " bytes: pass data in ARGV instead");
        }
        String text = Values.fromBytes(source);
        int bodyStart = text.startsWith("#!") ? text.indexOf('\n') : 0;
        if (bodyStart < 0) {
            throw new CommandException("ERR Invalid script shebang");
        }
        boolean isReadOnly =
                bodyStart > 0 && flags(text.substring(0, bodyStart)).contains("no-writes");
        return new Script(
                Bytes.utf8(RedisLibrary.sha1(source)),
                source,
                Compiler.compile(text.substring(bodyStart)),
                isReadOnly,
                strings);
    }

    private static List<String> flags(String shebang) throws CommandException {
        List<String> words = List.of(Values.toLine(shebang).strip().split("\\s+", -1));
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
                if (!FLAGS.contains(flag)) {
                    throw new CommandException("ERR Unexpected flag in script shebang: " + flag);
                }
                flags.add(flag);
            }
        }
        return flags;
    }

    @Override
    public Reply run(List<Bytes> keys, List<Bytes> arguments, ScriptEngine.Host host) {
        if (isReadOnly) {
            host.forbidWrites();
        }
        try {
            return run(new Machine(host, Globals.STRING_METATABLE, strings), keys, arguments);
        } catch (Meter.Exceeded _) {
            return host.budget().failure();
        }
    }

    private Reply run(Machine machine, List<Bytes> keys, List<Bytes> arguments) {
        Object[] environment = {Globals.create(keys, arguments, machine)};
        Closure main =
                new Closure(bytecode, new Closure.Upvalue[] {new Closure.Upvalue(environment, 0)}, machine.meter);
        try {
            Object result = machine.evaluate(main);
            return machine.replies.toReply(result);
        } catch (LuaError error) {
            return failure(error.value(), machine);
        }
    }

    private Reply failure(Object error, Machine machine) {
        String message;
        if (error instanceof Table table) {
            message = Values.isText(table.get("err"))
                    ? Values.text(table.get("err"), machine.meter)
                    : "ERR unknown error";
        } else {
            message = "ERR " + Values.text(error, machine.meter);
        }
        machine.meter.scan(message.length());
        String place = machine.frame().builtins > 1
                ? "=[C]:-1"
                : "@user_script:" + machine.frame().line();
        return new Reply.ErrorReply(
                Values.toLine(message) + " script: " + Values.fromBytes(sha1) + ", on " + place + ".");
    }
}
