# what: With neo4j:// a write finds the leader of a cluster: the client sends a routing context in HELLO, or asks for the table of routes.
# source: Bolt message specification, HELLO (`routing`) and ROUTE; neo4j issue 13419 (without it a follower answers NotALeader); the driver neo4j 6
#   sends both.
import os
import socket
import struct
import subprocess
import threading
from urllib.parse import urlparse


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


place, sent = urlparse(os.environ["NEO4J_URI"]), []


def talk(client, requests):
    server = socket.create_connection((place.hostname, place.port))
    threading.Thread(
        target=lambda: [client.sendall(piece) for piece in iter(lambda: server.recv(65536), b"")],
        daemon=True,
    ).start()
    while piece := client.recv(65536):
        sent.append(piece)
        server.sendall(piece)


told = loupe(f"neo4j://127.0.0.1:{listen(talk)}", "CREATE (:Person);")
assert told.returncode == 0, told.stderr
assert b"\x87routing" in b"".join(sent) or b"\xb3\x66" in b"".join(sent), "neither was sent"
