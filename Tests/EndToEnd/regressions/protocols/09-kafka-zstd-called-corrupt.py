# what: A topic whose producer packs with zstd can be read at a broker; its records are not called corrupt.
# source: Kafka's documentation, "Record Batch" (compression 4, since 2.1); the broker here is the one built into librdkafka 2, and gzip, snappy and
#   lz4 are read from it.
# needs: python:confluent_kafka
# timing: sensitive
import os
import subprocess

from confluent_kafka import Producer


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


producer = Producer(
    {"test.mock.num.brokers": 1, "compression.type": "zstd", "linger.ms": 100, "log_level": 0}
)
broker = next(iter(producer.list_topics(timeout=20).brokers.values()))
for number in range(20):
    producer.produce("orders", b"order " * 50, partition=0)
producer.flush(20)
told = loupe(f"kafka://{broker.host}:{broker.port}", "consume orders")
assert told.stdout.count("order order") >= 20, told.stderr
