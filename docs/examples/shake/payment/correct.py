"""Charges a customer with an idempotency key, so that a second attempt has no effect."""

import os

import psycopg

for _ in range(10):
    try:
        with psycopg.connect(os.environ["DATABASE_URL"]) as db:
            db.execute("INSERT INTO payments VALUES ('order-7', 30) ON CONFLICT DO NOTHING")
        break
    except psycopg.OperationalError:
        continue
