# what: After SIGINT has canceled a request, loupe pipe waits for the next one, and keeps its data.
# source: docs/reference/scripting.md
import json
import signal
import subprocess
import time

pipe = subprocess.Popen(["loupe", "pipe"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def send(text):
    print(json.dumps({"family": "sql", "text": text}), file=pipe.stdin, flush=True)


def succeeded():
    return json.loads(pipe.stdout.readline())["ok"]


def processor_seconds():
    return time.clock_gettime((~pipe.pid << 3) | 2)


send("CREATE TABLE t AS SELECT generate_series(1, 1000) AS n")
assert succeeded()
start = processor_seconds()
send("SELECT count(*) FROM t a, t b, t c, t d WHERE a.n + b.n + c.n + d.n = 7")
while processor_seconds() < start + 0.2:
    time.sleep(0.02)
pipe.send_signal(signal.SIGINT)
assert not succeeded()
time.sleep(0.3)
send("TABLE t")
assert succeeded()
pipe.stdin.close()
assert pipe.wait() == 0
