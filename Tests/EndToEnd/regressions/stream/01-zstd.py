# what: batches packed with zstd are taken, and read back.
# source: Kafka 3.7.0, TopicConfig compression.type; KIP-110
# needs: python:confluent_kafka
# timing: sensitive
import os

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

SERVER = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
admin = AdminClient(SERVER)
admin.create_topics([NewTopic("events", 1, 1, config={})])["events"].result(10)
producer, errors = Producer(SERVER | {"compression.type": "zstd", "linger.ms": 100}), []
values = [b"event %d " % n * 20 for n in range(100)]
for value in values:
    producer.produce("events", value, on_delivery=lambda error, _: error and errors.append(error))
producer.flush(20)
assert not errors, errors[0]
consumer = Consumer(SERVER | {"group.id": "g"})
consumer.assign([TopicPartition("events", 0, 0)])
assert [message.value() for message in consumer.consume(len(values), 20)] == values
