"""Failure scenarios for the search family, over plain HTTP.

`--real` needs OPENSEARCH_HOME, the folder of an OpenSearch distribution, and OPENSEARCH_JAVA_HOME
if it has no JDK of its own. OpenSearch refuses to run as root. One real cluster serves all
scenarios, because it takes minutes to start.
"""

import atexit
import functools
import http.client
import json
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from harness import Cluster, ProcessCluster, free_port, main

NODES = range(3)
NOBODY = 65534


class OpenSearch(ProcessCluster):
    def __init__(self) -> None:
        super().__init__()
        self.folder = Path(tempfile.mkdtemp())
        self.addresses = [("127.0.0.1", free_port()) for _ in NODES]
        self.transport_ports = [free_port() for _ in NODES]
        atexit.register(self.shut_down)
        home = self.folder / "home"
        shutil.copytree(os.environ["OPENSEARCH_HOME"], home, ignore=self.optional_parts)
        for name in ["plugins", "modules", "logs"]:
            (home / name).mkdir(exist_ok=True)
        (home / "config/jvm.options").write_text(
            "-Xms384m\n-Xmx384m\n-XX:TieredStopAtLevel=1\n-XX:+UseSerialGC\n-Xshare:auto\n"
            "-javaagent:agent/opensearch-agent.jar\n"
            "--add-opens=java.base/java.nio=ALL-UNNAMED\n"
        )
        if os.getuid() == 0:
            for path in [self.folder, *self.folder.rglob("*")]:
                os.chown(path, NOBODY, NOBODY)
        self.close()

    @staticmethod
    def optional_parts(folder: str, names: list[str]) -> list[str]:
        if Path(folder).name not in ("modules", "plugins"):
            return []
        return [name for name in names if name != "transport-netty4"]

    def launch(self, node: int) -> subprocess.Popen[bytes]:
        settings = {
            "node.name": f"n{node + 1}",
            "network.host": "127.0.0.1",
            "http.port": self.addresses[node][1],
            "transport.port": self.transport_ports[node],
            "path.data": self.folder / f"data{node}",
            "path.logs": self.folder / f"logs{node}",
            "discovery.seed_hosts": ",".join(f"127.0.0.1:{p}" for p in self.transport_ports),
            "cluster.initial_cluster_manager_nodes": "n1,n2,n3",
            # Elasticsearch's default. OpenSearch blocks only metadata writes.
            "cluster.no_cluster_manager_block": "write",
            "cluster.routing.allocation.disk.threshold_enabled": "false",
        }
        return subprocess.Popen(
            [str(self.folder / "home/bin/opensearch")]
            + [f"-E{name}={value}" for name, value in settings.items()],
            stdout=subprocess.DEVNULL,
            env=os.environ | {"OPENSEARCH_HOME": str(self.folder / "home")},
            user=NOBODY if os.getuid() == 0 else None,
        )

    def close(self) -> None:
        """Restores an empty cluster of three nodes for the next scenario."""
        for node in NODES:
            if node not in self.processes:
                self.start(node)
        self.until(lambda: health(self, 0)["number_of_nodes"] == 3, 600)
        ask(self, 0, "DELETE", "/t")

    def shut_down(self) -> None:
        super().close()
        shutil.rmtree(self.folder)


@functools.cache
def real(_settings: str) -> Cluster:
    return OpenSearch()


def send(
    cluster: Cluster, node: int, method: str, path: str, body: Any = None
) -> http.client.HTTPConnection:
    connection = http.client.HTTPConnection(*cluster.addresses[node], timeout=120)
    text = None if body is None else json.dumps(body)
    connection.request(method, path, text, {"content-type": "application/json"})
    return connection


def receive(connection: http.client.HTTPConnection) -> tuple[int, Any]:
    response = connection.getresponse()
    result = response.status, json.loads(response.read())
    connection.close()
    return result


def ask(cluster: Cluster, node: int, method: str, path: str, body: Any = None) -> tuple[int, Any]:
    return receive(send(cluster, node, method, path, body))


def summary(response: tuple[int, Any]) -> dict[str, Any]:
    """The parts of a response that do not depend on node names or timing."""
    status, body = response
    if "error" in body:
        # OpenSearch renamed Elasticsearch's master.
        kind = body["error"]["type"].replace("cluster_manager", "master")
        reason = (body["error"]["reason"] or "").replace("cluster-manager", "master")
        return {"status": status, "type": kind, "reason": reason.split(", request:")[0]}
    names = ["result", "found", "count", "_seq_no", "_primary_term", "_source"]
    seen = {"status": status} | {name: body[name] for name in names if name in body}
    if "_shards" in body:
        seen["_shards"] = [body["_shards"][name] for name in ["total", "successful", "failed"]]
    if "hits" in body:
        seen["ids"] = sorted(hit["_id"] for hit in body["hits"]["hits"])
    return seen


def health(cluster: Cluster, node: int) -> dict[str, Any]:
    body = ask(cluster, node, "GET", "/_cluster/health?master_timeout=100ms")[1]
    names = ["status", "number_of_nodes", "active_primary_shards", "active_shards"]
    return {n: body[n] for n in [*names, "unassigned_shards", "delayed_unassigned_shards"]}


def await_health(cluster: Cluster, node: int, status: str, nodes: int) -> Any:
    def reached() -> Any:
        seen = health(cluster, node)
        return (seen["status"], seen["number_of_nodes"]) == (status, nodes) and seen

    return cluster.until(reached, 400)


def create(cluster: Cluster, shards: int, replicas: int, delay: str = "1h") -> None:
    settings = {
        "number_of_shards": shards,
        "number_of_replicas": replicas,
        "unassigned.node_left.delayed_timeout": delay,
    }
    mappings = {"properties": {"n": {"type": "integer"}}}
    ask(cluster, 0, "PUT", "/t", {"settings": settings, "mappings": mappings})
    await_health(cluster, 0, "green", 3)


def holders(cluster: Cluster) -> list[int]:
    """The nodes, ordered by their copy of shard 0: the primary, the replicas, no copy."""
    rows = ask(cluster, 0, "GET", "/_cat/shards/t?format=json&s=prirep")[1]
    nodes = [int(row["node"][1:]) - 1 for row in rows if row["shard"] == "0"]
    return nodes + [node for node in NODES if node not in nodes]


def put(cluster: Cluster, node: int, number: int, query: str = "") -> dict[str, Any]:
    return summary(ask(cluster, node, "PUT", f"/t/_doc/{number}{query}", {"n": number}))


def get(cluster: Cluster, node: int, path: str) -> dict[str, Any]:
    return summary(ask(cluster, node, "GET", path))


def replica_is_promoted(cluster: Cluster) -> Any:
    create(cluster, 1, 1)
    primary, _, other = holders(cluster)
    seen = [put(cluster, other, 1)]
    cluster.stop(primary)
    seen += [await_health(cluster, other, "yellow", 2), put(cluster, other, 2)]
    seen += [
        get(cluster, other, "/t/_doc/1"),
        put(cluster, other, 1, "?if_seq_no=0&if_primary_term=2"),
    ]
    cluster.start(primary)
    seen.append(await_health(cluster, other, "green", 3))
    return [*seen, get(cluster, primary, "/t/_doc/2?preference=_local"), put(cluster, primary, 3)]


def shard_without_a_copy(cluster: Cluster) -> Any:
    create(cluster, 3, 0)
    lost, other, _ = holders(cluster)
    for number in range(10):
        put(cluster, other, number, "?refresh=true")
    first = get(cluster, other, "/t/_search?preference=_shards:0")
    number = int(first["ids"][0])
    cluster.stop(lost)
    seen = [first, await_health(cluster, other, "red", 2), get(cluster, other, "/t/_search")]
    seen.append(get(cluster, other, "/t/_search?allow_partial_search_results=false"))
    seen.append(get(cluster, other, f"/t/_search?routing={number}"))
    seen += [
        get(cluster, other, f"/t/_doc/{number}"),
        put(cluster, other, number, "?timeout=200ms"),
    ]
    cluster.start(lost)
    return [*seen, await_health(cluster, other, "green", 3), get(cluster, other, "/t/_count")]


def stale_copy_is_not_promoted(cluster: Cluster) -> Any:
    create(cluster, 1, 1)
    primary, replica, other = holders(cluster)
    put(cluster, other, 1)
    cluster.stop(replica)
    await_health(cluster, other, "yellow", 2)
    seen = [put(cluster, other, 2)]
    cluster.stop(primary)
    cluster.start(replica)
    seen += [await_health(cluster, other, "red", 2)["status"], get(cluster, replica, "/t/_doc/1")]
    cluster.start(primary)
    await_health(cluster, other, "green", 3)
    return [*seen, get(cluster, replica, "/t/_doc/2?preference=_local")]


def too_few_copies_and_no_master(cluster: Cluster) -> Any:
    create(cluster, 1, 2)
    primary, second, third = holders(cluster)
    seen = [put(cluster, primary, 1, "?wait_for_active_shards=all&refresh=true")]
    cluster.stop(third)
    seen.append(await_health(cluster, primary, "yellow", 2))
    seen.append(put(cluster, primary, 2, "?wait_for_active_shards=all&timeout=200ms"))
    seen.append(put(cluster, primary, 3, "?wait_for_active_shards=2&refresh=true"))
    cluster.stop(second)
    path = "/_cluster/health?master_timeout=100ms"
    cluster.until(lambda: get(cluster, primary, path)["status"] == 503)
    cluster.wait(2)
    seen += [get(cluster, primary, path), put(cluster, primary, 4, "?timeout=200ms")]
    return [*seen, get(cluster, primary, "/t/_doc/1"), get(cluster, primary, "/t/_search")]


def replica_is_rebuilt_after_the_delay(cluster: Cluster) -> Any:
    create(cluster, 1, 1, delay="15s")
    primary, replica, other = holders(cluster)
    put(cluster, primary, 1)
    cluster.stop(replica)
    seen = [await_health(cluster, primary, "yellow", 2), await_health(cluster, primary, "green", 2)]
    return [*seen, get(cluster, other, "/t/_doc/1?preference=_only_local"), put(cluster, other, 2)]


def write_waits_for_a_paused_replica(cluster: Cluster) -> Any:
    create(cluster, 1, 2)
    primary, *replicas = holders(cluster)
    master = ask(cluster, 0, "GET", "/_cat/master?format=json")[1][0]["node"]
    paused = next(node for node in replicas if f"n{node + 1}" != master)
    cluster.pause(paused)
    write = send(cluster, primary, "PUT", "/t/_doc/1", {"n": 1})
    seen = [await_health(cluster, primary, "yellow", 2)["status"], summary(receive(write))]
    seen.append(put(cluster, primary, 2))
    cluster.resume(paused)
    await_health(cluster, primary, "green", 3)
    return [*seen, get(cluster, paused, "/t/_doc/2?preference=_only_local")]


def crash_loses_an_async_translog(cluster: Cluster) -> Any:
    translog = {"translog.durability": "async", "translog.sync_interval": "1h"}
    ask(cluster, 0, "PUT", "/t", {"settings": {"number_of_replicas": 0, **translog}})
    await_health(cluster, 0, "green", 3)
    node = holders(cluster)[0]
    other = (node + 1) % 3
    seen = []
    for number, stop in enumerate((cluster.stop_cleanly, cluster.stop)):
        status = ask(cluster, other, "PUT", f"/t/_doc/{number}", {"n": number})[0]
        stop(node)
        await_health(cluster, other, "red", 2)
        cluster.start(node)
        await_health(cluster, other, "green", 3)
        seen.append([status, ask(cluster, other, "GET", f"/t/_doc/{number}")[0]])
    return seen


if __name__ == "__main__":
    scenarios = [
        shard_without_a_copy,
        replica_is_promoted,
        write_waits_for_a_paused_replica,
        stale_copy_is_not_promoted,
        too_few_copies_and_no_master,
        replica_is_rebuilt_after_the_delay,
        crash_loses_an_async_translog,
    ]
    main("search", real, [("cluster", scenario) for scenario in scenarios])
