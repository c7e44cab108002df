"""Argument: a Redis URL."""

import sys

from django.conf import settings
from django.core.cache import cache

KEYS = 2000
BACKEND = "django.core.cache.backends.redis.RedisCache"

settings.configure(CACHES={"default": {"BACKEND": BACKEND, "LOCATION": sys.argv[1]}})
values = {f"page:{number}": {"number": number} for number in range(KEYS)}
cache.set_many(values, timeout=600)
assert cache.get_many(values) == values
assert cache.add("visits", 0)
assert not cache.add("visits", 5)
assert cache.incr("visits") == 1
assert cache.touch("visits", 60)
cache.delete_many(list(values)[1:])
assert list(cache.get_many(values)) == ["page:0"]
assert cache.clear()
assert cache.get("visits") is None
