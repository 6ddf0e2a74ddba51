# what: a client that misses its heartbeats is dropped, and what it held is free again.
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
channel.queue_declare("slow-jobs")
channel.queue_purge("slow-jobs")
channel.confirm_delivery()
channel.basic_publish("", "slow-jobs", b"job")
worker = pika.BlockingConnection(pika.URLParameters(URL + "?heartbeat=1"))
assert worker.channel().basic_get("slow-jobs")[2] == b"job"
connection.sleep(8)  # The worker is busy, and sends nothing.
method, _, body = channel.basic_get("slow-jobs", True)
assert body == b"job" and method.redelivered, "the silent worker still holds the job"
