# what: A password goes through SASLprep before SCRAM, as it did when the server stored it.
# source: RFC 5802, 2.2, and RFC 4013; with such a password psql gets into PostgreSQL 15, and loupe does not.
import base64
import hashlib
import hmac
import os
import socket
import struct
import subprocess
import threading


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


TYPED, PREPARED, proofs = "u\u0308ber", "\u00fcber", []


def talk(client, requests):
    def send(letter, body):
        client.sendall(letter + struct.pack(">i", len(body) + 4) + body)

    def take():
        return requests.read(struct.unpack(">xi", requests.read(5))[0] - 4)

    requests.read(struct.unpack(">i", requests.read(4))[0] - 4)
    send(b"R", struct.pack(">i", 10) + b"SCRAM-SHA-256\0\0")
    first = take().split(b",,", 1)[1]
    challenge = b"r=" + first.split(b"r=", 1)[1] + b"server,s=c2FsdA==,i=4096"
    send(b"R", struct.pack(">i", 11) + challenge)
    last, proof = take().split(b",p=")
    key = hmac.digest(
        hashlib.pbkdf2_hmac("sha256", PREPARED.encode(), b"salt", 4096), b"Client Key", "sha256"
    )
    mask = hmac.digest(hashlib.sha256(key).digest(), b",".join([first, challenge, last]), "sha256")
    proofs.append(base64.b64decode(proof) == bytes(a ^ b for a, b in zip(key, mask)))


loupe(
    f"postgresql://ann@127.0.0.1:{listen(talk)}/shop?sslmode=disable", "SELECT 1", PGPASSWORD=TYPED
)
assert proofs == [True], f"the proof is not that of the prepared password: {proofs}"
