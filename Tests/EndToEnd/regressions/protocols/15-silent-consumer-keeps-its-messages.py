# what: A client that has agreed on heartbeats and then says nothing for more than two of them loses its connection, and what it held is delivered
#   again.
# source: AMQP 0-9-1, 4.2.7; RabbitMQ 3.10, run with this file.
# needs: python:pika
# timing: sensitive
import os
import time

import pika

address = os.environ["AMQP_URL"]
worker = pika.BlockingConnection(pika.URLParameters(address + "?heartbeat=1"))
channel = worker.channel()
channel.queue_declare("jobs")
channel.confirm_delivery()
channel.basic_publish("", "jobs", b"build")
assert channel.basic_get("jobs")[2] == b"build"
time.sleep(7)
method, _, body = (
    pika.BlockingConnection(pika.URLParameters(address)).channel().basic_get("jobs", auto_ack=True)
)
assert body == b"build" and method.redelivered, "the silent client has it still"
