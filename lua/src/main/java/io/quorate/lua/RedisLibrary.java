package io.quorate.lua;

import static io.quorate.lua.Values.NONE;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.redis.Reply;
import io.quorate.lua.Builtin.Call;
import io.quorate.redis.KeylessCommands;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The table {@code redis}, which Valkey calls {@code server}. */
final class RedisLibrary {
    private static final List<String> LOG_LEVELS = List.of("LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING");
    private static final List<String> REPLICATION_MODES = List.of("REPL_NONE", "REPL_AOF", "REPL_REPLICA", "REPL_ALL");
    private static final int DIGEST_WORK = 80;
    private static final int PERMISSION_WORK = 40;

    /** The work of a command in addition to what the host charges. */
    private static final int COMMAND_WORK = 60;

    private RedisLibrary() {}

    static Table create(Meter meter) {
        Table redis = new Table(meter);
        redis.define("call", call -> command(call, true));
        redis.define("pcall", call -> command(call, false));
        redis.define("error_reply", RedisLibrary::errorReply);
        redis.define(
                "status_reply",
                call -> isOneString(call) ? Table.of(call.meter, "ok", call.at(1)) : wrongArguments(call));
        redis.define("sha1hex", RedisLibrary::sha1Hex);
        redis.define("log", RedisLibrary::log);
        redis.define("setresp", RedisLibrary::chooseProtocol);
        redis.define("set_repl", RedisLibrary::chooseReplication);
        redis.define("acl_check_cmd", RedisLibrary::isAllowed);
        redis.define("replicate_commands", _ -> true);
        redis.define("breakpoint", _ -> false);
        redis.define("debug", _ -> NONE);
        LOG_LEVELS.forEach(name -> redis.put(name, (double) LOG_LEVELS.indexOf(name)));
        REPLICATION_MODES.forEach(name -> redis.put(name, (double) REPLICATION_MODES.indexOf(name)));
        redis.put("REPL_SLAVE", redis.get("REPL_REPLICA"));
        redis.put("REDIS_VERSION", KeylessCommands.REDIS_VERSION);
        redis.put("SERVER_NAME", "quorate");
        redis.put("REDIS_VERSION_NUM", (double) 0x070400);
        // The data commands have the options of this version.
        redis.put("VALKEY_VERSION", "9.1.0");
        redis.put("VALKEY_VERSION_NUM", (double) 0x090100);
        return redis;
    }

    private static Object command(Call call, boolean raisesErrors) {
        Optional<String> rejection = rejection(call);
        Reply reply = rejection.isPresent()
                ? new Reply.ErrorReply("ERR " + rejection.get())
                : call.machine.host.call(argv(call));
        reply = reply instanceof Reply.Versioned both ? both.in(call.machine.replies.isResp3) : reply;
        // This also ends the run if the command has exceeded the budget.
        call.meter.charge(COMMAND_WORK);
        call.meter.unwind(reply instanceof Reply.ErrorReply ? 1 : 0);
        Object value = call.machine.replies.toValue(reply);
        if (raisesErrors && reply instanceof Reply.ErrorReply) {
            throw new LuaError(value);
        }
        return value;
    }

    private static Optional<String> rejection(Call call) {
        if (call.machine.isLoading) {
            return Optional.of("a library cannot run commands while it is loaded");
        }
        if (call.count() == 0) {
            return Optional.of("Please specify at least one argument for this redis lib call");
        }
        for (int position = 1; position <= call.count(); position++) {
            if (!Values.isText(call.at(position))) {
                return Optional.of("Lua redis lib command arguments must be strings or integers");
            }
        }
        return Optional.empty();
    }

    private static List<Bytes> argv(Call call) {
        Bytes[] argv = new Bytes[call.count()];
        for (int position = 1; position <= call.count(); position++) {
            String argument = call.at(position) instanceof Double number
                    ? Numbers.shortest(number == 0 ? 0 : number, call.meter)
                    : call.string(position);
            call.meter.allocateString(argument.length());
            argv[position - 1] = Values.toBytes(argument);
        }
        return Arrays.asList(argv);
    }

    private static Object isAllowed(Call call) {
        Optional<String> rejection = rejection(call);
        if (rejection.isPresent()) {
            throw call.reject(rejection.get());
        }
        call.meter.charge((long) PERMISSION_WORK * Math.ceilDiv(call.count(), 3));
        return call.machine
                .host
                .isAllowed(argv(call))
                .orElseThrow(() -> call.reject("Invalid command passed to redis.acl_check_cmd()"));
    }

    private static boolean isOneString(Call call) {
        return call.count() == 1 && call.at(1) instanceof String;
    }

    private static Table wrongArguments(Call call) {
        return Table.of(call.meter, "err", "ERR wrong number or type of arguments");
    }

    /** A message of one word gets the error code {@code ERR}; otherwise its first word is the code. */
    private static Object errorReply(Call call) {
        if (!isOneString(call)) {
            return wrongArguments(call);
        }
        String given = call.string(1);
        call.meter.scan(given.length());
        String text = Values.untilZero(given.startsWith("-") ? given.substring(1) : given);
        int from = text.indexOf(' ') + 1;
        int to = text.length();
        String code = from == 0 ? "ERR " : text.substring(0, from);
        while (from < to && isLineBreak(text.charAt(from))) {
            from++;
        }
        while (from < to && isLineBreak(text.charAt(to - 1))) {
            to--;
        }
        return Table.of(
                call.meter,
                "err",
                new Buffer(call.meter).add(code).add(text, from, to).build());
    }

    private static boolean isLineBreak(char character) {
        return character == '\r' || character == '\n';
    }

    private static Object sha1Hex(Call call) {
        if (call.count() != 1) {
            throw call.reject("wrong number of arguments");
        }
        String text = Values.isText(call.at(1)) ? call.string(1) : "";
        call.meter.charge(DIGEST_WORK + text.length() / 2L);
        return Checksums.sha1Hex(Values.toBytes(text));
    }

    /** Checks the arguments and discards the message, because the engine does no I/O. */
    private static Object log(Call call) {
        if (call.count() < 2) {
            throw call.reject("redis.log() requires two arguments or more.");
        }
        if (!(Numbers.coerce(call.at(1), call.meter) instanceof Double level)) {
            throw call.reject("First argument must be a number (log level).");
        }
        if (level.intValue() < 0 || level.intValue() >= LOG_LEVELS.size()) {
            throw call.reject("Invalid debug level.");
        }
        return NONE;
    }

    private static Object chooseProtocol(Call call) {
        int version = onlyInteger(call, "redis.setresp() requires one argument.");
        if (version != 2 && version != 3) {
            throw call.reject("RESP version must be 2 or 3.");
        }
        call.machine.replies.isResp3 = version == 3;
        return NONE;
    }

    /** Checks the argument. Every write is replicated, whatever the mode. */
    private static Object chooseReplication(Call call) {
        int mode = onlyInteger(call, "redis.set_repl() requires two arguments.");
        if (mode < 0 || mode >= REPLICATION_MODES.size()) {
            throw call.reject("Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        return NONE;
    }

    private static int onlyInteger(Call call, String otherwise) {
        if (call.count() != 1) {
            throw call.reject(otherwise);
        }
        return Numbers.coerce(call.at(1), call.meter) instanceof Double number ? number.intValue() : 0;
    }
}
