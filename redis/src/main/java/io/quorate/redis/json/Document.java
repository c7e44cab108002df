package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.StoredString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The document of a key that one command has opened. Its changes are private until it is {@linkplain #save saved}. */
final class Document {

    /** The flag of modules in {@code notify-keyspace-events}. */
    private static final char EVENT_CLASS = 'd';

    /** The text that takes the place of a value, and what the command replies for it. The same text with a null reply is no change. */
    record Change(Bytes text, Reply reply) {
        Change(Bytes text, long number) {
            this(text, new Reply.Int(number));
        }
    }

    interface Edit {
        Change apply(Node value) throws CommandException;
    }

    private record Replacement(int start, int end, Bytes text) {}

    private final Keyspace keyspace;
    private final Bytes key;
    private final Meter meter;
    private final Dialect dialect;
    private final @Nullable Value loaded;
    private @Nullable Node root;
    private boolean isChanged;

    Document(Keyspace keyspace, Bytes key, Meter meter, Dialect dialect) throws CommandException {
        this.dialect = dialect;
        this.keyspace = keyspace;
        this.key = key;
        this.meter = meter;
        Value stored = keyspace.stored(key).orElse(null);
        if (stored != null && !StoredCollection.isDocument(stored)) {
            throw new CommandException("WRONGTYPE Existing key has wrong Redis type");
        }
        this.loaded = stored == null ? null : StoredString.load(keyspace, stored);
        if (loaded != null) {
            root = Node.of(loaded.bytes(), meter);
            meter.allowFor(root.length());
        }
    }

    boolean exists() {
        return root != null;
    }

    Node root() throws CommandException {
        if (root == null) {
            throw new CommandException("ERR could not perform this operation on a key that doesn't exist");
        }
        return root;
    }

    List<Node> select(Path path) throws CommandException {
        List<Node> matches = path.select(root());
        if (dialect.mayBeValkey()
                && matches.stream().map(Node::start).distinct().count() < matches.size()) {
            dialect.refuseValkey("a path that selects a value twice");
        }
        return matches;
    }

    /** @param text canonical */
    void replace(Bytes text) throws CommandException {
        keyspace.checkLength(text.length());
        root = Node.of(text, meter);
        isChanged = true;
    }

    /**
     * Edits the matches that qualify, inner ones first, so that an outer or repeated match sees their changes.
     *
     * @return a reply for each match; null for one that does not qualify
     */
    List<@Nullable Reply> edit(List<Node> matches, Predicate<Node> qualifies, Edit edit) throws CommandException {
        @Nullable Reply[] replies = new Reply[matches.size()];
        Deque<Replacement> later = new ArrayDeque<>();
        for (int index : lastFirst(matches)) {
            Node match = matches.get(index);
            if (qualifies.test(match)) {
                boolean hasChanged = !later.isEmpty() && later.peek().start() < match.end();
                Change change = edit.apply(hasChanged ? Node.of(apply(later, match), meter) : match);
                if (match.depth() + Node.of(change.text(), meter).nesting() > Parser.MAX_NESTING) {
                    throw new CommandException("ERR " + Parser.TOO_DEEP);
                }
                if (hasChanged
                        || !change.reply().equals(Reply.NULL)
                        || !change.text().equals(match.text())) {
                    later.push(new Replacement(match.start(), match.end(), change.text()));
                }
                replies[index] = change.reply();
            }
        }
        if (!later.isEmpty()) {
            replace(apply(later, root()));
        }
        return Arrays.asList(replies);
    }

    private List<Integer> lastFirst(List<Node> matches) throws CommandException {
        meter.charge(4L * matches.size());
        return matches.size() == 1
                ? List.of(0)
                : IntStream.range(0, matches.size())
                        .boxed()
                        .sorted(Comparator.comparingInt(
                                index -> -matches.get(index).start()))
                        .toList();
    }

    /** Takes the replacements within a value from the front of the queue, and returns its new text. */
    private Bytes apply(Deque<Replacement> ascending, Node value) throws CommandException {
        List<Replacement> within = new ArrayList<>();
        long length = value.length();
        while (!ascending.isEmpty() && ascending.peek().start() < value.end()) {
            Replacement next = ascending.pop();
            length += next.text().length() - (next.end() - next.start());
            within.add(next);
        }
        keyspace.checkLength(length);
        Text text = new Text(meter).reserve(length);
        int copied = value.start();
        for (Replacement next : within) {
            text.add(value.source(), copied, next.start()).add(next.text());
            copied = next.end();
        }
        return text.add(value.source(), copied, value.end()).toBytes();
    }

    /** Returns each match that no other one contains, once, in the order of the text. */
    List<Node> outermost(List<Node> matches) throws CommandException {
        List<Node> outermost = new ArrayList<>();
        for (int index : lastFirst(matches).reversed()) {
            if (outermost.isEmpty()
                    || matches.get(index).start() >= outermost.getLast().end()) {
                outermost.add(matches.get(index));
            }
        }
        return outermost;
    }

    /** Removes {@link #outermost} values. As in Redis, the key is deleted if its root is removed or becomes empty. */
    void remove(List<Node> values) throws CommandException {
        if (values.isEmpty()) {
            return;
        }
        Bytes source = root().source();
        Text text = new Text(meter).reserve(source.length());
        int copied = 0;
        for (Node value : values) {
            text.add(source, Math.min(copied, value.nameStart()), value.nameStart());
            boolean isLast = value.end() == source.length() || source.at(value.end()) != ',';
            if (isLast) {
                text.dropTrailingComma();
            }
            copied = isLast ? value.end() : value.end() + 1;
        }
        replace(text.add(source, copied, source.length()).toBytes());
        if (text.length() == 0 || (text.length() == "{}".length() && !dialect.keepsEmptyRoot())) {
            root = null;
        }
    }

    boolean isChanged() {
        return isChanged;
    }

    /** Stores the document if it has changed, and keeps the key's TTL. */
    void save() {
        if (!isChanged) {
            return;
        }
        if (root == null) {
            keyspace.delete(key);
        } else if (loaded == null) {
            StoredString.put(keyspace, key, Value.raw(root.source().compact(), Value.DOCUMENT), Lifetime.FOREVER);
        } else {
            StoredString.replace(keyspace, key, loaded, root.source().compact());
        }
    }

    /** Like {@link #save()}, with a keyspace event. */
    void save(String event) {
        save();
        if (isChanged) {
            keyspace.notifyKeyspaceEvent(EVENT_CLASS, event, key);
        }
    }
}
