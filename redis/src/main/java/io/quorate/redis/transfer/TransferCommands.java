package io.quorate.redis.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Lifetime;
import io.quorate.api.Limits;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.ChunkedString;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.CommandFamily;
import io.quorate.redis.command.CommandSpec;
import io.quorate.redis.command.StoredString;
import io.quorate.redis.json.Meter;
import io.quorate.redis.json.Parser;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands with which a gateway transfers collections and chunked strings. They take stored keys. They
 * are in no command table, so neither a client nor a script can call them.
 */
public final class TransferCommands {

    /** The reply to a write whose key does not have the expected revision. The upload is discarded. */
    public static final Reply CONDITION_FAILED = new Reply.Simple("CONDITION");

    /** The reply to a write whose earlier parts have expired, or have been committed already. */
    public static final Reply UPLOAD_MISSING = new Reply.Simple("MISSING");

    private static final CommandSpec<LeaderCommand> READ =
            CommandFamily.KEY.reads("QUORATE.READ", 4, "", TransferCommands::runRead);

    /** Only the collection's key is declared: the permission for it covers its staging keys. */
    private static final CommandSpec<LeaderCommand> WRITE =
            CommandFamily.KEY.writes(InternalCommands.UPLOAD, 8, "", TransferCommands::runWrite);

    private static final CommandSpec<LeaderCommand> LOAD =
            CommandFamily.KEY.reads("QUORATE.LOAD", 2, "", TransferCommands::runLoad);

    private static final CommandSpec<LeaderCommand> STAGE =
            CommandFamily.KEY.writes("QUORATE.STAGE", 5, "", TransferCommands::runStage);

    private static final CommandSpec<LeaderCommand> ROOT = CommandFamily.KEY.reads(
            "QUORATE.ROOT",
            3,
            "",
            (arguments, keyspace) -> reply(keyspace, arguments.at(2), keyspace.stored(arguments.at(2))));

    /**
     * A part of a collection. Pages with the same revision belong to the same state.
     *
     * @param expiresMillis a Unix time, or {@link Record#NEVER}
     * @param next the cursor of the next page; 0 if this is the last
     */
    public record Page(
            String type, long length, Revision revision, long expiresMillis, List<Element> elements, long next) {}

    private TransferCommands() {}

    public static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                READ, WRITE, LOAD, STAGE, ROOT, ElementEdit.SPEC, DocumentCommands.SELECT, DocumentCommands.PATCH);
    }

    /** Returns an atomic command whose reply is a {@link #page}, an error, or null if the key does not exist. */
    public static Arguments read(Bytes key, long cursor, int limit) {
        return command(READ, key, cursor, limit);
    }

    private static Reply runRead(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        Optional<StoredCollection> found = open(keyspace, key);
        if (found.isEmpty()) {
            return Reply.NULL;
        }
        Elements.Slice slice = Elements.read(
                found.get(), arguments.integer(2), Math.clamp(arguments.integer(3), 0, Elements.MAX_LIMIT));
        keyspace.hold(slice.elements().stream().mapToLong(Element::bytes).sum());
        Reply page = bulks(
                found.get().type().label(),
                found.get().length(),
                keyspace.revision(key),
                keyspace.expiresMillis(key),
                Elements.pack(slice.elements()),
                slice.next());
        return keyspace.budget().endCommand(page);
    }

    /** Decodes the reply to a {@link #read} that found a collection. */
    public static Page page(Reply reply) {
        List<Bytes> parts = parts(reply);
        return new Page(
                parts.get(0).toString(),
                Long.parseLong(parts.get(1).toString()),
                Revision.parse(parts.get(2).toString()).orElseThrow(),
                Long.parseLong(parts.get(3).toString()),
                Elements.unpack(parts.get(4)),
                Long.parseLong(parts.get(5).toString()));
    }

    /**
     * Returns an atomic command that adds elements to those under {@code source}, and moves the result to {@code
     * target}. Its reply is OK, an error, or one of the constants of this class.
     *
     * @param source a {@linkplain InternalRecord#upload staging key}; empty for the first part
     * @param target the next staging key, or the collection's key for the last part
     * @param expected the revision that the collection's key must have; {@link Revision#NONE} if it must not exist
     */
    public static AtomicCommand write(
            Bytes key,
            Bytes source,
            Bytes target,
            Optional<Revision> expected,
            Lifetime lifetime,
            List<Element> elements) {
        long ttlMillis = lifetime instanceof Lifetime.For(long millis) ? millis : 0;
        long expiresMillis = lifetime instanceof Lifetime.Until(long unixMillis) ? unixMillis : Record.NEVER;
        Bytes revision = expected.map(TransferCommands::text).orElse(Bytes.EMPTY);
        return command(WRITE, key, source, target, revision, ttlMillis, expiresMillis, Elements.pack(elements));
    }

    private static Reply runWrite(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes key = arguments.at(1);
        Bytes source = arguments.at(2);
        Bytes target = arguments.at(3);
        boolean isLast = target.equals(key);
        if (!isLast && keyspace.exists(target)) {
            return Reply.OK;
        }
        Optional<StoredCollection> staged = source.isEmpty() ? Optional.empty() : open(keyspace, source);
        if (!source.isEmpty() && staged.isEmpty()) {
            return UPLOAD_MISSING;
        }
        if (!arguments.at(4).isEmpty() && !arguments.at(4).equals(text(keyspace.revision(key)))) {
            staged.ifPresent(_ -> keyspace.delete(source));
            return CONDITION_FAILED;
        }
        List<Element> elements = Elements.unpack(arguments.at(7));
        StoredCollection collection = staged.isPresent() ? staged.get() : create(keyspace, elements.getFirst(), isLast);
        // An import needs no more memory than the commands that wrote the elements, of which only XADD makes a copy.
        keyspace.hold(
                collection.type() == CollectionType.STREAM ? arguments.at(7).length() : 0);
        Elements.append(collection, elements, keyspace);
        int maxBytes = keyspace.context().maxValueBytes();
        if (collection.type() == CollectionType.STRING && collection.length() > maxBytes) {
            throw new CommandException("ERR a value has at most " + maxBytes + " bytes (MAX_VALUE_BYTES)");
        }
        long ttlMillis = isLast ? arguments.integer(5) : InternalRecord.UPLOAD_TTL_MILLIS;
        long expiresMillis = ttlMillis > 0 ? keyspace.nowMillis() + ttlMillis : arguments.integer(6);
        keyspace.delete(target);
        Bytes owner = staged.isPresent() ? source : target;
        Value value;
        ChunkedString string = collection.type() == CollectionType.STRING ? new ChunkedString(collection) : null;
        if (isLast && string != null && string.contentType().equals(Value.DOCUMENT)) {
            value = Value.raw(validated(string, keyspace), Value.DOCUMENT);
        } else if (isLast && string != null && string.length() <= Limits.MAX_VALUE_BYTES) {
            // As after SET, it is one record, however its source has stored it.
            value = StoredString.valueOf(string.read(0, string.length()), string.contentType());
        } else {
            keyspace.save(owner, collection);
            if (keyspace.budget().isExceeded()) {
                return keyspace.budget().failure();
            }
            value = keyspace.valueFor(target, keyspace.stored(owner).orElseThrow(), owner);
        }
        keyspace.delete(owner);
        Lifetime lifetime = expiresMillis == Record.NEVER ? Lifetime.FOREVER : new Lifetime.Until(expiresMillis);
        if (value.isDocument()) {
            StoredString.put(keyspace, target, value, lifetime);
        } else {
            keyspace.put(target, value, lifetime);
        }
        return keyspace.budget().endCommand(Reply.OK);
    }

    /** The key has been deleted already, so an error discards all changes. */
    private static Bytes validated(ChunkedString document, Keyspace keyspace) throws CommandException {
        try {
            keyspace.hold(document.length());
            Bytes text = Parser.canonical(document.read(0, document.length()), new Meter(keyspace.budget()));
            keyspace.checkLength(text.length());
            return text.compact();
        } catch (CommandException invalid) {
            keyspace.budget().stop("ERR the document is invalid: " + invalid.getMessage());
            throw invalid;
        }
    }

    private static StoredCollection create(Keyspace keyspace, Element first, boolean isLast) throws CommandException {
        if (isLast && StringElements.fitsOneRecord(first)) {
            // These chunks are never stored, so any store accepts them.
            return new StoredCollection(
                    CollectionType.STRING, keyspace.changes().pages());
        }
        return keyspace.newCollection(Elements.typeOf(first));
    }

    /** Returns an atomic command whose reply is the {@link #record} of a key, with its whole string or its summary. */
    public static AtomicCommand load(Bytes key) {
        return command(LOAD, key);
    }

    private static Reply runLoad(Arguments arguments, Keyspace keyspace) throws CommandException {
        Value value = keyspace.stored(arguments.at(1)).orElse(null);
        if (value != null && Keyspace.isCollection(value)) {
            value = Keyspace.isStringOrDocument(value)
                            && StoredCollection.lengthOf(value)
                                    <= keyspace.context().environment().maxArgumentBytes()
                    ? StoredString.load(keyspace, value)
                    : StoredCollection.summarize(Record.of(value, Revision.NONE, 0, 0))
                            .value();
        }
        return reply(keyspace, arguments.at(1), Optional.ofNullable(value));
    }

    /** Returns an atomic command that stores a chunked string under a {@linkplain InternalRecord#upload staging key}. */
    public static AtomicCommand stage(Bytes key, Bytes staging, Value value) {
        return command(STAGE, key, staging, value.contentType(), value.bytes());
    }

    private static Reply runStage(Arguments arguments, Keyspace keyspace) throws CommandException {
        StoredString.put(
                keyspace,
                arguments.at(2),
                StoredString.valueOf(arguments.at(4), arguments.at(3).asUtf8().orElseThrow()),
                new Lifetime.For(InternalRecord.UPLOAD_TTL_MILLIS));
        return Reply.OK;
    }

    /** Returns an atomic command whose reply is the {@link #record} of a staging key, as it is stored. */
    public static AtomicCommand root(Bytes key, Bytes staging) {
        return command(ROOT, key, staging);
    }

    static Reply reply(Keyspace keyspace, Bytes key, Optional<Value> value) {
        return value.map(found ->
                        bulks(found.bytes(), found.contentType(), keyspace.revision(key), keyspace.expiresMillis(key)))
                .orElse(Reply.NULL);
    }

    /** Decodes the reply to a {@link #load} or {@link #root}; empty if the key does not exist. */
    public static Optional<Record> record(Reply reply) {
        return Optional.of(reply)
                .filter(Reply.Array.class::isInstance)
                .map(TransferCommands::parts)
                .map(parts -> Record.of(
                        StoredString.valueOf(parts.get(0), parts.get(1).asUtf8().orElseThrow()),
                        Revision.parse(parts.get(2).toString()).orElseThrow(),
                        0,
                        Long.parseLong(parts.get(3).toString())));
    }

    private static List<Bytes> parts(Reply reply) {
        return ((Reply.Array) reply)
                .items().stream().map(item -> ((Reply.Bulk) item).bytes()).toList();
    }

    private static Optional<StoredCollection> open(Keyspace keyspace, Bytes key) throws CommandException {
        Optional<Value> stored = keyspace.stored(key);
        return stored.isEmpty()
                ? Optional.empty()
                : keyspace.collection(key, CollectionType.of(stored.get()).orElseThrow(Errors::wrongType));
    }

    static Arguments command(CommandSpec<?> spec, Object... parts) {
        return new Arguments(Stream.concat(Stream.of(spec.name()), Stream.of(parts))
                .map(TransferCommands::text)
                .toList());
    }

    private static Reply bulks(Object... parts) {
        return Reply.array(List.of(parts), part -> new Reply.Bulk(text(part)));
    }

    private static Bytes text(Object value) {
        return value instanceof Bytes bytes ? bytes : Bytes.utf8(value.toString());
    }
}
