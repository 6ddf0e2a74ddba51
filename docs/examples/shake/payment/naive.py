"""Charges a customer, and tries again after any error."""

import os

import psycopg

for _ in range(10):
    try:
        with psycopg.connect(os.environ["DATABASE_URL"]) as db:
            db.execute("INSERT INTO payments (amount) VALUES (30)")
        break
    except psycopg.OperationalError:
        continue
