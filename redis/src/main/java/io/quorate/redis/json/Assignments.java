package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import io.quorate.redis.json.Decimals.Precision;
import io.quorate.redis.json.Document.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The commands that set or remove values of any type. */
final class Assignments {

    private static final String NOT_AT_ROOT = "ERR new objects must be created at the root";

    private Assignments() {}

    static Reply set(Call call) throws CommandException {
        Arguments arguments = call.arguments();
        String condition = "";
        Precision precision = null;
        for (int index = 4; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            if (condition.isEmpty() && (option.equals("NX") || option.equals("XX"))) {
                condition = option;
            } else if (option.equals("FPHA")) {
                if (++index == arguments.count()) {
                    throw Errors.arity(arguments.name());
                }
                String name = arguments.keyword(index);
                precision = Stream.of(Precision.values())
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new CommandException("ERR invalid FPHA type"));
            } else {
                checkFormat(arguments, index++);
            }
        }
        Document document = call.document();
        Bytes value = Parser.canonical(arguments.at(3), call.meter(), precision);
        Path path = call.path();
        if (path.isRoot() && condition.isEmpty()) {
            // An edit would scan the value again for its depth, and copy it.
            document.replace(value);
        } else {
            assign(call, document, path, value, condition, _ -> new Change(value, Reply.OK));
        }
        document.save("json.set");
        return document.isChanged() ? Reply.OK : Reply.NULL;
    }

    private static void checkFormat(Arguments arguments, int index) throws CommandException {
        if (!arguments.keyword(index).equals("FORMAT") || index + 1 == arguments.count()) {
            throw Errors.syntax();
        }
        if (!List.of("JSON", "STRING").contains(arguments.keyword(index + 1))) {
            throw new CommandException("ERR wrong format: only JSON is supported");
        }
    }

    /**
     * Edits the values that exist, or else adds a document or a member.
     *
     * @param condition NX, XX or empty
     */
    private static void assign(
            Call call, Document document, Path path, Bytes value, String condition, Document.Edit edit)
            throws CommandException {
        List<Node> matches = document.exists() ? document.select(path) : List.of();
        if (call.dialect().mayBeValkey() && document.exists() && lacksMember(document, path, matches)) {
            call.dialect().refuseValkey("a new member of several objects");
        }
        if (!matches.isEmpty()) {
            document.edit(matches, _ -> !condition.equals("NX"), edit);
        } else if (!condition.equals("XX")) {
            add(document, path, value);
        }
        if (matches.isEmpty() && !document.isChanged()) {
            call.checkTarget();
        }
    }

    /** Whether a path ends with a name that only some of its several parents have. Redis adds it to none. */
    private static boolean lacksMember(Document document, Path path, List<Node> matches) throws CommandException {
        if (path.isDefinite()
                || path.segments().getLast().isRecursive()
                || !(path.segments().getLast().selector() instanceof Path.Names(List<Bytes> quoted))) {
            return false;
        }
        long objects = document.select(path.parent()).stream()
                .filter(parent -> parent.type() == Node.Type.OBJECT)
                .count();
        return matches.size() < objects * quoted.size();
    }

    private static void add(Document document, Path path, Bytes value) throws CommandException {
        if (path.isRoot()) {
            document.replace(value);
        } else if (!document.exists()) {
            throw new CommandException(NOT_AT_ROOT);
        } else if (!path.isDefinite()) {
            throw new CommandException("Err wrong static path");
        } else if (path.segments().getLast().selector() instanceof Path.Names(List<Bytes> quoted)) {
            document.edit(document.select(path.parent()), parent -> parent.type() == Node.Type.OBJECT, parent -> {
                Text text = new Text(parent.meter()).add(parent.source(), parent.start(), parent.end() - 1);
                text.separate().add(quoted.getFirst()).add(':').add(value).add('}');
                return new Change(text.toBytes(), Reply.OK);
            });
        } else {
            throw new CommandException("ERR array index out of range");
        }
    }

    static Reply setAll(Call call) throws CommandException {
        Arguments arguments = call.arguments();
        if (arguments.count() % 3 != 1) {
            throw Errors.arity(arguments.name());
        }
        Map<Bytes, Document> documents = new LinkedHashMap<>();
        for (int index = 1; index < arguments.count(); index += 3) {
            Document original = call.document(index);
            Document document = documents.computeIfAbsent(arguments.at(index), _ -> original);
            Path path = call.path(index + 1);
            Bytes value = call.json(index + 2).text();
            // As in Redis, a value that an earlier assignment has removed is not created again.
            boolean hasExisted = document.isChanged()
                    && original.exists()
                    && !original.select(path).isEmpty();
            assign(call, document, path, value, hasExisted ? "XX" : "", _ -> new Change(value, Reply.OK));
        }
        documents.values().forEach(document -> document.save("json.mset"));
        return Reply.OK;
    }

    static Reply merge(Call call) throws CommandException {
        for (int index = 4; index < call.arguments().count(); index += 2) {
            checkFormat(call.arguments(), index);
        }
        Document document = call.document();
        Node patch = call.json(3);
        if (call.dialect().mayBeValkey() && storesNull(document, call.path(), patch)) {
            call.dialect().refuseValkey("the nulls of such a patch");
        }
        assign(call, document, call.path(), patch.text(), "", target -> new Change(merged(target, patch), Reply.OK));
        document.save("json.merge");
        return document.isChanged() ? Reply.OK : Reply.NULL;
    }

    /** Redis stores a patch that is null, and one for a missing value with all its nulls. */
    private static boolean storesNull(Document document, Path path, Node patch) throws CommandException {
        return patch.type() == Node.Type.NULL
                || ((!document.exists() || document.select(path).isEmpty())
                        && patch.text().asUtf8().orElse("").contains(":null"));
    }

    /** Applies a merge patch (RFC 7396). */
    static Bytes merged(Node target, Node patch) throws CommandException {
        Text text = new Text(patch.meter());
        merge(target, patch, text);
        return text.toBytes();
    }

    private static void merge(Node target, Node patch, Text text) throws CommandException {
        if (patch.type() != Node.Type.OBJECT) {
            text.add(patch.text());
            return;
        }
        Map<Bytes, Node> changes = patch.members();
        text.add('{');
        Node member = target.type() == Node.Type.OBJECT ? target.first() : null;
        for (; member != null; member = target.after(member)) {
            Node change = changes.remove(member.quotedName());
            if (change == null) {
                text.separate().add(member.withName());
            } else {
                mergeMember(member, change, text);
            }
        }
        for (Node change : changes.values()) {
            mergeMember(Node.of(Bytes.EMPTY, patch.meter()), change, text);
        }
        text.add('}');
    }

    private static void mergeMember(Node target, Node change, Text text) throws CommandException {
        if (change.type() != Node.Type.NULL) {
            merge(target, change, text.separate().add(change.quotedName()).add(':'));
        }
    }

    static Reply delete(Call call) throws CommandException {
        Document document = call.document();
        List<Node> removed = document.exists() ? document.outermost(document.select(call.path())) : List.of();
        document.remove(removed);
        document.save("json.del");
        return new Reply.Int(removed.size());
    }

    static Reply clear(Call call) throws CommandException {
        // Before Redis 8.6, further paths were ignored.
        if (call.arguments().count() > 3 && call.dialect() == Dialect.OWN) {
            throw Errors.arity(call.arguments().name());
        }
        Document document = call.document();
        List<Node> filled = new ArrayList<>();
        for (Node match : document.select(call.path())) {
            if (isFilled(match, call.dialect())) {
                filled.add(match);
            }
        }
        List<Node> cleared = document.outermost(filled);
        document.edit(cleared, _ -> true, value -> {
            String empty = switch (value.type()) {
                case ARRAY -> "[]";
                case OBJECT -> "{}";
                case STRING -> "\"\"";
                case BOOLEAN -> "false";
                case NUMBER, NULL -> call.dialect() == Dialect.VALKEY && !value.isInteger() ? "0.0" : "0";
            };
            return new Change(Bytes.utf8(empty), Reply.OK);
        });
        document.save("json.clear");
        return new Reply.Int(cleared.size());
    }

    private static boolean isFilled(Node value, Dialect dialect) throws CommandException {
        return switch (value.type()) {
            case ARRAY, OBJECT -> value.first() != null;
            case NUMBER -> value.decimal() != 0;
            case STRING -> value.length() > "\"\"".length() && dialect.clearsScalars();
            case BOOLEAN -> value.isTrue() && dialect.clearsScalars();
            case NULL -> false;
        };
    }
}
