"""Stores an order, and then tells the warehouse. After an error, the request just fails."""

import os

import pika
import psycopg

with psycopg.connect(os.environ["DATABASE_URL"]) as db:
    db.execute("INSERT INTO orders VALUES (7)")
with pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])) as broker:
    channel = broker.channel()
    channel.confirm_delivery()
    channel.basic_publish("", "shipping", "7", pika.BasicProperties(delivery_mode=2))
