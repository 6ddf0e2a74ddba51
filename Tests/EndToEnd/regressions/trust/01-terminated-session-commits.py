# what: After pg_terminate_backend has returned true, the session's open transaction cannot commit, whatever other clients are running.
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


admin, victim, reporter = connect(), connect(), connect()
admin.execute("CREATE TABLE payments (amount int)")
victim.execute("BEGIN")
victim.execute("INSERT INTO payments VALUES (100)")
report = start(
    reporter,
    "SELECT count(*) FROM generate_series(1, 300000) a, generate_series(1, 300000) b WHERE a + b = 5",
)
time.sleep(1)
assert admin.execute("SELECT pg_terminate_backend(%s)", [victim.info.backend_pid]).fetchone() == (
    True,
)
time.sleep(1)
commit = wait(start(victim, "COMMIT"), 3)
reporter.cancel()
wait(report, 10), wait(commit, 10)
assert admin.execute("SELECT count(*) FROM payments").fetchone() == (0,), (
    "the terminated session has committed"
)
