# what: The version that is told is one that has what is there: libraries use vector indexes from 5.11 and full-text ones from 5.16 on, and refuse 5.0.0.
# source: langchain-neo4j 0.11 and neomodel 7.0, which ask dbms.components() and stop
# needs: python:neo4j
import os

from neo4j import GraphDatabase

driver = GraphDatabase.driver(os.environ["NEO4J_URI"], auth=("neo4j", "secret"))
driver.execute_query(
    "CREATE VECTOR INDEX v FOR (c:Chunk) ON c.e OPTIONS {indexConfig: {`vector.dimensions`: 2, `vector.similarity_function`: 'cosine'}}"
)
version = driver.execute_query("CALL dbms.components()").records[0]["versions"][0]
assert tuple(map(int, version.split(".")[:2])) >= (5, 16), version
