package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.collection.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The forms in which a command returns values.
 *
 * @param format the argument of FORMAT
 */
record Replies(String format, Bytes indent, Bytes newline, Bytes space) {

    static final Replies PLAIN = new Replies("", Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY);

    static final String NO_FORMAT_IN_RESP2 = "ERR FORMAT argument is not supported on RESP2";

    /** Applies an option of JSON.GET. */
    Replies with(String option, Bytes value) {
        return new Replies(
                option.equals("FORMAT") ? value.toString() : format,
                option.equals("INDENT") ? value : indent,
                option.equals("NEWLINE") ? value : newline,
                option.equals("SPACE") ? value : space);
    }

    /** Whether values become the types of RESP3 instead of text. */
    boolean expands() {
        return format.equals("EXPAND") || format.equals("EXPAND1");
    }

    /** @param textFormat the name that the command has for text */
    Replies checked(String textFormat) throws CommandException {
        if (!expands() && !format.isEmpty() && !format.equals(textFormat)) {
            throw new CommandException("ERR wrong reply format");
        }
        return this;
    }

    Reply of(Node value) throws CommandException {
        return switch (expands() ? value.type() : Node.Type.STRING) {
            case NULL -> Reply.NULL;
            case BOOLEAN -> new Reply.Bool(value.isTrue());
            case NUMBER -> number(value);
            case STRING, ARRAY, OBJECT -> format.equals("EXPAND") ? expanded(value) : text(value.text(), value.meter());
        };
    }

    private Reply expanded(Node value) throws CommandException {
        if (value.type() != Node.Type.OBJECT) {
            return value.type() == Node.Type.STRING
                    ? bulk(value.string(), value)
                    : Call.each(value.children(), this::of);
        }
        List<Map.Entry<Reply, Reply>> members = new ArrayList<>();
        for (Node member : value.children()) {
            members.add(Map.entry(bulk(member.name(), value), of(member)));
        }
        return new Reply.MapReply(members);
    }

    /** The reply of JSON.RESP. */
    static Reply resp(Node value) throws CommandException {
        return switch (value.type()) {
            case NULL -> Reply.NULL;
            case BOOLEAN -> new Reply.Simple(Boolean.toString(value.isTrue()));
            case NUMBER -> number(value);
            case STRING -> bulk(value.string(), value);
            case ARRAY, OBJECT -> {
                boolean isObject = value.type() == Node.Type.OBJECT;
                List<Reply> items = new ArrayList<>(List.of(new Reply.Simple(isObject ? "{" : "[")));
                for (Node child : value.children()) {
                    if (isObject) {
                        items.add(bulk(child.name(), value));
                    }
                    items.add(resp(child));
                }
                yield new Reply.Array(items);
            }
        };
    }

    static Reply number(Node value) throws CommandException {
        Optional<Long> integer = value.integer();
        return integer.isPresent()
                ? new Reply.Int(integer.get())
                : new Reply.DoubleReply(Scores.format(value.decimal()));
    }

    /** A reply may outlive its command, so it must not keep a whole document. */
    static Reply bulk(Bytes part, Node within) throws CommandException {
        within.meter().pass(part.length());
        within.meter().hold(part.length());
        return new Reply.Bulk(part.compact());
    }

    /** Returns values as the text of an array. */
    static Bytes list(List<Node> values, Meter meter) throws CommandException {
        Text text = new Text(meter)
                .reserve(1
                        + values.stream()
                                .mapToLong(value -> value.length() + 1L)
                                .sum())
                .add('[');
        for (Node value : values) {
            text.separate().add(value.source(), value.start(), value.end());
        }
        return text.add(']').toBytes();
    }

    /** Returns canonical text with the white space that the options ask for. */
    Reply text(Bytes json, Meter meter) throws CommandException {
        if (indent.isEmpty() && newline.isEmpty() && space.isEmpty()) {
            return bulk(json, Node.of(json, meter));
        }
        Text text = new Text(meter);
        for (int at = 0, depth = 0; at < json.length(); at++) {
            byte next = json.at(at);
            int change = Node.nestingChange(next);
            int start = at;
            at = next == '"' ? Math.min(Node.closingQuote(json, at, json.length()), json.length() - 1) : at;
            if (change > 0 && at + 1 < json.length() && Node.nestingChange(json.at(at + 1)) < 0) {
                at++;
                change = 0;
            }
            depth += change;
            meter.charge(1);
            (change < 0 ? breakLine(text, depth) : text).add(json, start, at + 1);
            if (change > 0 || next == ',') {
                breakLine(text, depth);
            } else if (next == ':') {
                text.add(space);
            }
        }
        return new Reply.Bulk(text.toBytes());
    }

    private Text breakLine(Text text, int depth) throws CommandException {
        text.add(newline);
        for (int left = indent.isEmpty() ? 0 : depth; left > 0; left--) {
            text.add(indent);
        }
        return text;
    }
}
