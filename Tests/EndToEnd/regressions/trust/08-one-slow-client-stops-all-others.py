# what: While one client runs a long query, a client of another family gets its answer.
# source: separate servers of each system, and one backend a client in PostgreSQL; README: "\view and \undo work meanwhile"
# needs: python:psycopg python:redis
# timing: sensitive
import os
import threading
import time

import psycopg
import redis

cache = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=3, retry=None)
cache.ping()
slow = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
slow.execute("SET statement_timeout = '12s'")
query = "SELECT count(*) FROM generate_series(1, 200000) a, generate_series(1, 200000) b WHERE a + b = 7"
threading.Thread(target=slow.execute, args=[query], daemon=True).start()
time.sleep(1)
try:
    cache.ping()
finally:
    slow.cancel()
