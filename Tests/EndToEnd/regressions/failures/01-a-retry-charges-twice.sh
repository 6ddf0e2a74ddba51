# what: --shake finds that a blind retry pays twice, prints a replay that fails too, and passes the version with an idempotency key
# source: docs/reference/faults.md
# needs: python:psycopg
echo 'CREATE TABLE payments (key text UNIQUE, amount int);' >schema.sql
cat >pay.py <<'END'
import os, sys, psycopg
key = "order-7" if sys.argv[1] == "keyed" else None
for attempt in range(20):
    try:
        with psycopg.connect(os.environ["DATABASE_URL"]) as db:
            db.execute("INSERT INTO payments VALUES (%s, 30) ON CONFLICT DO NOTHING", [key])
        break
    except psycopg.Error:
        continue
END
cat >check.py <<'END'
import os, psycopg
assert psycopg.connect(os.environ["DATABASE_URL"]).execute("SELECT count(*) FROM payments").fetchone() == (1,)
END
loupe serve -f schema.sql --shake 15 --check "$PYTHON check.py" -- "$PYTHON" pay.py keyed || { echo 'the correct program failed'; exit 1; }
loupe serve -f schema.sql --shake 15 --check "$PYTHON check.py" -- "$PYTHON" pay.py blind >out.txt 2>&1
[ $? = 4 ] || { echo 'the double payment was not found'; exit 1; }
replay=$(grep -o 'loupe serve .*--replay .*' out.txt | tail -n 1)
[ -n "$replay" ] || { echo 'no replay command'; exit 1; }
bash -c "$replay"; [ $? = 4 ]
