# what: pg_stat_activity tells which database a connection is in, and pg_terminate_backend ends it, as test runners do before they drop their database.
# source: PostgreSQL 15.20, run with the same input
# needs: python:psycopg
import psycopg

admin = psycopg.connect(autocommit=True)
admin.execute("CREATE DATABASE test_app")
left_open = psycopg.connect(dbname="test_app", autocommit=True)
assert admin.execute(
    "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = 'test_app'"
).fetchall() == [(True,)]
try:
    left_open.execute("SELECT 1")
    raise SystemExit("the connection lives on")
except psycopg.OperationalError:
    admin.execute("DROP DATABASE test_app")
