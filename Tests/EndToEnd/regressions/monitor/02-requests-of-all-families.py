# what: the request monitor shows reads, errors and the requests of two families together, and folds a repeated query
# source: docs/reference/screen.md
# needs: python:psycopg python:redis
import os
import subprocess

import psycopg
import redis

db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
db.execute("CREATE TABLE items (cart int)")
for cart in range(37):
    db.execute("SELECT * FROM items WHERE cart = %s", [cart])
redis.from_url(os.environ["REDIS_URL"]).get("cart:42")
try:
    db.execute("SELECT nope FROM items")
except psycopg.Error:
    pass
text = subprocess.run(
    ["loupe", "control", r"\view requests"], capture_output=True, text=True, check=True
).stdout
assert "cart:42" in text and "42703" in text and "37" in text and text.count("SELECT *") <= 3, text
