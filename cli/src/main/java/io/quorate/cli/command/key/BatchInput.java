package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.client.BatchItem;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.http.kv.BatchOperation;
import io.quorate.http.message.ProblemException;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.text.JsonDocuments;
import io.quorate.platform.text.MalformedJsonException;
import io.quorate.platform.text.Printable;
import io.quorate.platform.text.TextDecoding;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the input of {@code quorate batch}: a sequence of JSON objects, each either an item or a complete batch. Only
 * one batch is in memory at a time.
 */
final class BatchInput implements AutoCloseable {
    /**
     * Consecutive items are combined into batches of up to this many bytes of keys and values. A larger item is sent
     * alone.
     */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** Parsing an object needs several bytes of heap for each character. */
    private static final int MAX_OBJECT_CHARS =
            (int) Math.min(Limits.MAX_LARGE_VALUE_BYTES, Runtime.getRuntime().maxMemory() / 16);

    private static final Set<String> MEMBERS = Set.of("atomic", "items");

    /**
     * The content of one request.
     *
     * @param atomic whether the items are applied all or nothing, or else succeed or fail independently
     */
    record Request(List<Entry> entries, boolean atomic) {}

    /** @param database its own, if it has the member {@code db} */
    record Entry(Optional<Integer> database, BatchItem item, JsonNode json) {
        /** Returns the entry with another key in place of its name. */
        Entry withKey(Bytes key) {
            return new Entry(database, parse(json, _ -> key), json);
        }

        Command command() {
            return switch (item) {
                case BatchItem.Write(Command command) -> command;
                case BatchItem.Read(Bytes key) -> new Command.Get(key);
            };
        }
    }

    private final JsonDocuments objects;
    private final boolean atomic;
    private final String consequence;
    private final Deque<Request> requests = new ArrayDeque<>();
    private final List<Entry> pending = new ArrayList<>();
    private long pendingBytes;
    private long items;

    /**
     * @param atomic whether the whole input is one atomic batch
     * @param consequence the sentence appended to error messages
     */
    BatchInput(ValueFile.Repeatable content, boolean atomic, String consequence) throws CommandFailedException {
        this.atomic = atomic;
        this.consequence = consequence;
        try {
            this.objects =
                    new JsonDocuments(TextDecoding.reader(TextDecoding.decompressed(content.open())), MAX_OBJECT_CHARS);
        } catch (IOException unreadable) {
            throw unreadable(unreadable);
        }
    }

    /** Validates the entire input, so that nothing is sent if any of it is invalid. Returns the number of requests. */
    static long validate(ValueFile.Repeatable content, boolean atomic) throws CommandFailedException {
        long count = 0;
        try (BatchInput input = new BatchInput(content, atomic, "Nothing was sent.")) {
            while (input.next().isPresent()) {
                count++;
            }
        }
        if (count == 0) {
            throw CommandFailedException.usage("The input contains no items.");
        }
        return count;
    }

    /** Returns the next request, or empty at the end of the input. */
    Optional<Request> next() throws CommandFailedException {
        try {
            while (requests.isEmpty()) {
                Optional<JsonNode> object = objects.next();
                if (object.isEmpty()) {
                    endBatch();
                    break;
                }
                accept(object.get());
            }
            return Optional.ofNullable(requests.poll());
        } catch (MalformedJsonException malformed) {
            throw invalidItem("is not valid JSON: " + malformed.getMessage());
        } catch (IOException unreadable) {
            throw unreadable(unreadable);
        }
    }

    private CommandFailedException unreadable(IOException cause) {
        return CommandFailedException.usage(
                "The items cannot be read: " + FileFailure.reason(cause) + ". " + consequence);
    }

    @Override
    public void close() {
        objects.close();
    }

    private void accept(JsonNode object) throws CommandFailedException {
        if (!object.has("items")) {
            addPending(item(object));
            return;
        }
        List<Entry> batch = new ArrayList<>();
        for (JsonNode item : object.path("items")) {
            batch.add(item(item));
        }
        validateBatch(object, batch.size());
        if (atomic) {
            for (Entry item : batch) {
                addPending(item);
            }
            return;
        }
        endBatch();
        boolean isAtomic = object.path("atomic").booleanValue(false);
        if (!isAtomic) {
            for (Entry item : batch) {
                requireIndependent(item);
            }
        }
        requests.add(new Request(batch, isAtomic));
    }

    /** Rejects an item that is valid only in an atomic batch. */
    private Entry requireIndependent(Entry item) throws CommandFailedException {
        if (item.item() instanceof BatchItem.Write(Command.Get _)) {
            throw CommandFailedException.usage("A get can have a condition only in an atomic batch. " + consequence);
        }
        return item;
    }

    private static void validateBatch(JsonNode batch, int size) throws CommandFailedException {
        boolean valid = batch.path("items").isArray()
                && batch.properties().stream().map(Map.Entry::getKey).allMatch(MEMBERS::contains)
                && (!batch.has("atomic") || batch.path("atomic").isBoolean());
        if (!valid) {
            throw CommandFailedException.usage(
                    "A batch must have the form {\"items\":[…]}, optionally with \"atomic\":true.");
        }
        if (size < 1 || size > WriteRequest.MAX_COMMANDS) {
            throw CommandFailedException.usage(
                    "A batch must have 1 to " + WriteRequest.MAX_COMMANDS + " items, not " + size + ".");
        }
    }

    /** The item is parsed as the server parses it. Limits on its value are left to the server. */
    private Entry item(JsonNode object) throws CommandFailedException {
        if (!(object instanceof ObjectNode members)) {
            throw invalidItem("is not a JSON object");
        } else if (members.has("expiresMillis")) {
            throw invalidItem("has expiresMillis, which this command does not support; use ttl");
        }
        members.remove(Stream.of("contentType", "ttl", "db")
                .filter(name -> members.path(name).isNull())
                .toList());
        for (String name : List.of("ifMatch", "ifNoneMatch")) {
            if (members.path(name).isString()) {
                members.put(
                        name, entityTags(name, members.path(name).stringValue().strip()));
            }
        }
        try {
            BatchItem item = parse(members, name -> name);
            if (item.key().length() > Limits.MAX_KEY_BYTES) {
                throw invalidItem("is invalid: The key has " + item.key().length() + " bytes; the limit is "
                        + Limits.MAX_KEY_BYTES);
            }
            Optional<Integer> database =
                    BatchOperation.database(members).stream().boxed().findFirst();
            items++;
            return new Entry(database, item, members);
        } catch (ProblemException invalid) {
            throw invalidItem("is invalid: " + invalid.detail().replaceFirst("\\.$", ""));
        }
    }

    private static BatchItem parse(JsonNode json, UnaryOperator<Bytes> keys) {
        Command command = BatchOperation.of(json, keys, value -> value);
        return command instanceof Command.Get && command.condition().equals(Condition.ALWAYS)
                ? new BatchItem.Read(command.key())
                : new BatchItem.Write(command);
    }

    /** Quotes a list of revisions. HTTP would ignore a malformed one, and so change the condition. */
    private String entityTags(String name, String revisions) throws CommandFailedException {
        List<String> tags = Stream.of(revisions.split(",", -1))
                .map(tag -> tag.strip().replaceFirst("^\"(.*)\"$", "$1"))
                .toList();
        if (revisions.equals("*")) {
            return revisions;
        } else if (tags.stream().anyMatch(tag -> Revision.parse(tag).isEmpty())) {
            throw invalidItem("has an invalid " + name
                    + "; use a revision such as 7-41, a comma-separated list of revisions, or *");
        }
        return '"' + String.join("\",\"", tags) + '"';
    }

    private CommandFailedException invalidItem(String reason) {
        return CommandFailedException.usage("Item " + items + " (counted from 0) " + Printable.of(reason)
                + ". Example of an item: {\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"}. " + consequence);
    }

    private void addPending(Entry item) throws CommandFailedException {
        long bytes = BatchRequests.bytes(item.item());
        boolean full = pending.size() == WriteRequest.MAX_COMMANDS;
        if (atomic && (full || pendingBytes + bytes > BatchRequests.MAX_BODY_BYTES)) {
            throw CommandFailedException.usage("A transaction can have at most " + WriteRequest.MAX_COMMANDS
                    + " items and 2 MiB of changes. " + consequence);
        }
        if (!atomic && (full || pendingBytes + bytes > MAX_BATCH_BYTES)) {
            endBatch();
        }
        pending.add(atomic ? item : requireIndependent(item));
        pendingBytes += bytes;
    }

    private void endBatch() {
        if (!pending.isEmpty()) {
            requests.add(new Request(List.copyOf(pending), atomic));
            pending.clear();
            pendingBytes = 0;
        }
    }
}
