"""Plays failures of a Neo4j cluster through the Python driver, against Loupe only.

    python Tests/EndToEnd/drivers/cypher_scenarios.py PROGRAM

The expectations follow Neo4j's manual (see docs/reference/clusters/cypher.md). They were not
recorded from a real cluster, which needs the Enterprise Edition.
"""

import logging
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from harness import LoupeCluster
from neo4j import Bookmarks, Driver, GraphDatabase, ManagedTransaction, RoutingControl
from neo4j.exceptions import Neo4jError, WriteServiceUnavailable

NUMBERS = "MATCH (i:Item) WITH i.n AS n ORDER BY n RETURN collect(n)"


def connect(cluster: LoupeCluster, scheme: str, node: int) -> Driver:
    host, port = cluster.addresses[node]
    return GraphDatabase.driver(f"{scheme}://{host}:{port}", initial_retry_delay=0.05)


def numbers(driver: Driver, bookmarks: Bookmarks | None = None) -> Any:
    with driver.session(bookmarks=bookmarks) as session:
        return session.run(NUMBERS).value()[0]


def error_code(work: Callable[[], Any]) -> str | None:
    try:
        work()
    except Neo4jError as error:
        return error.code
    except WriteServiceUnavailable as error:
        # Without routing, the driver raises this while it handles the server's error.
        return getattr(error.__context__, "code", None)
    return None


def execute_query_survives_the_leader(cluster: LoupeCluster) -> None:
    with connect(cluster, "neo4j", 0) as driver:
        driver.execute_query("CREATE (:Item {n: 1})")
        cluster.stop(0)
        driver.execute_query("CREATE (:Item {n: 2})")
        result = driver.execute_query(NUMBERS, routing_=RoutingControl.READ)
        assert result.records[0][0] == [1, 2]


def execute_write_retries_a_lost_transaction(cluster: LoupeCluster) -> None:
    attempts: list[int] = []

    def work(transaction: ManagedTransaction) -> None:
        attempts.append(len(attempts) + 1)
        transaction.run("CREATE (:Item {n: $n})", n=attempts[-1]).consume()
        if attempts == [1]:
            cluster.stop(0)
            cluster.wait(25)

    with connect(cluster, "neo4j", 0) as driver, driver.session(database="neo4j") as session:
        session.execute_write(work)
        assert session.run(NUMBERS).value() == [[2]]


def reads_go_to_the_other_servers(cluster: LoupeCluster) -> None:
    with connect(cluster, "neo4j", 1) as driver:
        table = driver.execute_query("CALL dbms.routing.getRoutingTable({})").records[0]["servers"]
        all_nodes = [f"{host}:{port}" for host, port in cluster.addresses]
        roles = {entry["role"]: entry["addresses"] for entry in table}
        assert roles == {"WRITE": all_nodes[:1], "READ": all_nodes[1:], "ROUTE": all_nodes}
        summary = driver.execute_query("RETURN 1", routing_=RoutingControl.READ).summary
        assert summary.server.address.port != cluster.addresses[0][1]
    with connect(cluster, "bolt", 1) as driver, driver.session() as session:
        code = error_code(lambda: session.run("CREATE (:Item)").consume())
        assert code == "Neo.ClientError.Cluster.NotALeader"


def a_bookmark_waits_for_the_secondary(cluster: LoupeCluster) -> None:
    with connect(cluster, "bolt", 0) as driver, driver.session() as session:
        session.run("CREATE (:Item {n: 1})").consume()
        bookmarks = session.last_bookmarks()
    with connect(cluster, "bolt", 1) as secondary, ThreadPoolExecutor() as pool:
        assert numbers(secondary) == []
        for bookmark, expected in [
            (Bookmarks.from_raw_values(["x"]), "Neo.ClientError.Transaction.InvalidBookmark"),
            (bookmarks, "Neo.TransientError.Transaction.BookmarkTimeout"),
        ]:
            cluster.control("partition n1 | n2")
            session = secondary.session(bookmarks=bookmark)
            code = pool.submit(error_code, session.begin_transaction)
            while not code.done():
                cluster.wait(10)
            assert code.result() == expected
        cluster.control("heal")
        read = pool.submit(numbers, secondary, bookmarks)
        while not read.done():
            cluster.wait(1)
        assert read.result() == [1]


SCENARIOS: list[tuple[str, Callable[[LoupeCluster], None]]] = [
    ("cluster failure_detection=200ms", execute_query_survives_the_leader),
    ("cluster", execute_write_retries_a_lost_transaction),
    ("cluster secondaries=1", reads_go_to_the_other_servers),
    ("cluster primaries=1 secondaries=1 pull_interval=10s", a_bookmark_waits_for_the_secondary),
]


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    logging.getLogger("neo4j").setLevel(logging.CRITICAL)
    for settings, scenario in SCENARIOS:
        cluster = LoupeCluster(sys.argv[1], "cypher", settings)
        try:
            scenario(cluster)
        finally:
            cluster.close()
        print(f"passed    cypher {scenario.__name__}")


if __name__ == "__main__":
    main()
