package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;

/** Replies and errors that several stream commands share. */
final class Replies {
    private Replies() {}

    static Reply help(String lines) {
        return Reply.array(lines.lines().toList(), Reply.Simple::new);
    }

    /** @param arity as in {@link CommandSpec} */
    static void checkSubcommandArity(Arguments arguments, int arity) throws CommandException {
        if (arity >= 0 ? arguments.count() != arity : arguments.count() < -arity) {
            throw Errors.arity(arguments.name() + "|" + arguments.keyword(1));
        }
    }

    static CommandException subcommandSyntax(Arguments arguments) {
        return new CommandException("ERR unknown subcommand or wrong number of arguments for '"
                + Errors.abbreviate(arguments.at(1)) + "'. Try " + arguments.keyword(0) + " HELP.");
    }

    /** The error of XGROUP and XINFO, whose key and group follow the subcommand. */
    static CommandException noGroup(Arguments arguments) {
        return new CommandException("NOGROUP No such consumer group '" + Errors.abbreviate(arguments.at(3))
                + "' for key name '" + Errors.abbreviate(arguments.at(2)) + "'");
    }

    static CommandException noKeyOrGroup(Bytes key, Bytes group, String suffix) {
        return new CommandException("NOGROUP No such key '" + Errors.abbreviate(key) + "' or consumer group '"
                + Errors.abbreviate(group) + "'" + suffix);
    }
}
