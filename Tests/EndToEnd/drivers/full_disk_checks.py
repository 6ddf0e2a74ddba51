"""Checks that no acknowledged write is lost when the disk fills up.

    python Tests/EndToEnd/drivers/full_disk_checks.py PROGRAM [FAMILY…]

For each family, write concern and topology, a driver writes numbered values until the server's files
reach a size limit. The server is then killed and started again without the limit. Each write must
either have failed or still be there.
"""

import itertools
import logging
import os
import sys
import tempfile
import time
import warnings
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from typing import Any, NamedTuple

import cassandra.cluster
import confluent_kafka
import elasticsearch
import neo4j
import pika
import psycopg
import pymongo
import redis
from served import Server

LIMIT_BYTES = 400_000
WRITE_COUNT_MAX = 400
FAILURE_COUNT = 3


class Store(NamedTuple):
    write: Callable[[int, str], object]
    keys: Callable[[], set[int]]


Variables = dict[str, str]


@contextmanager
def sql(variables: Variables, concern: str) -> Iterator[Store]:
    with psycopg.connect(variables["DATABASE_URL"], autocommit=True, connect_timeout=5) as db:
        db.execute(f"SET synchronous_commit = {concern}".encode())

        def write(key: int, value: str) -> None:
            # On shards, the two rows need a two-phase commit.
            with db.transaction():
                db.execute("INSERT INTO t VALUES (%s, %s)", [key, value])
                db.execute("INSERT INTO t VALUES (%s, %s)", [-key, value])

        def keys() -> set[int]:
            found = [row[0] for row in db.execute("SELECT id FROM t")]
            assert sorted(found) == sorted(-key for key in found), "half of a transaction is kept"
            return set(found)

        yield Store(write, keys)


@contextmanager
def doc(variables: Variables, concern: str) -> Iterator[Store]:
    client: pymongo.MongoClient[Any] = pymongo.MongoClient(
        variables["MONGODB_URI"],
        w=int(concern) if concern.isdigit() else concern,
        retryWrites=False,
        timeoutMS=2000,
    )
    with client:
        items = client.test.t
        yield Store(
            lambda key, value: items.insert_one({"_id": key, "value": value}),
            lambda: {item["_id"] for item in items.find()},
        )


@contextmanager
def kv(variables: Variables, concern: str) -> Iterator[Store]:
    kind: Any = redis.RedisCluster if concern == "slots" else redis.Redis
    with kind.from_url(variables["REDIS_URL"], socket_timeout=2) as client:
        if concern != "slots":
            client.config_set("appendfsync", concern)
        yield Store(
            lambda key, value: client.set(str(key), value),
            lambda: {key for key in range(WRITE_COUNT_MAX) if client.exists(str(key))},
        )


@contextmanager
def cql(variables: Variables, concern: str) -> Iterator[Store]:
    port = int(variables["CASSANDRA_PORT"])
    with cassandra.cluster.Cluster(["127.0.0.1"], port=port, protocol_version=4) as cluster:
        session = cluster.connect()
        session.default_timeout = 3
        session.default_consistency_level = cassandra.ConsistencyLevel.name_to_value[concern]
        yield Store(
            lambda key, value: session.execute(
                "INSERT INTO k.t (id, value) VALUES (%s, %s)", [key, value]
            ),
            lambda: {row.id for row in session.execute("SELECT id FROM k.t")},
        )


@contextmanager
def cypher(variables: Variables, _: str) -> Iterator[Store]:
    with neo4j.GraphDatabase.driver(variables["NEO4J_URI"]) as driver, driver.session() as session:
        yield Store(
            lambda key, value: session.run(
                "CREATE (:T {id: $key, value: $value})", key=key, value=value
            ).consume(),
            lambda: set(session.run("MATCH (t:T) RETURN t.id").value()),
        )


@contextmanager
def search(variables: Variables, _: str) -> Iterator[Store]:
    urls = variables["ELASTICSEARCH_URL"].split(",")
    with elasticsearch.Elasticsearch(urls, max_retries=0, request_timeout=3) as client:

        def keys() -> set[int]:
            client.indices.refresh(index="t")
            hits = client.search(index="t", size=WRITE_COUNT_MAX, source=False)["hits"]["hits"]
            return {int(hit["_id"]) for hit in hits}

        yield Store(
            lambda key, value: client.index(index="t", id=str(key), document={"value": value}), keys
        )


@contextmanager
def stream(variables: Variables, concern: str) -> Iterator[Store]:
    settings = {"bootstrap.servers": variables["KAFKA_BOOTSTRAP_SERVERS"], "log_level": 0}
    # An idempotent producer retries, and the broker must not mistake that for a stored duplicate.
    acks = {"enable.idempotence": True} if concern == "retry" else {"acks": concern, "retries": 0}
    producer = confluent_kafka.Producer(settings | acks | {"message.timeout.ms": 2000})

    def write(key: int, value: str) -> None:
        errors: list[object] = []
        producer.produce("t", value, str(key), on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        assert errors[0] is None

    def keys() -> set[int]:
        consumer = confluent_kafka.Consumer(settings | {"group.id": "g"})
        partition = confluent_kafka.TopicPartition("t", 0, 0)
        _, end = consumer.get_watermark_offsets(partition, 10)
        consumer.assign([partition])
        found = {int(record.key() or 0) for record in consumer.consume(max(1, end), 10)}
        consumer.close()
        return found

    yield Store(write, keys)


@contextmanager
def queue(variables: Variables, concern: str) -> Iterator[Store]:
    parameters = pika.URLParameters(variables["AMQP_URL"] + "?blocked_connection_timeout=2")
    with pika.BlockingConnection(parameters) as connection:
        channel = connection.channel()
        if concern == "tx":
            channel.tx_select()
        else:
            channel.confirm_delivery()

        def write(key: int, value: str) -> None:
            properties = pika.BasicProperties(delivery_mode=2, message_id=str(key))
            channel.basic_publish("", "t", value, properties)
            if concern == "tx":
                channel.tx_commit()

        def keys() -> set[int]:
            messages = iter(lambda: channel.basic_get("t")[1], None)
            return {int(properties.message_id) for properties in messages}

        yield Store(write, keys)


class Case(NamedTuple):
    connect: Callable[[Variables, str], AbstractContextManager[Store]]
    concerns: list[str]
    topologies: list[str]
    setup: list[str]


GENERIC = ["standalone", "raft"]
KEYSPACE = (
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"
)
CQL_TABLE = [KEYSPACE, "CREATE TABLE k.t (id int PRIMARY KEY, value text)"]
SEARCH_INDEX = 'PUT /t {"mappings": {"enabled": false}}'
CASES = [
    Case(
        sql,
        ["on", "off"],
        [*GENERIC, "cluster", "sharded by=id"],
        ["CREATE TABLE t (id int, value text)"],
    ),
    Case(doc, ["1", "majority"], [*GENERIC, "cluster", "sharded"], ["db.createCollection('t')"]),
    Case(kv, ["always", "everysec", "no"], ["standalone"], []),
    Case(kv, ["everysec"], ["raft", "replicas", "sharded", "quorum"], []),
    Case(kv, ["slots"], ["cluster"], []),
    Case(cql, ["ONE"], [*GENERIC, "replicas"], CQL_TABLE),
    Case(cql, ["ONE", "ALL"], ["cluster"], CQL_TABLE),
    Case(
        cql,
        ["ONE"],
        ["standalone"],
        [
            *CQL_TABLE,
            "UPDATE system_views.settings SET value = 'batch' WHERE name = 'commitlog_sync'",
        ],
    ),
    Case(cypher, [""], [*GENERIC, "cluster"], []),
    Case(search, [""], [*GENERIC, "cluster"], [SEARCH_INDEX]),
    Case(stream, ["1", "all", "retry"], [*GENERIC, "cluster"], ["topic create t partitions=1"]),
    Case(queue, ["confirm", "tx"], [*GENERIC, "cluster"], ["queue.declare t durable"]),
    Case(queue, ["confirm"], ["standalone"], ["journal.sync group", "queue.declare t durable"]),
    Case(queue, ["confirm"], ["cluster"], ["queue.declare t durable x-queue-type=quorum"]),
]


def fill(case: Case, variables: Variables, concern: str) -> set[int]:
    """Writes until several writes have failed, and returns the keys of the acknowledged ones."""
    acknowledged = set()
    keys = iter(range(1, WRITE_COUNT_MAX))
    for _ in range(FAILURE_COUNT):
        # Each driver has its own errors, and any of them means that the write may be missing.
        with suppress(Exception), case.connect(variables, concern) as store:
            for key in keys:
                store.write(key, os.urandom(4000).hex())
                acknowledged.add(key)
    assert next(keys, None) is not None, "the disk did not fill up"
    return acknowledged


def missing(case: Case, variables: Variables, concern: str, acknowledged: set[int]) -> set[int]:
    """A restarted cluster may need some time to elect its leaders and to catch up."""
    deadline = time.monotonic() + 40
    while True:
        is_last = time.monotonic() > deadline
        try:
            with case.connect(variables, concern) as store:
                lost = acknowledged - store.keys()
            if not lost or is_last:
                return lost
        except Exception:
            if is_last:
                raise
        time.sleep(1)


def check(program: str, case: Case, concern: str, topology: str) -> bool:
    family = case.connect.__name__
    commands = [f"{family} {statement}" for statement in case.setup]
    if topology != "standalone":
        commands.append(f"\\topology {family} {topology}")
    with tempfile.TemporaryDirectory() as folder:
        arguments = [folder, *(part for command in commands for part in ("-c", command))]
        with Server(program, arguments, LIMIT_BYTES) as server:
            acknowledged = fill(case, server.variables, concern)
        with Server(program, [folder]) as server:
            is_ring = case.connect is cql and topology == "cluster"
            lost = missing(case, server.variables, "ALL" if is_ring else concern, acknowledged)
    is_ok = len(acknowledged) >= 5 and not lost
    print(
        f"{'ok' if is_ok else 'FAILED'} {family} {topology} {concern}: "
        f"{len(acknowledged)} acknowledged, {len(lost)} lost",
        flush=True,
    )
    return is_ok


def main() -> None:
    program, *families = sys.argv[1:]
    logging.disable(logging.CRITICAL)
    warnings.simplefilter("ignore", DeprecationWarning)
    results = [
        check(program, case, concern, topology)
        for case in CASES
        if not families or case.connect.__name__ in families
        for topology, concern in itertools.product(case.topologies, case.concerns)
    ]
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main()
