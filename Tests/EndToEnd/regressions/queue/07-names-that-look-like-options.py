# what: a driver's queue has the name that was asked for, also if the prompt knows that word as an option.
# source: RabbitMQ 3.10.8, run with the same program
# needs: python:pika
import os
import signal
import warnings

import pika

warnings.simplefilter("ignore")
URL = os.environ["AMQP_URL"]
connection = pika.BlockingConnection(pika.URLParameters(URL))
channel = connection.channel()
signal.alarm(10)
assert channel.queue_declare("durable", durable=True).method.queue == "durable"
channel.queue_delete("durable")
