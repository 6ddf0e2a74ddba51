"""stream and a Kafka-protocol broker through confluent-kafka. With `acks=1`, no record is synced.

The default peer is librdkafka's mock cluster, which is not Kafka: it keeps each partition's newest
5 MB of batches in memory and has no log files. Loupe then runs in memory too.
"""

import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition, libversion

from harness.pairs import Job
from harness.servers import HOST, Server

DEFAULT_SIZE = 100_000
ADDRESS = f"{HOST}:{{port}}"
PEER_PROGRAM = sys.executable
PEER_IS_IN_MEMORY = True

# One round's records must fit in the 5 MB that the mock cluster retains for a partition.
RECORDS_PER_TOPIC = 25_000
TIMEOUT_SECONDS = 60
MOCK_CLUSTER = """
import sys, confluent_kafka
owner = confluent_kafka.Producer({"test.mock.num.brokers": 1, "log_level": 3})
(broker,) = owner.list_topics(timeout=60).brokers.values()
print(f"{broker.host}:{broker.port}", flush=True)
sys.stdin.read()
"""


@contextmanager
def start_peer(program: str, folder: Path) -> Iterator[Server]:
    """Runs the mock cluster in its own process, which exits when its standard input closes."""
    command = [program, "-c", MOCK_CLUSTER]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=folder
    ) as process:
        address = process.stdout.readline().strip() if process.stdout else ""
        if not address:
            raise SystemExit("the mock cluster did not start")
        name = f"the mock cluster of librdkafka {libversion()[0]} (not Kafka)"
        yield Server(name, address, [process.pid])


class Client:
    """Uses partition 0 of each topic. The broker must create topics automatically."""

    def __init__(self, address: str, size: int) -> None:
        self.values = [b"%0100d" % number for number in range(size)]
        self.topics = [f"loupe_bench_{n}" for n in range(-(-size // RECORDS_PER_TOPIC))]
        self.starts: list[int] = []
        self.producer = Producer(
            {
                "bootstrap.servers": address,
                "log_level": 3,
                "acks": 1,
                # A batch is sent when it is full or flushed, so both brokers get the same batches.
                "linger.ms": 10_000,
                "batch.num.messages": 1000,
                "queue.buffering.max.messages": size,
                "socket.nagle.disable": True,
            }
        )
        self.consumer = Consumer(
            {
                "bootstrap.servers": address,
                "group.id": "loupe_bench",
                "enable.auto.commit": False,
                "fetch.wait.max.ms": 10,
                "fetch.queue.backoff.ms": 1,
                "socket.nagle.disable": True,
            }
        )
        deadline = time.monotonic() + TIMEOUT_SECONDS
        for topic in self.topics:
            while not self.producer.list_topics(topic, TIMEOUT_SECONDS).topics[topic].partitions:
                if time.monotonic() > deadline:
                    raise SystemExit(f"{address} did not create the topic {topic}")
                time.sleep(0.1)

    def end_offsets(self) -> list[int]:
        return [
            self.consumer.get_watermark_offsets(TopicPartition(topic, 0), TIMEOUT_SECONDS)[1]
            for topic in self.topics
        ]

    def mark_start(self) -> None:
        self.starts = self.end_offsets()

    def appended_counts(self, _: object) -> list[int]:
        return [end - start for start, end in zip(self.starts, self.end_offsets(), strict=True)]

    def flush(self) -> None:
        if self.producer.flush(TIMEOUT_SECONDS):
            raise SystemExit("the broker did not acknowledge all records")

    def produce_batches(self) -> None:
        for number, value in enumerate(self.values):
            self.producer.produce(self.topics[number // RECORDS_PER_TOPIC], value, partition=0)
        self.flush()

    def produce_singly(self, count: int) -> None:
        for value in self.values[:count]:
            self.producer.produce(self.topics[0], value, partition=0)
            self.flush()

    def consume(self) -> list[Any]:
        starts = zip(self.topics, self.starts, strict=True)
        self.consumer.assign([TopicPartition(topic, 0, offset) for topic, offset in starts])
        records: list[Any] = []
        while missing := len(self.values) - len(records):
            batch = self.consumer.consume(min(missing, 1000), TIMEOUT_SECONDS)
            if not batch:
                raise SystemExit(f"{missing:,} records were not delivered")
            records += batch
        self.consumer.unassign()
        return records

    def values_by_topic(self, records: list[Any]) -> dict[str, list[bytes]]:
        values: dict[str, list[bytes]] = {topic: [] for topic in self.topics}
        for record in records:
            if record.error():
                raise KafkaException(record.error())
            values[record.topic()].append(record.value())
        return values

    def commit(self, count: int) -> int:
        for offset in range(1, count + 1):
            position = TopicPartition(self.topics[0], 0, offset)
            self.consumer.commit(offsets=[position], asynchronous=False)
        partition = TopicPartition(self.topics[0], 0)
        return int(self.consumer.committed([partition], TIMEOUT_SECONDS)[0].offset)

    def close(self) -> None:
        self.consumer.close()


@contextmanager
def jobs(address: str, size: int) -> Iterator[list[Job]]:
    count = size // 100
    with closing(Client(address, size)) as client:
        yield [
            Job(
                f"Produce {size:,} records, 1,000 per batch",
                client.produce_batches,
                prepare=client.mark_start,
                summarize=client.appended_counts,
            ),
            Job("Consume them", client.consume, summarize=client.values_by_topic),
            Job(
                f"Produce {count:,} records, one per request",
                lambda: client.produce_singly(count),
                prepare=client.mark_start,
                summarize=client.appended_counts,
            ),
            Job(f"{count:,} synchronous offset commits", lambda: client.commit(count)),
        ]
