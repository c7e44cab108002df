package io.quorate.transfer.migrate.translate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.transfer.redis.Resp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Rewrites a propagated command as the plainest one with the same effect. Replicas accept forms that clients cannot use. */
public final class CommandEffect {
    /** The commands that change no key. */
    public static final Set<String> NONE = Set.of(
            "PING",
            "REPLCONF",
            "SELECT",
            "MULTI",
            "EXEC",
            "PUBLISH",
            "SPUBLISH",
            "SCRIPT",
            "FUNCTION",
            "PFCOUNT",
            "XCFGSET",
            "XIDMPRECORD");

    private CommandEffect() {}

    /** Returns the command to replay; empty if it has changed nothing. */
    public static Optional<Arguments> of(Arguments command) {
        Optional<List<Bytes>> words = switch (command.keyword(0)) {
            case "XADD", "XTRIM" -> ofStream(command);
            // Its condition has held.
            case "DELEX" -> Optional.of(Resp.command("DEL", command.at(1)));
            case "SETEX" -> Optional.of(Resp.command("SET", command.at(1), command.at(3), "EX", command.at(2)));
            case "PSETEX" -> Optional.of(Resp.command("SET", command.at(1), command.at(3), "PX", command.at(2)));
            case "HPEXPIREAT", "HEXPIREAT", "HPERSIST" -> Optional.of(withFieldsLast(command, 1));
            case "HSETEX" -> Optional.of(withFieldsLast(command, 2));
            default -> Optional.of(command.argv());
        };
        return words.map(Arguments::new);
    }

    /**
     * A primary makes an approximate trim exact, but leaves its LIMIT. It has also decided whether an idempotent XADD is a
     * duplicate, and propagates one with the ID {@code *}.
     */
    private static Optional<List<Bytes>> ofStream(Arguments command) {
        List<Bytes> words = new ArrayList<>(command.argv().subList(0, 2));
        int at = 2;
        while (at < command.count()) {
            int start = at;
            switch (command.keyword(at)) {
                case "KEEPREF" -> at++;
                case "LIMIT", "IDMPAUTO" -> at += 2;
                case "IDMP" -> at += 3;
                case "NOMKSTREAM", "DELREF", "ACKED" -> words.add(command.at(at++));
                case "MAXLEN", "MINID" -> {
                    at += List.of("=", "~").contains(command.keyword(at + 1)) ? 3 : 2;
                    words.addAll(command.argv().subList(start, at));
                }
                case "*" -> {
                    return Optional.empty();
                }
                default -> {
                    words.addAll(command.from(at));
                    at = command.count();
                }
            }
        }
        return Optional.of(words);
    }

    /** Redis 8 also accepts options after the fields, and propagates them there. */
    private static List<Bytes> withFieldsLast(Arguments command, int wordsPerField) {
        int start = indexOf(command, "FIELDS", 2);
        int end = start + 2 + wordsPerField * (int) Resp.number(command.at(start + 1));
        return Resp.command(
                command.argv().subList(0, start),
                command.from(end),
                command.argv().subList(start, end));
    }

    /** Returns the position of a keyword, or -1. */
    public static int indexOf(Arguments command, String keyword, int from) {
        return IntStream.range(from, command.count())
                .filter(at -> command.at(at).length() == keyword.length()
                        && command.keyword(at).equals(keyword))
                .findFirst()
                .orElse(-1);
    }
}
