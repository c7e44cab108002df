package io.quorate.server.redis.command;

import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.Errors;
import java.util.Set;
import java.util.stream.Collectors;

/** Error messages for unsupported Redis commands and for unknown commands. */
public final class UnsupportedCommands {
    private static final Set<String> OTHER_DATA_TYPES =
            Set.of(("BITCOUNT BITFIELD BITFIELD_RO BITOP BITPOS GETBIT SETBIT PFADD PFCOUNT PFMERGE"
                            + " HDEL HEXISTS HGET HGETALL HINCRBY HINCRBYFLOAT HKEYS HLEN HMGET HMSET HRANDFIELD HSCAN"
                            + " HSET HSETNX HSTRLEN HVALS HEXPIRE HPEXPIRE HTTL HPERSIST HGETDEL HGETEX HSETEX"
                            + " BLMOVE BLPOP BRPOP LINDEX LINSERT LLEN LMOVE LMPOP LPOP LPOS LPUSH LPUSHX LRANGE LREM"
                            + " LSET LTRIM RPOP RPOPLPUSH RPUSH RPUSHX"
                            + " SADD SCARD SDIFF SDIFFSTORE SINTER SINTERCARD SINTERSTORE SISMEMBER SMEMBERS SMISMEMBER"
                            + " SMOVE SPOP SRANDMEMBER SREM SSCAN SUNION SUNIONSTORE SORT SORT_RO"
                            + " BZMPOP BZPOPMAX BZPOPMIN ZADD ZCARD ZCOUNT ZDIFF ZINCRBY ZINTER ZLEXCOUNT ZMPOP ZMSCORE"
                            + " ZPOPMAX ZPOPMIN ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANGESTORE ZRANK ZREM"
                            + " ZREMRANGEBYRANK ZREMRANGEBYSCORE ZREVRANGE ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION"
                            + " GEOADD GEODIST GEOHASH GEOPOS GEORADIUS GEOSEARCH GEOSEARCHSTORE"
                            + " XACK XADD XAUTOCLAIM XCLAIM XDEL XGROUP XINFO XLEN XPENDING XRANGE XREAD XREADGROUP"
                            + " XREVRANGE XTRIM")
                    .split(" "));

    private static final Set<String> OTHER_FEATURES = Set.of(
            ("BGREWRITEAOF BGSAVE CLUSTER COPY DEBUG DUMP EVAL EVALSHA EVAL_RO EVALSHA_RO FAILOVER FCALL FUNCTION"
                            + " LATENCY LCS MEMORY MIGRATE MODULE MONITOR MOVE OBJECT PSUBSCRIBE PSYNC PUBLISH PUBSUB"
                            + " PUNSUBSCRIBE READONLY READWRITE RENAME RENAMENX REPLICAOF RESTORE ROLE SAVE SCRIPT"
                            + " SHUTDOWN SLAVEOF SLOWLOG SPUBLISH SSUBSCRIBE SUBSCRIBE SUBSTR SUNSUBSCRIBE SWAPDB SYNC"
                            + " UNSUBSCRIBE WAITAOF")
                    .split(" "));

    private static final int MAX_SHOWN = 128;

    private UnsupportedCommands() {}

    public static String errorFor(Arguments arguments) {
        String name = arguments.word(0);
        if (OTHER_DATA_TYPES.contains(name)) {
            return "ERR " + name + " is not supported: Quorate keeps strings only";
        }
        if (OTHER_FEATURES.contains(name)) {
            return "ERR " + name + " is not supported by Quorate; docs/redis.md has what is";
        }
        String rest = arguments.from(1).stream()
                .map(each -> "'" + Errors.abbreviate(each) + "' ")
                .collect(Collectors.joining());
        return "ERR unknown command '" + Errors.abbreviate(arguments.at(0)) + "', with args beginning with: "
                + (rest.length() > MAX_SHOWN ? rest.substring(0, MAX_SHOWN) : rest);
    }
}
