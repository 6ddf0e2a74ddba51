"""search and OpenSearch over one HTTP connection. Both sync their log for every bulk request."""

import json
import os
import shutil
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from harness.orders import WORDS, Document, orders, sample_ids
from harness.pairs import Job
from harness.servers import HOST, NOBODY, Server, free_port, running

DEFAULT_SIZE = 50_000
ADDRESS = f"http://{HOST}:{{port}}"
PEER_PROGRAM = shutil.which("opensearch")
PEER_IS_IN_MEMORY = False

INDEX = "/loupe_bench"
FIELD_TYPES = {
    "placed": "integer",
    "customer": "integer",
    "region": "keyword",
    "cents": "integer",
    "labels": "keyword",
    "note": "text",
}


class Client:
    def __init__(self, address: str) -> None:
        self.connection = HTTPConnection(urlsplit(address).netloc)

    def request(self, method: str, path: str, body: Document | bytes | None = None) -> Any:
        content = json.dumps(body).encode() if isinstance(body, dict) else body
        self.connection.request(method, path, content, {"Content-Type": "application/json"})
        response = self.connection.getresponse()
        result = json.loads(response.read())
        if response.status >= 300 or result.get("errors"):
            raise SystemExit(f"{method} {path} failed on port {self.connection.port}: {result}")
        return result

    def close(self) -> None:
        self.connection.close()


@contextmanager
def start_peer(program: str, folder: Path) -> Iterator[Server]:
    """Runs a copy of the installation without its plugins, because OpenSearch writes into it."""
    home = folder / "opensearch"
    private = ["plugins", "logs", "data"]
    shutil.copytree(
        Path(program).resolve().parents[1], home, ignore=shutil.ignore_patterns(*private)
    )
    for name in private:
        (home / name).mkdir()
    # OpenSearch refuses to run as root.
    user = NOBODY if os.getuid() == 0 else None
    if user:
        for path in [folder, *folder.rglob("*")]:
            os.chown(path, user, user)
    port = free_port()
    settings = {
        "discovery.type": "single-node",
        "network.host": HOST,
        "http.port": port,
        "transport.port": free_port(),
        "cluster.routing.allocation.disk.threshold_enabled": "false",
    }
    (home / "config/opensearch.yml").write_text(json.dumps(settings))
    environment = {
        "OPENSEARCH_HOME": str(home),
        "OPENSEARCH_PATH_CONF": str(home / "config"),
        "OPENSEARCH_JAVA_OPTS": "-Xms1g -Xmx1g",
    }
    address = ADDRESS.format(port=port)
    with running([home / "bin/opensearch"], port, environment, user) as pid:
        with closing(Client(address)) as client:
            client.request("GET", "/_cluster/health?wait_for_status=green&timeout=120s")
            version = client.request("GET", "/")["version"]["number"]
        yield Server(f"OpenSearch {version}", address, [pid])


@contextmanager
def jobs(address: str, size: int) -> Iterator[list[Job]]:
    with closing(Client(address)) as client:
        yield [indexing_job(client, size), *query_jobs(client, size)]
        client.request("DELETE", INDEX)


def indexing_job(client: Client, size: int) -> Job:
    actions = [
        f"{json.dumps({'index': {'_id': str(key)}})}\n{json.dumps(order)}\n".encode()
        for key, order in enumerate(orders(size))
    ]

    def create() -> None:
        settings = {"number_of_shards": 1, "number_of_replicas": 0, "refresh_interval": "-1"}
        properties = {name: {"type": kind} for name, kind in FIELD_TYPES.items()}
        client.request("DELETE", f"{INDEX}?ignore_unavailable=true")
        client.request("PUT", INDEX, {"settings": settings, "mappings": {"properties": properties}})

    def index() -> Any:
        for start in range(0, size, 1000):
            batch = b"".join(actions[start : start + 1000])
            client.request("POST", f"{INDEX}/_bulk?filter_path=errors", batch)
        client.request("POST", f"{INDEX}/_refresh")
        return client.request("GET", f"{INDEX}/_count")["count"]

    return Job(f"Index {size:,} documents, 1,000 per batch", index, prepare=create)


def query_jobs(client: Client, size: int) -> list[Job]:
    picked = [orders(size)[key] for key in sample_ids(size, max(size // 250, 4))]
    notes = [order["note"].split() for order in picked]
    ranges = [{"range": {"cents": {"gte": order["cents"]}}} for order in picked]
    by_region = {"terms": {"field": "region"}, "aggs": {"mean": {"avg": {"field": "cents"}}}}
    bodies: dict[str, list[Document]] = {
        "one-word queries": [
            {"query": {"match": {"note": WORDS[number % len(WORDS)]}}}
            for number in range(len(picked))
        ],
        "three-word queries": [{"query": {"match": {"note": " ".join(n[:3])}}} for n in notes],
        "phrase queries": [{"query": {"match_phrase": {"note": " ".join(n[:2])}}} for n in notes],
        "range filters with a sort": [{"query": q, "sort": {"placed": "desc"}} for q in ranges],
        "terms aggregations with an average": [
            {"size": 0, "query": query, "aggs": {"regions": by_region}}
            for query in ranges[: len(ranges) // 4]
        ],
    }

    def job(name: str, requests: list[Document]) -> Job:
        path = f"{INDEX}/_search?request_cache=false"
        return Job(
            f"{len(requests):,} {name}",
            lambda: [client.request("POST", path, body) for body in requests],
            summarize=lambda responses: list(map(summarize, responses)),
        )

    return [job(name, requests) for name, requests in bodies.items()]


def summarize(response: Document) -> Document:
    """Keeps the total, the aggregations, the hits and their relative scores.

    OpenSearch 3 omits a constant factor from BM25, so scores are divided by the best one. The order
    of tied hits depends on segment merges, so hits that tie with the last one count only by score.
    """
    hits = response["hits"]["hits"]
    scores = [hit["_score"] / hits[0]["_score"] for hit in hits if hit["_score"]]
    if scores:
        untied = [hit for hit in hits if hit["_score"] > hits[-1]["_score"] * 1.0001]
        hits = sorted(untied, key=lambda hit: int(hit["_id"]))
    return {
        "total": response["hits"]["total"]["value"],
        "scores": scores,
        "hits": [[hit["_id"], hit["_source"]] for hit in hits],
        "aggregations": response.get("aggregations"),
    }
