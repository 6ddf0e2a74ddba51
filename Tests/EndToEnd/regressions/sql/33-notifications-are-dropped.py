# what: a listener gets every notification of a large transaction, in order
# source: PostgreSQL 15
import psycopg

listener = psycopg.connect(autocommit=True)
listener.execute("LISTEN jobs")
psycopg.connect(autocommit=True).execute("SELECT count(pg_notify('jobs', n::text)) FROM generate_series(1, 120000) n")
received = [int(note.payload) for note in listener.notifies(timeout=60, stop_after=120000)]
assert received == list(range(1, 120001)), len(received)
