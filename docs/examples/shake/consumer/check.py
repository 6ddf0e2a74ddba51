"""Each deposit has been credited once."""

import os
import sys

import psycopg

with psycopg.connect(os.environ["DATABASE_URL"]) as db:
    [(balance,)] = db.execute("SELECT balance FROM account").fetchall()
if balance != 42:
    sys.exit(f"the balance is {balance}, not 42")
