# what: a statement that a driver has prepared works at whichever shard its values lead to (psycopg prepares from the sixth time on)
# source: PostgreSQL 15 documentation, Extended Query: a named statement lasts until the connection ends
# needs: python:psycopg
# timing: sensitive
cat > t.py <<'END'
import os, pty, re, select, signal, sys, time
ports = [w for f in "sql doc kv cql cypher search stream queue".split() for w in ("--port", f + "=0")]
child, terminal = pty.fork()
if child == 0:
    os.execvpe("loupe", ["loupe", "serve", "--no-history", *ports], os.environ | {"TERM": "xterm"})
def read(pattern):
    text, end = "", time.time() + 20
    while not (found := re.search(pattern, text)) and time.time() < end:
        if select.select([terminal], [], [], 0.2)[0]:
            text += re.sub(r"\x1b\[[0-9;?]*[A-Za-z]", "", os.read(terminal, 65536).decode(errors="replace"))
    assert found, text
    return found
def typed(line, pattern):
    time.sleep(0.5)
    os.write(terminal, line.encode() + b"\r")
    return read(pattern)
try:
    port = int(read(r"sql +127\.0\.0\.1:(\d+)\s")[1])
    typed(r"\topology sql sharded by=id", "n3")
    import psycopg
    c = psycopg.connect(f"host=127.0.0.1 port={port} user=postgres dbname=postgres", autocommit=True)
    c.execute("CREATE TABLE t (id int PRIMARY KEY, v int)")
    for i in range(20):
        c.execute("INSERT INTO t VALUES (%s, %s)", (i, i))
    assert c.execute("SELECT count(*) FROM t").fetchone() == (20,)
finally:
    os.kill(child, signal.SIGKILL)
END
"$PYTHON" t.py
