"""Failure scenarios for a MongoDB 7.0 replica set, through pymongo. See harness.py.

With --real, the variable MONGOD names the server program if it is not on the PATH.
"""

import os
import subprocess
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pymongo
from bson import Int64, Timestamp
from harness import Cluster, ProcessCluster, Scenario, free_port, main
from pymongo.errors import PyMongoError
from pymongo.read_concern import ReadConcern

Client = pymongo.MongoClient[dict[str, Any]]


class ReplicaSet(ProcessCluster):
    def __init__(self, _settings: str) -> None:
        super().__init__()
        self.folder = tempfile.TemporaryDirectory()
        self.addresses = [("127.0.0.1", free_port()) for _ in range(3)]
        try:
            self.initiate()
        except BaseException:
            self.close()
            raise

    def initiate(self) -> None:
        for node in range(3):
            self.start(node)
        for node in range(3):
            self.until(lambda: hello(self, node))  # noqa: B023 - called at once
        members = [{"_id": n, "host": f"{h}:{p}"} for n, (h, p) in enumerate(self.addresses)]
        settings = {"electionTimeoutMillis": 6000, "heartbeatIntervalMillis": 1000}
        with direct(self, 0) as client:
            config = {"_id": "rs0", "members": members, "settings": settings}
            client.admin.command("replSetInitiate", config)
        with direct(self, primary(self)) as client:
            client.test.command("insert", "ready", documents=[{}], writeConcern={"w": 3})

    def launch(self, node: int) -> subprocess.Popen[bytes]:
        path = Path(self.folder.name) / str(node)
        path.mkdir(exist_ok=True)
        options = "--bind_ip 127.0.0.1 --nounixsocket --replSet rs0 --wiredTigerCacheSizeGB 0.25"
        return subprocess.Popen(
            [os.environ.get("MONGOD", "mongod"), "--dbpath", str(path), *options.split()]
            + ["--port", str(self.addresses[node][1]), "--oplogSize", "50"],
            stdout=subprocess.DEVNULL,
        )

    def close(self) -> None:
        super().close()
        self.folder.cleanup()


def direct(cluster: Cluster, node: int) -> Client:
    host, port = cluster.addresses[node]
    return pymongo.MongoClient(
        host, port, directConnection=True, retryWrites=False, serverSelectionTimeoutMS=5000
    )


def discovering(cluster: Cluster) -> Client:
    hosts = [f"{host}:{port}" for host, port in cluster.addresses]
    return pymongo.MongoClient(hosts, replicaSet="rs0", serverSelectionTimeoutMS=60000)


def hello(cluster: Cluster, node: int) -> dict[str, Any]:
    with direct(cluster, node) as client:
        return client.admin.command("hello")


def primary(cluster: Cluster, among: list[int] | None = None) -> int:
    """Waits until one of some running nodes is the primary."""
    nodes = among or [0, 1, 2]
    found = cluster.until(lambda: [n for n in nodes if hello(cluster, n)["isWritablePrimary"]])
    return int(found[0])


def roles(cluster: Cluster) -> tuple[int, list[int]]:
    first = primary(cluster)
    return first, [node for node in range(3) if node != first]


def summary(reply: dict[str, Any]) -> dict[str, Any]:
    names = ["n", "nModified", "code", "codeName", "errmsg", "errorLabels"]
    seen = {name: reply[name] for name in names if name in reply}
    if "writeConcernError" in reply:
        seen["writeConcernError"] = summary(reply["writeConcernError"])
    return seen


def attempt(work: Callable[[], Any]) -> Any:
    try:
        return work()
    except PyMongoError as error:
        details = getattr(error, "details", None)
        return {"error": type(error).__name__, **summary(details or {})}


def insert(client: Client, key: int, **concern: Any) -> Any:
    command = {"insert": "t", "documents": [{"_id": key}], "writeConcern": concern}
    return attempt(lambda: summary(client.test.command(command)))


def keys(client: Client, level: str = "local") -> Any:
    collection = client.test.get_collection("t", read_concern=ReadConcern(level))
    return attempt(lambda: [document["_id"] for document in collection.find().sort("_id")])


def secondary_refuses_writes(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    with direct(cluster, first) as leader, direct(cluster, others[0]) as follower:
        insert(leader, 1, w=3)
        greeting = hello(cluster, others[0])
        status = follower.admin.command("replSetGetStatus")
        return {
            "hello": [greeting["secondary"], len(greeting["hosts"]), "electionId" in greeting],
            "names the primary": greeting["primary"] == hello(cluster, first)["me"],
            "myState": status["myState"],
            "write": insert(follower, 2, w=1),
            "local": keys(follower),
            "linearizable": keys(follower, "linearizable"),
            "stepDown": attempt(lambda: follower.admin.command("replSetStepDown", 60)),
        }


def write_concerns_with_a_stopped_secondary(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    cluster.stop(others[0])
    with direct(cluster, first) as client:
        return {
            "majority": insert(client, 1, w="majority"),
            "w 3": insert(client, 2, w=3, wtimeout=50),
            "w 4": insert(client, 3, w=4),
            "unknown mode": insert(client, 4, w="most"),
            "linearizable": keys(client, "linearizable"),
        }


def rollback_of_a_w1_write(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    with direct(cluster, first) as client:
        insert(client, 1, w=3, j=True)
        cluster.until(lambda: keys(client, "majority") == [1])
        for node in others:
            cluster.stop(node)
        seen = {
            "w 1": insert(client, 2, w=1, j=True),
            "local": keys(client),
            "majority": keys(client, "majority"),
        }
    cluster.stop(first)
    for node in others:
        cluster.start(node)
    with direct(cluster, primary(cluster, others)) as client:
        seen["on the new primary"] = insert(client, 3, w="majority")
    cluster.start(first)
    with direct(cluster, first) as client:
        cluster.until(lambda: 3 in keys(client))
        seen["after the rollback"] = keys(client)
    return seen


def primary_without_a_majority_steps_down(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    with direct(cluster, first) as client, ThreadPoolExecutor() as pool:
        insert(client, 1, w=3)
        for node in others:
            cluster.stop(node)
        waiting = pool.submit(insert, client, 2, w="majority")
        while keys(client) != [1, 2] and not waiting.done():
            pass
        cluster.until(lambda: hello(cluster, first)["secondary"])
        return {"waiting": waiting.result(), "next": insert(client, 3, w=1), "local": keys(client)}


def retried_write_is_applied_once(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    change = {"q": {"_id": 1}, "u": {"$inc": {"n": 1}}}
    with discovering(cluster) as client, client.start_session() as session:

        def send(number: int) -> Any:
            command = {"update": "t", "updates": [change], "txnNumber": Int64(number)}
            return attempt(lambda: summary(client.test.command(command, session=session)))

        insert(client, 1, w=3)
        seen = [send(7)]
        cluster.stop(first)
        primary(cluster, others)
        client.test.t.find_one()
        return [*seen, send(7), send(6)["codeName"], client.test.t.find_one()]


def transaction_across_a_step_down(cluster: Cluster) -> Any:
    _, others = roles(cluster)
    with discovering(cluster) as client, client.start_session() as session:
        insert(client, 1, w=3)
        session.start_transaction()
        client.test.t.insert_one({"_id": 2}, session=session)
        client.admin.command("replSetStepDown", 60)
        primary(cluster, others)
        seen = attempt(session.commit_transaction)
        session.with_transaction(lambda s: client.test.t.insert_one({"_id": 3}, session=s))
        return [seen["codeName"], seen["errorLabels"], keys(client)]


def change_stream_resumes_after_a_failover(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    with discovering(cluster) as client:
        insert(client, 0, w=3)
        with client.test.t.watch() as stream:
            client.test.t.insert_one({"_id": 1})
            seen = [stream.next()["documentKey"]]
            cluster.stop(first)
            primary(cluster, others)
            client.test.t.insert_one({"_id": 2})
            # Otherwise the driver waits for the cursor's member until its server selection ends.
            cluster.start(first)
            return [*seen, stream.next()["documentKey"], keys(client)]


def causal_read_on_a_lagging_secondary(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    cluster.stop(others[0])
    with direct(cluster, first) as client:
        reply = client.test.command("insert", "t", documents=[{"_id": 1}])
    cluster.start(others[0])
    cluster.until(lambda: hello(cluster, others[0])["secondary"])
    with direct(cluster, others[0]) as client, client.start_session() as session:
        session.advance_cluster_time(reply["$clusterTime"])
        session.advance_operation_time(reply["operationTime"])
        future = {"afterClusterTime": Timestamp(reply["operationTime"].time + 100000, 1)}
        return [
            list(client.test.t.find(session=session)),
            attempt(lambda: client.test.command("find", "t", readConcern=future))["codeName"],
        ]


def index_build_waits_for_all_voters(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    client = direct(cluster, first)
    insert(client, 1, w=3)
    cluster.stop(others[0])

    def build(collection: str, field: str, limit: int = 20000, **options: Any) -> Any:
        index = {"key": {field: 1}, "name": field}
        command = {"createIndexes": collection, "indexes": [index], "maxTimeMS": limit, **options}
        return attempt(lambda: client.test.command(command)["ok"])

    return {
        "empty collection": build("empty", "a"),
        "majority": build("t", "a", commitQuorum="majority"),
        "existing index": build("t", "a"),
        "too many": build("t", "b", commitQuorum=4),
        "default": build("t", "c", limit=1000),
        "indexes": sorted(client.test.t.index_information()),
    }


def step_up_and_shutdown(cluster: Cluster) -> Any:
    first, others = roles(cluster)
    insert(direct(cluster, first), 1, w=3)
    client = direct(cluster, others[0])
    seen = [attempt(lambda: client.admin.command("replSetStepUp")["ok"])]
    primary(cluster, [others[0]])
    insert(client, 2, w=3)
    seen.append(attempt(lambda: client.admin.command("shutdown", timeoutSecs=3)))
    return [*seen, keys(direct(cluster, primary(cluster, [first, others[1]])))]


SCENARIOS: list[Scenario] = [
    secondary_refuses_writes,
    write_concerns_with_a_stopped_secondary,
    primary_without_a_majority_steps_down,
    rollback_of_a_w1_write,
    retried_write_is_applied_once,
    transaction_across_a_step_down,
    change_stream_resumes_after_a_failover,
    causal_read_on_a_lagging_secondary,
    index_build_waits_for_all_voters,
    step_up_and_shutdown,
]

if __name__ == "__main__":
    main("doc", ReplicaSet, [("cluster election_timeout=6s", scenario) for scenario in SCENARIOS])
