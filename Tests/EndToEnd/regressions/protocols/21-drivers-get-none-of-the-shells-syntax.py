# what: Backslash commands, comments and helpers of the shells mean nothing in a driver's text.
# source: PostgreSQL 15, Redis 7.0, MongoDB 7.0 and OpenSearch; Neo4j's manual for :auto
# needs: python:psycopg python:pymongo python:neo4j
import os
import socket
import urllib.error
import urllib.request
from urllib.parse import urlparse

import neo4j
import psycopg
import pymongo

sql = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
sql.execute("CREATE TABLE t AS SELECT generate_series(1, 5) AS id")
for text in [r"DELETE FROM t\nWHERE id = 1", r"DELETE FROM t; \g", r"\dt", r"COPY t FROM STDIN \g"]:
    try:
        sql.execute(text)
    except psycopg.errors.SyntaxError:
        continue
    raise AssertionError(f"{text} was accepted")
assert sql.execute("SELECT count(*) FROM t").fetchone() == (5,)

address = urlparse(os.environ["REDIS_URL"])
for line in [b"# PING\r\n", b"\r\n *1\r\n"]:
    with socket.create_connection((address.hostname, address.port), timeout=20) as kv:
        kv.sendall(line)
        assert kv.recv(100).startswith(b"-ERR unknown command"), line

doc = pymongo.MongoClient(os.environ["MONGODB_URI"]).test
doc.t.insert_one({})
try:
    doc.t.find_one({"$where": "connect('test').t.drop()"})
except pymongo.errors.OperationFailure:
    pass
assert doc.t.count_documents({}) == 1

with neo4j.GraphDatabase.driver(os.environ["NEO4J_URI"]) as graph:
    try:
        graph.execute_query(":auto RETURN 1")
    except neo4j.exceptions.CypherSyntaxError:
        pass
    else:
        raise AssertionError(":auto was accepted")
request = urllib.request.Request(
    os.environ["ELASTICSEARCH_URL"] + "/t/_doc",
    b'{"a": """b"""}',
    {"content-type": "application/json"},
)
try:
    urllib.request.urlopen(request)
except urllib.error.HTTPError as error:
    assert error.code == 400
else:
    raise AssertionError("Console's triple quotes were accepted")
