# what: the early versions of requests that Go's clients send (sarama 1.22, kafka-go) are answered, as Kafka 3.7 does.
# source: Kafka 3.7.0, validVersions of its message schemas
import os
import socket
import struct

host, port = os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(":")
link = socket.create_connection((host, int(port)), 10)


def text(word):
    return struct.pack(">h", len(word)) + word.encode()


def ask(key, version, body):
    request = struct.pack(">hhi", key, version, 1) + text("app") + body
    link.sendall(struct.pack(">i", len(request)) + request)
    size = link.recv(4, socket.MSG_WAITALL)
    assert size, f"the connection was closed at request {key}, version {version}"
    return link.recv(struct.unpack(">i", size)[0], socket.MSG_WAITALL)[4:]


def create(version, more):
    answer = ask(
        19,
        version,
        struct.pack(">i", 1) + text("t") + struct.pack(">ihiii", 1, 1, 0, 0, 5000) + more,
    )
    assert text("t") + bytes(2) in answer, answer


create(2, b"\0")
# OffsetCommit 1: group, generation, member, topics [name, partitions [number, offset, time, metadata]]
answer = ask(
    8,
    1,
    text("g")
    + struct.pack(">i", -1)
    + text("")
    + struct.pack(">i", 1)
    + text("t")
    + struct.pack(">iiqq", 1, 0, 0, -1)
    + text(""),
)
assert answer.endswith(bytes(6)), answer
