"""The default pipeline of redis-py, which is a transaction, works on keys that have nothing in common."""

import sys

import redis

writer, reader, _ = map(redis.Redis.from_url, sys.argv[1:])
assert writer.pipeline().set("name", "x").incr("visits").rpush("log", "y").execute() == [True, 1, 1]
assert reader.pipeline().get("name").get("visits").lpop("log").execute() == [b"x", b"1", b"y"]
