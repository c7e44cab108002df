package io.quorate.lua;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.ScriptEngine.Registration;
import io.quorate.lua.Builtin.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The functions that a library has registered in one run. */
final class Functions {
    /** The flags of scripts and functions. Only {@code no-writes} and {@code allow-oom} have an effect. */
    static final List<String> FLAGS =
            List.of("no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

    private static final Pattern NAME = Pattern.compile("\\w{1,1024}");
    private static final List<String> NAMED_ARGUMENTS = List.of("function_name", "callback", "flags", "description");

    final List<Registration> registered = new ArrayList<>();
    private final Map<String, Object> callbacks = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** @param subject what has the name, for the error */
    static String checkName(String subject, String name) throws CommandException {
        if (!NAME.matcher(name).matches()) {
            throw new CommandException(
                    "ERR " + subject
                            + " names can only contain letters, numbers, or underscores(_) and must be at least one character long");
        }
        return name;
    }

    Object callback(String name) {
        return callbacks.getOrDefault(name, Values.NIL);
    }

    /** {@code redis.register_function}, with a name and a callback, or with a table of named arguments. */
    Object register(Call call) {
        if (!call.machine.isLoading) {
            throw call.reject("redis.register_function can only be called on FUNCTION LOAD command");
        }
        Table named = call.count() == 1 ? call.table(1) : new Table(call.meter);
        if (call.count() != 1) {
            named.put("function_name", call.at(1));
            named.put("callback", call.at(2));
        }
        for (int position = named.seek(0); position >= 0; position = named.seek(position + 1)) {
            if (!(named.keyAt(position) instanceof String key && NAMED_ARGUMENTS.contains(key))) {
                throw call.reject("unknown argument given to redis.register_function");
            }
        }
        if (call.count() > 2
                || !(named.get("function_name") instanceof String name)
                || !(named.get("callback") instanceof Closure callback)) {
            throw call.reject("redis.register_function takes a name and a Lua function");
        }
        call.meter.scan(name.length());
        if (callbacks.put(name, callback) != null) {
            throw call.reject("Function already exists in the library");
        }
        Optional<Bytes> description = Optional.empty();
        if (named.get("description") instanceof String text) {
            call.meter.allocateString(text.length());
            description = Optional.of(Values.toBytes(text));
        }
        registered.add(new Registration(name, description, flags(call, named.get("flags"))));
        return Values.NONE;
    }

    private static List<String> flags(Call call, Object given) {
        List<Object> flags = new ArrayList<>();
        if (given instanceof Table table) {
            int length = table.length();
            call.meter.charge(length);
            IntStream.rangeClosed(1, length).forEach(index -> flags.add(table.item(index)));
        } else if (!Values.isNil(given)) {
            throw call.reject("the flags of a function must be a table");
        }
        if (!flags.stream().allMatch(flag -> flag instanceof String name && FLAGS.contains(name))) {
            throw call.reject("unknown flag given");
        }
        return FLAGS.stream().filter(flags::contains).toList();
    }
}
