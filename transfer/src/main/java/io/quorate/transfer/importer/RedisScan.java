package io.quorate.transfer.importer;

import static io.quorate.transfer.redis.Resp.error;
import static io.quorate.transfer.redis.Resp.list;
import static io.quorate.transfer.redis.Resp.text;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.Database;
import io.quorate.core.redis.Reply;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.rdb.RdbException;
import io.quorate.redis.search.IndexCatalog;
import io.quorate.transfer.index.ServerIndexes;
import io.quorate.transfer.index.StoredIndexes;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.KeyDump;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the keys of a running Redis or Valkey server, without modifying it. Not thread-safe. */
final class RedisScan implements KeySource {
    private static final String ONE_SHARD =
            "Warning: this is one node of a Redis Cluster, and only its own keys were read. Import from each primary.";

    /** DUMP blocks the server, and its reply is in memory as a whole. */
    private static final long MAX_DUMPED_BYTES = 32 << 10;

    /** Fewer collections in a page are read one by one. */
    private static final int MIN_DUMPED_KEYS = 16;

    private final RespClient redis;

    /** A second connection, on which the PTTL and GET commands of a page are pipelined. */
    private final RespClient values;

    private final RedisCollections collections;
    private final DatabaseMapping mapping;
    private final Warnings warnings;
    private final SortedSet<Integer> unread;
    private boolean mayDump;

    RedisScan(RedisSockets server, boolean asJson, DatabaseMapping mapping, Warnings warnings) throws IOException {
        this.warnings = warnings;
        this.mapping = mapping;
        this.mayDump = !asJson;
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
        List<WholeKey> others = new ArrayList<>();
        for (Bytes key : keys) {
            long ttlMillis = Resp.number(values.reply());
            // If this clock is ahead of the server's, the latest expiry time of Redis would overflow.
            long expiresMillis = ttlMillis == RedisCollections.NO_TTL
                    ? Record.NEVER
                    : fetchedMillis + Math.min(ttlMillis, Record.NEVER - 1 - fetchedMillis);
            Reply value = values.replyOrError();
            if (error(value).startsWith("WRONGTYPE")) {
                others.add(WholeKey.of(key, Bytes.EMPTY, expiresMillis));
            } else if (values.checked(value) instanceof Reply.Bulk(Bytes string)) {
                target.write(new Item.Key(database, WholeKey.of(key, string, expiresMillis)));
            }
        }
        Map<Bytes, WholeKey> dumped = mayDump && others.size() >= MIN_DUMPED_KEYS ? dump(others) : Map.of();
        for (WholeKey named : others) {
            WholeKey whole = dumped.get(named.key());
            Optional<Item> item =
                    whole == null ? collections.read(database, named) : Optional.of(new Item.Key(database, whole));
            if (item.isPresent()) {
                target.write(item.get());
            }
        }
    }

    /** Reads the small ones among some collections in two round trips, instead of several for each. */
    private Map<Bytes, WholeKey> dump(List<WholeKey> keys) throws IOException {
        List<Reply> sizes = values.pipeline(keys, each -> List.of("MEMORY", "USAGE", each.key()));
        List<WholeKey> small = IntStream.range(0, keys.size())
                .filter(at -> sizes.get(at) instanceof Reply.Int(long bytes) && bytes <= MAX_DUMPED_BYTES)
                .mapToObj(keys::get)
                .toList();
        List<Reply> payloads = values.pipeline(small, each -> List.of("DUMP", each.key()));
        mayDump = Stream.concat(sizes.stream(), payloads.stream()).noneMatch(Reply.ErrorReply.class::isInstance);
        Map<Bytes, WholeKey> dumped = new HashMap<>();
        for (int at = 0; at < small.size(); at++) {
            WholeKey named = small.get(at);
            try {
                Bytes payload = payloads.get(at) instanceof Reply.Bulk(Bytes bytes) ? bytes : Bytes.EMPTY;
                new KeyDump(payload, named.record().expiresMillis(), "")
                        .decode(named.key(), new ElementSpool())
                        .ifPresent(whole -> dumped.put(named.key(), whole));
            } catch (RdbException unknownEncoding) {
                // Commands read the key, or name the cause.
            }
        }
        return dumped;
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
