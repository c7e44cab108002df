#!/bin/sh
# Usage: generate.sh SERVER NAME, as in: generate.sh /usr/bin/redis-server redis-7.0
# Writes NAME.rdb for RdbReaderTest, and adds the server's DUMP payloads to those of DumpCommandsTest.
# A server rejects the commands of later releases, and so lacks their keys.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
payloads=$(git -C "$here" rev-parse --show-toplevel)/redis/src/test/resources/io/quorate/redis/rdb/payloads.txt
work=$(mktemp -d)
"$1" --port 0 --unixsocket "$work/socket" --dir "$work" --maxmemory-policy allkeys-lfu >/dev/null &
server=$!
trap 'kill $server; wait; rm -r "$work"' EXIT
for _ in 1 2 3 4 5 6 7 8 9 10; do [ -S "$work/socket" ] || sleep 1; done

redis-cli -s "$work/socket" >/dev/null <<'END'
MSET text hello int8 -7 int16 -300 int32 70000
PEXPIREAT text 4000000000001
RPUSH list 0 12 13 -1 -4096 4096 -70000 8388608 -9223372036854775808 "" a
EVAL "redis.call('SET', 'lzf', ('ab'):rep(20000)) redis.call('RPUSH', 'long', ('a'):rep(300), ('b'):rep(5000), ('c'):rep(16378), 'd')" 0
SADD intset16 -1 2
SADD intset64 1 5000000000
SADD set a 1
ZADD zset -inf a 0.1 b 3 c
HSET hash a 1 b x
HSET ttls a 1 b 2 c 3
HPEXPIREAT ttls 4000000000002 FIELDS 1 a
HPEXPIREAT ttls 4000000000009 FIELDS 1 c
CONFIG SET hash-max-ziplist-entries 0
CONFIG SET zset-max-ziplist-entries 0
CONFIG SET set-max-listpack-entries 0
CONFIG SET stream-node-max-entries 3
SADD set:table a 1
ZADD zset:table -inf a 0.1 b 3 c
HSET hash:table a 1 b x
HSET ttls:table a 1 b 2 c 3
HPEXPIREAT ttls:table 4000000000002 FIELDS 1 a
HPEXPIREAT ttls:table 4000000000009 FIELDS 1 c
XADD stream 1-5 f 1
XADD stream 2-0 f 2
XADD stream 3-0 g 3 h 4
XADD stream 18446744073709551615-0 f 5
XGROUP CREATE stream g 0
XREADGROUP GROUP g c COUNT 2 STREAMS stream >
XCLAIM stream g d 0 1-5 TIME 1000 RETRYCOUNT 7
XDEL stream 2-0
XADD idmp IDMP producer first * f v
XGROUP CREATE idmp g 0
XREADGROUP GROUP g c STREAMS idmp >
EVAL "redis.call('XNACK', 'idmp', 'g', 'FAIL', 'IDS', 1, redis.call('XRANGE', 'idmp', '-', '+')[1][1])" 0
VADD vectors VALUES 2 1 2 a
ARSET array 3 a 1 1.5 a-string-that-is-not-short
FUNCTION LOAD "#!lua name=library\nredis.register_function('one', function() return 1 end)"
SELECT 3
SET other database
SAVE
END
cp "$work/dump.rdb" "$here/$2.rdb"

redis-cli -s "$work/socket" eval "
    local lines = {}
    for index, key in ipairs(redis.call('KEYS', '*')) do
        local hex = redis.call('DUMP', key):gsub('.', function(c) return ('%02x'):format(c:byte()) end)
        lines[index] = key .. ' ' .. hex
    end
    return lines" 0 >>"$payloads"
# One payload is kept for each key and type.
awk '!seen[$1 substr($2, 1, 2)]++' "$payloads" | LC_ALL=C sort >"$work/payloads"
cp "$work/payloads" "$payloads"
