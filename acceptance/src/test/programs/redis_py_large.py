"""Arguments: a Redis URL, a divisor of the production sizes, and optionally the calls to run. Prints durations."""

import random
import sys
import time

import redis

BATCH = 10_000
# A shorter stream can be trimmed within the short budget.
MIN_STREAM_ENTRIES = 400_000

client = redis.Redis.from_url(sys.argv[1])
divisor = int(sys.argv[2])
count = 1_000_000 // divisor


def timed(call, *arguments, **options):
    start = time.monotonic()
    result = call(*arguments, **options)
    print(f"{call.__name__}: {(time.monotonic() - start) * 1000:.0f} ms", flush=True)
    return result


def fill(command, total=count):
    for first in range(0, total, BATCH):
        client.eval(f"for i = ARGV[1] + 1, ARGV[2] do redis.call({command}) end", 0, first, first + BATCH)


def cache():
    fill("'SET', 'cache::' .. i, i")
    assert timed(client.delete, *timed(client.keys, "cache::*")) == count
    assert client.keys("cache::*") == []


def ranges():
    entries = max(count, MIN_STREAM_ENTRIES)
    fill("'XADD', 'stream', '*', 'field', string.rep('x', 200)", entries)
    assert timed(client.xtrim, "stream", 10, approximate=False) == entries - 10
    fill("'RPUSH', 'list', string.rep('x', 200)")
    assert timed(client.ltrim, "list", -10, -1) and client.llen("list") == 10
    fill("'ZADD', 'sorted', i, i")
    assert timed(client.zremrangebyscore, "sorted", 11, "+inf") == count - 10
    assert client.delete("stream", "list", "sorted") == 3


def values():
    value = random.Random(1).randbytes((64 << 20) // divisor)

    def get_ten_times():
        """One call is too short for a percentile of the concurrent writes."""
        return all(client.get("string") == value for _ in range(10))

    assert timed(client.set, "string", value) and timed(get_ten_times)
    assert timed(client.hset, "hash", "field", value) and timed(client.hget, "hash", "field") == value
    assert timed(client.lpush, "jobs", value) and timed(client.brpop, "jobs")[1] == value
    assert timed(client.append, "string", "end") == len(value) + 3
    assert timed(client.setbit, "bits", 2**32 - 1, 1) == 0 and timed(client.bitcount, "bits") == 1
    assert client.delete("string", "hash", "bits") == 3
    with client.pubsub() as subscriber:
        subscriber.subscribe("results")
        assert next(subscriber.listen())["type"] == "subscribe"
        timed(client.publish, "results", value)
        assert next(subscriber.listen())["data"] == value


def subscriptions():
    connection = client.connection_pool.get_connection("SUBSCRIBE")

    def subscribe():
        for first in range(0, count, BATCH):
            connection.send_command("SUBSCRIBE", *(f"celery-task-meta-{i:036}" for i in range(first, first + BATCH)))
            assert [connection.read_response() for _ in range(BATCH)][-1][2] == first + BATCH

    timed(subscribe)
    client.publish(f"celery-task-meta-{count - 1:036}", "done")
    assert connection.read_response()[2] == b"done"


for each in (cache, ranges, values, subscriptions):
    if each.__name__ in (sys.argv[3:] or [each.__name__]):
        each()
