# what: a wrong password is refused in answer to start-ok, so that clients raise their error for a failed login.
# source: RabbitMQ 3.10.8, run with the same program
# needs: python:pika
import os
import warnings

import pika

warnings.simplefilter("ignore")
try:
    pika.BlockingConnection(
        pika.URLParameters(os.environ["AMQP_URL"].replace("guest:guest", "guest:other"))
    )
except pika.exceptions.ProbableAuthenticationError:
    pass
else:
    raise SystemExit("let in")
