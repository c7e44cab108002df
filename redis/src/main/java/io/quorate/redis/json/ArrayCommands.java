package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.json.Document.Change;

/** The commands on arrays. */
final class ArrayCommands {

    private static final String NOT_AN_ARRAY = "not an array";

    private ArrayCommands() {}

    static Reply append(Call call) throws CommandException {
        Bytes elements = call.elements(3);
        int added = call.arguments().count() - 3;
        return update(call, call.path(), array -> {
            int size = array.size();
            return new Change(splice(array, array.end(), array.end(), elements), (long) size + added);
        });
    }

    static Reply insert(Call call) throws CommandException {
        long index = call.integer(3);
        Bytes elements = call.elements(4);
        int added = call.arguments().count() - 4;
        return update(call, call.path(), array -> {
            int size = array.size();
            if (index < -size || index > size) {
                throw new CommandException("ERR index out of bounds");
            }
            int offset = offsetOf(array, index < 0 ? size + index : index);
            return new Change(splice(array, offset, offset, elements), (long) size + added);
        });
    }

    static Reply pop(Call call) throws CommandException {
        Arguments arguments = call.arguments();
        boolean hasFormat = arguments.count() > 3 && arguments.keyword(2).equals("FORMAT");
        Replies replies =
                hasFormat ? Replies.PLAIN.with("FORMAT", arguments.at(3)).checked("STRINGS") : Replies.PLAIN;
        int first = hasFormat ? 4 : 2;
        Path path = call.path(first);
        if (path.isLegacy() && replies.expands()) {
            throw new CommandException("Legacy paths are supported only with FORMAT STRINGS");
        }
        long index = first + 1 < arguments.count()
                ? Arguments.number(arguments.at(first + 1)).orElse(-1L)
                : -1;
        return update(call, path, array -> {
            int size = array.size();
            Node popped = array.element(nearest(index, size));
            return popped == null
                    ? new Change(array.text(), Reply.NULL)
                    : new Change(splice(array, popped.start(), popped.end() + 1, Bytes.EMPTY), replies.of(popped));
        });
    }

    static Reply trim(Call call) throws CommandException {
        long start = call.integer(3);
        long stop = call.integer(4);
        return update(call, call.path(), array -> {
            int size = array.size();
            long from = start >= size ? size : nearest(start, size);
            long to = Math.min(size, nearest(stop, size) + 1);
            // Valkey does not count negative indexes from the end.
            long valkeyFrom = Math.clamp(start, 0, size);
            long valkeyTo = Math.clamp(stop, -1, size - 1) + 1L;
            if ((from < to || valkeyFrom < valkeyTo)
                    && (from != valkeyFrom || to != valkeyTo)
                    && call.dialect().isValkey()) {
                from = valkeyFrom;
                to = valkeyTo;
            }
            Text text = new Text(call.meter()).add('[');
            if (from < to) {
                text.add(array.source(), offsetOf(array, from), offsetOf(array, to) - 1);
            }
            return new Change(text.add(']').toBytes(), Math.max(0, to - from));
        });
    }

    private static Reply update(Call call, Path path, Document.Edit edit) throws CommandException {
        return call.update(path, Node.Type.ARRAY, NOT_AN_ARRAY, edit);
    }

    /** Returns the index of the element that is nearest to one that may be negative or out of range. */
    private static long nearest(long index, int size) {
        return Math.clamp(index < 0 ? size + index : index, 0, Math.max(0, size - 1));
    }

    /** Returns where an element starts in the text, or the end of the array if there is none. */
    private static int offsetOf(Node array, long index) throws CommandException {
        Node element = array.element(index);
        return element == null ? array.end() : element.start();
    }

    /** Replaces the elements between two {@linkplain #offsetOf offsets}. */
    private static Bytes splice(Node array, int from, int to, Bytes elements) throws CommandException {
        Text text = new Text(array.meter()).reserve(array.length() + elements.length() + 1L);
        text.add(array.source(), array.start(), Math.max(array.start() + 1, from - 1));
        if (!elements.isEmpty()) {
            text.separate().add(elements);
        }
        if (to < array.end()) {
            text.separate().add(array.source(), to, array.end() - 1);
        }
        return text.add(']').toBytes();
    }

    static Reply index(Call call) throws CommandException {
        int count = call.arguments().count();
        if (count > 6) {
            throw Errors.arity(call.arguments().name());
        }
        long start = count > 4 ? call.integer(4) : 0;
        long stop = count > 5 ? call.integer(5) : 0;
        Node wanted = call.json(3);
        Document document = call.document();
        if (!document.exists()) {
            throw new CommandException(Call.NO_PATH);
        }
        Path path = call.path();
        return Call.query(
                path, document.select(path), Call.only(Node.Type.ARRAY, path, Call.expected("array"), array -> {
                    long index = start == 0 ? 0 : nearest(start, array.size());
                    long end = stop == 0 ? Long.MAX_VALUE : Path.position(stop, array);
                    for (Node next = array.element(index);
                            next != null && index < end;
                            next = array.after(next), index++) {
                        if (next.isEqualTo(wanted, true)) {
                            return new Reply.Int(index);
                        }
                    }
                    return new Reply.Int(-1);
                }));
    }

    static Reply length(Call call) throws CommandException {
        return call.measure(Node.Type.ARRAY, Call.missingOr(NOT_AN_ARRAY), array -> new Reply.Int(array.size()));
    }
}
