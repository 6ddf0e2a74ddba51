# what: a connection keeps its virtual host and its user when its last channel is closed and another is opened.
# source: RabbitMQ 3.10.8, run with the same program
# needs: python:pika
# timing: sensitive
set -e
loupe data -c 'queue rabbitmqctl add_vhost shop' -c "queue rabbitmqctl set_permissions -p shop guest '.*' '.*' '.*'"
cat > program.py <<'END'
import os, time, pika
url = os.environ["AMQP_URL"].replace("%2F", "shop")
connection = pika.BlockingConnection(pika.URLParameters(url))
with connection.channel() as setup:
    setup.queue_declare("orders", durable=True)
with connection.channel() as sender:
    sender.confirm_delivery()
    sender.basic_publish("", "orders", b"one")
time.sleep(0.3)
body = pika.BlockingConnection(pika.URLParameters(url)).channel().basic_get("orders", True)[2]
assert body == b"one", f"the confirmed message is not in its queue: {body}"
END
loupe serve data -- "$PYTHON" program.py
