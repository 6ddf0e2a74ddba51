# what: PROFILE counts the rows that each operator passes on. No operator of a query with results can have passed on none.
# source: Neo4j 5's Cypher manual (execution plans and operators)
# needs: python:neo4j
import os

import neo4j

driver = neo4j.GraphDatabase.driver(os.environ["NEO4J_URI"])
driver.execute_query("UNWIND range(1, 9) AS n CREATE (:Item {n: n})")
result = driver.execute_query("PROFILE MATCH (p:Item) RETURN p.n ORDER BY p.n")
assert result.records
operators = [result.summary.profile]
for operator in operators:
    operators += operator.get("children", [])
    assert operator["rows"] > 0, f"{operator['operatorType']} reports {operator['rows']} rows"
