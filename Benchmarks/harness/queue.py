"""queue and RabbitMQ through pika, with one durable classic queue.

Neither broker logs transient messages. Both sync persistent messages before a confirm or commit.
"""

import os
import shutil
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pika

from harness.pairs import Job
from harness.servers import HOST, Server, free_port, running

DEFAULT_SIZE = 5_000
ADDRESS = f"amqp://guest:guest@{HOST}:{{port}}/%2F"
# Debian's program on PATH is a wrapper that starts the system's own broker.
PEER_PROGRAM = shutil.which(
    "rabbitmq-server", path=os.pathsep.join(["/usr/lib/rabbitmq/bin", *os.get_exec_path()])
)
PEER_IS_IN_MEMORY = False

QUEUE = "loupe_bench"
PERSISTENT = pika.BasicProperties(delivery_mode=2)


@contextmanager
def start_peer(program: str, folder: Path) -> Iterator[Server]:
    """Starts a broker without plugins, and with its own Erlang port mapper."""
    port, mapper_port = free_port(), free_port()
    (folder / "rabbitmq.conf").write_text(f"listeners.tcp.default = {HOST}:{port}\n")
    (folder / "plugins").write_text("[].\n")
    environment = {
        "HOME": str(folder),
        "ERL_EPMD_PORT": str(mapper_port),
        "RABBITMQ_NODENAME": "bench@localhost",
        "RABBITMQ_DIST_PORT": str(free_port()),
        "RABBITMQ_CONF_ENV_FILE": os.devnull,
        "RABBITMQ_CONFIG_FILE": str(folder / "rabbitmq.conf"),
        "RABBITMQ_ENABLED_PLUGINS_FILE": str(folder / "plugins"),
        "RABBITMQ_MNESIA_BASE": str(folder / "data"),
        "RABBITMQ_LOG_BASE": str(folder / "logs"),
        # Idle schedulers must not spin, or waiting would count as CPU time.
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+sbwt none +sbwtdcpu none +sbwtdio none"
        " -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
    }
    with (
        running(["epmd", "-address", HOST, "-port", str(mapper_port)], mapper_port),
        running([program], port, environment) as pid,
    ):
        yield Server("RabbitMQ", ADDRESS.format(port=port), [pid])


class Client:
    def __init__(self, address: str) -> None:
        parameters = pika.URLParameters(address)
        # The connection is idle while the other broker is measured.
        parameters.heartbeat = 0
        self.connection = pika.BlockingConnection(parameters)
        self.channel = self.connection.channel()
        self.channel.basic_qos(prefetch_count=300)
        self.transactional = self.connection.channel()
        self.transactional.tx_select()
        self.confirming = self.connection.channel()
        self.confirming.confirm_delivery()

    def recreate_queue(self) -> None:
        self.channel.queue_delete(QUEUE)
        self.channel.queue_declare(QUEUE, durable=True)

    def ready_count(self) -> int:
        return self.channel.queue_declare(QUEUE, passive=True).method.message_count or 0

    def publish(self, bodies: list[bytes]) -> int:
        for body in bodies:
            self.channel.basic_publish("", QUEUE, body)
        deadline = time.monotonic() + 60
        while (count := self.ready_count()) < len(bodies) and time.monotonic() < deadline:
            time.sleep(0.005)
        return count

    def publish_in_transactions(self, bodies: list[bytes]) -> int:
        for start in range(0, len(bodies), 100):
            for body in bodies[start : start + 100]:
                self.transactional.basic_publish("", QUEUE, body, PERSISTENT)
            self.transactional.tx_commit()
        return self.ready_count()

    def publish_with_confirms(self, bodies: list[bytes]) -> int:
        for body in bodies:
            self.confirming.basic_publish("", QUEUE, body, PERSISTENT)
        return self.ready_count()

    def consume(self, count: int, per_ack: int) -> list[object]:
        """Returns the bodies, followed by the number of messages that remain in the queue."""
        bodies: list[object] = []
        for method, _, body in self.channel.consume(QUEUE, inactivity_timeout=60):
            if method is None or method.delivery_tag is None:
                raise SystemExit(f"only {len(bodies):,} of {count:,} messages were delivered")
            bodies.append(body)
            if len(bodies) % per_ack == 0 or len(bodies) == count:
                self.channel.basic_ack(method.delivery_tag, multiple=per_ack > 1)
            if len(bodies) == count:
                break
        self.channel.cancel()
        return [*bodies, self.ready_count()]

    def close(self) -> None:
        if self.connection.is_open:
            self.connection.close()


@contextmanager
def jobs(address: str, size: int) -> Iterator[list[Job]]:
    bodies = [b"%0200d" % number for number in range(size)]
    confirmed = bodies[: size // 50]
    with closing(Client(address)) as client:
        yield [
            Job(
                f"Publish {size:,} transient messages",
                lambda: client.publish(bodies),
                prepare=client.recreate_queue,
            ),
            Job("Consume them, one ack per message", lambda: client.consume(size, per_ack=1)),
            Job(
                f"Publish {size:,} persistent, 100 per commit",
                lambda: client.publish_in_transactions(bodies),
            ),
            Job("Consume them, one ack per 100", lambda: client.consume(size, per_ack=100)),
            Job(
                f"Publish {len(confirmed):,} persistent, one per confirm",
                lambda: client.publish_with_confirms(confirmed),
            ),
        ]
        client.channel.queue_delete(QUEUE)
