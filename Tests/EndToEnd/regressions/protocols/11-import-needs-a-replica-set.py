# what: \import works at a MongoDB that is no replica set, which is how one is installed and how its image starts.
# source: MongoDB 7.0 without --replSet gives this refusal to whatever has a txnNumber, and takes plain inserts.
# needs: python:bson
import os
import socket
import struct
import subprocess
import threading
from pathlib import Path
from urllib.parse import urlparse

import bson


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


def between(answer):
    """Stands before the served doc: answer(command, ask) gives each reply."""
    place = urlparse(os.environ["MONGO_URL"])

    def talk(client, requests):
        server = socket.create_connection((place.hostname, place.port))
        replies = server.makefile("rb")
        while head := requests.read(16):
            size, number = struct.unpack("<ii", head[:8])
            body = requests.read(size - 16)
            command = bson.decode(body[5 : 5 + struct.unpack("<i", body[5:9])[0]])

            def ask(head=head, body=body):
                server.sendall(head + body)
                return bson.decode(replies.read(struct.unpack("<i", replies.read(4))[0] - 4)[17:])

            reply = bson.encode(answer(command, ask))
            client.sendall(struct.pack("<iiiiIB", 21 + len(reply), 1, number, 2013, 0, 0) + reply)

    return f"mongodb://127.0.0.1:{listen(talk)}/shop?directConnection=true"


def answer(command, ask):
    if "txnNumber" in command:
        return {
            "ok": 0.0,
            "code": 20,
            "codeName": "IllegalOperation",
            "errmsg": "Transaction numbers are only allowed on a replica set member or mongos",
        }
    return {
        name: value
        for name, value in ask().items()
        if name not in ("setName", "setVersion", "hosts", "primary", "me", "secondary", "lastWrite")
    }


Path("items.csv").write_text("id,name\n1,bolt\n2,nut\n")
told = loupe(between(answer), "\\import items.csv", "'count ' + db.items.countDocuments()")
assert "count 2" in told.stdout, told.stderr.strip().splitlines()[0]
