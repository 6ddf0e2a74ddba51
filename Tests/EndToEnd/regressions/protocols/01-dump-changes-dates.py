# what: \dump of a server writes values in a form that does not depend on how its sessions show them, so that they load as they were.
# source: pg_dump of PostgreSQL 15, which sets DateStyle, IntervalStyle and extra_float_digits before it reads; run on the same data.
import os
import subprocess


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


made = loupe(
    os.environ["DATABASE_URL"],
    "CREATE TABLE t (d date)",
    "INSERT INTO t VALUES ('2024-04-03')",
    "SET DateStyle = 'SQL, DMY'",
    "\\dump t.sql",
)
assert made.returncode == 0, made.stderr
back = loupe("--family=sql", "\\run t.sql", "SELECT 'day ' || d FROM t")
assert "day 2024-04-03" in back.stdout, back.stdout.splitlines()[-1]
