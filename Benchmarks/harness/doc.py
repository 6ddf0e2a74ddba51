"""doc and MongoDB through PyMongo. Writes use `{w: 1, j: false}`: logged, and synced later."""

import shutil
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import bson
from bson.raw_bson import RawBSONDocument
from pymongo import MongoClient
from pymongo.collection import Collection

from harness.orders import CUSTOMER_COUNT, LABELS, Document, orders, sample_ids
from harness.pairs import Job
from harness.servers import HOST, Server, free_port, running

DEFAULT_SIZE = 50_000
ADDRESS = f"mongodb://{HOST}:{{port}}/?directConnection=true"
PEER_PROGRAM = shutil.which("mongod")
PEER_IS_IN_MEMORY = False


@contextmanager
def start_peer(program: str, folder: Path) -> Iterator[Server]:
    """Starts a replica set of one member, which writes an oplog as Loupe does."""
    port = free_port()
    address = ADDRESS.format(port=port)
    options = [f"--dbpath={folder}", f"--bind_ip={HOST}", f"--port={port}", "--nounixsocket"]
    with running([program, *options, "--replSet=bench", "--wiredTigerCacheSizeGB=1"], port) as pid:
        with MongoClient[Document](address) as client:
            members = [{"_id": 0, "host": f"{HOST}:{port}"}]
            client.admin.command("replSetInitiate", {"_id": "bench", "members": members})
            while not client.admin.command("hello")["isWritablePrimary"]:
                time.sleep(0.1)
            version = client.server_info()["version"]
        yield Server(f"MongoDB {version}", address, [pid])


@contextmanager
def jobs(address: str, size: int) -> Iterator[list[Job]]:
    with MongoClient[Any](address, w=1, journal=False) as client:
        collection = client.loupe_bench.orders
        yield [
            *loading_jobs(collection, size),
            *keyed_jobs(collection, size),
            *scanning_jobs(collection),
        ]
        collection.drop()


def loading_jobs(collection: Collection[Any], size: int) -> list[Job]:
    encoded = [
        RawBSONDocument(bson.encode({"_id": key, **order}))
        for key, order in enumerate(orders(size))
    ]

    def insert() -> None:
        for start in range(0, size, 1000):
            collection.insert_many(encoded[start : start + 1000])

    return [
        Job(
            f"Insert {size:,} documents, 1,000 per batch",
            insert,
            prepare=collection.drop,
            summarize=lambda _: collection.estimated_document_count(),
        ),
        Job(
            "Build a compound index",
            lambda: collection.create_index([("customer", 1), ("placed", -1)]),
        ),
    ]


def keyed_jobs(collection: Collection[Any], size: int) -> list[Job]:
    keys = sample_ids(size, size // 50)

    def newest(key: int) -> list[Document]:
        return list(
            collection.find({"customer": key % CUSTOMER_COUNT}).sort("placed", -1).limit(10)
        )

    def update(key: int) -> int:
        return collection.update_one({"_id": key}, {"$inc": {"cents": 1}}).modified_count

    return [
        Job(f"{len(keys):,} finds by _id", lambda: [collection.find_one(key) for key in keys]),
        Job(f"{len(keys):,} top-10 queries on the index", lambda: list(map(newest, keys))),
        Job(f"{len(keys):,} updates by _id", lambda: list(map(update, keys))),
    ]


def scanning_jobs(collection: Collection[Any]) -> list[Job]:
    def count(label: str) -> int:
        return collection.count_documents({"labels": label, "cents": {"$lt": 50_000}})

    def totals(field: str, *stages: Document) -> list[Document]:
        group = {"_id": field, "orders": {"$sum": 1}, "cents": {"$sum": "$cents"}}
        return list(collection.aggregate([*stages, {"$group": group}, {"$sort": {"_id": 1}}]))

    def read_all() -> bytes:
        return b"".join(collection.find_raw_batches().sort("_id"))

    return [
        Job("5 counts without an index", lambda: list(map(count, LABELS[:5]))),
        Job("$group by region", lambda: totals("$region")),
        Job("$unwind and $group by label", lambda: totals("$labels", {"$unwind": "$labels"})),
        Job("Read all documents in _id order", read_all),
    ]
