# what: What a broker answers while a topic or a coordinator is being made is retriable: the statement waits a moment and asks again. A broker in
#   KRaft mode answers the Metadata request that makes a topic with error 3, not 5.
# source: Kafka's source, AutoTopicCreationManager.sendCreateTopicRequest; the protocol guide's table of error codes (retriable).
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


def between(change):
    """Stands before the served stream: change(key, version, request, response) gives each response."""
    host, port = os.environ["KAFKA_BROKERS"].split(":")

    def talk(client, requests):
        server = socket.create_connection((host, int(port)))
        responses = server.makefile("rb")
        while head := requests.read(4):
            request = requests.read(struct.unpack(">i", head)[0])
            server.sendall(head + request)
            response = responses.read(struct.unpack(">i", responses.read(4))[0])
            response = change(*struct.unpack(">hh", request[:4]), request, response)
            client.sendall(struct.pack(">i", len(response)) + response)

    return f"kafka://127.0.0.1:{listen(talk)}"


began = []


def change(key, version, request, response):
    name = struct.pack(">h", 6) + b"orders"
    if key != 3 or name not in request:
        return response
    began.append(time.monotonic())
    if len(began) > 1 and began[-1] - began[0] > 0.2:
        return response
    # The error, the name, not internal, no partitions, and from version 8 on two sets of permissions.
    return (
        response[: response.index(name) - 2]
        + struct.pack(">h", 3)
        + name
        + bytes(5)
        + (bytes(8) if version >= 8 else b"")
    )


told = loupe(between(change), "produce orders first")
assert told.returncode == 0, told.stderr
