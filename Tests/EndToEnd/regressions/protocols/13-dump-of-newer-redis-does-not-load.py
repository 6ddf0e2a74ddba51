# what: What \dump writes of a Redis of today loads here. Since 7.2 the payloads of DUMP have a higher version than 10.
# source: Redis 8.8 gives version 14, and the file that \dump writes of it restores no key; README.md: \dump carries data across.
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


def checksum(data):
    value = 0
    for byte in data:
        value ^= byte
        for _ in range(8):
            value = value >> 1 ^ (0x95AC9329AC4BC9B5 if value & 1 else 0)
    return struct.pack("<Q", value)


def element(stream):
    line = stream.readline()
    if line[:1] == b"$" and int(line[1:]) >= 0:
        return line + stream.read(int(line[1:]) + 2)
    return (
        line + b"".join(element(stream) for _ in range(int(line[1:]))) if line[:1] == b"*" else line
    )


def talk(client, requests):
    """The served kv, with the version that Redis 8.8 puts behind a payload."""
    place = urlparse(os.environ["REDIS_URL"])
    server = socket.create_connection((place.hostname, place.port))
    replies = server.makefile("rb")
    while request := element(requests):
        server.sendall(request)
        reply = element(replies).replace(b"redis_version:7.0", b"redis_version:8.8")
        if request.upper().startswith(b"*2\r\n$4\r\nDUMP"):
            head, payload = reply[:-2].split(b"\r\n", 1)
            payload = payload[:-10] + struct.pack("<H", 14)
            reply = head + b"\r\n" + payload + checksum(payload) + b"\r\n"
        client.sendall(reply)


made = loupe(f"redis://127.0.0.1:{listen(talk)}", "SET greeting hello", "\\dump keys.txt")
assert made.returncode == 0, made.stderr
back = loupe("--family=kv", "\\run keys.txt", "GET greeting")
assert "hello" in back.stdout, back.stderr
