package io.quorate.redis.string;

import static io.quorate.redis.command.CommandFamily.BITMAP;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.StoredString;
import io.quorate.redis.key.KeyCommands;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Commands that treat a value as an array of bits. Loops over a value take 64 bits at a time. */
public final class BitmapCommands {

    private static final Reply NOT_FOUND = new Reply.Int(-1);

    /** How much of its result BITOP computes at a time. */
    private static final int WINDOW_BYTES = Limits.MAX_VALUE_BYTES;

    /** The operations of BITOP that treat all sources alike. */
    private static final List<String> OPERATIONS = List.of("AND", "OR", "XOR", "NOT", "ONE");

    /** Those that combine the first source with the union of the others. */
    private static final List<String> WITH_THE_OTHERS = List.of("DIFF", "DIFF1", "ANDOR");

    /** A search compares blocks of this size with the bits that it skips. */
    private static final int BLOCK_BYTES = ChunkedString.CHUNK_BYTES;

    private static final ByteBuffer CLEAR_BLOCK =
            Bytes.wrap(new byte[BLOCK_BYTES]).asBuffer();
    private static final ByteBuffer SET_BLOCK = ones(BLOCK_BYTES).asBuffer();

    /** The order of the bytes does not matter to a bitwise operation. */
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    /** The bits from {@code first} to {@code last}, both inclusive. */
    private record Range(long first, long last) {

        /** Returns the bits of the range among the 64 that begin at {@code start}, of which it must have some. */
        long mask(long start) {
            return (-1L >>> Math.max(0, first - start)) & (-1L << Math.max(0, start + Long.SIZE - 1 - last));
        }

        int firstByte() {
            return (int) (first / Byte.SIZE);
        }

        int endByte() {
            return (int) (last / Byte.SIZE) + 1;
        }
    }

    private BitmapCommands() {}

    private static Bytes ones(int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) -1);
        return Bytes.wrap(bytes);
    }

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                BITMAP.reads("GETBIT", 3, "Returns one bit of a value.", BitmapCommands::getBit),
                BITMAP.writes("SETBIT", 4, "Sets one bit of a value.", BitmapCommands::setBit),
                BITMAP.reads("BITCOUNT", -2, "Counts the bits that are set.", BitmapCommands::count),
                BITMAP.reads("BITPOS", -3, "Finds the first bit that is set or clear.", BitmapCommands::position),
                BITMAP.writes("BITOP", -4, "Stores a bitwise combination of values.", BitmapCommands::combine)
                        .withKeys(2, -1, 1)
                        .withDestination(2),
                BITMAP.writes("BITFIELD", -2, "Reads and changes integers within a value.", BitField::readAndWrite),
                BITMAP.reads("BITFIELD_RO", -2, "Reads integers within a value.", BitField::readOnly));
    }

    private static Reply getBit(Arguments arguments, Keyspace keyspace) throws CommandException {
        long offset = Bits.offset(arguments.at(2), 1);
        return new Reply.Int(Bits.read(StoredString.open(keyspace, arguments.at(1)), offset, 1));
    }

    private static Reply setBit(Arguments arguments, Keyspace keyspace) throws CommandException {
        long offset = Bits.offset(arguments.at(2), 1);
        long bit = Arguments.number(arguments.at(3))
                .filter(number -> number == 0 || number == 1)
                .orElseThrow(() -> new CommandException("ERR bit is not an integer or out of range"));
        StoredString bits = StoredString.open(keyspace, arguments.at(1));
        long before = Bits.read(bits, offset, 1);
        if (before != bit || offset / Byte.SIZE >= bits.length()) {
            bits.extend(offset / Byte.SIZE + 1);
            Bits.write(bits, offset, 1, bit);
            bits.save(arguments.at(1), new Lifetime.Keep());
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.STRING, "setbit", arguments.at(1));
        }
        return new Reply.Int(before);
    }

    private static Reply count(Arguments arguments, Keyspace keyspace) throws CommandException {
        if (arguments.count() > 5) {
            throw Errors.syntax();
        }
        long first = arguments.count() > 2 ? arguments.integer(2) : 0;
        int unit = unit(arguments, 4);
        long last = arguments.count() > 3 ? arguments.integer(3) : -1;
        StoredString bits = StoredString.open(keyspace, arguments.at(1));
        if (first < 0 && first > last) {
            return Reply.ZERO;
        }
        Range range = range(first, last, unit, bits.length());
        if (range.first() > range.last()
                || !keyspace.budget().admit(Usage.READ_BYTES, bits.storedBytes(range.firstByte(), range.endByte()))) {
            return Reply.ZERO;
        }
        long[] count = {0};
        bits.visit(range.firstByte(), range.endByte(), (_, part) -> {
            count[0] += count(part);
            return true;
        });
        int before = (int) (range.first() % Byte.SIZE);
        int after = Byte.SIZE - 1 - (int) (range.last() % Byte.SIZE);
        return new Reply.Int(count[0]
                - Long.bitCount(Bits.read(bits, range.first() - before, before))
                - Long.bitCount(Bits.read(bits, range.last() + 1, after)));
    }

    /** The loop is unrolled, because the launcher tells the compiler not to. */
    private static long count(Bytes part) {
        ByteBuffer words = part.asBuffer().order(ByteOrder.nativeOrder());
        long count = 0;
        int index = 0;
        for (; index <= part.length() - 4 * Long.BYTES; index += 4 * Long.BYTES) {
            count += Long.bitCount(words.getLong(index))
                    + Long.bitCount(words.getLong(index + Long.BYTES))
                    + Long.bitCount(words.getLong(index + 2 * Long.BYTES))
                    + Long.bitCount(words.getLong(index + 3 * Long.BYTES));
        }
        for (; index < part.length(); index++) {
            count += Integer.bitCount(Byte.toUnsignedInt(part.at(index)));
        }
        return count;
    }

    /** Unless the range has an explicit end, the value counts as followed by clear bits. */
    private static Reply position(Arguments arguments, Keyspace keyspace) throws CommandException {
        long bit = arguments.integerBetween(2, 0, 1, "ERR The bit argument must be 1 or 0.");

        if (arguments.count() > 6) {
            throw Errors.syntax();
        }
        long first = arguments.count() > 3 ? arguments.integer(3) : 0;
        int unit = unit(arguments, 5);
        boolean hasEnd = arguments.count() > 4;
        long last = hasEnd ? arguments.integer(4) : -1;
        if (keyspace.value(arguments.at(1)).isEmpty()) {
            return bit == 1 ? NOT_FOUND : Reply.ZERO;
        }
        StoredString bits = StoredString.open(keyspace, arguments.at(1));
        Range range = range(first, last, unit, bits.length());
        if (range.first() > range.last()) {
            return NOT_FOUND;
        }
        long found = find(bits, range, bit == 1);
        return found > range.last() && (bit == 1 || hasEnd) ? NOT_FOUND : new Reply.Int(found);
    }

    /** Returns the first bit of the range that is set, or that is clear; otherwise the bit after the range. */
    private static long find(StoredString bits, Range range, boolean isSet) {
        // No bit before this one matches.
        long[] next = {range.first()};
        boolean isExhausted = bits.visit(range.firstByte(), range.endByte(), (offset, part) -> {
            long first = (long) offset * Byte.SIZE;
            if (!isSet && first > next[0]) {
                return false;
            }
            Range stored = new Range(
                    Math.max(range.first(), first),
                    Math.min(range.last(), first + (long) part.length() * Byte.SIZE - 1));
            ByteBuffer words = part.asBuffer();
            for (int index = skip(words, 0, isSet);
                    index < part.length();
                    index = skip(words, index + Long.BYTES, isSet)) {
                long start = first + (long) index * Byte.SIZE;
                long matches = (isSet ? Bits.word(words, index) : ~Bits.word(words, index)) & stored.mask(start);
                if (matches != 0) {
                    next[0] = start + Long.numberOfLeadingZeros(matches);
                    return false;
                }
            }
            next[0] = stored.last() + 1;
            return true;
        });
        return isSet && isExhausted ? range.last() + 1 : next[0];
    }

    /** Returns the first byte from this one on with a bit that is set, or that is clear; otherwise the limit. */
    private static int skip(ByteBuffer bytes, int from, boolean isSet) {
        for (int index = from; index < bytes.limit(); index += BLOCK_BYTES) {
            int size = Math.min(BLOCK_BYTES, bytes.limit() - index);
            int skipped = bytes.slice(index, size).mismatch((isSet ? CLEAR_BLOCK : SET_BLOCK).slice(0, size));
            if (skipped >= 0) {
                return index + skipped;
            }
        }
        return bytes.limit();
    }

    /** Returns how many bits an index counts. */
    private static int unit(Arguments arguments, int index) throws CommandException {
        return switch (index < arguments.count() ? arguments.keyword(index) : "BYTE") {
            case "BYTE" -> Byte.SIZE;
            case "BIT" -> 1;
            default -> throw Errors.syntax();
        };
    }

    /** Negative indexes count from the end. */
    private static Range range(long first, long last, int unit, int bytes) {
        long length = (long) bytes * Byte.SIZE / unit;
        long from = Math.clamp(first < 0 ? first + length : first, 0, length);
        long to = Math.min(length - 1, Math.max(0, last < 0 ? last + length : last));
        return new Range(from * unit, (to + 1) * unit - 1);
    }

    /** Shorter values count as padded with clear bits. */
    private static Reply combine(Arguments arguments, Keyspace keyspace) throws CommandException {
        String name = arguments.keyword(1);
        if (!OPERATIONS.contains(name) && !WITH_THE_OTHERS.contains(name)) {
            throw Errors.syntax();
        }
        if (name.equals("NOT") && arguments.count() != 4) {
            throw new CommandException("ERR BITOP NOT must be called with a single source key.");
        }
        if (WITH_THE_OTHERS.contains(name) && arguments.count() == 4) {
            throw new CommandException("ERR BITOP " + name + " must be called with at least two source keys.");
        }
        List<StoredString> sources = new ArrayList<>();
        for (Bytes key : arguments.from(3)) {
            sources.add(StoredString.open(keyspace, key));
        }
        int length = sources.stream().mapToInt(StoredString::length).max().orElseThrow();
        // The keyspace counts a key once, however often it is named.
        long total = sources.stream().mapToLong(StoredString::length).sum();
        if (length == 0) {
            KeyCommands.delete(keyspace, arguments.at(2));
        } else if (keyspace.budget().admit(Usage.READ_BYTES, total)) {
            Bytes start = Bytes.wrap(combine(name, sources, 0, Math.min(WINDOW_BYTES, length)));
            StoredString result = StoredString.startingWith(keyspace, start, length);
            for (int from = WINDOW_BYTES; from < length; from += WINDOW_BYTES) {
                int size = Math.min(WINDOW_BYTES, length - from);
                if (!name.equals("NOT") && areZero(sources, from, from + size)) {
                    continue;
                }
                result.write(from, Bytes.wrap(combine(name, sources, from, size)));
            }
            result.save(arguments.at(2), Lifetime.FOREVER);
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.STRING, "set", arguments.at(2));
        }
        return new Reply.Int(length);
    }

    private static boolean areZero(List<StoredString> sources, int from, int to) {
        return sources.stream().allMatch(source -> source.visit(from, to, (_, _) -> false));
    }

    /** Returns one window of the result. The work on each source is in proportion to its own length. */
    private static byte[] combine(String name, List<StoredString> sources, int from, int size) {
        boolean isFirstApart = WITH_THE_OTHERS.contains(name);
        if (name.equals("AND")) {
            int shortest = sources.stream().mapToInt(StoredString::length).min().orElseThrow();
            int common = Math.clamp(shortest - (long) from, 0, size);
            byte[] result = new byte[size];
            Arrays.fill(result, 0, common, (byte) -1);
            sources.forEach(source -> Operation.AND.apply(result, 0, source.read(from, (long) from + common)));
            return result;
        }
        byte[] result = copy(sources.get(isFirstApart ? 1 : 0), from, size);
        byte[] repeated = new byte[name.equals("ONE") ? size : 0];
        for (StoredString source : sources.subList(isFirstApart ? 2 : 1, sources.size())) {
            source.visit(from, (long) from + size, (offset, part) -> {
                if (name.equals("ONE")) {
                    byte[] both = Arrays.copyOfRange(result, offset - from, offset - from + part.length());
                    Operation.AND.apply(both, 0, part);
                    Operation.OR.apply(repeated, offset - from, Bytes.wrap(both));
                }
                (name.equals("XOR") ? Operation.XOR : Operation.OR).apply(result, offset - from, part);
                return true;
            });
        }
        if (name.equals("NOT")) {
            Operation.XOR.apply(result, 0, ones(size));
        } else if (name.equals("ONE")) {
            Operation.XOR.apply(result, 0, Bytes.wrap(repeated));
        } else if (isFirstApart) {
            byte[] first = copy(sources.getFirst(), from, size);
            byte[] both = result.clone();
            Operation.AND.apply(both, 0, Bytes.wrap(first));
            if (name.equals("ANDOR")) {
                return both;
            }
            Operation.XOR.apply(both, 0, Bytes.wrap(name.equals("DIFF") ? first : result));
            return both;
        }
        return result;
    }

    private static byte[] copy(StoredString source, int from, int size) {
        byte[] window = new byte[size];
        source.visit(from, (long) from + size, (offset, part) -> {
            part.copyTo(window, offset - from);
            return true;
        });
        return window;
    }

    private enum Operation {
        AND,
        OR,
        XOR;

        /** Combines the bytes of the target from an offset on with a part. */
        void apply(byte[] target, int offset, Bytes part) {
            ByteBuffer words = part.asBuffer().order(ByteOrder.nativeOrder());
            // Masks select the operation, so that the loops have no branch.
            long keepsBoth = this == XOR ? 0 : -1;
            long keepsEither = this == AND ? 0 : -1;
            int index = 0;
            for (; index <= part.length() - Long.BYTES; index += Long.BYTES) {
                long own = (long) WORD.get(target, offset + index);
                long word = words.getLong(index);
                WORD.set(target, offset + index, (own & word & keepsBoth) | ((own ^ word) & keepsEither));
            }
            for (; index < part.length(); index++) {
                byte own = target[offset + index];
                byte other = part.at(index);
                target[offset + index] = (byte) ((own & other & keepsBoth) | ((own ^ other) & keepsEither));
            }
        }
    }
}
