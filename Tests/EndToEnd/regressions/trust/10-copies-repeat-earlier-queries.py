# what: Making a per-test copy of one row does not run the queries of earlier clients again.
# source: docs/reference/serve.md, "A copy of the data for each test": the cost depends on the size of the data
# needs: python:psycopg
import os

import psycopg


def server_seconds():
    with open(f"/proc/{os.getppid()}/stat") as file:
        fields = file.read().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
db.execute("CREATE TABLE users (name text); INSERT INTO users VALUES ('ann')")
start = server_seconds()
db.execute("SELECT count(*) FROM generate_series(1, 600000) g WHERE md5(g::text) < '1'")
query = server_seconds() - start
start = server_seconds()
for number in range(4):
    with psycopg.connect(os.environ["DATABASE_URL"], dbname=f"postgres@test-{number}") as copy:
        assert copy.execute("SELECT name FROM users").fetchall() == [("ann",)]
copies = server_seconds() - start
assert copies < 2 * query, (
    f"the query took {query:.2f} s of processor time, and four copies of one row took {copies:.2f} s"
)
