"""Failure scenarios for Redis 7.0: a primary with replicas and Sentinel, and Redis Cluster.

`--real` needs `redis-server` on the PATH. See harness.py for the usage.
"""

import shutil
import signal
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any

import redis
from harness import Cluster, ProcessCluster, Scenario, free_port, main
from redis.backoff import NoBackoff
from redis.retry import Retry

REPLICAS = "replicas down_after=2s"
PRIMARIES = "cluster nodes=3 node_timeout=2s"
SHARDS = "cluster shards=3 replicas=1 node_timeout=2s"
SLOTS = [(0, 5460), (5461, 10922), (10923, 16383)]
# The keys b, c and a hash to these slots, one on each primary.
SLOT_OF_B = 3300


def connect(address: tuple[str, int]) -> Any:
    """A single connection that does not retry."""
    return redis.Redis(
        *address,
        decode_responses=True,
        protocol=2,
        socket_timeout=10,
        retry=Retry(NoBackoff(), 0),
        single_connection_client=True,
    )


def send(cluster: Cluster, node: int, *commands: str) -> list[Any]:
    """The replies to commands on one new connection. Errors name nodes instead of addresses."""
    replies: list[Any] = []
    with connect(cluster.addresses[node]) as client:
        client.response_callbacks.clear()
        for command in commands:
            try:
                replies.append(client.execute_command(*command.split(" ")))
            except redis.ResponseError as error:
                text = f"{type(error).__name__}: {error}"
                for number, (host, port) in enumerate(cluster.addresses):
                    text = text.replace(f"{host}:{port}", f"n{number + 1}")
                replies.append(text)
    return replies


def info(cluster: Cluster, node: int, command: str = "INFO") -> dict[str, str]:
    lines = send(cluster, node, command)[0].splitlines()
    return dict(line.split(":", 1) for line in lines if ":" in line)


def is_linked(cluster: Cluster, node: int) -> bool:
    return info(cluster, node).get("master_link_status") == "up"


def has_state(cluster: Cluster, node: int, state: str) -> bool:
    return info(cluster, node, "CLUSTER INFO")["cluster_state"] == state


def sentinel(cluster: Cluster, nodes: list[int]) -> Any:
    """Loupe's sentinels answer on the nodes' own ports."""
    addresses = getattr(cluster, "sentinel_addresses", cluster.addresses)
    return redis.Sentinel([addresses[node] for node in nodes], decode_responses=True)


def new_primary(cluster: Cluster) -> int:
    """Waits until a sentinel reports another primary than the first node."""
    watcher = sentinel(cluster, [1])
    return int(cluster.until(lambda: cluster.addresses.index(watcher.discover_master("mymaster"))))


class RealCluster(ProcessCluster):
    def __init__(self, settings: str) -> None:
        super().__init__()
        self.folder = Path(tempfile.mkdtemp())
        self.is_sharded = settings != REPLICAS
        count = 6 if settings == SHARDS else 3
        self.addresses = [("127.0.0.1", free_port()) for _ in range(count)]
        self.extra_ports = [free_port() for _ in range(count)]
        self.sentinel_addresses = [("127.0.0.1", port) for port in self.extra_ports]
        self.sentinels: dict[int, subprocess.Popen[bytes]] = {}
        try:
            for node in range(count):
                self.configure(node)
                self.start(node)
            self.until(lambda: [send(self, node, "PING") for node in range(count)])
            if self.is_sharded:
                self.form_cluster()
            else:
                self.until(self.is_monitored)
        except BaseException:
            self.close()
            raise

    def configure(self, node: int) -> None:
        folder = self.folder / str(node)
        folder.mkdir()
        common = f"bind 127.0.0.1\ndir {folder}\n"
        lines = [f"port {self.addresses[node][1]}", "appendonly yes", "repl-diskless-sync no"]
        if self.is_sharded:
            lines += ["cluster-enabled yes", "cluster-node-timeout 2000"]
            lines += [f"cluster-port {self.extra_ports[node]}"]
        elif node > 0:
            lines += [f"replicaof 127.0.0.1 {self.addresses[0][1]}"]
        (folder / "redis.conf").write_text(common + "\n".join(lines) + "\n")
        (folder / "sentinel.conf").write_text(
            f"{common}port {self.extra_ports[node]}\n"
            f"sentinel monitor mymaster 127.0.0.1 {self.addresses[0][1]} 2\n"
            "sentinel down-after-milliseconds mymaster 2000\n"
        )

    def is_monitored(self) -> bool:
        states = [connect(each).sentinel_master("mymaster") for each in self.sentinel_addresses]
        known = all(state["num-slaves"] == state["num-other-sentinels"] == 2 for state in states)
        return known and is_linked(self, 1) and is_linked(self, 2)

    def form_cluster(self) -> None:
        nodes = range(len(self.addresses))
        for node in nodes:
            send(self, node, f"CLUSTER SET-CONFIG-EPOCH {node + 1}")
        for node, (first, last) in enumerate(SLOTS):
            send(self, node, f"CLUSTER ADDSLOTSRANGE {first} {last}")
        for node in nodes[1:]:
            send(self, node, f"CLUSTER MEET 127.0.0.1 {self.addresses[0][1]} {self.extra_ports[0]}")
        self.until(lambda: all(has_state(self, node, "ok") for node in nodes))
        for node in nodes[3:]:
            send(self, node, f"CLUSTER REPLICATE {send(self, node - 3, 'CLUSTER MYID')[0]}")
        self.until(lambda: all(is_linked(self, node) for node in nodes[3:]))
        self.until(lambda: all(self.replica_count(node) == len(nodes) - 3 for node in nodes))

    def replica_count(self, node: int) -> int:
        return int(send(self, node, "CLUSTER NODES")[0].count("slave"))

    def launch(self, node: int) -> subprocess.Popen[bytes]:
        def run(name: str, *options: str) -> subprocess.Popen[bytes]:
            command = ["redis-server", str(self.folder / str(node) / name), *options]
            return subprocess.Popen(command, stdout=subprocess.DEVNULL)

        if not self.is_sharded:
            self.sentinels[node] = run("sentinel.conf", "--sentinel")
        return run("redis.conf")

    def stop(self, node: int) -> None:
        super().stop(node)
        if process := self.sentinels.pop(node, None):
            process.kill()
            process.wait()

    def pause(self, node: int) -> None:
        super().pause(node)
        if node in self.sentinels:
            self.sentinels[node].send_signal(signal.SIGSTOP)

    def resume(self, node: int) -> None:
        super().resume(node)
        if node in self.sentinels:
            self.sentinels[node].send_signal(signal.SIGCONT)

    def close(self) -> None:
        super().close()
        shutil.rmtree(self.folder)


def wait_with_a_paused_replica(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "SET a 1", "WAIT 2 5000")
    seen += send(cluster, 1, "GET a", "SET a 2", "WAIT 1 1", "MULTI", "DEL a", "EXEC")
    cluster.pause(2)
    seen += send(cluster, 0, "SET a 3", "WAIT 2 500")
    cluster.resume(2)
    cluster.until(lambda: send(cluster, 2, "GET a") == ["3"])
    return [*seen, info(cluster, 0)["sync_full"]]


def too_few_replicas(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "CONFIG SET min-replicas-to-write 2", "SET a 1")
    cluster.stop(2)
    cluster.until(lambda: info(cluster, 0)["connected_slaves"] == "1")
    seen += send(cluster, 0, "SET a 2", "GET a")
    cluster.start(2)
    cluster.until(lambda: send(cluster, 0, "SET a 3") == ["OK"])
    return [*seen, info(cluster, 0)["sync_full"]]


def sentinel_failover(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "SET a 1", "WAIT 2 5000")
    cluster.stop(0)
    primary = new_primary(cluster)
    other = 3 - primary
    seen.append(sentinel(cluster, [1]).master_for("mymaster").incr("a"))
    cluster.until(lambda: send(cluster, other, "GET a") == ["2"])
    cluster.start(0)
    cluster.until(lambda: is_linked(cluster, 0))
    roles = [send(cluster, node, "ROLE")[0][0] for node in (primary, other, 0)]
    statistics = info(cluster, primary)
    resyncs = [statistics["sync_partial_ok"], statistics["sync_full"]]
    return [seen, roles, resyncs, send(cluster, 0, "GET a", "SET a 9")]


def old_primary_loses_its_writes(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "SET a 1", "WAIT 2 5000")
    cluster.pause(0)
    primary = new_primary(cluster)
    seen += send(cluster, primary, "SET new 1")
    cluster.resume(0)
    seen += send(cluster, 0, "SET lost 1", "GET new")
    cluster.until(lambda: is_linked(cluster, 0))
    return [seen, [send(cluster, node, "MGET a new lost")[0] for node in (0, primary)]]


def expiry_waits_for_the_primary(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "SET a 1 PX 1500", "WAIT 2 1000")
    cluster.stop(2)
    cluster.stop(0)
    # A TTL follows the wall clock, which `wait` does not move in Loupe.
    time.sleep(2)
    seen += send(cluster, 1, "GET a", "DBSIZE")
    seen.append(info(cluster, 1)["master_link_status"])
    cluster.wait(3)
    # One sentinel is no quorum, so the promotion is manual.
    seen += [info(cluster, 1)["role"], *send(cluster, 1, "REPLICAOF NO ONE")]
    cluster.until(lambda: send(cluster, 1, "DBSIZE") == [0])
    return [*seen, *send(cluster, 1, "SET a 2")]


def cluster_down_without_a_replica(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "SET b 1", "GET a", "MGET a b", "SELECT 1", "MULTI", "GET c", "EXEC")
    seen += send(cluster, 2, "SET a 1")
    cluster.wait(1.5)
    cluster.stop(2)
    cluster.until(lambda: has_state(cluster, 0, "fail"))
    seen += send(cluster, 0, "GET b", "DBSIZE")
    seen.append(info(cluster, 0, "CLUSTER INFO")["cluster_slots_fail"])
    cluster.start(2)
    cluster.until(lambda: has_state(cluster, 0, "ok") and has_state(cluster, 2, "ok"))
    return [*seen, *send(cluster, 0, "GET b"), *send(cluster, 2, "GET a")]


def slot_migration(cluster: Cluster) -> Any:
    source, target = (send(cluster, node, "CLUSTER MYID")[0] for node in (0, 1))
    migrate = "MIGRATE {} {}".format(*cluster.addresses[1])
    setslot = f"CLUSTER SETSLOT {SLOT_OF_B}"
    seen = send(cluster, 0, "MSET {b}1 1 {b}2 2", f"{migrate} {{b}}1 0 5000")
    seen += send(cluster, 1, f"{setslot} MIGRATING {source}", f"{setslot} IMPORTING {source}")
    seen += send(cluster, 0, f"{setslot} MIGRATING {target}", f"{migrate} {{b}}1 0 5000")
    seen += send(cluster, 0, "GET {b}1", "GET {b}2", "MGET {b}1 {b}2", f"{setslot} NODE {target}")
    seen += send(cluster, 0, f"CLUSTER GETKEYSINSLOT {SLOT_OF_B} 9", f"{migrate} {{b}}1 0 5000")
    seen += send(cluster, 1, "GET {b}1", "ASKING", "GET {b}1", "ASKING", "MGET {b}1 {b}2")
    seen += send(cluster, 0, f"{migrate}  0 5000 KEYS {{b}}2")
    seen += send(cluster, 1, f"{setslot} NODE {target}", "MGET {b}1 {b}2")
    cluster.until(lambda: "n2" in send(cluster, 2, "GET b")[0])
    return [*seen, *send(cluster, 0, f"{setslot} NODE {target}", "GET b")]


def replica_election(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "SET b 1", "WAIT 1 5000")
    seen += send(cluster, 3, "GET b", "READONLY", "GET b", "SET b 2")
    cluster.stop(0)
    cluster.until(lambda: info(cluster, 3)["role"] == "master")
    cluster.until(lambda: all(has_state(cluster, node, "ok") for node in range(1, 6)))
    host, port = cluster.addresses[1]
    seen += [redis.RedisCluster(host=host, port=port).incr("b"), *send(cluster, 1, "GET b")]
    cluster.start(0)
    cluster.until(lambda: is_linked(cluster, 0) and has_state(cluster, 0, "ok"))
    seen += send(cluster, 0, "GET b", "READONLY", "GET b", "CLUSTER FAILOVER")
    cluster.until(lambda: is_linked(cluster, 3))
    return [*seen, *send(cluster, 0, "GET b"), *send(cluster, 3, "GET b")]


def shutdown_keeps_the_last_write(cluster: Cluster) -> Any:
    seen = send(cluster, 0, "SHUTDOWN ABORT", "SHUTDOWN SAVE NOSAVE", "SET k 1")
    try:
        seen += send(cluster, 0, "SHUTDOWN NOSAVE")
    except redis.ConnectionError:
        seen.append("connection closed")
    seen += send(cluster, 1, "GET k")
    cluster.stop(0)
    cluster.start(0)
    return seen + cluster.until(lambda: send(cluster, 0, "GET k"))


SCENARIOS: list[tuple[str, Scenario]] = [
    (REPLICAS, wait_with_a_paused_replica),
    (REPLICAS, too_few_replicas),
    (REPLICAS, sentinel_failover),
    (REPLICAS, old_primary_loses_its_writes),
    (REPLICAS, expiry_waits_for_the_primary),
    (REPLICAS, shutdown_keeps_the_last_write),
    (PRIMARIES, cluster_down_without_a_replica),
    (PRIMARIES, slot_migration),
    (SHARDS, replica_election),
]

if __name__ == "__main__":
    main("kv", RealCluster, SCENARIOS)
