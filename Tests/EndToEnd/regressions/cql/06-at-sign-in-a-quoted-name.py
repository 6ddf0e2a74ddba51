# what: an @ in the quoted name of a column, type or field is part of that name: only a keyspace's name may choose a copy.
# source: CQL's definition of quoted identifiers; Loupe's own prompt takes these statements
# needs: python:cassandra
import os

from cassandra.cluster import Cluster

session = Cluster([os.environ["CASSANDRA_HOST"]], port=int(os.environ["CASSANDRA_PORT"])).connect()
session.execute(
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
)
session.execute('CREATE TABLE k.events (id int PRIMARY KEY, "sent@utc" int)')
assert list(session.execute("SELECT * FROM k.events")) == []
session.execute('INSERT INTO k.events (id, "sent@utc") VALUES (1, 7)')
assert [tuple(row) for row in session.execute("SELECT * FROM k.events")] == [(1, 7)]
