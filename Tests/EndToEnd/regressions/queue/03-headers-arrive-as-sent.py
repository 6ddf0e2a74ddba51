# what: headers and properties arrive with the bytes and the types that they were sent with.
# source: RabbitMQ 3.10.8, run with the same program
# needs: python:pika
import os
import warnings

import pika

warnings.simplefilter("ignore")
URL = os.environ["AMQP_URL"]
connection = pika.BlockingConnection(pika.URLParameters(URL))
channel = connection.channel()
channel.queue_declare("signed", exclusive=True)
channel.confirm_delivery()
sent = {"signature": bytes([0, 255, 254, 128, 7])}
channel.basic_publish("", "signed", b"x", pika.BasicProperties(headers=sent))
got = channel.basic_get("signed", True)[1].headers
assert got == sent, got
