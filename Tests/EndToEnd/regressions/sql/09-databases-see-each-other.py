# what: What one database holds is not in the catalogue of another.
# source: PostgreSQL 15.20, run with the same input
# needs: pg_dump python:psycopg
import psycopg

admin = psycopg.connect(autocommit=True)
admin.execute("CREATE DATABASE one")
admin.execute("CREATE DATABASE two")
one, two = (psycopg.connect(dbname=name, autocommit=True) for name in ("one", "two"))
one.execute(
    "CREATE TABLE note (owner text); CREATE POLICY mine ON note USING (owner = current_user)"
)
one.execute(
    "CREATE TEXT SEARCH CONFIGURATION house (COPY = english)"
)  # with this row in sight, pg_dump of `two` gives up
seen = two.execute(
    "SELECT policyname FROM pg_policies UNION ALL SELECT cfgname FROM pg_ts_config WHERE cfgname = 'house'"
).fetchall()
assert seen == [], seen
