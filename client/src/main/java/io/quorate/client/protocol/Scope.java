package io.quorate.client.protocol;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.client.KeyCodec;
import io.quorate.client.http.WireRequest;
import io.quorate.client.json.RequiredMembers;
import java.util.Optional;
import java.util.UUID;

/**
 * What the keys of a client's calls are: the names in one database, or with a codec, the keys of all.
 *
 * @param database {@link Target#DEFAULT_DATABASE} with a codec
 */
public record Scope(int database, Optional<KeyCodec> codec) {
    public static final Scope DEFAULT = new Scope(Target.DEFAULT_DATABASE, Optional.empty());

    public Target target(Bytes key) {
        return codec.map(own -> new Target(own.database(key), own.name(key)))
                .orElseGet(() -> new Target(database, key));
    }

    /** Any worker can serve a prefix that spans partitions, so a random name spreads the load. */
    public Target ofPrefix(Bytes prefix) {
        return new Target(
                database,
                Partitioning.hasHashTag(prefix)
                        ? prefix
                        : Bytes.utf8(UUID.randomUUID().toString()));
    }

    /** Returns the key of an item of a listing or a watch. */
    Bytes key(RequiredMembers item) {
        return codec.map(own -> own.key((int) item.number("db"), item.key())).orElseGet(item::key);
    }

    /** Adds the parameter {@code db} to a request for several keys. */
    public WireRequest select(WireRequest request) {
        return codec.isPresent() ? request.withParameter("db", "all") : KeyRequests.inDatabase(database, request);
    }
}
