package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import java.util.ArrayList;
import java.util.List;

/**
 * One row of the command table.
 *
 * @param name in upper case
 * @param arity the number of arguments, including the name; a negative number is a minimum
 * @param flags as reported by COMMAND, such as {@code write} or {@code readonly}
 * @param firstKey the index of the first key, or 0 if there is none
 * @param lastKey the index of the last key; negative to count from the end
 * @param step the distance between keys
 * @param summary the text for COMMAND DOCS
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
    /** Validates a command's arguments and returns the work to do. */
    public interface Preparation {
        Prepared of(Arguments arguments, ClientState client) throws CommandException;
    }

    /** Validates the arguments of a single-key command and returns its operation. */
    interface SingleKey {
        KeyOperation of(Arguments arguments, Bytes key, ClientState client) throws CommandException;

        /** Uses the first argument as the key. */
        default MultiKey ofFirst() {
            return (arguments, client) -> of(arguments, arguments.at(1), client);
        }
    }

    /** Validates the arguments of a multi-key command and returns its operation. */
    interface MultiKey {
        KeyOperation of(Arguments arguments, ClientState client) throws CommandException;
    }

    public boolean acceptsArity(int words) {
        return arity >= 0 ? words == arity : words >= -arity;
    }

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
