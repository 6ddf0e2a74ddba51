# what: after a lost COMMIT and a failover, a client can ask the new primary what became of its transaction
# source: PostgreSQL 15 with streaming standbys, run; the manual describes txid_status and pg_xact_status for this purpose
# needs: python:psycopg
cat >program.py <<'END'
import os, subprocess
import psycopg

with psycopg.connect(os.environ["DATABASE_URL"]) as db:
    db.execute("CREATE TABLE payments (id int)")
    id = db.execute("SELECT txid_current()").fetchone()[0]
subprocess.run(["loupe", "control", r"sql \advance 1s", r"sql \stop n1", "sql@n2 SELECT pg_promote();"], check=True)
with psycopg.connect(os.environ["DATABASE_URL"]) as db:
    assert db.execute(f"SELECT txid_status({id})").fetchone() == ("committed",)
END
exec loupe serve -c '\topology sql cluster' -- "$PYTHON" program.py
