# what: A group whose committed offset has been deleted goes on by auto.offset.reset at a broker, too.
# source: Kafka's documentation of auto.offset.reset ("or if the current offset does not exist any more on the server").
# needs: python:confluent_kafka
import os
import subprocess

from confluent_kafka import TopicPartition
from confluent_kafka.admin import AdminClient


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


brokers = os.environ["KAFKA_BROKERS"]
made = loupe(
    f"kafka://{brokers}",
    "topic create orders partitions=1",
    "produce orders old count=5",
    "produce orders fresh",
    "consume orders group=billing from=beginning max=2",
)
assert made.returncode == 0, made.stderr
admin = AdminClient({"bootstrap.servers": brokers})
for deletion in admin.delete_records([TopicPartition("orders", 0, 5)]).values():
    deletion.result(20)
told = loupe(f"kafka://{brokers}", "consume orders group=billing auto.offset.reset=earliest")
assert "fresh" in told.stdout, told.stderr
