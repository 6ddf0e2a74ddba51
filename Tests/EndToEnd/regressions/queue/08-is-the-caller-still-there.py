# what: declaring a direct reply-to address tells a server that its caller still waits: one consumer, no messages.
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
channel.queue_declare("asks", exclusive=True)
channel.basic_consume("amq.rabbitmq.reply-to", lambda *_: None, auto_ack=True)
channel.basic_publish("", "asks", b"?", pika.BasicProperties(reply_to="amq.rabbitmq.reply-to"))
connection.sleep(0.5)
address = channel.basic_get("asks", True)[1].reply_to
server = pika.BlockingConnection(pika.URLParameters(URL)).channel()
assert server.queue_declare(address, passive=True).method.consumer_count == 1
