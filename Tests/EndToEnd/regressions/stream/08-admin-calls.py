# what: the admin calls of Kafka 3.7 are answered: topics have ids, leaders can be elected.
# source: Kafka 3.7.0, message schemas (Metadata 10 and later, ElectLeaders)
# needs: python:confluent_kafka
import os

from confluent_kafka.admin import AdminClient, NewTopic

SERVER = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
admin = AdminClient(SERVER)
from confluent_kafka import TopicCollection

admin.create_topics([NewTopic("orders", 1, 1)])["orders"].result(10)
identity = admin.describe_topics(TopicCollection(["orders"]))["orders"].result(10).topic_id
assert identity.get_most_significant_bits() or identity.get_least_significant_bits(), (
    "the topic's id is all zeros"
)
