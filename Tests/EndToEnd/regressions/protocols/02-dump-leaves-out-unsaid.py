# what: \dump of a server leaves out nothing that its heading does not name: it has all, or fails. Here: rows that a policy hides.
# source: pg_dump of PostgreSQL 15 as the same user: "query would be affected by row-level security policy", status 1.
import os
import subprocess
from pathlib import Path


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


made = loupe(
    os.environ["DATABASE_URL"],
    "CREATE ROLE ann LOGIN",
    "CREATE TABLE notes (owner text)",
    "INSERT INTO notes VALUES ('ann'), ('bob')",
    "ALTER TABLE notes ENABLE ROW LEVEL SECURITY",
    "CREATE POLICY own ON notes USING (owner = current_user)",
    "GRANT SELECT ON notes TO ann",
)
assert made.returncode == 0, made.stderr
dumped = loupe(os.environ["DATABASE_URL"].replace("//postgres@", "//ann@"), "\\dump notes.sql")
assert dumped.returncode != 0 or "bob" in Path("notes.sql").read_text(), (
    "status 0, and one row of two is in the file"
)
