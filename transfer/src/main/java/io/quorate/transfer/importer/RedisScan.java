package io.quorate.transfer.importer;

import static io.quorate.transfer.redis.Resp.error;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.index.ServerIndexes;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeySource;
import io.quorate.transfer.key.KeyTarget;
import io.quorate.transfer.key.RedisCollections;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.redis.RedisSockets;
import io.quorate.transfer.redis.Resp;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.ServerKind;
import io.quorate.transfer.redis.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads the keys of a running Redis or Valkey server, without modifying it. Not thread-safe. */
final class RedisScan implements KeySource {
    private static final String ONE_SHARD =
            "Warning: this is one node of a Redis Cluster, and only its own keys were read. Import from each primary.";

    private final RespClient redis;

    /** A second connection, on which the PTTL and GET commands of a page are pipelined. */
    private final RespClient values;

    private final RedisCollections collections;
    private final DatabaseMapping mapping;
    private final Warnings warnings;
    private final SortedSet<Integer> unread;

    RedisScan(RedisSockets server, boolean asJson, DatabaseMapping mapping, Warnings warnings) throws IOException {
        this.warnings = warnings;
        this.mapping = mapping;
        this.unread = new TreeSet<>(mapping.targets().keySet());
        List<RespClient> toClose = new ArrayList<>();
        try {
            redis = RespClient.open(server, ServerKind.REDIS);
            toClose.add(redis);
            values = RespClient.open(server, ServerKind.REDIS);
            toClose.add(values);
            collections = new RedisCollections(redis, asJson);
            inspectServer();
            toClose.clear();
        } catch (CommandFailedException | UnavailableException e) {
            throw withAdvice(e);
        } finally {
            toClose.forEach(RespClient::close);
        }
    }

    /** Finds the databases, and warns of data that the import cannot see: other shards, functions, or a stale replica. */
    private void inspectServer() throws IOException, CommandFailedException {
        if (redis.attempt("INFO", "server") instanceof Reply.ErrorReply) {
            // No ACL can deny HELLO, but servers before Redis 6 and some proxies do not support it.
            List<String> hello =
                    list(redis.attempt("HELLO", 2)).stream().map(Resp::text).toList();
            if (hello.contains("cluster")) {
                warnings.warn(ONE_SHARD);
            } else if (!findDatabases() || hello.isEmpty()) {
                String shard = hello.isEmpty() ? "this is one shard of a Redis Cluster, or " : "";
                warnings.warn("Warning: the server denied INFO, so it is unknown whether " + shard
                        + "other databases have keys.");
            }
            return;
        }
        Map<String, String> info = redis.section("default");
        unread.addAll(redis.databases());
        if (ServerIndexes.isQuorate(redis) && mapping.includesOthers()) {
            unread.addAll(ServerIndexes.databases(redis));
            redis.select(0);
        }
        if ("down".equals(info.get("master_link_status"))) {
            warnings.lose("Warning: this replica is not connected to its primary, so its keys may be out of date.");
        }
        if (!info.getOrDefault("number_of_libraries", "0").equals("0")) {
            warnings.lose(
                    "Warning: the server has function libraries, which are not imported. Import its RDB file instead.");
        }
        if ("1".equals(info.get("cluster_enabled"))) {
            warnings.warn(ONE_SHARD);
        }
    }

    /** Looks into each database, and returns whether the server has allowed that. */
    private boolean findDatabases() throws IOException, CommandFailedException {
        boolean isAllowed = true;
        for (int database = 1; database < Database.COUNT; database++) {
            if (redis.attempt("SELECT", database) instanceof Reply.ErrorReply(String refused)) {
                isAllowed = refused.contains("out of range");
                break;
            }
            List<Reply> first = list(redis.call("SCAN", "0", "COUNT", 1));
            if (!text(first.getFirst()).equals("0") || !list(first.getLast()).isEmpty()) {
                unread.add(database);
            }
        }
        redis.attempt("SELECT", 0);
        return isAllowed;
    }

    @Override
    public void copyTo(KeyTarget target) throws IOException {
        try (redis;
                values) {
            for (int database : unread) {
                if (mapping.target(database).isEmpty()) {
                    target.write(Item.unsupported(database, Bytes.EMPTY, "it is omitted"));
                } else if (select(database, target)) {
                    copyIndexes(database, target);
                    redis.scan(database, keys -> copy(database, keys, target));
                }
            }
        } catch (CommandFailedException | UnavailableException e) {
            throw withAdvice(e);
        } finally {
            collections.warnings().forEach(warnings::lose);
        }
    }

    /** Returns false after reporting a denial. */
    private boolean select(int database, KeyTarget target) throws IOException, CommandFailedException {
        try {
            redis.select(database);
            values.select(database);
            return true;
        } catch (CommandFailedException denied) {
            if (mapping.includesOthers()) {
                warnings.lose("Warning: database " + database + " was not imported, because the server denied SELECT.");
            } else {
                target.write(
                        Item.unsupported(database, Bytes.EMPTY, "the server rejected SELECT: " + denied.getMessage()));
            }
            return false;
        }
    }

    private void copyIndexes(int database, KeyTarget target) throws IOException, CommandFailedException {
        if (!ServerIndexes.canExist(redis, database)) {
            return;
        }
        IndexCatalog catalog = ServerIndexes.read(redis, warnings::lose);
        if (!catalog.definitions().isEmpty() && !ServerIndexes.isQuorate(redis)) {
            warnings.lose(
                    "Warning: FT.INFO does not show aliases, synonyms, PHONETIC, TEMPORARY or EF_RUNTIME, so the search indexes "
                            + StoredIndexes.names(catalog)
                            + " are copied without any. An RDB file or a migration has the complete definitions.");
        }
        target.write(new Item.Indexes(database, catalog, List.of()));
    }

    private void copy(int database, List<Bytes> keys, KeyTarget target) throws IOException, CommandFailedException {
        long fetchedMillis = System.currentTimeMillis();
        for (Bytes key : keys) {
            values.send("PTTL", key);
            values.send("GET", key);
        }
        for (Bytes key : keys) {
            Optional<Item> item = read(database, key, fetchedMillis);
            if (item.isPresent()) {
                target.write(item.get());
            }
        }
    }

    private Optional<Item> read(int database, Bytes key, long fetchedMillis)
            throws IOException, CommandFailedException {
        long ttlMillis = Resp.number(values.reply());
        // If this clock is ahead of the server's, the latest expiry time of Redis would overflow.
        long expiresMillis = ttlMillis == RedisCollections.NO_TTL
                ? Record.NEVER
                : fetchedMillis + Math.min(ttlMillis, Record.NEVER - 1 - fetchedMillis);
        Reply value = values.replyOrError();
        if (error(value).startsWith("WRONGTYPE")) {
            return collections.read(database, WholeKey.of(key, Bytes.EMPTY, expiresMillis));
        }
        return values.checked(value) instanceof Reply.Bulk(Bytes string)
                ? Optional.of(new Item.Key(database, WholeKey.of(key, string, expiresMillis)))
                : Optional.empty();
    }

    /** The caller's message begins with the address. */
    private static IOException withAdvice(Exception failure) {
        String reason = text(failure.getMessage()).replaceAll("^rediss?://\\S+ (replied ')?|'?\\.( Check .*)?$", "");
        if (reason.startsWith("NOAUTH")) {
            reason = "the server requires a password; set REDISCLI_AUTH";
        } else if (reason.startsWith("MOVED")) {
            reason = "the server is a Redis Cluster replica, or its slots are migrating; import from each primary";
        }
        return new IOException(reason, failure);
    }
}
