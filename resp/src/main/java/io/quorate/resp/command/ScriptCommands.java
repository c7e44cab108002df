package io.quorate.resp.command;

import static io.quorate.redis.command.CommandFamily.SCRIPT;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import io.quorate.redis.LeaderCommands;
import io.quorate.redis.ScriptCalls;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Preparation;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.peers.SharedScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

    static CommandSpec<LeaderCommand> atLeader(String name) {
        return LeaderCommands.find(new Arguments(List.of(Bytes.utf8(name)))).orElseThrow();
    }

    /** Returns a command with the keys and flags of EVALSHA or EVALSHA_RO. */
    static CommandSpec<Preparation> like(String bySha1, String name, String summary, Preparation handler) {
        CommandSpec<LeaderCommand> spec = atLeader(bySha1);
        return new CommandSpec<>(
                name,
                spec.arity(),
                SCRIPT,
                spec.flags(),
                0,
                0,
                0,
                0,
                spec.movableKeys(),
                spec.spaceUse(),
                spec.span(),
                summary,
                handler);
    }

    private static ScriptEngine.Program compile(Bytes source, ClientState client) throws CommandException {
        ScriptEngine.Program program = client.shared().scripts().engine.load(source);
        if (program.library().isPresent()) {
            throw new CommandException("ERR Unknown lua shebang option: name="
                    + program.library().get().name());
        }
        return program;
    }

    private static CommandSpec<Preparation> eval(String name, String bySha1, String summary) {
        CommandSpec<LeaderCommand> spec = atLeader(bySha1);
        return like(bySha1, name, summary, (arguments, client) -> {
            ScriptCalls.keyCount(arguments);
            ScriptEngine.Program program = compile(arguments.at(1), client);
            client.shared().scripts().shareIfNew(program);
            return call(spec, arguments, program, client);
        });
    }

    private static CommandSpec<Preparation> evalSha(String name) {
        CommandSpec<LeaderCommand> spec = atLeader(name);
        return spec.withHandler((arguments, client) -> {
            if (arguments.at(1).length() != SHA1_DIGITS) {
                return Prepared.ofReply(Errors.NO_SCRIPT);
            }
            ScriptCalls.keyCount(arguments);
            Bytes sha1 = sha1(arguments.at(1));
            Optional<ScriptEngine.Program> cached =
                    client.shared().scripts().engine.find(sha1);
            if (cached.isPresent() && cached.get().library().isEmpty()) {
                return call(spec, arguments, cached.get(), client);
            }
            return new Prepared.Deferred(callback -> client.shared()
                    .scripts()
                    .fetch(
                            sha1,
                            fetched -> callback.accept(fetched.map(program -> call(spec, arguments, program, client))
                                    .orElseGet(() -> Prepared.ofReply(Errors.NO_SCRIPT)))));
        });
    }

    static Prepared call(
            CommandSpec<LeaderCommand> spec, Arguments arguments, ScriptEngine.Program program, ClientState client) {
        List<Bytes> args = new ArrayList<>(arguments.argv());
        args.set(0, Bytes.utf8(spec.name()));
        args.set(1, program.sha1());
        Optional<Numbering> numbering = client.settings.mode().isStandalone()
                        && client.gateway.service().level() >= FeatureLevel.V0_7
                ? Optional.of(client.settings.numbering())
                : Optional.empty();
        return new Prepared.Keyed(
                spec,
                new Arguments(args),
                Optional.of(new RedisBatch.Script(program.sha1(), Optional.of(program.source()), numbering)));
    }

    private static Bytes sha1(Bytes given) {
        byte[] digits = given.toArray();
        for (int index = 0; index < digits.length; index++) {
            if (digits[index] >= 'A' && digits[index] <= 'F') {
                digits[index] = (byte) (digits[index] - 'A' + 'a');
            }
        }
        return Bytes.wrap(digits);
    }

    private static Prepared script(Arguments arguments, ClientState client) throws CommandException {
        SharedScripts scripts = client.shared().scripts();
        String subcommand = arguments.keyword(1);
        boolean hasArity = switch (subcommand) {
            case "LOAD", "SHOW" -> arguments.count() == 3;
            case "EXISTS" -> arguments.count() >= 3;
            case "KILL" -> arguments.count() == 2;
            default -> true;
        };
        Subcommands.requireArity(arguments, hasArity);
        return switch (subcommand) {
            case "LOAD" -> {
                ScriptEngine.Program program = compile(arguments.at(2), client);
                scripts.engine.keep(program);
                yield Prepared.deferredReply(
                        callback -> scripts.share(program, () -> callback.accept(new Reply.Bulk(program.sha1()))));
            }
            case "EXISTS" ->
                Prepared.deferredReply(callback -> scripts.exist(
                        arguments.from(2).stream().map(ScriptCommands::sha1).toList(), callback));
            case "SHOW" ->
                Prepared.deferredReply(callback -> scripts.fetch(
                        sha1(arguments.at(2)),
                        found -> callback.accept(found.<Reply>map(program -> new Reply.Bulk(program.source()))
                                .orElse(Errors.failure("NOSCRIPT No matching script.")))));
            case "FLUSH" -> flush(arguments, client);
            case "KILL" -> kill("SCRIPT", client);
            default -> throw Errors.subcommand("SCRIPT", arguments.at(1));
        };
    }

    /** Only an administrator may see and kill the scripts of other users. */
    static Optional<String> owner(ClientState client) {
        return client.permissions().admin()
                ? Optional.empty()
                : Optional.of(client.caller().user());
    }

    /** As in Redis, a transaction finds none running. */
    static Prepared kill(String command, ClientState client) throws CommandException {
        if (client.transaction().isPresent()) {
            throw new CommandException(SharedScripts.NOT_BUSY);
        }
        Optional<String> user = owner(client);
        return new Prepared.Exclusive(callback -> client.shared().scripts().kill(command, user, callback));
    }

    /** The cache is shared by all users, so only an administrator may empty it. */
    private static Prepared flush(Arguments arguments, ClientState client) throws CommandException {
        client.require(client.permissions().admin(), "SCRIPT FLUSH");
        if (arguments.count() > 3
                || (arguments.count() == 3 && !Set.of("SYNC", "ASYNC").contains(arguments.keyword(2)))) {
            throw new CommandException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        return new Prepared.Exclusive(callback -> client.shared().scripts().flush(callback));
    }
}
