"""Checks that Kafka's Python drivers work through failures of a Loupe cluster.

    python Tests/EndToEnd/drivers/stream_checks.py PROGRAM [NAME…]

Unlike the scenarios of other families, these were not recorded from the real system. They assert
the behavior for which docs/reference/clusters/stream.md cites Kafka's manual and source.
"""

import sys
import time
from collections.abc import Callable
from typing import Any

import confluent_kafka
import kafka
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic
from harness import LoupeCluster

TIMEOUT = 20


def servers(cluster: LoupeCluster) -> str:
    return ",".join(f"{host}:{port}" for host, port in cluster.addresses)


def settings(cluster: LoupeCluster, more: dict[str, Any] | None = None) -> dict[str, Any]:
    return {"bootstrap.servers": servers(cluster), "log_level": 0} | (more or {})


def create(cluster: LoupeCluster, partitions: int, minimum: int) -> None:
    admin = AdminClient(settings(cluster))
    topic = NewTopic("t", partitions, 3, config={"min.insync.replicas": str(minimum)})
    admin.create_topics([topic])["t"].result(TIMEOUT)


def fail(cluster: LoupeCluster, node: int) -> None:
    """Stops a broker, and lets the controller fence it."""
    cluster.stop(node)
    cluster.wait(13)


def collect(poll: Callable[[], list[bytes]], count: int) -> list[int]:
    values: list[bytes] = []
    deadline = time.monotonic() + TIMEOUT
    while len(values) < count and time.monotonic() < deadline:
        values += poll()
    return sorted(int(value) for value in values)


def consumer(cluster: LoupeCluster) -> tuple[Any, Callable[[], list[bytes]]]:
    options = {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    client: Any = confluent_kafka.Consumer(settings(cluster, options))
    client.subscribe(["t"])
    return client, lambda: [item.value() for item in client.consume(100, 0.05) if not item.error()]


def idempotent_producer_and_group(cluster: LoupeCluster) -> None:
    """n1 leads a partition, coordinates the group and is the controller when it fails."""
    create(cluster, 3, 2)
    producer = confluent_kafka.Producer(settings(cluster, {"enable.idempotence": True}))
    client, poll = consumer(cluster)
    for number in range(6):
        producer.produce("t", str(number).encode(), partition=number % 3)
    assert producer.flush(TIMEOUT) == 0
    assert collect(poll, 6) == list(range(6))
    client.commit(asynchronous=False)
    # The followers get these records, but n1 never learns that and cannot acknowledge them.
    cluster.control("partition n2 > n1")
    cluster.control("partition n3 > n1")
    for number in range(6, 12):
        producer.produce("t", str(number).encode(), partition=0)
    assert producer.flush(0.3) > 0
    fail(cluster, 0)
    assert producer.flush(TIMEOUT) == 0
    assert collect(poll, 6) == list(range(6, 12))
    assert client.get_watermark_offsets(confluent_kafka.TopicPartition("t", 0), TIMEOUT) == (0, 8)
    assert client.committed([confluent_kafka.TopicPartition("t", 1)], TIMEOUT)[0].offset == 2
    client.close()


def transaction(cluster: LoupeCluster) -> None:
    create(cluster, 3, 2)
    producer = confluent_kafka.Producer(settings(cluster, {"transactional.id": "x"}))
    producer.init_transactions(TIMEOUT)
    for first, commits in [(100, False), (0, True)]:
        producer.begin_transaction()
        for number in range(3):
            producer.produce("t", str(first + number).encode(), partition=number)
        assert producer.flush(TIMEOUT) == 0
        if commits:
            fail(cluster, 0)
            producer.commit_transaction(TIMEOUT)
        else:
            producer.abort_transaction(TIMEOUT)
    client, poll = consumer(cluster)
    assert collect(poll, 3) == [0, 1, 2]
    client.close()


def too_few_replicas(cluster: LoupeCluster) -> None:
    create(cluster, 1, 3)
    fail(cluster, 2)
    errors: list[Any] = []
    for acks in ["all", "1"]:
        producer = confluent_kafka.Producer(settings(cluster, {"acks": acks, "retries": 0}))
        producer.produce("t", b"1", on_delivery=lambda error, _: errors.append(error))
        producer.flush(TIMEOUT)
    assert [error and error.name() for error in errors] == ["NOT_ENOUGH_REPLICAS", None], errors


def preferred_election(cluster: LoupeCluster) -> None:
    create(cluster, 1, 2)
    fail(cluster, 0)
    cluster.start(0)
    cluster.wait(2)
    admin: Any = AdminClient(settings(cluster))
    assert admin.list_topics("t", TIMEOUT).topics["t"].partitions[0].leader == 2
    partitions = [confluent_kafka.TopicPartition("t", 0)]
    election = admin.elect_leaders(confluent_kafka.ElectionType.PREFERRED, partitions)
    assert list(election.result(TIMEOUT).values()) == [None]
    assert admin.list_topics("t", TIMEOUT).topics["t"].partitions[0].leader == 1


def kafka_python(cluster: LoupeCluster) -> None:
    """The topic is created automatically, with its only partition on n1."""
    producer = kafka.KafkaProducer(bootstrap_servers=servers(cluster), acks="all", retries=100)
    client = kafka.KafkaConsumer(
        bootstrap_servers=servers(cluster),
        group_id="g",
        auto_offset_reset="earliest",
        enable_auto_commit=False,
    )

    def poll() -> list[bytes]:
        return [item.value for items in client.poll(500).values() for item in items]

    producer.send("t", b"0").get(TIMEOUT)
    client.subscribe(["t"])
    assert collect(poll, 1) == [0]
    client.commit()
    fail(cluster, 0)
    assert producer.send("t", b"1").get(TIMEOUT).offset == 1
    assert collect(poll, 1) == [1]
    client.commit()
    client.close()
    producer.close()


CHECKS = [
    idempotent_producer_and_group,
    transaction,
    too_few_replicas,
    preferred_election,
    kafka_python,
]


def main() -> None:
    program, *names = sys.argv[1:]
    for check in CHECKS:
        if names and check.__name__ not in names:
            continue
        cluster = LoupeCluster(program, "stream", "cluster")
        try:
            check(cluster)
        finally:
            cluster.close()
        print(f"ok {check.__name__}")


if __name__ == "__main__":
    main()
