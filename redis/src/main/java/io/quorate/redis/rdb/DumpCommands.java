package io.quorate.redis.rdb;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Budget.Usage;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.StoredString;
import io.quorate.redis.transfer.Elements;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** DUMP and RESTORE. */
public final class DumpCommands {
    private static final int MAX_FREQUENCY = 255;

    /** The elements of a payload have at most as many bytes as the longest command. */
    private static final long MAX_DUMPED_BYTES = 1L << 30;

    /** The elements that are read with one descent of the tree. */
    private static final int STEP = 256;

    private DumpCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                CommandFamily.KEY.reads("DUMP", 2, "Returns a value in the RDB format.", DumpCommands::dump),
                CommandFamily.KEY.writes(
                        "RESTORE", -4, "Creates a key from the result of DUMP.", DumpCommands::restore),
                CommandFamily.KEY.writes("RESTORE-ASKING", -4, "The same as RESTORE.", DumpCommands::restore));
    }

    private static Reply dump(Arguments arguments, Keyspace keyspace) throws CommandException {
        Value value = keyspace.stored(arguments.at(1)).orElse(null);
        if (value == null) {
            return Reply.NULL;
        }
        if (Keyspace.isStringOrDocument(value)) {
            Value string = StoredString.load(keyspace, value);
            keyspace.hold(string.bytes().length());
            return new Reply.Bulk(Payload.encode(ValueWriter.of(string)));
        }
        StoredCollection collection = keyspace.collectionOrEmpty(
                arguments.at(1), CollectionType.of(value).orElseThrow());
        List<Element> elements = new ArrayList<>();
        long bytes = 0;
        long cursor = 0;
        do {
            Elements.Slice slice = Elements.read(collection, cursor, Elements.MAX_LIMIT, STEP);
            for (Element element : slice.elements()) {
                bytes += element.bytes();
                // A stream entry is copied into a listpack before it reaches the payload.
                int copies = element.kind() == Element.Kind.ENTRY ? 2 : 1;
                keyspace.hold(copies * element.bytes() + (long) element.parts().size() * RdbInput.STRING_HEAP_BYTES);
            }
            if (!keyspace.budget().admit(Usage.READ_BYTES, bytes)) {
                return keyspace.budget().failure();
            }
            if (bytes > MAX_DUMPED_BYTES) {
                throw CommandException.limit("ERR the value is too large for DUMP: use 'quorate export'");
            }
            elements.addAll(slice.elements());
            cursor = slice.next();
        } while (cursor != 0);
        return new Reply.Bulk(Payload.encode(elements, RdbFormat.REDIS_7_0));
    }

    private static Reply restore(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        Set<String> options = options(arguments);
        if (!options.contains("REPLACE") && keyspace.exists(key)) {
            throw new CommandException("BUSYKEY Target key name already exists.");
        }
        long ttlMillis = arguments.integerAtLeast(2, 0, "ERR Invalid TTL value, must be >= 0");
        long baseMillis = options.contains("ABSTTL") ? 0 : keyspace.nowMillis();
        long expiresMillis = baseMillis + Math.min(ttlMillis, Record.NEVER - 1 - baseMillis);
        RestoredValue value = new RestoredValue(keyspace, arguments.at(3));
        boolean existed = keyspace.delete(key);
        if (ttlMillis == 0 || expiresMillis > keyspace.nowMillis()) {
            value.save(key, ttlMillis == 0 ? Lifetime.FOREVER : new Lifetime.Until(expiresMillis));
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "restore", key);
        } else if (existed) {
            keyspace.notifyKeyspaceEvent(KeyspaceEvents.GENERIC, "del", key);
        }
        return Reply.OK;
    }

    /** IDLETIME and FREQ are only validated, because keys are never evicted. */
    private static Set<String> options(Arguments arguments) throws CommandException {
        Set<String> options = new TreeSet<>();
        for (int index = 4; index < arguments.count(); index++) {
            String option = arguments.keyword(index);
            boolean hasValue = index + 1 < arguments.count();
            if (option.equals("IDLETIME") && hasValue && !options.contains("FREQ")) {
                arguments.integerAtLeast(++index, 0, "ERR Invalid IDLETIME value, must be >= 0");
            } else if (option.equals("FREQ") && hasValue && !options.contains("IDLETIME")) {
                arguments.integerBetween(
                        ++index, 0, MAX_FREQUENCY, "ERR Invalid FREQ value, must be >= 0 and <= " + MAX_FREQUENCY);
            } else if (!option.equals("REPLACE") && !option.equals("ABSTTL")) {
                throw Errors.syntax();
            }
            options.add(option);
        }
        return options;
    }
}
