/// Cases of ``RaceCommandTests``: equal writes, topologies that merge writes, and deadlocks.
enum RaceEvidenceCases {
  static let all = [equalWrites, topologies, locks].flatMap {
    $0.split(separator: "\n\n").map(String.init)
  }

  /// Storing an equal value is a write. Only an error or an unmatched condition is a refusal.
  private static let equalWrites = #"""
    4 ✗ lost update, in 4 of 6 orders
    doc db.c.insertOne({_id: 1, v: 0})
    \race
    doc/* db.c.findOne()
    doc/* db.c.updateOne({_id: 1}, {$set: {v: 1}})

    4 ✗ lost update, in 4 of 6 orders
    doc db.c.insertOne({_id: 1, v: 0})
    \race
    doc/* db.c.findOne() \gset
    doc/* var r = db.c.replaceOne({_id: 1}, {v: :v + 1})

    0 4 of 6 orders: a write that changed nothing
    doc db.createCollection('c')
    \race
    doc/* db.c.findOne()
    doc/* db.c.updateOne({_id: 1}, {$setOnInsert: {v: %}}, {upsert: true})

    4 ✗ lost update, in 4 of 6 orders
    \race
    kv/* ZSCORE z m
    kv/* ZADD z 1 m

    0 4 of 6 orders: a write that changed nothing
    \race
    kv/* ZSCORE z m
    kv/* ZADD z NX 1 m

    0 no anomaly
    cypher CREATE (:Seat);
    \race
    cypher/* MATCH (s:Seat) SET s.a% = 'x, {';
    cypher/* MATCH (s:Seat) SET s.b% = 1;

    4 , in 4 of 6 orders
    cypher CREATE (:Seat);
    \race
    cypher/* MATCH (s:Seat) RETURN s:Taken;
    cypher/* MATCH (s:Seat) SET s:Taken;

    0 4 of 6 orders: a write that changed nothing
    cypher CREATE (:Seat);
    \race
    cypher/* MATCH (s:Seat) RETURN s:Taken;
    cypher/* MATCH (s:Seat) WHERE NOT s:Taken SET s:Taken;

    4 , in 4 of 6 orders
    search PUT /t/_doc/1 {"n": 0}
    \race
    search/* GET /t/_doc/1
    search/* POST /t/_update/1 {"doc": {"n": 1}}

    4 ✗ lost update, in 4 of 6 orders
    cql CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
    cql CREATE TABLE k.t (k int PRIMARY KEY, n int);
    \race
    cql/* SELECT n FROM k.t WHERE k = 1;
    cql/* UPDATE k.t SET n = 1 WHERE k = 1;

    4 ✗ lost update, in 4 of 6 orders
    sql CREATE TABLE t AS SELECT 0 AS n;
    \race
    sql/* SELECT n FROM t;
    sql/* UPDATE t SET n = 1;
    """#

  private static let topologies = #"""
    4 ✗ lost update, in
    \race "kv quorum"
    kv/*@n% INCR c

    4 ✗ lost update, in
    \race "kv quorum"
    kv/* SET seat % NX

    4 ✗ lost update, in
    \race "kv quorum"
    kv/*@n% SADD s %

    0 ✓ no anomaly, in
    \race "kv quorum merge=crdt"
    kv/*@n% SADD s %

    4 ✗ lost update, in
    doc db.c.insertOne({_id: 1, v: 0})
    \race "doc multileader"
    doc/* db.c.updateOne({_id: 1}, {$inc: {v: %}})

    0 ✓ no anomaly, in
    doc db.c.insertOne({_id: 0})
    \race "doc multileader regions=east,west"
    doc/*@n% db.c.insertOne({_id: %})

    4 ✗ lost update, in 2 of 2 orders
    doc db.c.insertOne({_id: 1, v: 0})
    \topology doc multileader
    \partition n1 | n2 n3
    \race
    doc/*@n% db.c.updateOne({_id: 1}, {$inc: {v: %}})

    0 with a switch inside a statement)
    cql CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
    cql CREATE TABLE k.t (k int PRIMARY KEY, n int);
    \race "cql cluster"
    cql/*@n% INSERT INTO k.t (k, n) VALUES (1, %) IF NOT EXISTS;

    0 with a switch inside a statement)
    cql CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
    cql CREATE TABLE k.t (k int PRIMARY KEY, n counter);
    \race "cql cluster"
    cql/*@n% UPDATE k.t SET n = n + % WHERE k = 1;
    """#

  private static let table =
    "sql CREATE TABLE t (k int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0);"

  private static let locks = #"""
    4 locks A waits for B: row t (2) B waits for A: row t (1)
    \#(table)
    \race
    sql/* BEGIN; UPDATE t SET n = n + 1 WHERE k = %; UPDATE t SET n = n + 1 WHERE k <> %; COMMIT;

    4 ✗ deadlock, in
    \#(table)
    \race
    sql/A SELECT k FROM t ORDER BY k FOR UPDATE;
    sql/B SELECT k FROM t ORDER BY k DESC FOR UPDATE;

    4 row t (1) on n
    \#(table)
    \race sharded
    sql/A SELECT k FROM t ORDER BY k FOR UPDATE;
    sql/B SELECT k FROM t ORDER BY k DESC FOR UPDATE;

    4 ✗ deadlock, in
    \#(table)
    \race
    sql/* INSERT INTO t VALUES (% + 2, 0), (5 - %, 0) ON CONFLICT DO NOTHING;

    4 A waits for B: advisory 2
    \race
    sql/* SELECT pg_advisory_xact_lock(%), pg_advisory_xact_lock(3 - %);

    0 ✓ no anomaly, in
    \#(table)
    \race
    sql/* UPDATE t SET n = n + % WHERE k IN (SELECT k FROM t ORDER BY k FOR UPDATE);

    4 ✗ lost update, deadlock
    \#(table)
    \race
    sql/* SELECT sum(n) AS n FROM t \gset
    sql/* WITH s AS (SELECT k FROM t ORDER BY k = % FOR UPDATE) UPDATE t SET n = :n + % FROM s;

    0 deadlocks, because Loupe runs one cypher writer at a time
    cypher CREATE (:T {k: 1, a: 0, b: 0}), (:T {k: 2, a: 0, b: 0});
    \race
    cypher/* MATCH (t:T {k: %}) SET t.a = 1;
    cypher/* MATCH (t:T) WHERE t.k <> % SET t.b = 1;

    0 it scans and locks all of it
    \#(table)
    \race serializable
    sql/* UPDATE t SET n = 1 WHERE k = %;

    0 12 of 20 orders: error 40001
    \#(table) ANALYZE t;
    \race serializable
    sql/* BEGIN; UPDATE t SET n = 1 WHERE k = %; COMMIT;
    """#
}
