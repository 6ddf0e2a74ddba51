# what: a queue of type stream keeps its messages, and is read from the offset that a consumer names.
# source: RabbitMQ 3.10.8, run with the same program
# needs: python:pika
# timing: sensitive
import os
import warnings

import pika

warnings.simplefilter("ignore")
URL = os.environ["AMQP_URL"]
connection = pika.BlockingConnection(pika.URLParameters(URL))
channel = connection.channel()
channel.queue_delete("history")
channel.queue_declare("history", durable=True, arguments={"x-queue-type": "stream"})
channel.confirm_delivery()
for body in [b"a", b"b", b"c"]:
    channel.basic_publish("", "history", body)
channel.basic_qos(prefetch_count=10)
got = []
channel.basic_consume(
    "history",
    lambda c, m, p, body: got.append((p.headers["x-stream-offset"], body)),
    arguments={"x-stream-offset": "first"},
)
connection.sleep(2)
assert got == [(0, b"a"), (1, b"b"), (2, b"c")], got
