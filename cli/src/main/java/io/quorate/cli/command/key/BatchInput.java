package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.WriteRequest;
import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.FileFailure;
import io.quorate.cli.Printable;
import io.quorate.client.BatchItem;
import io.quorate.server.text.MalformedJsonException;
import io.quorate.server.text.WrittenJson;
import io.quorate.server.text.WrittenText;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Reads what is to be sent in batches: JSON objects one after the other, each of them an item or a whole batch. One
 * batch at a time is in memory.
 */
final class BatchInput implements AutoCloseable {
    /** Items after each other make batches with so many bytes of keys and values, or one item. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** While an object is parsed, each of its characters takes several bytes. */
    private static final int MAX_OBJECT_CHARS =
            (int) Math.min(ValueFile.MAX_BYTES, Runtime.getRuntime().maxMemory() / 16);

    private static final Set<String> MEMBERS = Set.of("atomic", "items");

    /** What is sent in one request. */
    sealed interface Part {
        /** Items that are each done for themselves. */
        record Items(List<BatchItem> items) implements Part {}

        /** Writes and reads of which all are done or none. */
        record Together(List<Command> commands) implements Part {}
    }

    private final WrittenJson objects;
    private final String consequence;
    private final Deque<Part> parts = new ArrayDeque<>();
    private final List<BatchItem> gathered = new ArrayList<>();
    private long gatheredBytes;
    private long items;

    /** @param consequence the sentence that ends an error message */
    BatchInput(ValueFile.Repeatable content, String consequence) throws CommandRefusedException {
        this.consequence = consequence;
        try {
            this.objects = new WrittenJson(WrittenText.reader(WrittenText.unpacked(content.open())), MAX_OBJECT_CHARS);
        } catch (IOException unreadable) {
            throw unreadable(unreadable);
        }
    }

    /** Checks all of the content, so that nothing is sent when some of it is wrong, and returns the number of parts. */
    static long check(ValueFile.Repeatable content) throws CommandRefusedException {
        long count = 0;
        try (BatchInput input = new BatchInput(content, "Nothing was sent.")) {
            while (input.next().isPresent()) {
                count++;
            }
        }
        if (count == 0) {
            throw CommandRefusedException.usage("There are no items.");
        }
        return count;
    }

    /** The next part; empty after the last. */
    Optional<Part> next() throws CommandRefusedException {
        try {
            while (parts.isEmpty()) {
                Optional<JsonNode> object = objects.next();
                if (object.isEmpty()) {
                    endBatch();
                    break;
                }
                take(object.get());
            }
            return Optional.ofNullable(parts.poll());
        } catch (MalformedJsonException malformed) {
            throw wrong("is not JSON: " + malformed.getMessage());
        } catch (IOException unreadable) {
            throw unreadable(unreadable);
        }
    }

    private CommandRefusedException unreadable(IOException cause) {
        return CommandRefusedException.usage(
                "The items cannot be read: " + FileFailure.reason(cause) + ". " + consequence);
    }

    @Override
    public void close() {
        objects.close();
    }

    private void take(JsonNode object) throws CommandRefusedException {
        if (!object.has("items")) {
            gather(apart(item(object)));
            return;
        }
        endBatch();
        List<BatchItem> batch = new ArrayList<>();
        for (JsonNode item : object.path("items")) {
            batch.add(item(item));
        }
        requireForm(object, batch.size());
        if (object.path("atomic").booleanValue(false)) {
            parts.add(new Part.Together(commands(batch)));
        } else {
            for (BatchItem item : batch) {
                apart(item);
            }
            parts.add(new Part.Items(batch));
        }
    }

    /** An item that is to be done by itself. */
    private BatchItem apart(BatchItem item) throws CommandRefusedException {
        if (item instanceof BatchItem.Write(Command.Get _)) {
            throw CommandRefusedException.usage("A get has a condition only in a batch that is atomic. " + consequence);
        }
        return item;
    }

    private static void requireForm(JsonNode batch, int size) throws CommandRefusedException {
        boolean known = batch.path("items").isArray()
                && batch.properties().stream().map(Map.Entry::getKey).allMatch(MEMBERS::contains)
                && (!batch.has("atomic") || batch.path("atomic").isBoolean());
        if (!known) {
            throw CommandRefusedException.usage(
                    "A batch is {\"items\":[…]}, with \"atomic\":true if all is to be done or nothing.");
        }
        if (size < 1 || size > WriteRequest.MAX_COMMANDS) {
            throw CommandRefusedException.usage(
                    "A batch has 1 to " + WriteRequest.MAX_COMMANDS + " items, not " + size + ".");
        }
    }

    private static List<Command> commands(List<BatchItem> items) {
        List<Command> commands = new ArrayList<>();
        for (BatchItem item : items) {
            switch (item) {
                case BatchItem.Write(Command command) -> commands.add(command);
                case BatchItem.Read(Bytes key) -> commands.add(new Command.Get(key));
            }
        }
        return commands;
    }

    private BatchItem item(JsonNode object) throws CommandRefusedException {
        try {
            BatchItem item = ItemReader.read(object);
            items++;
            return item;
        } catch (ItemReader.NoItemException none) {
            throw wrong(String.valueOf(none.getMessage()));
        }
    }

    private CommandRefusedException wrong(String why) {
        return CommandRefusedException.usage("Item " + items + " (they begin with 0) " + Printable.of(why)
                + ". An item is such as" + " {\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"}. " + consequence);
    }

    private void gather(BatchItem item) {
        long bytes = bytes(item);
        if (gathered.size() == WriteRequest.MAX_COMMANDS || gatheredBytes + bytes > MAX_BATCH_BYTES) {
            endBatch();
        }
        gathered.add(item);
        gatheredBytes += bytes;
    }

    private static long bytes(BatchItem item) {
        long value = item instanceof BatchItem.Write(Command.Put put)
                ? put.value().bytes().length()
                : 0;
        return item.key().length() + value;
    }

    private void endBatch() {
        if (!gathered.isEmpty()) {
            parts.add(new Part.Items(List.copyOf(gathered)));
            gathered.clear();
            gatheredBytes = 0;
        }
    }
}
