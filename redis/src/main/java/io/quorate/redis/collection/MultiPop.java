package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import java.util.List;

/**
 * The arguments of a pop from the first of several keys that exists.
 *
 * @param isStart whether elements are taken from the lowest positions
 */
record MultiPop(List<Bytes> keys, boolean isStart, long count) {

    /** Parses BLPOP, BZPOPMIN or the same for the other end. */
    static MultiPop ofOne(Arguments arguments, boolean isStart, Keyspace keyspace) throws CommandException {
        Timeout.millis(arguments.argv().getLast(), keyspace.nowMillis());
        return new MultiPop(arguments.argv().subList(1, arguments.count() - 1), isStart, 1);
    }

    /**
     * Parses LMPOP, ZMPOP or their blocking forms.
     *
     * @param start the keyword for the lowest positions
     * @param end the keyword for the highest positions
     */
    static MultiPop of(Arguments arguments, boolean hasTimeout, String start, String end, Keyspace keyspace)
            throws CommandException {
        int index = hasTimeout ? 2 : 1;
        long keys = Elements.atLeast(1, arguments.at(index), "numkeys should be greater than 0");
        if (keys >= arguments.count() - index - 1) {
            throw Errors.syntax();
        }
        int side = index + 1 + (int) keys;
        boolean isStart = Elements.isFirst(arguments, side, start, end);
        boolean hasCount =
                side + 2 < arguments.count() && arguments.keyword(side + 1).equals("COUNT");
        long count = hasCount ? Elements.atLeast(1, arguments.at(side + 2), "count should be greater than 0") : 1;
        if (arguments.count() != side + (hasCount ? 3 : 1)) {
            throw Errors.syntax();
        }
        if (hasTimeout) {
            Timeout.millis(arguments.at(1), keyspace.nowMillis());
        }
        return new MultiPop(arguments.argv().subList(index + 1, side), isStart, count);
    }
}
