package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.http.message.EntityTags;
import io.quorate.http.message.ProblemException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Parses the items of a batch. */
public final class BatchOperation {
    /** The members that each operation accepts in addition to {@link #ALWAYS}. */
    private static final Map<String, Set<String>> MEMBERS = Map.of(
            "put", Set.of("value", "valueBase64", "contentType", "ttl", "expiresMillis", "ifMatch", "ifNoneMatch"),
            "get", Set.of("ifMatch", "ifNoneMatch"),
            "delete", Set.of("ifMatch", "ifNoneMatch"),
            "add", Set.of("add", "ifMatch", "ifNoneMatch"),
            "expire", Set.of("ttl", "ifMatch", "ifNoneMatch"));

    private static final Set<String> ALWAYS = Set.of("op", "db", "key", "keyBase64");

    private BatchOperation() {}

    /** Returns the number of the item's database, if it has its own. */
    public static OptionalInt database(JsonNode object) {
        JsonNode number = object.path("db");
        if (!number.isMissingNode()
                && !(number.isIntegralNumber() && number.canConvertToInt() && Numbering.isValid(number.intValue()))) {
            throw ProblemException.badRequest("db must be an integer from 0 to " + (Database.COUNT - 1) + ".");
        }
        return number.isMissingNode() ? OptionalInt.empty() : OptionalInt.of(number.intValue());
    }

    /**
     * @param keys returns the command's key for a name
     * @param check may reject or normalize the value of a put
     * @throws ProblemException if the item is invalid
     */
    public static Command of(JsonNode object, UnaryOperator<Bytes> keys, UnaryOperator<Value> check) {
        String op = object.path("op").isString() ? object.path("op").stringValue() : "";
        Set<String> members = MEMBERS.get(op);
        if (members == null) {
            throw ProblemException.badRequest("op must be one of put, get, delete, add, expire.");
        }
        Bytes key = keys.apply(key(object, op, members));
        Condition condition = condition(object);
        return switch (op) {
            case "get" -> new Command.Get(key, condition);
            case "delete" -> new Command.Delete(key, condition);
            case "add" -> new Command.Add(key, amount(object), condition);
            case "expire" ->
                new Command.Retime(
                        key,
                        ttl(object).orElseThrow(() -> ProblemException.badRequest("expire requires a ttl.")),
                        condition);
            default -> {
                Lifetime ttl = ttl(object).orElse(Lifetime.FOREVER);
                yield new Command.Put(key, check.apply(ValueMembers.value(object)), condition, ttl);
            }
        };
    }

    /** Returns the item's key, after rejecting members that its operation does not accept. */
    private static Bytes key(JsonNode object, String op, Set<String> members) {
        for (String name : object.propertyNames()) {
            if (!members.contains(name) && !ALWAYS.contains(name)) {
                throw ProblemException.badRequest(
                        "Unknown member '" + ProblemException.abbreviate(name) + "' in " + op + ".");
            }
        }
        return ValueMembers.key(object);
    }

    private static Condition condition(JsonNode object) {
        JsonNode match = object.path("ifMatch");
        JsonNode noneMatch = object.path("ifNoneMatch");
        if (match.isMissingNode() && noneMatch.isMissingNode()) {
            return Condition.ALWAYS;
        }
        if (!match.isMissingNode() && !noneMatch.isMissingNode()) {
            throw ProblemException.badRequest("ifMatch and ifNoneMatch are mutually exclusive.");
        }
        JsonNode given = match.isMissingNode() ? noneMatch : match;
        if (!given.isString()) {
            throw ProblemException.badRequest("ifMatch and ifNoneMatch must be a revision or *.");
        }
        String tag = given.stringValue();
        String header = tag.equals("*") || tag.startsWith("\"") ? tag : '"' + tag + '"';
        return match.isMissingNode() ? EntityTags.excluded(header) : EntityTags.required(header);
    }

    private static Optional<Lifetime> ttl(JsonNode object) {
        return WriteParameters.lifetime(
                Optional.ofNullable(object.get("ttl"))
                        .map(ttl -> WriteParameters.ttl(ttl.isString() ? ttl.stringValue() : ttl.toString())),
                Optional.ofNullable(object.get("expiresMillis")).map(JsonNode::toString));
    }

    private static long amount(JsonNode object) {
        JsonNode amount = object.path("add");
        if (!amount.isIntegralNumber() || !amount.canConvertToLong()) {
            throw ProblemException.badRequest("add must be a 64-bit integer.");
        }
        return amount.longValue();
    }
}
