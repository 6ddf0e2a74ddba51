# what: the time in x-death is an AMQP timestamp, which clients hand over as a date.
# source: RabbitMQ 3.10.8, run with the same program
# needs: python:pika
# timing: sensitive
import datetime
import os
import warnings

import pika

warnings.simplefilter("ignore")
URL = os.environ["AMQP_URL"]
connection = pika.BlockingConnection(pika.URLParameters(URL))
channel = connection.channel()
channel.queue_declare("dead", exclusive=True)
channel.queue_declare(
    "work",
    exclusive=True,
    arguments={"x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dead"},
)
channel.confirm_delivery()
channel.basic_publish("", "work", b"x")
channel.basic_reject(channel.basic_get("work")[0].delivery_tag, requeue=False)
connection.sleep(1)
moment = channel.basic_get("dead", True)[1].headers["x-death"][0]["time"]
assert isinstance(moment, datetime.datetime), repr(moment)
