# what: a client that waits for a lock on one shard gets an error when another shard of its transaction crashes
# source: every request gets an answer; Loupe itself fails the statement with 40001 when the shard that it waits on crashes
# needs: python:psycopg
# timing: sensitive
cat >program.py <<'END'
import os, subprocess, threading, time
import psycopg

holder, waiter = (psycopg.connect(os.environ["DATABASE_URL"], options="-c lock_timeout=5s") for _ in range(2))
holder.execute("CREATE TABLE accounts (id int PRIMARY KEY, balance int)")
holder.commit()
holder.execute("INSERT INTO accounts VALUES (5, 100), (15, 100)")
holder.commit()
holder.execute("UPDATE accounts SET balance = 0 WHERE id = 15")
waiter.execute("UPDATE accounts SET balance = 90 WHERE id = 5")

def finish_transfer():
    try:
        waiter.execute("UPDATE accounts SET balance = 110 WHERE id = 15")
    except psycopg.Error:
        pass

thread = threading.Thread(target=finish_transfer, daemon=True)
thread.start()
time.sleep(1)
subprocess.run(["loupe", "control", r"sql \stop n1", r"sql \start n1"], check=True, stdout=subprocess.DEVNULL)
holder.commit()
thread.join(15)
print("the client still waits" if thread.is_alive() else "answered", flush=True)
os._exit(thread.is_alive())
END
exec loupe serve -c '\topology sql sharded by=id range=10,20' -- "$PYTHON" program.py
