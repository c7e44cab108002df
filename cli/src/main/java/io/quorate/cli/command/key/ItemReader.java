package io.quorate.cli.command.key;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.LifetimeText;
import io.quorate.api.Limits;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.client.BatchItem;
import io.quorate.platform.text.BytesMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Parses one item of a batch. The members are the same as in {@code POST /batch}. */
final class ItemReader {
    private static final Set<String> COMMON = Set.of("op", "key", "keyBase64");
    private static final Set<String> CONDITIONS = Set.of("ifMatch", "ifNoneMatch");
    private static final String ANY = "*";
    private static final Pattern QUOTED = Pattern.compile("^\"(.*)\"$");

    private final JsonNode object;

    private ItemReader(JsonNode object) {
        this.object = object;
    }

    /** An invalid item. The message completes a sentence that starts with "Item 3". */
    static final class InvalidItemException extends Exception {
        InvalidItemException(String reason) {
            super(reason);
        }
    }

    static BatchItem read(JsonNode object) throws InvalidItemException {
        if (!object.isObject()) {
            throw new InvalidItemException("is not a JSON object");
        }
        return new ItemReader(object).item();
    }

    private BatchItem item() throws InvalidItemException {
        String op = object.path("op").isString() ? object.path("op").stringValue() : "";
        return switch (op) {
            case "put" -> {
                requireMembers(CONDITIONS, "value", "valueBase64", "contentType", "ttl");
                yield write(new Command.Put(key(), value(), condition(), ttl().orElse(Lifetime.FOREVER)));
            }
            case "delete" -> {
                requireMembers(CONDITIONS);
                yield write(new Command.Delete(key(), condition()));
            }
            case "add" -> {
                requireMembers(CONDITIONS, "add");
                yield write(new Command.Add(key(), amount(), condition()));
            }
            case "expire" -> {
                requireMembers(CONDITIONS, "ttl");
                Lifetime ttl = ttl().orElseThrow(() -> new InvalidItemException("requires a ttl"));
                yield write(new Command.Retime(key(), ttl, condition()));
            }
            case "get" -> {
                requireMembers(CONDITIONS);
                yield condition().equals(Condition.ALWAYS)
                        ? new BatchItem.Read(key())
                        : write(new Command.Get(key(), condition()));
            }
            default -> throw new InvalidItemException("has an unknown op; use put, get, delete, add or expire");
        };
    }

    private static BatchItem write(Command command) {
        return new BatchItem.Write(command);
    }

    private void requireMembers(Set<String> some, String... others) throws InvalidItemException {
        List<String> more = List.of(others);
        Optional<String> unknown = object.properties().stream()
                .map(Map.Entry::getKey)
                .filter(name -> !COMMON.contains(name) && !some.contains(name) && !more.contains(name))
                .findFirst();
        if (unknown.isPresent()) {
            throw new InvalidItemException("has a member '" + unknown.get() + "' that its op does not accept");
        }
    }

    private Bytes key() throws InvalidItemException {
        if (object.has("key") && !object.path("key").isString()) {
            throw new InvalidItemException("has a key that is not a string");
        }
        Bytes key = bytes("key");
        if (key.isEmpty() || key.length() > Limits.MAX_KEY_BYTES) {
            throw new InvalidItemException(
                    "has a key of " + key.length() + " bytes; a key must have 1 to " + Limits.MAX_KEY_BYTES);
        }
        return key;
    }

    /** A value that is not a string is stored as its JSON text, as in a {@code PUT}. */
    private Value value() throws InvalidItemException {
        Bytes bytes = bytes("value");
        JsonNode type = object.path("contentType");
        if (type.isMissingNode() || type.isNull()) {
            return object.has("value") ? Value.json(bytes.asUtf8().orElse("")) : Value.raw(bytes, Value.OCTET_STREAM);
        }
        if (!type.isString() || !Value.isStorableType(type.stringValue())) {
            throw new InvalidItemException("has a contentType that is not a string of at most "
                    + Limits.MAX_CONTENT_TYPE_BYTES + " printable ASCII characters");
        }
        return Value.raw(bytes, type.stringValue());
    }

    private Bytes bytes(String name) throws InvalidItemException {
        return switch (BytesMember.of(object, name)) {
            case BytesMember.Present(Bytes bytes) -> bytes;
            case BytesMember.BothOrNeither _ ->
                throw new InvalidItemException("requires exactly one of " + name + " and " + name + "Base64");
            case BytesMember.NotBase64 _ ->
                throw new InvalidItemException("has a " + name + "Base64 that is not valid Base64");
            case BytesMember.UnpairedSurrogate _ ->
                throw new InvalidItemException(
                        "has an unpaired surrogate in its " + name + ", which UTF-8 cannot encode");
        };
    }

    private Optional<Lifetime> ttl() throws InvalidItemException {
        JsonNode ttl = object.path("ttl");
        if (ttl.isMissingNode() || ttl.isNull()) {
            return Optional.empty();
        }
        Optional<Lifetime> lifetime = LifetimeText.parse(ttl.isString() ? ttl.stringValue() : ttl.toString());
        if (lifetime.isEmpty()) {
            throw new InvalidItemException(
                    "has an invalid ttl; use a duration from 1ms to 36525d, such as 30s, or none");
        }
        return lifetime;
    }

    private long amount() throws InvalidItemException {
        JsonNode amount = object.path("add");
        if (!amount.isIntegralNumber() || !amount.canConvertToLong()) {
            throw new InvalidItemException("requires a 64-bit integer in add");
        }
        return amount.longValue();
    }

    private Condition condition() throws InvalidItemException {
        Optional<String> match = tags("ifMatch");
        Optional<String> noneMatch = tags("ifNoneMatch");
        if (match.isPresent() && noneMatch.isPresent()) {
            throw new InvalidItemException("has both ifMatch and ifNoneMatch");
        }
        if (match.isPresent()) {
            return match.get().equals(ANY)
                    ? new Condition.Exists()
                    : new Condition.AnyOf(revisions("ifMatch", match.get()));
        }
        if (noneMatch.isPresent()) {
            return noneMatch.get().equals(ANY)
                    ? new Condition.Absent()
                    : new Condition.NoneOf(revisions("ifNoneMatch", noneMatch.get()));
        }
        return Condition.ALWAYS;
    }

    private Optional<String> tags(String name) throws InvalidItemException {
        JsonNode tags = object.path(name);
        if (!tags.isMissingNode() && !tags.isString()) {
            throw invalidRevision(name);
        }
        return tags.isMissingNode()
                ? Optional.empty()
                : Optional.of(tags.stringValue().strip());
    }

    /**
     * Parses a comma-separated list of revisions, each optionally quoted like an {@code ETag}. An invalid one is an
     * error.
     */
    private static List<Revision> revisions(String name, String tags) throws InvalidItemException {
        List<Revision> revisions = new ArrayList<>();
        for (String tag : tags.split(",", -1)) {
            String text = QUOTED.matcher(tag.strip()).replaceFirst("$1");
            revisions.add(Revision.parse(text).orElseThrow(() -> invalidRevision(name)));
        }
        if (revisions.size() > Condition.MAX_REVISIONS) {
            throw new InvalidItemException("lists more than " + Condition.MAX_REVISIONS + " revisions");
        }
        return revisions;
    }

    private static InvalidItemException invalidRevision(String name) {
        return new InvalidItemException(
                "has an invalid " + name + "; use a revision such as 7-41, a comma-separated list of revisions, or *");
    }
}
