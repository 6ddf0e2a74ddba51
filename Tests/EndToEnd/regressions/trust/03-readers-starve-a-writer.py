# what: Three clients that repeat an ordinary query do not keep an INSERT out for as long as they go on.
# source: PostgreSQL 15, where readers never block writers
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


writer = connect()
writer.execute("CREATE TABLE events AS SELECT g AS id FROM generate_series(1, 100000) g")
finished, is_over = [], False


def read():
    reader = connect()
    while not is_over:
        reader.execute("SELECT count(*) FROM events WHERE md5(repeat(id::text, 9)) <> ''")
        finished.append(1)


for _ in range(3):
    threading.Thread(target=read, daemon=True).start()
    time.sleep(0.1)
while len(finished) < 3:
    time.sleep(0.02)
insert, before = start(writer, "INSERT INTO events VALUES (0)"), len(finished)
while not insert and len(finished) < before + 15:
    time.sleep(0.02)
is_over = True
assert insert == ["done"], "15 queries ended while the INSERT was waiting"
