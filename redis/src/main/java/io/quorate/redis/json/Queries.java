package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The commands that read values of any type, and objects. */
final class Queries {

    private static final List<String> OPTIONS = List.of("INDENT", "NEWLINE", "SPACE", "FORMAT");
    private static final String IGNORED_OPTION = "NOESCAPE";

    /** Each path scans the document again, so the limit of work grows by that of a document for this many. */
    private static final int PATHS_PER_ALLOWANCE = 32;

    private Queries() {}

    static Reply get(Call call) throws CommandException {
        Arguments arguments = call.arguments();
        Replies replies = Replies.PLAIN;
        List<Integer> given = new ArrayList<>();
        for (int index = 2; index < arguments.count(); index++) {
            String option = arguments.at(index).length() > IGNORED_OPTION.length() ? "" : arguments.keyword(index);
            if (OPTIONS.contains(option)) {
                if (++index == arguments.count()) {
                    throw Errors.arity(arguments.name());
                }
                replies = replies.with(option, arguments.at(index)).checked("STRING");
            } else if (!option.equals(IGNORED_OPTION)) {
                given.add(index);
            }
        }
        Document document = call.document();
        Reply reply = !document.exists()
                ? Reply.NULL
                : get(call, document, given.isEmpty() ? List.of(arguments.count()) : given, replies);
        return replies.format().isEmpty()
                ? reply
                : new Reply.Versioned(Errors.failure(Replies.NO_FORMAT_IN_RESP2), reply);
    }

    /** @param given the indexes of the paths */
    private static Reply get(Call call, Document document, List<Integer> given, Replies replies)
            throws CommandException {
        if (replies.expands()) {
            List<Reply> results = new ArrayList<>();
            for (int index : given) {
                results.add(Call.each(document.select(call.path(index)), replies::of));
            }
            return new Reply.Array(results);
        }
        if (given.size() == 1) {
            Path path = call.path(given.getFirst());
            return replies.text(text(document, path, path.isLegacy()), call.meter());
        }
        Map<Bytes, Path> paths = new LinkedHashMap<>();
        for (int index : given) {
            paths.put(call.arguments().at(index), call.path(index));
            call.meter().allowFor(document.root().length() / PATHS_PER_ALLOWANCE);
        }
        boolean areLegacy = paths.values().stream().allMatch(Path::isLegacy);
        Text object = new Text(call.meter()).add('{');
        for (Map.Entry<Bytes, Path> path : paths.entrySet()) {
            object.separate().quote(path.getKey()).add(':').add(text(document, path.getValue(), areLegacy));
        }
        return replies.text(object.add('}').toBytes(), call.meter());
    }

    /** Returns the first match, or else an array of all. */
    static Bytes text(Document document, Path path, boolean isSingle) throws CommandException {
        List<Node> matches = document.select(path);
        if (isSingle && matches.isEmpty()) {
            throw new CommandException(Call.NO_PATH);
        }
        return isSingle
                ? matches.getFirst().text()
                : Replies.list(matches, document.root().meter());
    }

    static Reply getAll(Call call) throws CommandException {
        int last = call.arguments().count() - 1;
        Path path = call.path(last);
        List<Reply> replies = new ArrayList<>();
        for (int index = 1; index < last; index++) {
            boolean isDocument = call.keyspace()
                    .stored(call.arguments().at(index))
                    .filter(StoredCollection::isDocument)
                    .isPresent();
            List<Node> matches = isDocument ? call.document(index).select(path) : List.of();
            if (!isDocument || (path.isLegacy() && matches.isEmpty())) {
                replies.add(Reply.NULL);
            } else {
                replies.add(
                        path.isLegacy()
                                ? Replies.PLAIN.of(matches.getFirst())
                                : new Reply.Bulk(Replies.list(matches, call.meter())));
            }
        }
        return new Reply.Array(replies);
    }

    static Reply type(Call call) throws CommandException {
        Reply reply = orNull(call, call.path(), value -> Reply.bulk(typeName(value)));
        return new Reply.Versioned(reply, Reply.array(reply));
    }

    private static String typeName(Node value) {
        return value.isInteger() ? "integer" : value.type().name().toLowerCase(Locale.ROOT);
    }

    /** Like {@link Call#query}, but null for a missing key, and for a legacy path without a match. */
    private static Reply orNull(Call call, Path path, Call.Query query) throws CommandException {
        Document document = call.document();
        if (!document.exists()) {
            return Reply.NULL;
        }
        List<Node> matches = document.select(path);
        return path.isLegacy() && matches.isEmpty() ? Reply.NULL : Call.query(path, matches, query);
    }

    static Reply resp(Call call) throws CommandException {
        Document document = call.document();
        Path path = call.path();
        return document.exists() ? Call.query(path, document.select(path), Replies::resp) : Reply.NULL;
    }

    static Reply debug(Call call) throws CommandException {
        String subcommand = call.arguments().keyword(1);
        if (subcommand.equals("HELP")) {
            return Reply.array(
                    Reply.bulk("MEMORY <key> [path] - reports memory usage"),
                    Reply.bulk("HELP                - this message"));
        }
        if (!subcommand.equals("MEMORY")) {
            throw new CommandException("ERR unknown subcommand - try `JSON.DEBUG HELP`");
        }
        if (call.arguments().count() < 3) {
            throw Errors.arity(call.arguments().name());
        }
        Document document = call.document(2);
        Path path = call.path(3);
        if (!document.exists()) {
            return path.isLegacy() ? Reply.ZERO : Reply.array();
        }
        return Call.query(path, document.select(path), value -> new Reply.Int(value.length()));
    }

    static Reply names(Call call) throws CommandException {
        return ofObjects(
                call,
                Call.missingOr("not an object"),
                object -> Call.each(object.children(), member -> Replies.bulk(member.name(), object)));
    }

    static Reply members(Call call) throws CommandException {
        if (!call.path().isLegacy() && !call.document().exists()) {
            throw new CommandException(Call.missingOr("not an object"));
        }
        return ofObjects(call, Call.expected("object"), object -> new Reply.Int(object.size()));
    }

    private static Reply ofObjects(Call call, String error, Call.Query query) throws CommandException {
        Path path = call.path();
        Call.Query ofObject = Call.only(Node.Type.OBJECT, path, error, query);
        return path.isLegacy()
                ? orNull(call, path, ofObject)
                : Call.each(call.document().select(path), ofObject);
    }
}
