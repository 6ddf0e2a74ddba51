# what: redis-py's client-side cache works (it asks for version 7.4), and so do ZRANK WITHSCORE and CLIENT SETINFO of 7.2.
# source: Redis 8.8.0
# needs: python:redis
# timing: sensitive
import os
import time

import redis
from redis.cache import CacheConfig

r = redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
r.flushall()

cached = redis.from_url(
    os.environ["REDIS_URL"], protocol=3, cache_config=CacheConfig(), decode_responses=True
)
r.set("k", 1)
assert cached.get("k") == "1"
r.set("k", 2), time.sleep(0.3)
assert cached.get("k") == "2"
r.zadd("board", {"ann": 5})
assert r.zrank("board", "ann", withscore=True) == [0, 5] and r.client_setinfo("LIB-NAME", "shop")
