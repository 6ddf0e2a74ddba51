"""Measures how soon a new cluster of each family serves its first driver connection.

    python Tests/EndToEnd/drivers/startup.py PROGRAM [FAMILY…]

The time runs from the start of the process until the family's driver has connected to n1 and
received a response. It is the median of five runs. The exit status is 1 if a family takes longer
than 100 ms, so use an optimized build on an idle machine.
"""

import statistics
import subprocess
import sys
import time
from collections.abc import Callable

import neo4j
import pika
import psycopg
import pymongo
import redis
from cassandra.cluster import Cluster  # type: ignore[import-untyped]
from confluent_kafka.admin import AdminClient
from elasticsearch import Elasticsearch

LIMIT_MILLISECONDS = 100
RUN_COUNT = 5

# Each function connects, and returns the function that disconnects.
Close = Callable[[], object]


def sql(host: str, port: int) -> Close:
    connection = psycopg.connect(host=host, port=port, user="postgres", dbname="postgres")
    connection.execute("SELECT 1")
    return connection.close


def doc(host: str, port: int) -> Close:
    client: pymongo.MongoClient[dict[str, object]] = pymongo.MongoClient(host, port)
    client.admin.command("ping")
    return client.close


def kv(host: str, port: int) -> Close:
    client = redis.Redis(host, port)
    client.ping()
    return client.close


def cql(host: str, port: int) -> Close:
    cluster = Cluster([host], port=port, protocol_version=5, schema_metadata_enabled=False)
    cluster.connect().execute("SELECT key FROM system.local")
    return lambda: cluster.shutdown()


def cypher(host: str, port: int) -> Close:
    driver = neo4j.GraphDatabase.driver(f"neo4j://{host}:{port}")
    driver.execute_query("RETURN 1")
    return driver.close


def search(host: str, port: int) -> Close:
    client = Elasticsearch(f"http://{host}:{port}")
    client.info()
    return client.close


def stream(host: str, port: int) -> Close:
    client = AdminClient({"bootstrap.servers": f"{host}:{port}", "log_level": 0})
    client.list_topics(timeout=10)
    return lambda: client.poll(0)


def queue(host: str, port: int) -> Close:
    connection = pika.BlockingConnection(pika.ConnectionParameters(host, port))
    connection.channel()
    return lambda: connection.close()


DRIVERS = {driver.__name__: driver for driver in (sql, doc, kv, cql, cypher, search, stream, queue)}


def measure(program: str, family: str) -> tuple[float, float]:
    """The milliseconds until the server starts its program, and until the driver has a response."""
    report = f'echo "$LOUPE_{family.upper()}_NODES"; read -r _'
    command = [program, "serve", "-c", f"\\topology {family} cluster", "--", "sh", "-c", report]
    pipe = subprocess.PIPE
    start = time.perf_counter()
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, text=True) as server:
        assert server.stdout is not None and server.stderr is not None
        nodes = server.stdout.readline()
        if not nodes:
            sys.exit(server.stderr.read())
        ready = time.perf_counter()
        host, port = nodes.split(",")[0].rsplit(":", 1)
        close = DRIVERS[family](host, int(port))
        connected = time.perf_counter()
        close()
        server.communicate("\n")
    return (ready - start) * 1000, (connected - start) * 1000


def main() -> None:
    if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(DRIVERS):
        sys.exit(__doc__)
    is_slow = False
    print("family   ready  connected")
    for family in sys.argv[2:] or DRIVERS:
        runs = [measure(sys.argv[1], family) for _ in range(RUN_COUNT)]
        ready, connected = (statistics.median(times) for times in zip(*runs, strict=True))
        verdict = "  too slow" if connected > LIMIT_MILLISECONDS else ""
        is_slow = is_slow or bool(verdict)
        print(f"{family:6} {ready:4.0f} ms {connected:7.0f} ms{verdict}")
    sys.exit(1 if is_slow else 0)


if __name__ == "__main__":
    main()
