# what: A statement that is waiting when pg_cancel_backend returns true fails with 57014 and changes nothing.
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


admin, writer, reporter = connect(), connect(), connect()
admin.execute("CREATE TABLE stock AS SELECT g AS item FROM generate_series(1, 2000) g")
report = start(
    reporter,
    "SELECT count(*) FROM stock a, stock b, stock c, stock d WHERE a.item + b.item + c.item + d.item = 0",
)
time.sleep(1)
truncation = wait(start(writer, "TRUNCATE stock"), 1)
assert not truncation, "TRUNCATE waits for the query"
assert admin.execute("SELECT pg_cancel_backend(%s)", [writer.info.backend_pid]).fetchone() == (
    True,
)
time.sleep(1)
reporter.cancel()
wait(report, 10), wait(truncation, 10)
left = admin.execute("SELECT count(*) FROM stock").fetchone()[0]
assert (truncation, left) == (["57014"], 2000), (
    f"the cancelled TRUNCATE gave {truncation} and left {left} rows"
)
