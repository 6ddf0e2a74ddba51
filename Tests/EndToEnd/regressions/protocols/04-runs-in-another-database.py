# what: What says where a statement is to run is followed, or nothing is run.
# source: psql 15 with the same address; PostgreSQL's manual, "Connection URIs": dbname, host and port may be given as parameters.
import os
import subprocess


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


address = os.environ["DATABASE_URL"]
assert loupe(address, "CREATE DATABASE scratch").returncode == 0
told = loupe(address + "?dbname=scratch", "SELECT 'in ' || current_database()")
assert told.returncode != 0 or "in scratch" in told.stdout, told.stdout
