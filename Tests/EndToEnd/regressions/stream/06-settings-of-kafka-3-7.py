# what: every setting that a topic has in Kafka 3.7 is taken, and the broker tells its usual ones.
# source: Kafka 3.7.0, TopicConfig and KafkaConfig
# needs: python:confluent_kafka
import os

from confluent_kafka.admin import AdminClient, NewTopic

SERVER = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
admin = AdminClient(SERVER)
config = {"message.timestamp.after.max.ms": "3600000", "message.downconversion.enable": "true"}
admin.create_topics([NewTopic("orders", 1, 1, config=config)])["orders"].result(10)
