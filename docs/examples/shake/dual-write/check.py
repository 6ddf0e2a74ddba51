"""The warehouse has heard of exactly the orders that were stored."""

import os
import sys

import pika
import psycopg

with psycopg.connect(os.environ["DATABASE_URL"]) as db:
    stored = {order for (order,) in db.execute("SELECT id FROM orders")}
with pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])) as broker:
    channel = broker.channel()
    announced = {int(body) for body in iter(lambda: channel.basic_get("shipping")[2], None)}
if stored != announced:
    sys.exit(f"stored: {sorted(stored)}, announced: {sorted(announced)}")
