package io.quorate.resp.protocol;

import io.quorate.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Splits an inline command into arguments. Arguments that contain spaces are quoted.
 *
 * <p>Double quotes support the escapes {@code \n \r \t \b \a \xHH}; any other escaped byte is literal. Single quotes
 * support only {@code \'}. Not thread-safe.
 */
public final class InlineParser {
    private final Bytes line;
    private int at;

    private InlineParser(Bytes line) {
        this.line = line;
    }

    /** Returns empty if a quote is unclosed or a closing quote is not followed by a space. */
    public static Optional<List<Bytes>> split(Bytes line) {
        return new InlineParser(line).args();
    }

    private Optional<List<Bytes>> args() {
        List<Bytes> args = new ArrayList<>();
        while (true) {
            while (at < line.length() && isSpace(line.at(at))) {
                at++;
            }
            if (at == line.length()) {
                return Optional.of(args);
            }
            Optional<Bytes> argument = argument();
            if (argument.isEmpty()) {
                return Optional.empty();
            }
            args.add(argument.get());
        }
    }

    private Optional<Bytes> argument() {
        ByteArrayOutputStream argument = new ByteArrayOutputStream();
        while (at < line.length() && !isSpace(line.at(at))) {
            byte next = line.at(at++);
            if (next == '"' || next == '\'') {
                if (!quoted(next, argument) || (at < line.length() && !isSpace(line.at(at)))) {
                    return Optional.empty();
                }
            } else {
                argument.write(next);
            }
        }
        return Optional.of(Bytes.wrap(argument.toByteArray()));
    }

    /** Reads up to the closing quote, and returns whether there is one. */
    private boolean quoted(byte quote, ByteArrayOutputStream argument) {
        while (at < line.length()) {
            byte next = line.at(at++);
            if (next == quote) {
                return true;
            }
            boolean isEscape = next == '\\' && at < line.length() && (quote == '"' || line.at(at) == quote);
            argument.write(isEscape ? escaped() : next);
        }
        return false;
    }

    private int escaped() {
        byte kind = line.at(at++);
        if (kind == 'x' && at + 1 < line.length()) {
            int high = Character.digit(line.at(at), 16);
            int low = Character.digit(line.at(at + 1), 16);
            if (high >= 0 && low >= 0) {
                at += 2;
                return high * 16 + low;
            }
        }
        return switch (kind) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'a' -> 7;
            default -> kind;
        };
    }

    private static boolean isSpace(byte found) {
        return found == ' ' || found == '\t' || found == '\n' || found == '\r' || found == 0x0B || found == '\f';
    }
}
