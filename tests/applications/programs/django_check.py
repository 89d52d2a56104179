"""What Django's cache writes through django-redis at one node, it reads at another."""

import sys

from django.conf import settings
from django.core.cache import caches

settings.configure(CACHES={url: {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": url} for url in sys.argv[1:]})
writer, reader, _ = caches.all()
values = {"one": 1, "two": [2], "three": "3"}
writer.set_many(values)
assert reader.get_many(list(values)) == values
with writer.lock("lock"):
    assert writer.incr("one") == 2
assert writer.delete_pattern("t*") == 2
assert reader.keys("*") == ["one"]
writer.clear()
assert reader.get("one") is None
