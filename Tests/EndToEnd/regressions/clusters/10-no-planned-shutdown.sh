# what: a node can be shut down cleanly with the system's own command, as in a rolling restart
# source: Redis 7.0 with Sentinel, run: SHUTDOWN closes the connection, and the port refuses new ones
# timing: sensitive
cat >program.py <<'END'
import os, socket, time

host, port = os.environ["LOUPE_KV_NODES"].split(",")[1].split(":")
with socket.create_connection((host, int(port)), 10) as connection:
    connection.sendall(b"*1\r\n$8\r\nSHUTDOWN\r\n")
    answer = connection.recv(200)
assert answer == b"", answer
time.sleep(1)
assert socket.socket().connect_ex((host, int(port))) != 0, "the node still accepts connections"
END
exec loupe serve -c '\topology kv replicas' -- "$PYTHON" program.py
