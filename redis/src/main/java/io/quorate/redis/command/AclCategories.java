package io.quorate.redis.command;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Assigns commands to the categories of Redis's ACL. A test compares them with those of Redis and Valkey. */
public final class AclCategories {
    /** An entry is a command with all its subcommands, or one subcommand. */
    private static final Set<String> ADMIN = names("""
        ACL|DELUSER ACL|DRYRUN ACL|GETUSER ACL|LIST ACL|LOAD ACL|LOG ACL|SAVE ACL|SETUSER ACL|USERS BGREWRITEAOF BGSAVE
        CLIENT|KILL CLIENT|LIST CLIENT|NO-EVICT CLIENT|PAUSE CLIENT|UNBLOCK CLIENT|UNPAUSE
        COMMANDLOG CONFIG DEBUG FAILOVER LASTSAVE LATENCY MODULE MONITOR PFDEBUG PFSELFTEST
        PSYNC REPLCONF REPLICAOF ROLE SAVE SHUTDOWN SLAVEOF SLOWLOG SYNC""");

    /** Every other subcommand of CLUSTER is administrative. */
    private static final Set<String> CLUSTER_QUERIES =
            names("COUNTKEYSINSLOT GETKEYSINSLOT HELP INFO KEYSLOT LINKS MYID MYSHARDID NODES SHARDS SLOT-STATS SLOTS");

    private static final Set<String> DANGEROUS =
            names("FLUSHALL FLUSHDB INFO KEYS MIGRATE RESTORE RESTORE-ASKING SORT SORT_RO SWAPDB");

    /** SENTINEL only reports addresses here, so it is not administrative. */
    private static final Set<String> CONNECTION = names("""
        ASKING AUTH CLIENT COMMAND ECHO HELLO PING QUIT READONLY READWRITE RESET SELECT SENTINEL WAIT WAITAOF""");

    private static final Set<String> TRANSACTION = names("DISCARD EXEC MULTI UNWATCH WATCH");
    private static final Set<String> SORTS = names("SORT SORT_RO");
    private static final Set<String> FLUSHES = names("FLUSHALL FLUSHDB SWAPDB");
    private static final Set<String> WRITES = names("FUNCTION|DELETE FUNCTION|FLUSH FUNCTION|LOAD FUNCTION|RESTORE");
    private static final Set<String> READS = names("CLUSTERSCAN DBSIZE KEYS LOLWUT MEMORY|USAGE RANDOMKEY SCAN");

    /** The commands that take constant or logarithmic time in Redis. All others are slow. */
    private static final Set<String> FAST = names("""
        APPEND ASKING AUTH BITFIELD_RO BZPOPMAX BZPOPMIN DBSIZE DECR DECRBY DELEX DELIFEQ DIGEST DISCARD ECHO EXISTS EXPIRE
        EXPIREAT EXPIRETIME GET GETBIT GETDEL GETEX GETSET HDEL HELLO HEXISTS HEXPIRE HEXPIREAT HEXPIRETIME HGET HGETDEL
        HGETEX HINCRBY HINCRBYFLOAT HLEN HMGET HMSET HPERSIST HPEXPIRE HPEXPIREAT HPEXPIRETIME HPTTL HSET HSETEX HSETNX
        HSTRLEN HTTL INCR INCRBY INCRBYFLOAT INCREX LASTSAVE LLEN LOLWUT LPOP LPUSH LPUSHX MGET MOVE MULTI PERSIST PEXPIRE
        PEXPIREAT PEXPIRETIME PFADD PING PTTL PUBLISH QUIT READONLY READWRITE RENAMENX RESET ROLE RPOP RPUSH RPUSHX SADD
        SCARD SELECT SETNX SISMEMBER SMISMEMBER SMOVE SPOP SPUBLISH SREM STRLEN SWAPDB TIME TOUCH TTL TYPE UNLINK UNWATCH
        WATCH XACK XACKDEL XADD XAUTOCLAIM XCLAIM XDEL XDELEX XLEN XNACK XSETID ZADD ZCARD ZCOUNT ZINCRBY ZLEXCOUNT ZMSCORE
        ZPOPMAX ZPOPMIN ZRANK ZREM ZREVRANK ZSCORE""");

    /** RediSearch declares the categories of its commands, which do not follow from their flags. All are in search too. */
    private static final Map<String, Set<String>> SEARCH = Map.of(
            "read", names("FT.AGGREGATE FT.CURSOR FT.PROFILE FT.SEARCH FT.TAGVALS"),
            "write", names("FT.DROP FT.DROPINDEX"),
            "admin", names("FT._LIST"),
            "slow", names("FT._LIST FT.DROP FT.DROPINDEX FT.TAGVALS"),
            "dangerous", names("FT.DROP FT.DROPINDEX FT.TAGVALS"));

    private AclCategories() {}

    private static Set<String> names(String text) {
        return new TreeSet<>(List.of(text.split("\\s+")));
    }

    /** @param subcommand the first argument in upper case; empty if there is none */
    public static boolean contains(String category, CommandSpec<?> spec, String subcommand) {
        String name = spec.name();
        CommandFamily family = spec.family();
        if (family == CommandFamily.SEARCH && SEARCH.containsKey(category)) {
            return SEARCH.get(category).contains(name);
        }
        return switch (category) {
            case "read" ->
                lists(READS, name, subcommand)
                        || (spec.flags().contains(CommandSpec.READONLY)
                                && family != CommandFamily.SCRIPT
                                && family != CommandFamily.TRANSACTION
                                && !name.equals("MEMORY"));
            case "write" ->
                FLUSHES.contains(name)
                        || lists(WRITES, name, subcommand)
                        || (spec.flags().contains(CommandSpec.WRITE) && family != CommandFamily.SCRIPT);
            case "keyspace" ->
                FLUSHES.contains(name)
                        || ((family == CommandFamily.KEY
                                        || family == CommandFamily.EXPIRY
                                        || family == CommandFamily.LISTING)
                                && !SORTS.contains(name)
                                && !name.equals("MEMORY"));
            case "string" -> family == CommandFamily.STRING || family == CommandFamily.NUMBER;
            case "list", "set" -> family.label().equals(category) || SORTS.contains(name);
            case "sortedset" -> family == CommandFamily.ZSET || SORTS.contains(name);
            case "scripting" -> family == CommandFamily.SCRIPT || name.equals("SCRIPT") || name.equals("FUNCTION");
            case "transaction" -> TRANSACTION.contains(name);
            case "connection" -> CONNECTION.contains(name);
            case "blocking" -> spec.flags().contains(CommandSpec.BLOCKING) || name.startsWith("WAIT");
            case "fast" -> FAST.contains(name);
            case "slow" -> !FAST.contains(name) && family != CommandFamily.JSON;
            case "admin" -> isAdministrative(name, subcommand);
            case "dangerous" -> DANGEROUS.contains(name) || isAdministrative(name, subcommand);
            default -> family.label().equals(category);
        };
    }

    private static boolean isAdministrative(String name, String subcommand) {
        return name.equals("CLUSTER") ? !CLUSTER_QUERIES.contains(subcommand) : lists(ADMIN, name, subcommand);
    }

    private static boolean lists(Set<String> names, String name, String subcommand) {
        return names.contains(name) || names.contains(name + '|' + subcommand);
    }
}
