"""A correct program for each family: it stores two items exactly once, whatever fails.

    correct_programs.py FAMILY setup | run | check

Each function imports its own driver, because `serve --shake` starts this file for every run.
"""

import os
import sys
import time
from collections.abc import Callable

ITEMS = [1, 2]

SETUPS = {
    "sql": [r"\topology sql cluster semi", "CREATE TABLE items (n int PRIMARY KEY);"],
    "doc": [r"\topology doc cluster", "db.createCollection('items')"],
    "kv": [r"\topology kv sentinel"],
    "cql": [
        r"\topology cql cluster commitlog_sync=batch",
        "CREATE KEYSPACE k WITH replication = {'class':'SimpleStrategy','replication_factor':3};",
        "CREATE TABLE k.items (n int PRIMARY KEY);",
    ],
    "cypher": [r"\topology cypher cluster"],
    "search": [r"\topology search cluster", "PUT /items"],
    "stream": [r"\topology stream cluster", "topic create items min.insync.replicas=2"],
    "queue": [
        r"\topology queue cluster",
        'queue.declare items durable arguments={"x-queue-type":"quorum"}',
    ],
}


def sql(items: list[int]) -> list[int]:
    import psycopg

    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        for item in items:
            db.execute("INSERT INTO items VALUES (%s) ON CONFLICT DO NOTHING", [item])
            db.commit()
        return [n for (n,) in db.execute("SELECT n FROM items")]


def doc(items: list[int]) -> list[int]:
    import pymongo

    with pymongo.MongoClient[dict[str, int]](os.environ["MONGODB_URI"]) as client:
        for item in items:
            client.test.items.replace_one({"_id": item}, {}, upsert=True)
        return [found["_id"] for found in client.test.items.find()]


def kv(items: list[int]) -> list[int]:
    """A failover can lose an acknowledged write, so the program reads its items back."""
    import redis

    with redis.Redis.from_url(os.environ["LOUPE_KV_PRIMARY_URL"]) as client:
        for item in items:
            client.sadd("items", item)
        stored = [int(member) for member in client.sscan_iter("items")]
    if not set(items) <= set(stored):
        raise ConnectionError("a write was lost")
    return stored


def cql(items: list[int]) -> list[int]:
    from cassandra import ConsistencyLevel
    from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile

    profiles = {EXEC_PROFILE_DEFAULT: ExecutionProfile(consistency_level=ConsistencyLevel.QUORUM)}
    with Cluster(
        [os.environ["CASSANDRA_HOST"]],
        port=int(os.environ["CASSANDRA_PORT"]),
        execution_profiles=profiles,
        protocol_version=4,
        schema_metadata_enabled=False,
    ) as cluster:
        session = cluster.connect()
        for item in items:
            session.execute("INSERT INTO k.items (n) VALUES (%s)", [item])
        return [row.n for row in session.execute("SELECT n FROM k.items")]


def cypher(items: list[int]) -> list[int]:
    import neo4j

    with neo4j.GraphDatabase.driver(os.environ["NEO4J_URI"], initial_retry_delay=0.01) as driver:
        for item in items:
            driver.execute_query("MERGE (:Item {n: $n})", n=item)
        return [row[0] for row in driver.execute_query("MATCH (i:Item) RETURN i.n").records]


def search(items: list[int]) -> list[int]:
    import elasticsearch

    with elasticsearch.Elasticsearch(os.environ["ELASTICSEARCH_URL"].split(",")) as client:
        for item in items:
            client.index(index="items", id=str(item), document={"n": item})
        found = client.mget(index="items", ids=[str(item) for item in ITEMS])["docs"]
        return [int(each["_id"]) for each in found if each["found"]]


def stream(items: list[int]) -> list[int]:
    """The idempotent producer retries by itself, and the brokers drop its duplicates."""
    from confluent_kafka import Consumer, Producer, TopicPartition

    servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "log_level": "0"}
    if items:
        producer = Producer({**servers, "enable.idempotence": True, "retry.backoff.ms": 10})
        for item in items:
            producer.produce("items", str(item))
            producer.flush()
        return items
    consumer = Consumer({**servers, "group.id": "check", "fetch.wait.max.ms": 10})
    _, end = consumer.get_watermark_offsets(TopicPartition("items", 0))
    consumer.assign([TopicPartition("items", 0, 0)])
    stored = [int(message.value() or 0) for message in consumer.consume(end, 30)]
    consumer.close()
    return stored


def queue(items: list[int]) -> list[int]:
    """Delivery is at least once, so the reader drops duplicates."""
    import pika

    with pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])) as broker:
        channel = broker.channel()
        channel.confirm_delivery()
        for item in items:
            channel.basic_publish("", "items", str(item))
        bodies = iter(lambda: channel.basic_get("items")[2], None)
        return items or list({int(body) for body in bodies})


def run(family: str) -> None:
    store: Callable[[list[int]], list[int]] = globals()[family]
    for _ in range(5):
        try:
            store(ITEMS)
            return
        except Exception:  # noqa: BLE001 - each driver has its own errors
            time.sleep(0.01)
    store(ITEMS)


def check(family: str) -> None:
    stored = sorted(globals()[family]([]))
    assert stored == ITEMS, stored


if __name__ == "__main__":
    if sys.argv[2] == "setup":
        print(*SETUPS[sys.argv[1]], sep="\n")
    else:
        {"run": run, "check": check}[sys.argv[2]](sys.argv[1])
