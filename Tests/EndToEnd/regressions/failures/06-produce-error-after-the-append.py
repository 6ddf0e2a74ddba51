# what: an injected NOT_ENOUGH_REPLICAS_AFTER_APPEND leaves the record stored, so a producer without idempotence stores it twice
# source: Kafka 3.7.0, Partition.checkEnoughReplicasReachOffset; docs/reference/faults.md
# needs: python:confluent_kafka
import os
import subprocess

from confluent_kafka import Producer

subprocess.run(["loupe", "control", "stream topic create fees", r"\fault stream produce NOT_ENOUGH_REPLICAS_AFTER_APPEND"], check=True)
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "enable.idempotence": False})
offsets = []
producer.produce("fees", "30", on_delivery=lambda error, message: offsets.append(message.offset()))
producer.flush(30)
assert offsets == [1], f"the retry got offset {offsets}, so the first attempt was not appended"
