# what: a fault that asks for a drop after the commit either does that or is refused
# source: a command must not ignore what it was given
# needs: python:psycopg
import os
import subprocess

import psycopg

db = psycopg.connect(os.environ["DATABASE_URL"])
db.execute("CREATE TABLE payments (id int)")
db.commit()
if (
    subprocess.run(["loupe", "control", r"\fault sql commit drop after"], check=False).returncode
    == 0
):
    db.execute("INSERT INTO payments VALUES (1)")
    try:
        db.commit()
    except psycopg.OperationalError:
        pass
    count = (
        psycopg.connect(os.environ["DATABASE_URL"])
        .execute("SELECT count(*) FROM payments")
        .fetchone()[0]
    )
    assert count == 1, "the fault was accepted, but the connection was dropped before the commit"
