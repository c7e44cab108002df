package io.quorate.redis.delivery;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a pop has taken, as the command that puts it back.
 * <pre>
 * popped = (1:u8 | 2:u8 returns:u8) expiresMillis:u64 (length:u32 argument)...
 * </pre>
 *
 * @param expiresMillis that of the key, which a pop of the last element deletes
 * @param returns how often a pop of these elements has been undone; 0 below feature level 8
 */
record Popped(Arguments undo, long expiresMillis, int returns) {

    /** The pops whose replies do not name the key. */
    private static final List<String> OF_ONE_KEY = List.of("LPOP", "RPOP", "SPOP", "ZPOPMIN", "ZPOPMAX");

    private static final List<String> OF_SEVERAL_KEYS =
            List.of("BLPOP", "BRPOP", "LMPOP", "BLMPOP", "BZPOPMIN", "BZPOPMAX", "ZMPOP", "BZMPOP");
    private static final int VERSION = 1;
    private static final int VERSION_WITH_RETURNS = 2;

    static boolean isPop(String name) {
        return OF_ONE_KEY.contains(name) || OF_SEVERAL_KEYS.contains(name);
    }

    /** Returns the strings and scores in a pop's reply; none if it has taken nothing. */
    static Stream<Bytes> flatten(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(Bytes bytes) -> Stream.of(bytes);
            case Reply.DoubleReply(String score) -> Stream.of(Bytes.utf8(score));
            case Reply.Array(List<Reply> items) -> items.stream().flatMap(Popped::flatten);
            case Reply.SetReply(List<Reply> items) -> items.stream().flatMap(Popped::flatten);
            case Reply.PairArray(var pairs) -> Reply.flattened(pairs).stream().flatMap(Popped::flatten);
            default -> Stream.empty();
        };
    }

    /** @param taken the flattened reply. In reverse, it has a list's order of pushes, and each score before its member */
    static Arguments undoOf(Arguments pop, List<Bytes> taken) throws CommandException {
        boolean namesKey = OF_SEVERAL_KEYS.contains(pop.keyword(0));
        String name = switch (pop.keyword(0)) {
            case "LPOP", "BLPOP" -> "LPUSH";
            case "RPOP", "BRPOP" -> "RPUSH";
            case "LMPOP" -> pushAfterKeys(pop, 1);
            case "BLMPOP" -> pushAfterKeys(pop, 2);
            case "SPOP" -> "SADD";
            default -> "ZADD";
        };
        List<Bytes> argv = new ArrayList<>(List.of(Bytes.utf8(name), namesKey ? taken.getFirst() : pop.at(1)));
        if (name.equals("ZADD")) {
            argv.add(Bytes.utf8("NX"));
        }
        argv.addAll(taken.subList(namesKey ? 1 : 0, taken.size()).reversed());
        return new Arguments(argv);
    }

    private static String pushAfterKeys(Arguments pop, int countIndex) throws CommandException {
        return pop.keyword(countIndex + 1 + (int) pop.integer(countIndex)).equals("LEFT") ? "LPUSH" : "RPUSH";
    }

    /** Returns the same for another key. */
    Popped into(Bytes key) {
        List<Bytes> argv = new ArrayList<>(undo.argv());
        argv.set(1, key);
        return new Popped(new Arguments(argv), expiresMillis, returns);
    }

    Bytes encode() {
        // The exact size saves two copies of a large element.
        int bytes = Math.toIntExact(
                (returns == 0 ? 1 : 2) + Long.BYTES + (long) undo.count() * Integer.BYTES + undo.bytes());
        BytePacker packer = new BytePacker(bytes);
        (returns == 0
                        ? packer.varint(VERSION)
                        : packer.varint(VERSION_WITH_RETURNS).varint(returns))
                .bigEndian(expiresMillis, Long.BYTES);
        undo.argv()
                .forEach(argument ->
                        packer.bigEndian(argument.length(), Integer.BYTES).raw(argument));
        return packer.toBytes();
    }

    /** Returns empty for anything that {@link #encode} has not produced; release 0.4.0 let clients write there. */
    static Optional<Popped> decode(Bytes encoded) {
        ByteBuffer from = encoded.asBuffer();
        int version = from.remaining() < 2 + Long.BYTES ? 0 : from.get();
        if (version != VERSION && version != VERSION_WITH_RETURNS) {
            return Optional.empty();
        }
        int returns = version == VERSION ? 0 : from.get();
        long expiresMillis = from.getLong();
        List<Bytes> argv = new ArrayList<>();
        while (from.remaining() >= Integer.BYTES) {
            int length = Math.clamp(from.getInt(), 0, from.remaining());
            argv.add(encoded.view(from.position(), from.position() + length));
            from.position(from.position() + length);
        }
        return Optional.of(argv)
                .filter(_ -> argv.size() > 2)
                .map(Arguments::new)
                .filter(undo -> List.of("LPUSH", "RPUSH", "SADD", "ZADD").contains(undo.keyword(0)))
                .map(undo -> new Popped(undo, expiresMillis, returns));
    }
}
