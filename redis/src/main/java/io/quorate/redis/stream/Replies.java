package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import java.util.Map;

/** Replies and errors that several stream commands share. */
final class Replies {
    private Replies() {}

    static Reply help(String lines) {
        return Reply.array(lines.lines().toList(), Reply.Simple::new);
    }

    /**
     * Returns the subcommand, unless it is unknown or has the wrong number of arguments.
     *
     * @param arities as in {@link CommandSpec}
     */
    static String subcommand(Arguments arguments, Map<String, Integer> arities) throws CommandException {
        String name = arguments.keyword(1);
        Integer arity = arities.get(name);
        if (arity == null) {
            throw Errors.subcommand(arguments.keyword(0), arguments.at(1));
        }
        if (arity >= 0 ? arguments.count() != arity : arguments.count() < -arity) {
            throw Errors.arity(arguments.name() + "|" + name);
        }
        return name;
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
