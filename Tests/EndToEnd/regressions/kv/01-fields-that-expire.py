# what: fields of a hash can expire (Redis 7.4): sessions and rate limits are written so today.
# source: Redis 8.8.0
# needs: python:redis
# timing: sensitive
import os
import time

import redis

r = redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
r.flushall()

r.hset("session", mapping={"token": "a", "user": "b"})
assert r.hpexpire("session", 100, "token") == [1] and r.httl("session", "user", "none") == [-1, -2]
time.sleep(0.3)
assert r.hgetall("session") == {"user": "b"}
