# what: Where the user has asked for TLS, no password goes out in the open: the connection is encrypted, or refused.
# source: redis-py 8 reads `ssl=True` in an address as true; pymongo 4 refuses the word; neither goes on in the open.
# timing: sensitive
import os
import socket
import struct
import subprocess
import threading
import time


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


def listen(talk):
    """A server on this machine; gives its port."""
    server = socket.create_server(("127.0.0.1", 0))

    def quietly(client):
        try:
            talk(client, client.makefile("rb"))
        except (OSError, struct.error):
            pass
        client.close()

    def accept():
        while True:
            threading.Thread(target=quietly, args=(server.accept()[0],), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
    return server.getsockname()[1]


heard = []
port = listen(lambda client, requests: heard.append(client.recv(4096)))
loupe(f"redis://:opensesame@127.0.0.1:{port}?ssl=True", "PING")
time.sleep(0.2)
assert b"opensesame" not in b"".join(heard), heard
