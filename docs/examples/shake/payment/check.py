"""The customer has paid exactly once."""

import os
import sys

import psycopg

with psycopg.connect(os.environ["DATABASE_URL"]) as db:
    count = len(db.execute("SELECT * FROM payments").fetchall())
if count != 1:
    sys.exit(f"the customer was charged {count} times")
