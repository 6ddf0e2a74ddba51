# what: While one client reads a very long result slowly, SELECT 1 on another connection is answered.
# source: PostgreSQL 15; docs/reference/serve.md, "Long statements": other sessions read
# needs: python:psycopg
# timing: sensitive
import os
import threading
import time

import psycopg

URL = os.environ["DATABASE_URL"]


def connect():
    return psycopg.connect(URL, autocommit=True)


def start(connection, text):
    """Sends a statement from a thread. The list gets its error code, or "done"."""
    outcome = []

    def run():
        try:
            connection.execute(text)
            outcome.append("done")
        except psycopg.Error as error:
            outcome.append(error.sqlstate)

    threading.Thread(target=run, daemon=True).start()
    return outcome


def wait(outcome, seconds):
    end = time.time() + seconds
    while not outcome and time.time() < end:
        time.sleep(0.02)
    return outcome


exporter, other = connect(), connect()
rows = exporter.cursor().stream(
    "SELECT a, b FROM generate_series(1, 100000) a, generate_series(1, 100000) b"
)
next(rows)
time.sleep(3)
answer = list(wait(start(other, "SELECT 1"), 4))
print("SELECT 1 got", answer or "no answer", flush=True)
os._exit(answer != ["done"])
