package io.quorate.server.redis.command;

import static io.quorate.core.redis.command.CommandFamily.SCRIPT;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.RunRequest;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.core.redis.command.CommandSpec;
import io.quorate.core.redis.command.LeaderCommand;
import io.quorate.core.redis.command.LeaderCommands;
import io.quorate.core.redis.command.ScriptCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** EVAL, EVALSHA and SCRIPT. The gateway compiles a script and sends its SHA-1 to the leader. */
final class ScriptCommands {

    private static final int SHA1_DIGITS = 40;

    private ScriptCommands() {}

    static List<CommandSpec<Preparation>> all() {
        return List.of(
                eval("EVAL", "EVALSHA", "Runs a Lua script."),
                eval("EVAL_RO", "EVALSHA_RO", "Runs a Lua script that only reads."),
                evalSha("EVALSHA"),
                evalSha("EVALSHA_RO"),
                SCRIPT.keyless("SCRIPT", -2, "Manages the script cache.", ScriptCommands::script));
    }

    private static CommandSpec<LeaderCommand> atLeader(String name) {
        return LeaderCommands.find(new Arguments(List.of(Bytes.utf8(name)))).orElseThrow();
    }

    private static CommandSpec<Preparation> eval(String name, String bySha1, String summary) {
        CommandSpec<LeaderCommand> spec = atLeader(bySha1);
        return new CommandSpec<>(name, spec.arity(), SCRIPT, spec.flags(), 0, 0, 0, summary, (arguments, client) -> {
            ScriptCalls.keyCount(arguments);
            return call(spec, arguments, client.cluster().scripts().load(arguments.at(1)));
        });
    }

    private static CommandSpec<Preparation> evalSha(String name) {
        CommandSpec<LeaderCommand> spec = atLeader(name);
        return spec.withHandler((arguments, client) -> {
            if (arguments.at(1).length() != SHA1_DIGITS) {
                return Prepared.known(Errors.NO_SCRIPT);
            }
            ScriptCalls.keyCount(arguments);
            return client.cluster()
                    .scripts()
                    .find(sha1(arguments.at(1)))
                    .map(program -> call(spec, arguments, program))
                    .orElseGet(() -> Prepared.known(Errors.NO_SCRIPT));
        });
    }

    private static Prepared call(CommandSpec<LeaderCommand> spec, Arguments arguments, ScriptEngine.Program program) {
        List<Bytes> words = new ArrayList<>(arguments.words());
        words.set(0, Bytes.utf8(spec.name()));
        words.set(1, program.sha1());
        return new Prepared.Keyed(
                spec,
                new Arguments(words),
                Optional.of(new RunRequest.Script(program.sha1(), Optional.of(program.source()))));
    }

    private static Bytes sha1(Bytes given) {
        return Bytes.utf8(Arguments.word(given).toLowerCase(Locale.ROOT));
    }

    private static Prepared script(Arguments arguments, ClientState client) throws CommandException {
        ScriptEngine scripts = client.cluster().scripts();
        return switch (arguments.word(1)) {
            case "LOAD" -> {
                if (arguments.count() != 3) {
                    throw Errors.arity("script|load");
                }
                yield Prepared.known(
                        new Reply.Bulk(scripts.load(arguments.at(2)).sha1()));
            }
            case "EXISTS" ->
                Prepared.known(new Reply.Array(arguments.from(2).stream()
                        .map(each -> Reply.flag(scripts.find(sha1(each)).isPresent()))
                        .toList()));
            case "FLUSH" -> {
                scripts.flush();
                yield Prepared.known(Reply.OK);
            }
            case "KILL" -> throw new CommandException("NOTBUSY No scripts in execution right now.");
            default -> throw Errors.subcommand("SCRIPT", arguments.at(1));
        };
    }
}
