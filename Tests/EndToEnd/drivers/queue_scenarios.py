"""Failure scenarios for RabbitMQ, through pika. See harness.py for the usage.

`--real` needs RabbitMQ 3.10: `epmd` on the PATH, and `rabbitmq-server` on the PATH or in
RABBITMQ_SERVER. Erlang nodes start slowly, so scenarios with the same settings share a cluster.
"""

import atexit
import os
import re
import shutil
import subprocess
import tempfile
import threading
import warnings
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pika
from harness import Cluster, ProcessCluster, free_port, main

warnings.filterwarnings("ignore", "BlockingConnection is deprecated")

QUORUM: dict[str, Any] = {"x-queue-type": "quorum"}
ERLANG_FLAGS = (
    "+S 1 +SDcpu 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false"
    " -kernel inet_dist_use_interface {127,0,0,1}"
)


class RabbitCluster(ProcessCluster):
    def __init__(self, settings: str) -> None:
        super().__init__()
        self.settings = settings
        self.folder = Path(tempfile.mkdtemp())
        self.addresses = [("127.0.0.1", free_port()) for _ in range(3)]
        self.mapper_port = str(free_port())
        self.mapper = subprocess.Popen(["epmd", "-address", "127.0.0.1", "-port", self.mapper_port])
        atexit.register(self.shut_down)
        (self.folder / "plugins").write_text("[].\n")
        for node in range(3):
            self.start(node)
            connect(self, node).close()

    def launch(self, node: int) -> subprocess.Popen[bytes]:
        base = self.folder / f"n{node + 1}"
        lines = [
            f"listeners.tcp.1 = 127.0.0.1:{self.addresses[node][1]}",
            "distribution.listener.interface = 127.0.0.1",
            "cluster_formation.peer_discovery_backend = classic_config",
            "cluster_formation.classic_config.nodes.1 = n1@localhost",
            *(f"cluster_{word.replace('=', ' = ')}" for word in self.settings.split()[1:]),
        ]
        base.with_suffix(".conf").write_text("\n".join(lines) + "\n")
        variables = {
            "HOME": str(self.folder),
            "ERL_EPMD_PORT": self.mapper_port,
            "RABBITMQ_NODENAME": f"n{node + 1}@localhost",
            "RABBITMQ_DIST_PORT": str(free_port()),
            "RABBITMQ_CONF_ENV_FILE": f"{base}.none",
            "RABBITMQ_CONFIG_FILE": f"{base}.conf",
            "RABBITMQ_MNESIA_BASE": f"{base}-data",
            "RABBITMQ_LOG_BASE": f"{base}-logs",
            "RABBITMQ_PID_FILE": f"{base}.pid",
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(self.folder / "plugins"),
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": ERLANG_FLAGS,
            # With this, the script replaces itself with the Erlang VM, which `stop` then kills.
            "RUNNING_UNDER_SYSTEMD": "true",
        }
        return subprocess.Popen(
            [os.environ.get("RABBITMQ_SERVER", "rabbitmq-server")],
            env=os.environ | variables,
            cwd=self.folder,
            stdout=subprocess.DEVNULL,
        )

    def close(self) -> None:
        """Restarts the stopped nodes for the next scenario."""
        for node in range(3):
            if node not in self.processes:
                self.start(node)
        for node in range(3):
            connect(self, node).close()

    def shut_down(self) -> None:
        super().close()
        self.mapper.kill()
        self.mapper.wait()
        shutil.rmtree(self.folder, ignore_errors=True)


shared: list[RabbitCluster] = []


def real(settings: str) -> Cluster:
    if shared and shared[0].settings != settings:
        shared.pop().shut_down()
    if not shared:
        shared.append(RabbitCluster(settings))
    return shared[0]


def dial(cluster: Cluster, node: int) -> Any:
    host, port = cluster.addresses[node]
    return pika.BlockingConnection(pika.ConnectionParameters(host, port, heartbeat=0))


def connect(cluster: Cluster, node: int) -> Any:
    return cluster.until(lambda: dial(cluster, node), seconds=300)


def confirming(connection: Any) -> Any:
    channel = connection.channel()
    channel.confirm_delivery()
    return channel


def attempt(work: Callable[..., Any], *arguments: Any, **options: Any) -> Any:
    """What a client sees of a call: "ok" or an error."""
    try:
        work(*arguments, **options)
    except (pika.exceptions.ChannelClosed, pika.exceptions.ConnectionClosed) as error:
        return [error.reply_code, re.sub(r"(n\d)@localhost", r"rabbit@\1", error.reply_text)]
    except pika.exceptions.UnroutableError:
        return "returned"
    except pika.exceptions.NackError:
        return "nack"
    except pika.exceptions.AMQPConnectionError:
        return "no connection"
    return "ok"


def publish(channel: Any, key: str, body: str, mode: int = 2, **options: Any) -> Any:
    properties = pika.BasicProperties(delivery_mode=mode)
    exchange = options.pop("exchange", "")
    return attempt(channel.basic_publish, exchange, key, body, properties, **options)


def described(method: Any, properties: Any, body: bytes) -> list[Any]:
    count = (properties.headers or {}).get("x-delivery-count")
    return [body.decode(), method.redelivered, count]


def drain(connection: Any, queue: str) -> list[Any]:
    channel, messages = connection.channel(), []
    while (message := channel.basic_get(queue, auto_ack=True))[0]:
        messages.append(described(*message))
    return messages


def ready_count(connection: Any, queue: str) -> int:
    return int(connection.channel().queue_declare(queue, passive=True).method.message_count)


def poll(cluster: Cluster, connection: Any, condition: Callable[[], Any]) -> None:
    cluster.until(lambda: connection.process_data_events(0.02) or condition())


def in_background(work: Callable[[], None]) -> threading.Thread:
    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    return thread


def classic_queue_is_down_with_its_node(cluster: Cluster) -> Any:
    home, other = connect(cluster, 1).channel(), connect(cluster, 0)
    home.queue_declare("jobs", durable=True)
    home.queue_bind("jobs", "amq.direct", "job")
    channel = confirming(other)
    seen: dict[str, Any] = {
        "before": [publish(channel, "jobs", "kept"), publish(channel, "jobs", "transient", 1)]
    }
    cluster.stop(1)
    cluster.wait(2)
    seen |= {
        "passive": attempt(other.channel().queue_declare, "jobs", passive=True),
        "declare": attempt(other.channel().queue_declare, "jobs", durable=True),
        "get": attempt(other.channel().basic_get, "jobs"),
        "consume": attempt(other.channel().basic_consume, "jobs", print),
        "purge": attempt(other.channel().queue_purge, "jobs"),
        "bind": attempt(other.channel().queue_bind, "jobs", "amq.direct", "other"),
        "delete": attempt(other.channel().queue_delete, "jobs"),
        "publish": publish(channel, "jobs", "lost"),
        "mandatory": publish(channel, "jobs", "lost", mandatory=True),
        "routed": publish(channel, "job", "lost", exchange="amq.direct"),
        "routed mandatory": publish(channel, "job", "lost", exchange="amq.direct", mandatory=True),
    }
    cluster.start(1)
    connect(cluster, 1)
    cluster.until(lambda: ready_count(other, "jobs"))
    seen["after"] = publish(channel, "job", "new", exchange="amq.direct", mandatory=True)
    return seen | {"queue": [message[0] for message in drain(other, "jobs")]}


def node_failure_cancels_consumers_and_deletes_transient_queues(cluster: Cluster) -> Any:
    home, other = connect(cluster, 1).channel(), connect(cluster, 2)
    home.queue_declare("scratch")
    home.queue_declare("private", exclusive=True)
    home.queue_declare("mail", durable=True)
    channel = confirming(other)
    publish(channel, "scratch", "a")
    publish(channel, "mail", "b")
    deliveries: list[Any] = []
    cancels: list[str] = []
    channel.add_on_cancel_callback(lambda frame: cancels.append(frame.method.consumer_tag))
    channel.basic_consume("mail", lambda _, *m: deliveries.append(described(*m)), consumer_tag="c")
    poll(cluster, other, lambda: deliveries)
    locked = attempt(other.channel().queue_declare, "private", passive=True)
    cluster.wait(1)
    cluster.stop(1)
    poll(cluster, other, lambda: cancels)
    cluster.wait(2)
    channel.basic_ack(1)
    seen = {
        "delivered": deliveries,
        "canceled": cancels,
        "exclusive before": locked,
        "exclusive after": attempt(other.channel().queue_declare, "private", passive=True),
        "transient": attempt(other.channel().queue_declare, "scratch", passive=True),
        "declared again": channel.queue_declare("scratch").method.message_count,
        "old connection": attempt(home.queue_declare, "mail", passive=True),
    }
    cluster.start(1)
    cluster.until(lambda: ready_count(other, "mail"))
    return seen | {"queue": drain(other, "mail")}


def publish_in_flight_when_the_home_node_dies(cluster: Cluster) -> Any:
    connect(cluster, 1).channel().queue_declare("flight", durable=True)
    channel = confirming(connect(cluster, 0))
    confirms = [publish(channel, "flight", "a")]
    cluster.pause(1)
    waiter = in_background(lambda: confirms.append(publish(channel, "flight", "b")))
    waiter.join(0.2)
    while_paused = list(confirms)
    cluster.stop(1)
    cluster.until(lambda: not waiter.is_alive())
    return {"paused": while_paused, "killed": confirms}


def quorum_queue_survives_its_leader(cluster: Cluster) -> Any:
    leader, other = confirming(connect(cluster, 1)), connect(cluster, 0)
    leader.queue_declare("orders", durable=True, arguments=QUORUM)
    confirms = [publish(leader, "orders", body, 1) for body in "abc"]
    held: list[Any] = []
    leader.basic_qos(prefetch_count=1)
    leader.basic_consume("orders", lambda _, *m: held.append(described(*m)))
    poll(cluster, leader.connection, lambda: held)
    cluster.stop(1)
    cluster.wait(10)
    confirms.append(publish(confirming(other), "orders", "d"))
    return {"confirms": confirms, "held": held, "queue": drain(other, "orders")}


def quorum_consumer_continues_after_failover(cluster: Cluster) -> Any:
    leader, other = confirming(connect(cluster, 1)), connect(cluster, 2)
    leader.queue_declare("events", durable=True, arguments=QUORUM)
    channel = confirming(other)
    for body in "ab":
        publish(channel, "events", body)
    deliveries: list[Any] = []
    channel.basic_qos(prefetch_count=1)
    channel.basic_consume("events", lambda _, *m: deliveries.append(described(*m)))
    poll(cluster, other, lambda: deliveries)
    cluster.stop(1)
    confirm = publish(channel, "events", "c")
    for tag in (1, 2):
        channel.basic_ack(tag)
        poll(cluster, other, lambda: len(deliveries) > tag)  # noqa: B023 - called at once
    other.close()
    last = connect(cluster, 0)
    cluster.until(lambda: ready_count(last, "events"))
    return {"confirm": confirm, "delivered": deliveries, "queue": drain(last, "events")}


def confirms_wait_for_a_majority(cluster: Cluster) -> Any:
    connection = connect(cluster, 0)
    channel = confirming(connection)
    channel.queue_declare("ledger", durable=True, arguments=QUORUM)
    confirms = [publish(channel, "ledger", "a")]
    cluster.stop(1)
    confirms.append(publish(channel, "ledger", "b"))
    cluster.stop(2)
    waiter = in_background(lambda: confirms.append(publish(channel, "ledger", "c")))
    waiter.join(0.1)
    cluster.wait(5)
    waiter.join(0.1)
    without_majority = list(confirms)
    cluster.start(2)
    cluster.until(lambda: not waiter.is_alive(), seconds=300)
    return {"minority": without_majority, "later": confirms, "queue": drain(connection, "ledger")}


def quorum_queue_with_one_member(cluster: Cluster) -> Any:
    home, other = confirming(connect(cluster, 1)), connect(cluster, 0)
    arguments = QUORUM | {"x-quorum-initial-group-size": 1}
    home.queue_declare("single", durable=True, arguments=arguments)
    confirm = publish(confirming(other), "single", "a")
    cluster.wait(1)
    cluster.stop(1)
    cluster.wait(2)
    seen = {
        "confirm": confirm,
        "passive": attempt(connect(cluster, 0).channel().queue_declare, "single", passive=True),
        "get": attempt(connect(cluster, 0).channel().basic_get, "single"),
    }
    cluster.start(1)
    connect(cluster, 1)
    cluster.wait(10)
    return seen | {"queue": drain(connect(cluster, 0), "single")}


def restarted_node_learns_definitions(cluster: Cluster) -> Any:
    channel = connect(cluster, 0).channel()
    channel.queue_declare("old", durable=True)
    cluster.stop(2)
    cluster.wait(2)
    channel.queue_delete("old")
    channel.exchange_declare("news", "fanout")
    channel.queue_declare("inbox")
    channel.queue_bind("inbox", "news")
    cluster.start(2)
    restarted = connect(cluster, 2)
    return {
        "publish": publish(confirming(restarted), "", "a", exchange="news", mandatory=True),
        "deleted": attempt(restarted.channel().queue_declare, "old", passive=True),
        "queue": drain(restarted, "inbox"),
    }


def minority_pauses(cluster: Cluster) -> Any:
    connection = connect(cluster, 0)
    channel = confirming(connection)
    channel.queue_declare("local", durable=True)
    cluster.stop(1)
    cluster.wait(2)
    confirms = [publish(channel, "local", "kept"), publish(channel, "local", "transient", 1)]
    cluster.stop(2)
    cluster.until(lambda: attempt(dial, cluster, 0) != "ok")
    cluster.wait(2)
    is_closed = attempt(channel.queue_declare, "local", passive=True) != "ok"
    is_refused = attempt(dial, cluster, 0) != "ok"
    cluster.start(1)
    cluster.start(2)
    queue = [message[0] for message in drain(connect(cluster, 0), "local")]
    return {"confirms": confirms, "closed": is_closed, "refused": is_refused, "queue": queue}


def shutdown_forces_connections_to_close(cluster: Cluster) -> Any:
    connection = connect(cluster, 2)
    channel = confirming(connection)
    channel.queue_declare("kept", durable=True)
    seen = [publish(channel, "kept", "a")]
    cluster.stop_cleanly(2)
    try:
        connection.sleep(2)
    except pika.exceptions.AMQPError as error:
        seen.append([type(error).__name__, getattr(error, "reply_code", None)])
    cluster.start(2)
    return [*seen, cluster.until(lambda: ready_count(connect(cluster, 2), "kept"))]


if __name__ == "__main__":
    main(
        "queue",
        real,
        [
            ("cluster", classic_queue_is_down_with_its_node),
            ("cluster", node_failure_cancels_consumers_and_deletes_transient_queues),
            ("cluster", publish_in_flight_when_the_home_node_dies),
            ("cluster", quorum_queue_survives_its_leader),
            ("cluster", quorum_consumer_continues_after_failover),
            ("cluster", confirms_wait_for_a_majority),
            ("cluster", quorum_queue_with_one_member),
            ("cluster", restarted_node_learns_definitions),
            ("cluster", shutdown_forces_connections_to_close),
            ("cluster partition_handling=pause_minority", minority_pauses),
        ],
    )
