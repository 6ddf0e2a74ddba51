# what: A property that was written as bytes is read as bytes.
# source: the neo4j driver 6, which sends and expects PackStream's Bytes; Cypher manual, property types: byte arrays are passed through
# needs: python:neo4j
import os

from neo4j import GraphDatabase

driver = GraphDatabase.driver(os.environ["NEO4J_URI"], auth=("neo4j", "secret"))
value = driver.execute_query(
    "CREATE (f:File {data: $data}) RETURN f.data", data=b"\x00\xff"
).records[0][0]
assert value == b"\x00\xff", value
