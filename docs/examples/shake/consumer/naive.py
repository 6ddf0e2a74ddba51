"""Credits each deposit, and then acknowledges its message. It reconnects after an error."""

import contextlib
import os

import pika
import psycopg


def consume() -> None:
    with (
        psycopg.connect(os.environ["DATABASE_URL"]) as db,
        pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])) as broker,
    ):
        channel = broker.channel()
        while (message := channel.basic_get("deposits"))[0]:
            _, amount = message[2].decode().split(":")
            db.execute("UPDATE account SET balance = balance + %s", [int(amount)])
            db.commit()
            channel.basic_ack(message[0].delivery_tag)


for _ in range(10):
    with contextlib.suppress(psycopg.OperationalError, pika.exceptions.AMQPError):
        consume()
        break
