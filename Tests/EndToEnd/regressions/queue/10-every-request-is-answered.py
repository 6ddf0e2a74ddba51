# what: connection.update-secret is answered; the client does not wait for ever.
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
connection.update_secret("guest", "renewed")
