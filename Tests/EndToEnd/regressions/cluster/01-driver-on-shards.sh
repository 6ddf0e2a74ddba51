# what: what a driver sends to a sharded family is routed by its key as a typed statement is (or is refused as a whole): nine inserted documents are nine
# source: MongoDB 7.0 behind mongos, run
# needs: python:pymongo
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
    port = int(read(r"doc +127\.0\.0\.1:(\d+)\s")[1])
    typed(r"\topology doc sharded by=k", "n3")
    import pymongo
    items = pymongo.MongoClient("127.0.0.1", port, directConnection=True).test.items
    try:
        for i in range(9):
            items.insert_one({"_id": i, "k": i})
    except pymongo.errors.PyMongoError:
        sys.exit(0 if i == 0 else f"refused at the document {i}")
    count = int(typed("doc db.items.countDocuments()", r"[\r\n](?:Long\(')?(\d+)(?:'\))?\r?\n")[1])
    assert count == 9, f"9 were inserted, and there are {count}"
finally:
    os.kill(child, signal.SIGKILL)
END
"$PYTHON" t.py
