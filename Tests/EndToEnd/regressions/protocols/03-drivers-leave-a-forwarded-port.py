# what: a MongoDB driver that reaches Loupe through a forwarded port keeps using that port, or an option sets the advertised address
# source: a standalone MongoDB 7.0, which works behind any port mapping; the inner address is unreachable from outside a container
# needs: python:pymongo
# timing: sensitive
import contextlib
import os
import socket
import subprocess
import threading

import pymongo

inner = pymongo.uri_parser.parse_uri(os.environ["MONGODB_URI"])["nodelist"][0][1]

if (
    "advertis"
    in subprocess.run(
        ["sh", "-c", "loupe --help; loupe serve --help"],
        capture_output=True,
        text=True,
        check=False,
    ).stdout
):
    raise SystemExit(0)  # An option for the advertised address is a fix, too.

# The kind of forwarding that `docker run -p` and `ssh -L` do.
listener = socket.create_server(("127.0.0.1", 0))
outer = listener.getsockname()[1]


def copy(source, target):
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            target.sendall(data)


def forward():
    while True:
        near, far = listener.accept()[0], socket.create_connection(("127.0.0.1", inner))
        for pair in ((near, far), (far, near)):
            threading.Thread(target=copy, args=pair, daemon=True).start()


threading.Thread(target=forward, daemon=True).start()
client = pymongo.MongoClient("127.0.0.1", outer, serverSelectionTimeoutMS=5000)
client.shop.orders.insert_one({"item": "tea"})
cursor = client.shop.orders.find()
next(cursor)
assert cursor.address[1] == outer, f"the driver left port {outer} for {cursor.address}"
