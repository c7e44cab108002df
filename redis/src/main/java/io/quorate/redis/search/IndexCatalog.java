package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.Checksums;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.collection.ByteUnpacker;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The indexes of a database, as the record {@link InternalRecord#INDEXES} stores them.
 * <pre>
 * catalog = version:varint count:varint command* crc32c:u32
 * command = count:varint argument:string*
 * </pre>
 *
 * <p>The commands are those that would create the indexes again: each {@code FT.CREATE}, and then each {@code FT.ALIASADD}.
 *
 * @param definitions the canonical {@code FT.CREATE} of each index, by its name. It is parsed only where it is needed
 * @param aliases the name of the index of each alias
 */
public record IndexCatalog(SequencedMap<Bytes, Arguments> definitions, SequencedMap<Bytes, Bytes> aliases) {
    /** No entry with an uncommon content type is plain, so followers notice the key without looking for it. */
    public static final String CONTENT_TYPE = "application/vnd.quorate.indexes";

    static final String UNKNOWN = "Unknown index name";

    private static final int VERSION = 1;
    private static final Bytes CREATE = Bytes.utf8("FT.CREATE");
    private static final Bytes ALIAS = Bytes.utf8("FT.ALIASADD");

    /** Returns a catalog that the caller may change. */
    public static IndexCatalog empty() {
        return new IndexCatalog(new LinkedHashMap<>(), new LinkedHashMap<>());
    }

    /** Returns empty if the value is not an intact catalog of a known version. */
    public static Optional<IndexCatalog> decode(Value stored) {
        Bytes bytes = stored.bytes();
        int end = bytes.length() - Integer.BYTES;
        if (!stored.contentType().equals(CONTENT_TYPE)
                || end < 2
                || bytes.at(0) != VERSION
                || new ByteUnpacker(bytes).skip(end).bigEndian(Integer.BYTES) != checksum(bytes.view(0, end))) {
            return Optional.empty();
        }
        IndexCatalog catalog = empty();
        ByteUnpacker from = new ByteUnpacker(bytes).skip(1);
        try {
            for (long commands = from.varint(); commands > 0; commands--) {
                List<Bytes> command = new ArrayList<>();
                for (long arguments = from.varint(); arguments > 0; arguments--) {
                    command.add(from.string());
                }
                // An import runs these commands, and anybody can compute the checksum of a file.
                if (command.size() < 3 || !List.of(CREATE, ALIAS).contains(command.getFirst())) {
                    return Optional.empty();
                }
                catalog.add(new Arguments(command));
            }
            return Optional.of(catalog);
        } catch (IndexOutOfBoundsException | ArithmeticException truncated) {
            return Optional.empty();
        }
    }

    /** The inverse of {@link #commands}, for one of them. */
    public void add(Arguments command) {
        if (command.at(0).equals(ALIAS)) {
            aliases.put(command.at(1), command.at(2));
        } else {
            definitions.put(command.at(1), command);
        }
    }

    public Value encode() {
        List<Arguments> commands = commands();
        BytePacker to = new BytePacker(Long.SIZE).varint(VERSION).varint(commands.size());
        for (Arguments command : commands) {
            to.varint(command.count());
            command.argv().forEach(to::string);
        }
        Bytes body = to.toBytes();
        return Value.raw(
                new BytePacker(body.length() + Integer.BYTES)
                        .raw(body)
                        .bigEndian(checksum(body), Integer.BYTES)
                        .toBytes(),
                CONTENT_TYPE);
    }

    private static long checksum(Bytes bytes) {
        return Integer.toUnsignedLong(Checksums.crc32c(bytes.asBuffer()));
    }

    /** Returns the commands that create these indexes and aliases, here or in Redis. */
    public List<Arguments> commands() {
        return Stream.concat(
                        definitions.values().stream(),
                        aliases.entrySet().stream()
                                .map(alias -> new Arguments(List.of(ALIAS, alias.getKey(), alias.getValue()))))
                .toList();
    }

    /** Returns the name of the index that has this name or alias. */
    public Optional<Bytes> resolve(Bytes name) {
        return definitions.containsKey(name) ? Optional.of(name) : Optional.ofNullable(aliases.get(name));
    }

    /** Returns the error of a query whose index does not exist. Clients recognize the words of Redis. */
    public static CommandException missing(Arguments query) {
        return new CommandException(
                switch (query.keyword(0)) {
                    case "FT.INFO", "FT.TAGVALS" -> UNKNOWN;
                    case "FT.CURSOR" -> "Cursor not found";
                    default -> Errors.abbreviate(query.at(1)) + ": no such index";
                });
    }
}
