package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Grant.Kind;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import java.util.List;
import java.util.stream.Stream;

/** The effective permissions of a caller. */
public final class Permissions {
    private static final KeyPrefix SHARDED = KeyPrefix.of(Database.SHARDED);

    public static final Permissions ALL = new Permissions(AccessRules.ALL_GRANTS);

    public static final Permissions NONE = new Permissions(List.of());

    static final Permissions READ_ALL = new Permissions(List.of(new Grant(Kind.READ, "")));

    private final List<KeyPrefix> canRead;
    private final List<KeyPrefix> canWrite;
    private final boolean writesAll;
    private final boolean readsFunctions;
    private final boolean writesFunctions;
    private final boolean monitor;
    private final boolean admin;
    private final List<RedisRules> redisRules;

    Permissions(List<Grant> grants) {
        this.canRead = prefixes(grants, Kind.READ);
        this.canWrite = prefixes(grants, Kind.WRITE);
        this.writesAll = canWrite.contains(KeyPrefix.ALL);
        this.readsFunctions = hasFunctions(grants, Kind.READ);
        this.writesFunctions = hasFunctions(grants, Kind.WRITE);
        this.monitor = !prefixes(grants, Kind.MONITOR).isEmpty();
        this.admin = !prefixes(grants, Kind.ADMIN).isEmpty();
        this.redisRules = grants.stream()
                .filter(grant -> grant.kind() == Kind.REDIS)
                .map(grant -> RedisRules.parse(grant.prefix()).orElseThrow())
                .toList();
    }

    private static List<KeyPrefix> prefixes(List<Grant> grants, Kind kind) {
        return grants.stream()
                .filter(grant -> grant.kind() == kind && !grant.namesFunctions())
                .map(grant -> KeyPrefix.decode(Bytes.utf8(grant.prefix())))
                .toList();
    }

    /** All databases share the functions, so they are no part of the sharded one, which stores them. */
    private static boolean hasFunctions(List<Grant> grants, Kind kind) {
        return grants.stream()
                .anyMatch(grant -> grant.kind() == kind
                        && grant.keys().covers(Grant.FUNCTIONS)
                        && !grant.keys().equals(SHARDED));
    }

    public boolean allowsAnything() {
        return !canWrite.isEmpty()
                || !canRead.isEmpty()
                || canRead(Grant.FUNCTIONS)
                || monitor
                || admin
                || isRedisOnly();
    }

    /** Whether the caller is limited to some Redis commands. It may then not use HTTP, which has other operations. */
    public boolean isRedisOnly() {
        return !redisRules.isEmpty();
    }

    public List<RedisRules> redisRules() {
        return redisRules;
    }

    /** Whether a Redis rule allows the command by its name, and not only by a category. */
    public boolean isGrantedByName(String command) {
        return redisRules.stream().anyMatch(rules -> rules.allowsByName(command));
    }

    /** Without Redis rules, a grant covers the channels with its prefix. */
    public boolean canPublish(Bytes channel) {
        return isRedisOnly() ? canSubscribe(channel) : hasChannels(channel, canWrite);
    }

    public boolean canSubscribe(Bytes channel) {
        return isRedisOnly()
                ? redisRules.stream().anyMatch(rules -> rules.hasChannel(channel))
                : canSubscribeToAll(channel);
    }

    /** Whether all channels with this prefix may be subscribed to. */
    public boolean canSubscribeToAll(Bytes prefix) {
        return isRedisOnly()
                ? redisRules.stream().anyMatch(rules -> rules.hasChannelsWith(prefix))
                : hasChannels(prefix, canWrite) || hasChannels(prefix, canRead);
    }

    /** The whole sharded database has none, because keyspace notifications name the keys of other databases. */
    private static boolean hasChannels(Bytes prefix, List<KeyPrefix> granted) {
        for (KeyPrefix each : granted) {
            if (prefix.startsWith(each.stored()) && !each.equals(SHARDED)) {
                return true;
            }
        }
        return false;
    }

    public boolean canRead(KeyPrefix prefix) {
        return canWrite(prefix) || canRead.stream().anyMatch(granted -> granted.covers(prefix));
    }

    public boolean canWrite(KeyPrefix prefix) {
        return canWrite.stream().anyMatch(granted -> granted.covers(prefix));
    }

    /** Whether all keys with this stored prefix may be read, in its database. A stored key is a prefix too. */
    public boolean canRead(Bytes prefix) {
        return canWrite(prefix) || (prefix.equals(Grant.FUNCTIONS) ? readsFunctions : matchesAny(prefix, canRead));
    }

    /** Whether they may be written. */
    public boolean canWrite(Bytes prefix) {
        return writesAll || (prefix.equals(Grant.FUNCTIONS) ? writesFunctions : matchesAny(prefix, canWrite));
    }

    /** Whether every key that a command in this database can name may be written. Workers name any in the sharded one. */
    public boolean canWriteAllFrom(Database database) {
        return writesAll || (!database.isSharded() && canWrite(database.prefix()));
    }

    /** Whether FLUSHDB is allowed. */
    public boolean canFlush(Database database) {
        return admin || (!database.isSharded() && canWrite(database.prefix()));
    }

    /** Whether every command of the request is allowed. */
    public boolean canWrite(WriteRequest request) {
        for (Command command : request.commands()) {
            boolean allowed = switch (command) {
                case Command.Get get -> canRead(get.key());
                case Command.Clear _ -> admin();
                default -> canWrite(command.key());
            };
            if (!allowed) {
                return false;
            }
        }
        return true;
    }

    /** Returns the granted prefixes whose keys may be read. */
    public List<Bytes> readablePrefixes() {
        return Stream.concat(canWrite.stream(), canRead.stream())
                .map(KeyPrefix::stored)
                .toList();
    }

    public boolean monitor() {
        return monitor;
    }

    public boolean admin() {
        return admin;
    }

    /** Whether users and roles can be changed, which needs HTTP. */
    boolean canAdminister() {
        return admin && !isRedisOnly();
    }

    private static boolean matchesAny(Bytes prefix, List<KeyPrefix> granted) {
        for (KeyPrefix each : granted) {
            if (each.covers(prefix)) {
                return true;
            }
        }
        return false;
    }
}
