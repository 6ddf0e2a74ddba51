# what: lock_timeout ends a wait on time while an unrelated query runs.
# source: PostgreSQL 15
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


holder, waiter, reporter = connect(), connect(), connect()
holder.execute(
    "CREATE TABLE jobs (id int PRIMARY KEY, state text); INSERT INTO jobs VALUES (1, 'new')"
)
holder.execute("BEGIN")
holder.execute("UPDATE jobs SET state = 'taken'")
report = start(
    reporter,
    "SELECT count(*) FROM generate_series(1, 300000) a, generate_series(1, 300000) b WHERE a + b = 5",
)
time.sleep(1)
waiter.execute("SET lock_timeout = '300ms'")
update = list(wait(start(waiter, "UPDATE jobs SET state = 'mine'"), 5))
reporter.cancel()
assert update == ["55P03"], f"after 5 seconds: {update or 'no answer'}"
