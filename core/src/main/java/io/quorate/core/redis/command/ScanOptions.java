package io.quorate.core.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import java.util.Locale;
import java.util.Optional;

/**
 * The options of SCAN.
 *
 * @param type the argument of the TYPE option, in lower case
 */
public record ScanOptions(Glob glob, int count, Optional<String> type) {
    private static final int DEFAULT_COUNT = 10;

    public static ScanOptions of(Arguments arguments) throws CommandException {
        Glob glob = new Glob(Bytes.utf8("*"));
        long count = DEFAULT_COUNT;
        Optional<String> type = Optional.empty();
        for (int index = 2; index < arguments.count(); index += 2) {
            if (index + 1 == arguments.count()) {
                throw Errors.syntax();
            }
            switch (arguments.keyword(index)) {
                case "MATCH" -> glob = new Glob(arguments.at(index + 1));
                case "COUNT" -> count = arguments.integer(index + 1);
                case "TYPE" -> type = Optional.of(arguments.keyword(index + 1).toLowerCase(Locale.ROOT));
                default -> throw Errors.syntax();
            }
        }
        if (count < 1) {
            throw Errors.syntax();
        }
        return new ScanOptions(glob, (int) Math.min(count, ScanRequest.MAX_LIMIT), type);
    }

    /** Whether the TYPE option admits a value, which may be the summary of a collection. */
    public boolean admits(Value value) {
        return type.isEmpty() || type.get().equals(KeyCommands.typeName(value));
    }
}
