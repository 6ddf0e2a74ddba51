# what: A long statement of one connection does not keep the others waiting.
# source: PostgreSQL 15.20, run with the same input
# needs: python:psycopg
# timing: sensitive
import threading
import time

import psycopg

busy, other = psycopg.connect(autocommit=True), psycopg.connect(autocommit=True)
busy.execute("SET statement_timeout = '7s'")
work = threading.Thread(target=busy.pgconn.exec_, args=[b"DO $$ BEGIN LOOP END LOOP; END $$"])
work.start()
time.sleep(1)
begin = time.monotonic()
other.execute("SELECT 1")
waited = time.monotonic() - begin
work.join()
assert waited < 3, f"SELECT 1 waited {waited:.1f} s"
