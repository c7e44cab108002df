package io.quorate.transfer.redis;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the words of commands, and takes the replies of RESP2 apart. */
public final class Resp {
    private Resp() {}

    /** Converts each argument with {@link #bytes}. A list or an array contributes its items. */
    public static List<Bytes> command(Object... arguments) {
        List<Bytes> words = new ArrayList<>();
        for (Object argument : arguments) {
            switch (argument) {
                case List<?> several -> several.forEach(each -> words.add(bytes(each)));
                case Reply.Array(List<Reply> items) -> items.forEach(each -> words.add(bytes(each)));
                default -> words.add(bytes(argument));
            }
        }
        return words;
    }

    public static Arguments arguments(Object... words) {
        return new Arguments(command(words));
    }

    /** Returns the content of bytes or of a reply, and anything else as it prints. A missing value is empty. */
    public static Bytes bytes(@Nullable Object value) {
        return switch (value) {
            case null -> Bytes.EMPTY;
            case Bytes bytes -> bytes;
            case Reply.Bulk(Bytes bytes) -> bytes;
            default -> Bytes.utf8(text(value));
        };
    }

    /** Like {@link #bytes}, as UTF-8. */
    public static String text(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Reply.Null _ -> "";
            case Reply.Bulk(Bytes bytes) -> text(bytes);
            case Reply.Simple(String text) -> text;
            case Reply.ErrorReply(String text) -> text;
            case Reply.Int(long number) -> Long.toString(number);
            case Bytes bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8);
            default -> value.toString();
        };
    }

    public static long number(@Nullable Object value) {
        return value instanceof Reply.Int(long number) ? number : Long.parseLong(text(value));
    }

    /** Returns the items of an array; none for any other reply. */
    public static List<Reply> list(@Nullable Reply reply) {
        return reply instanceof Reply.Array(List<Reply> items) ? items : List.of();
    }

    /** Returns the members of a flat map that are not null. */
    public static Map<String, Reply> members(@Nullable Reply reply) {
        List<Reply> flat = list(reply);
        Map<String, Reply> members = new HashMap<>();
        for (int at = 0; at < flat.size(); at += 2) {
            if (!(flat.get(at + 1) instanceof Reply.Null)) {
                members.put(text(flat.get(at)), flat.get(at + 1));
            }
        }
        return members;
    }

    /** Returns the text of an error; an empty string for any other reply. */
    public static String error(Reply reply) {
        return reply instanceof Reply.ErrorReply(String text) ? text : "";
    }
}
