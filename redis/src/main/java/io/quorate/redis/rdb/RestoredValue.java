package io.quorate.redis.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PageUnavailable;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.collection.TreeBuilder;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.redis.collection.StoredSortedSet;
import io.quorate.redis.command.StoredString;
import io.quorate.redis.json.Meter;
import io.quorate.redis.transfer.Elements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The value of a RESTORE, decoded within the command's budget. A collection is built from its elements like any other, so no
 * payload can make it inconsistent.
 */
public final class RestoredValue {
    private static final int BYTES_PER_WORK = 16;

    /** The heap memory of a decoded string without its bytes, including what the reader derives from it. */
    private static final int STRING_HEAP_BYTES = 4 * RdbInput.STRING_HEAP_BYTES;

    /** The heap memory of an element that is kept until the collection is built, without its bytes. */
    private static final int ELEMENT_HEAP_BYTES = 144;

    /** These are built once all their elements are known. Any other type is built as its elements arrive. */
    private static final List<CollectionType> BUILT_AT_ONCE =
            List.of(CollectionType.HASH, CollectionType.LIST, CollectionType.SET, CollectionType.ZSET);

    private final Keyspace keyspace;
    private final Optional<Value> string;
    private @Nullable StoredCollection collection;
    private long countedBytes;

    private final List<Item> items = new ArrayList<>();
    private final List<StoredSortedSet.Entry> scored = new ArrayList<>();
    private final List<Element> expiring = new ArrayList<>();

    /** The memory of the strings since the last element, and its maximum, which is held. */
    private long pendingBytes;

    private long heldBytes;

    RestoredValue(Keyspace keyspace, Bytes payload) throws CommandException {
        this.keyspace = keyspace;
        count(payload.length());
        if (!Payload.isIntact(payload)) {
            throw new CommandException("ERR " + Payload.NOT_INTACT);
        }
        string = decode(() -> Payload.decodeIntact(payload, this::admit, new Meter(keyspace.budget()), this::add));
    }

    /** Takes a value that is decoded already: its elements, or else a string. */
    public RestoredValue(Keyspace keyspace, Value plain, Optional<? extends Iterable<Element>> elements)
            throws CommandException {
        this.keyspace = keyspace;
        string = decode(() -> {
            elements.ifPresent(all -> all.forEach(element -> {
                element.parts().forEach(part -> admit(part.length()));
                add(element);
            }));
            return elements.isPresent() ? Optional.empty() : Optional.of(plain);
        });
    }

    private Optional<Value> decode(Supplier<Optional<Value>> decoder) throws CommandException {
        try {
            Optional<Value> decoded = decoder.get();
            decoded.ifPresent(value -> checkLength(value.bytes().length(), false));
            RdbException.require(decoded.isPresent() || collection != null, "the collection is empty");
            RdbException.require(collection == null || build(collection), "an element is repeated");
            return decoded;
        } catch (RdbException rejected) {
            throw new CommandException(
                    "ERR Bad data format" + (rejected.isUnsupported() ? ": " + rejected.getMessage() : ""));
        }
    }

    private void count(long bytes) {
        countedBytes += bytes;
        keyspace.budget().admit(Usage.RESTORED_BYTES, countedBytes);
        if (!keyspace.budget().charge(bytes / BYTES_PER_WORK)) {
            throw new PageUnavailable(true);
        }
    }

    /** A string value is decoded in chunks, so the heap does not limit its length. */
    private void checkLength(long length, boolean isChunked) {
        try {
            Errors.checkSetting(length, keyspace.context().maxValueBytes());
            keyspace.checkHeap(isChunked ? 0 : length);
        } catch (CommandException tooLong) {
            keyspace.budget().stop(tooLong.reply().text());
        }
    }

    private boolean admit(long length) {
        checkLength(length, false);
        pendingBytes += STRING_HEAP_BYTES + length;
        if (pendingBytes > heldBytes) {
            keyspace.budget().hold(pendingBytes - heldBytes);
            heldBytes = pendingBytes;
        }
        count(RdbInput.STRING_HEAP_BYTES + length);
        return true;
    }

    private void add(Element element) {
        long decodedBytes = pendingBytes;
        pendingBytes = 0;
        StoredCollection target = collection == null ? keyspace.newCollection(Elements.typeOf(element)) : collection;
        collection = target;
        if (element.kind() == Element.Kind.STRING_HEADER) {
            checkLength(ValueWriter.number(element, "length"), true);
        }
        count(element.bytes());
        if (!BUILT_AT_ONCE.contains(target.type())) {
            // It is copied as it is added.
            keyspace.budget().borrow(element.bytes());
            append(target, element);
            keyspace.budget().borrow(-element.bytes());
            return;
        }
        // The element keeps the strings, which are counted already.
        heldBytes -= decodedBytes;
        keyspace.budget().borrow(ELEMENT_HEAP_BYTES + element.bytes() - decodedBytes);
        Bytes first = element.parts().getFirst();
        if (target.type() == CollectionType.ZSET) {
            scored.add(new StoredSortedSet.Entry(
                    first, ValueReader.score(element.parts().getLast())));
        } else {
            items.add(new Item(
                    first,
                    target.type() == CollectionType.HASH ? element.parts().get(1) : Bytes.EMPTY));
        }
        if (element.kind() == Element.Kind.EXPIRING_FIELD) {
            keyspace.budget().borrow(ELEMENT_HEAP_BYTES);
            expiring.add(element);
        }
    }

    private void append(StoredCollection target, Element element) {
        try {
            Elements.append(target, List.of(element), keyspace);
        } catch (CommandException rejected) {
            if (rejected.isLimit()) {
                keyspace.budget().stop(rejected.reply().text());
            }
            throw RdbException.corrupt(rejected.reply().text());
        }
    }

    /** Returns false if a field or member is repeated. */
    private boolean build(StoredCollection target) {
        return switch (target.type()) {
            case ZSET -> new StoredSortedSet(target).fill(scored);
            case LIST -> {
                TreeBuilder builder = new TreeBuilder(target.primary());
                items.forEach(item -> builder.add(Bytes.EMPTY, item.key()));
                builder.finish();
                yield true;
            }
            case HASH, SET -> {
                boolean isDistinct = target.dictionary().fill(items, Item::key, Item::value);
                if (isDistinct) {
                    expiring.forEach(field -> append(target, field));
                }
                yield isDistinct;
            }
            default -> true;
        };
    }

    /** The key must not exist. */
    public void save(Bytes key, Lifetime lifetime) {
        if (collection == null) {
            StoredString.put(keyspace, key, string.orElseThrow(), lifetime);
        } else {
            keyspace.save(key, collection);
            keyspace.stored(key).ifPresent(value -> keyspace.put(key, value, lifetime));
        }
    }
}
