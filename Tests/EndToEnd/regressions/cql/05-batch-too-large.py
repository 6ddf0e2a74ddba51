# what: a batch over several partitions of more than 50 KiB is refused, as a server with its defaults does.
# source: cassandra.yaml of Cassandra 4.0: batch_size_fail_threshold_in_kb is 50
# needs: python:cassandra
import os

from cassandra import InvalidRequest
from cassandra.cluster import Cluster
from cassandra.query import BatchStatement, BatchType

session = Cluster([os.environ["CASSANDRA_HOST"]], port=int(os.environ["CASSANDRA_PORT"])).connect()
session.execute(
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
)
session.execute("CREATE TABLE k.t (id int PRIMARY KEY, body text)")
insert = session.prepare("INSERT INTO k.t (id, body) VALUES (?, ?)")
batch = BatchStatement(BatchType.LOGGED)
for number in range(100):
    batch.add(insert, [number, "x" * 2000])
try:
    session.execute(batch)
except InvalidRequest:
    pass
else:
    raise SystemExit("a batch far above 50 KiB over many partitions was taken")
