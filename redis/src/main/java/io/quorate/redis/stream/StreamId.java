package io.quorate.redis.stream;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.ByteUnpacker;
import io.quorate.core.collection.Item;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Elements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The ID of a stream entry. Both parts are unsigned. */
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {

    public static final StreamId MIN = new StreamId(0, 0);
    static final StreamId MAX = new StreamId(-1, -1);
    public static final int BYTES = 2 * Long.BYTES;

    private static final int MAX_TEXT_BYTES = 127;

    /** Parses {@code millis} or {@code millis-sequence}. */
    static StreamId parse(Bytes given) throws CommandException {
        return tryParse(given, 0).orElseThrow(StreamId::invalid);
    }

    public static Optional<StreamId> tryParse(Bytes given, long defaultSequence) {
        if (given.length() > MAX_TEXT_BYTES) {
            return Optional.empty();
        }
        String text = Arguments.keyword(given);
        int dash = text.indexOf('-');
        try {
            return Optional.of(new StreamId(
                    Long.parseUnsignedLong(dash < 0 ? text : text.substring(0, dash)),
                    dash < 0 ? defaultSequence : Long.parseUnsignedLong(text.substring(dash + 1))));
        } catch (NumberFormatException malformed) {
            return Optional.empty();
        }
    }

    /** Like {@link #parse}, but also accepts {@code -} and {@code +}. */
    static StreamId parseBound(Bytes given, long defaultSequence) throws CommandException {
        if (is(given, '-') || is(given, '+')) {
            return is(given, '-') ? MIN : MAX;
        }
        return tryParse(given, defaultSequence).orElseThrow(StreamId::invalid);
    }

    /** Returns the first ID of a range. A leading parenthesis excludes the given ID. */
    static StreamId parseStart(Bytes given) throws CommandException {
        if (!isExclusive(given)) {
            return parseBound(given, 0);
        }
        return parse(given.slice(1, given.length()))
                .next()
                .orElseThrow(() -> new CommandException("ERR invalid start ID for the interval"));
    }

    /** Returns the last ID of a range. */
    static StreamId parseEnd(Bytes given) throws CommandException {
        if (!isExclusive(given)) {
            return parseBound(given, -1);
        }
        StreamId end = tryParse(given.slice(1, given.length()), -1).orElseThrow(StreamId::invalid);
        if (end.equals(MIN)) {
            throw new CommandException("ERR invalid end ID for the interval");
        }
        return new StreamId(end.sequence == 0 ? end.millis - 1 : end.millis, end.sequence - 1);
    }

    static List<StreamId> parseAll(List<Bytes> given) throws CommandException {
        List<StreamId> ids = new ArrayList<>(given.size());
        for (Bytes each : given) {
            ids.add(parse(each));
        }
        return ids;
    }

    /** Returns the IDs that follow their number, unparsed. */
    static List<Bytes> counted(Arguments arguments, int index, String notPositive, String tooFew)
            throws CommandException {
        long count = Elements.atLeast(1, arguments.at(index), notPositive);
        if (count >= arguments.count() - index) {
            throw new CommandException("ERR " + tooFew);
        }
        return arguments.from(index + 1).subList(0, (int) count);
    }

    /** Whether an argument is a special ID, such as {@code $}. */
    static boolean is(Bytes given, char symbol) {
        return given.length() == 1 && given.at(0) == symbol;
    }

    private static boolean isExclusive(Bytes given) {
        return given.length() > 1 && given.at(0) == '(';
    }

    private static CommandException invalid() {
        return new CommandException("ERR Invalid stream ID specified as stream command argument");
    }

    public static StreamId read(ByteUnpacker from) {
        return new StreamId(from.bigEndian(Long.BYTES), from.bigEndian(Long.BYTES));
    }

    /** Returns the ID with which the key of an item ends. */
    static StreamId of(Item item) {
        return read(new ByteUnpacker(item.key()).skip(item.key().length() - BYTES));
    }

    public Bytes toBytes() {
        return writeTo(new BytePacker(BYTES)).toBytes();
    }

    BytePacker writeTo(BytePacker packer) {
        return packer.bigEndian(millis, Long.BYTES).bigEndian(sequence, Long.BYTES);
    }

    public Optional<StreamId> next() {
        return equals(MAX)
                ? Optional.empty()
                : Optional.of(new StreamId(sequence == -1 ? millis + 1 : millis, sequence + 1));
    }

    boolean isAfter(StreamId other) {
        return compareTo(other) > 0;
    }

    Reply reply() {
        return Reply.bulk(toString());
    }

    @Override
    public int compareTo(StreamId other) {
        return millis == other.millis
                ? Long.compareUnsigned(sequence, other.sequence)
                : Long.compareUnsigned(millis, other.millis);
    }

    @Override
    public String toString() {
        return millis >= 0 && sequence >= 0
                ? millis + "-" + sequence
                : Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
    }
}
