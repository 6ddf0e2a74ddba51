# what: clock_timestamp() goes on within a statement. A loop that waits for it ends.
# source: PostgreSQL 15.20, run with the same input
# needs: python:psycopg
# timing: sensitive
import psycopg

connection = psycopg.connect(autocommit=True, options="-c statement_timeout=10s")
connection.execute(
    "DO $$ DECLARE stop timestamptz := clock_timestamp() + '50 ms'; BEGIN WHILE clock_timestamp() < stop LOOP END LOOP; END $$"
)
