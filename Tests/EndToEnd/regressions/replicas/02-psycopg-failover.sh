# what: libpq finds the primary and a standby; after the primary stops and a standby is promoted, it finds the new primary
# source: the system's own manual
# needs: python:psycopg
# timing: sensitive
cat >program.py <<'END'
import os, subprocess, time
import psycopg

url = os.environ["LOUPE_SQL_NODES_URL"]
primary = psycopg.connect(url, target_session_attrs="read-write", autocommit=True)
primary.execute("CREATE TABLE t (v text)")
primary.execute("INSERT INTO t VALUES ('before')")
assert primary.execute("SELECT count(*) FROM pg_stat_replication").fetchone() == (2,)
time.sleep(1)
standby = psycopg.connect(url, target_session_attrs="standby", autocommit=True)
assert standby.execute("SELECT pg_is_in_recovery(), (SELECT v FROM t)").fetchone() == (True, "before")
subprocess.run(["loupe", "control", r"sql \stop n1"], check=True)
try:
    primary.execute("SELECT 1")
    raise SystemExit("the connection outlived its node")
except psycopg.OperationalError:
    pass
assert standby.execute("SELECT pg_promote()").fetchone() == (True,)
promoted = psycopg.connect(url, target_session_attrs="read-write", autocommit=True)
promoted.execute("INSERT INTO t VALUES ('after')")
assert promoted.execute("SELECT count(*) FROM t").fetchone() == (2,)
END
exec loupe serve -c '\topology sql cluster nodes=3' -- "$PYTHON" program.py
