# what: an exclusive queue belongs to the connection: it stays, with its messages, when the channel that declared it is closed.
# source: RabbitMQ 3.10.8, run with the same program
# needs: python:pika
import os
import warnings

import pika

warnings.simplefilter("ignore")
URL = os.environ["AMQP_URL"]
connection = pika.BlockingConnection(pika.URLParameters(URL))
channel = connection.channel()
channel.queue_declare("replies", exclusive=True)
channel.basic_publish("", "replies", b"kept")
channel.close()
assert connection.channel().basic_get("replies", True)[2] == b"kept"
