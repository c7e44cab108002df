"""Arguments: Redis URLs, one for each contender."""

import sys
from concurrent.futures import ThreadPoolExecutor

import redis
from redis.exceptions import LockNotOwnedError

TURNS = 10
TTL_SECONDS = 60


def increment_under_lock(client):
    """Increments a counter with GET and SET, which loses updates unless the lock is exclusive."""
    for _ in range(TURNS):
        with client.lock("python:lock", timeout=TTL_SECONDS, sleep=0.01, blocking_timeout=TTL_SECONDS):
            client.set("python:count", int(client.get("python:count") or 0) + 1)


def main(urls):
    clients = [redis.Redis.from_url(url) for url in urls]
    with ThreadPoolExecutor(len(clients)) as threads:
        list(threads.map(increment_under_lock, clients))
    assert int(clients[0].get("python:count")) == TURNS * len(clients)

    holder, rival = (client.lock("python:lock", timeout=TTL_SECONDS) for client in clients[:2])
    assert holder.acquire(blocking=False)
    assert not rival.acquire(blocking=False)
    assert holder.extend(10 * TTL_SECONDS)
    assert clients[1].ttl("python:lock") > TTL_SECONDS
    assert holder.reacquire()
    assert 0 < clients[1].ttl("python:lock") <= TTL_SECONDS

    assert holder.extend(0.05, replace_ttl=True)
    assert rival.acquire(blocking_timeout=TTL_SECONDS)
    try:
        holder.release()
    except LockNotOwnedError:
        assert rival.owned()
    else:
        raise AssertionError("an expired holder released the lock of its successor")


main(sys.argv[1:])
