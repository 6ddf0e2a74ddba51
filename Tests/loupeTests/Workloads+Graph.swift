import EngineAPI
import TestKit

extension Workload {
  static let graph = Workload(
    family: "cypher",
    setup: [
      "CREATE INDEX person_name FOR (p:Person) ON (p.name);",
      "CREATE FULLTEXT INDEX words FOR (n:Person|Tag) ON EACH [n.name];",
      "CREATE CONSTRAINT tag_name FOR (t:Tag) REQUIRE t.name IS UNIQUE;",
      "UNWIND range(0, 5) AS n CREATE (:Person {name: 'p' + n, age: n});",
    ],
    queries: [
      "MATCH (n) RETURN id(n), labels(n), properties(n) ORDER BY id(n);",
      "MATCH (a)-[r]->(b) RETURN id(r), type(r), id(a), id(b), properties(r) ORDER BY id(r);",
      "MATCH (p:Person {name: 'p3'}) RETURN count(p) AS count;", "SHOW INDEXES;",
      "CALL db.index.fulltext.queryNodes('words', 'p1 OR t2') YIELD node, score RETURN id(node), "
        + "score;",
      "SHOW CONSTRAINTS;",
    ],
    isNonAtomic: { $0.contains("IN TRANSACTIONS") },
    nondeterministic: { random in
      Gen.oneOf(
        &random,
        [
          "CREATE (:Draw {value: rand(), id: randomUUID()});", "CREATE (:Time {at: datetime()});",
          ":begin", ":begin", ":commit", ":commit", ":rollback", ":param n => 3",
          "MATCH (d:Draw) SET d.value = rand();", "EXPLAIN MATCH (n:Person) RETURN n;",
          "MATCH (p:Person) WHERE toLower(p.name) = 'p1' RETURN p.age;",
          "MATCH (p:person) RETURN p.age;",
          "MATCH (p:Person {name: 'P1'}) RETURN p.age;",
          "MATCH (t:Tag)-[:HAS]->(p:Person) RETURN p.age;",
        ])
    },
    statement: { random in
      let (a, b, value) = (random.below(8), random.below(8), random.below(100))
      return Gen.oneOf(
        &random,
        [
          "CREATE (:Person {name: 'p\(a)', age: \(value)});",
          "MERGE (p:Person {name: 'p\(a)'}) ON CREATE SET p.new = true ON MATCH SET p.age = "
            + "\(value);",
          "MATCH (a:Person {name: 'p\(a)'}), (b:Person {name: 'p\(b)'}) CREATE (a)-[:KNOWS "
            + "{since: \(value)}]->(b);",
          "MATCH (a:Person {name: 'p\(a)'}) SET a:Old, a.tags = ['x', 'y\(value)'];",
          "MATCH (a:Person {name: 'p\(a)'}) REMOVE a:Old, a.age;",
          "MATCH (:Person {name: 'p\(a)'})-[r:KNOWS]->() DELETE r;",
          "MATCH (a:Person {name: 'p\(a)'}) WITH a LIMIT 1 DETACH DELETE a;",
          "CREATE (:Tag {name: 't\(a)'});", "MATCH (t:Tag {name: 't\(a)'}) DETACH DELETE t;",
          "MATCH (a:Person)-[:KNOWS*1..2]->(b) RETURN count(*) AS count;",
          "MATCH (a:Person) ((x)-[:KNOWS]->(y)){1,2} (b) SET b.reached = size(x);",
          "UNWIND range(1, 4) AS i CALL { WITH i CREATE (:Number {n: i * \(a)}) } IN TRANSACTIONS "
            + "OF 3 ROWS;",
          "UNWIND range(1, \(a)) AS n MERGE (:Number {n: n});",
          value < 5
            ? "DROP INDEX person_name IF EXISTS;"
            : "CREATE INDEX person_name IF NOT EXISTS FOR (p:Person) ON (p.name);",
          "MATCH (n:Number) WHERE n.n > \(a) SET n.square = n.n * n.n, n.half = n.n / 2.0;",
          "MATCH (a:Person)-[r]->(b) MERGE (t:Tag {name: 't\(b)'}) MERGE (b)-[:HAS]->(t) DELETE r;",
          "CALL { MATCH (a:Person {name: 'p\(a)'}) CREATE (a)-[:KNOWS]->(c:Person {name: "
            + "'c'}) RETURN "
            + "c } FOREACH (i IN [1, 2] | CREATE (c)-[:HAS]->(:Number {n: i})) WITH c MATCH "
            + "(c)-[r]-() "
            + "SET r.since = \(value);",
          "MATCH (a:Person {name: 'p\(a)'}) WITH collect(a) AS all CALL "
            + "apoc.refactor.mergeNodes(all, "
            + "{properties: 'combine', mergeRels: true}) YIELD node RETURN count(node) AS count;",
          "MATCH ()-[r:KNOWS]->() WITH r LIMIT 1 CALL apoc.refactor.invert(r) YIELD output RETURN "
            + "output;",
        ])
    })
}
