"""Stores an order and its message in one transaction. A relay then publishes the message."""

import contextlib
import os

import pika
import psycopg


def place_order() -> None:
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        db.execute("INSERT INTO orders VALUES (7)")
        db.execute("INSERT INTO outbox VALUES (7)")


def relay() -> None:
    """The deletion commits only after the broker has confirmed, so a message can be sent twice."""
    with (
        psycopg.connect(os.environ["DATABASE_URL"]) as db,
        pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])) as broker,
    ):
        channel = broker.channel()
        channel.confirm_delivery()
        for (order,) in db.execute("DELETE FROM outbox RETURNING order_id"):
            channel.basic_publish("", "shipping", str(order), pika.BasicProperties(delivery_mode=2))


with contextlib.suppress(psycopg.OperationalError):
    place_order()
for _ in range(10):
    with contextlib.suppress(psycopg.OperationalError, pika.exceptions.AMQPError):
        relay()
        break
