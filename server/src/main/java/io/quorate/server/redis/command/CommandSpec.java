package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import java.util.ArrayList;
import java.util.List;

/**
 * One row of the table of commands.
 *
 * @param name in capitals
 * @param arity how many words it has, its name among them; negative for at least so many
 * @param flags as COMMAND tells them: {@code write} or {@code readonly}, and more
 * @param firstKey the place of the first key, 0 for none
 * @param lastKey the place of the last one, counted from the end when negative
 * @param step from one key to the next
 * @param summary one sentence
 */
public record CommandSpec(
        String name,
        int arity,
        CommandFamily family,
        List<String> flags,
        int firstKey,
        int lastKey,
        int step,
        String summary,
        Preparation preparation) {
    /** Checks the arguments of a command. */
    public interface Preparation {
        /** Answers what there is to do. */
        Prepared of(Arguments arguments, ClientState client) throws CommandException;
    }

    /** Checks the arguments of a command over one key. */
    interface SingleKey {
        /** Answers what the command does. */
        KeyOperation of(Arguments arguments, Bytes key, ClientState client) throws CommandException;

        /** Checks the arguments with the first of them as the key. */
        default MultiKey ofFirst() {
            return (arguments, client) -> of(arguments, arguments.at(1), client);
        }
    }

    /** Checks the arguments of a command over several keys. */
    interface MultiKey {
        /** Answers what the command does. */
        KeyOperation of(Arguments arguments, ClientState client) throws CommandException;
    }

    /** Whether it can have so many words. */
    public boolean acceptsArity(int words) {
        return arity >= 0 ? words == arity : words >= -arity;
    }

    /** The keys among the words. */
    public List<Bytes> keys(Arguments arguments) {
        if (firstKey > 0 && firstKey == lastKey && firstKey < arguments.count()) {
            return List.of(arguments.at(firstKey));
        }
        List<Bytes> keys = new ArrayList<>();
        int last = lastKey < 0 ? arguments.count() + lastKey : lastKey;
        for (int index = firstKey; firstKey > 0 && index <= last && index < arguments.count(); index += step) {
            keys.add(arguments.at(index));
        }
        return keys;
    }
}
