import DocumentFamily
import EngineAPI
import EngineHost
import GraphFamily
import KeyValueFamily
import QueueFamily
import Rendering
import SQLFamily
import SearchFamily
import Shell
import StreamFamily
import Testing
import WideColumnFamily
import Workbench

/// Tests `\race` on every family.
@Suite struct RaceCommandTests {
  /// Each case has its exit status and a part of its output, and then its lines. A line with `/*`
  /// runs in the sessions A and B, where `%` is 1 and 2. `\race end` follows the last line.
  private static let cases = #"""
    4 ✗ lost update, in 4 of 6 orders
    \race
    sql CREATE TABLE t AS SELECT 10 AS n;
    sql/* SELECT n FROM t \gset
    sql/* UPDATE t SET n = :n + %;

    0 4 of 6 orders: a write that changed nothing
    \race
    sql CREATE TABLE t AS SELECT 10 AS n;
    sql/* SELECT n FROM t \gset
    sql/* UPDATE t SET n = :n + % WHERE n = :n;

    4 orders: error 40001
    sql CREATE TABLE t AS SELECT 10 AS n;
    \compare "read committed" vs serializable
    \race
    sql/* BEGIN; INSERT INTO t SELECT sum(n) FROM t; COMMIT;

    4 ✗ lost update, in
    \race
    doc db.c.insertOne({_id: 1, n: 0})
    doc/* db.c.findOne() \gset
    doc/* db.c.updateOne({_id: 1}, {$set: {n: :n + 1}})

    4 ✗ lost update, in
    \race
    doc db.c.insertOne({_id: 1, n: 0})
    doc/* db.c.findOne() \gset
    doc/* db.c.findOneAndUpdate({_id: 1}, {$set: {n: :n + 1}})

    0 orders: a write that changed nothing
    \race
    doc db.c.insertOne({_id: 1, n: 0})
    doc/* db.c.findOne() \gset
    doc/* db.c.updateOne({_id: 1, n: :n}, {$set: {n: :n + 1}})

    1 fails even without a race
    \race
    sql CREATE TABLE t AS SELECT 0 AS n;
    sql/* SELECT n FROM t \gset
    sql/A UPDATE t SET m = :n + 1;
    sql/B UPDATE t SET n = :n + 1;

    4 ✗ non-repeatable read, in 1 of 5 orders
    sql CREATE TABLE t AS SELECT 10 AS n;
    \race raft
    sql/A BEGIN; SELECT n
      FROM t; SELECT n FROM t; COMMIT;
    sql/B UPDATE t SET n = 0;

    4 ✗ deadlock, in
    sql CREATE TABLE t AS SELECT generate_series(1, 2) AS k, 0 AS n;
    \race
    sql/* BEGIN; UPDATE t SET n = % WHERE k = %; UPDATE t SET n = % WHERE k <> %; COMMIT;

    0 ✓ no anomaly, in
    sql CREATE TABLE t (id serial, u uuid DEFAULT gen_random_uuid(), n int);
    \race
    sql/* INSERT INTO t (n) VALUES (%) RETURNING id;
    sql/* INSERT INTO t (n) VALUES (%0);

    4 ✗ serialization anomaly, in 2 of 6 orders
    \race
    kv/* SET a %
    kv/* SET b %

    0 ✓ no anomaly, in
    \race
    kv/* HSET h a% 1
    kv/* HSET h b% 1

    4 ✗ serialization anomaly, in 4 of 6 orders
    sql CREATE TABLE p (id serial, n int); CREATE TABLE c (id serial, n int, p int);
    \race
    sql/* INSERT INTO p (n) VALUES (%);
    sql/* INSERT INTO c (n, p) SELECT %, max(id) FROM p;

    0 ✓ no anomaly, in
    sql CREATE TABLE p (id serial, n int); CREATE TABLE c (id serial, n int, p int);
    \race
    sql/* INSERT INTO p (n) VALUES (%) RETURNING id \gset
    sql/* INSERT INTO c (n, p) SELECT %, :id FROM generate_series(1, %);

    4 ✗ serialization anomaly, in 4 of 6 orders
    sql CREATE TABLE t AS SELECT '[]'::jsonb AS j;
    \race
    sql/* SELECT j FROM t \gset
    sql/* UPDATE t SET j = :'j'::jsonb || to_jsonb(now());

    4 ✗ serialization anomaly, in 4 of 6 orders
    sql CREATE SEQUENCE s; CREATE TABLE t AS SELECT '{}'::bigint[] AS a;
    \race
    sql/* SELECT a FROM t \gset
    sql/* UPDATE t SET a = :'a'::bigint[] || nextval('s');

    4 ✗ serialization anomaly, in 4 of 6 orders
    sql CREATE TABLE p (id serial, u uuid DEFAULT gen_random_uuid()); CREATE TABLE c (u uuid);
    \race
    sql/* INSERT INTO p DEFAULT VALUES;
    sql/* INSERT INTO c SELECT u FROM p ORDER BY id DESC LIMIT 1;

    0 ✓ no anomaly, in
    sql CREATE TABLE p (u uuid, at timestamptz); CREATE TABLE c (u uuid, n int);
    \race
    sql/* INSERT INTO p VALUES (gen_random_uuid(), now()) RETURNING * \gset
    sql/* INSERT INTO c SELECT :'u', generate_series(1, %);

    0 4 of 6 orders: a write that changed nothing
    \race
    sql CREATE TABLE t AS SELECT 1 AS n, now() AS at;
    sql/* SELECT * FROM t \gset
    sql/* UPDATE t SET n = :n + 1, at = now() WHERE at = :'at';

    4 ✗
    doc db.t.insertOne({token: null})
    \race
    doc/* a = db.t.findOne().token
    doc/* if (!a) { a = ObjectId(); db.t.updateOne({}, {$set: {token: a}}) }; a

    0 4 of 6 orders: a write that changed nothing
    sql CREATE TABLE t AS SELECT NULL::timestamptz AS at;
    \race
    sql/* SELECT at FROM t;
    sql/* UPDATE t SET at = now() WHERE at IS NULL;

    4 ✗ serialization anomaly, in 4 of 6 orders
    sql CREATE TABLE t AS SELECT now() AS at;
    \race
    sql/* SELECT greatest(at, now()) AS at FROM t \gset
    sql/* UPDATE t SET at = :'at'::timestamptz + interval '30 days';

    0 4 of 6 orders: a write that changed nothing
    sql CREATE TABLE t AS SELECT now() AS at;
    \race
    sql/* SELECT at, greatest(at, now()) AS later FROM t \gset
    sql/* UPDATE t SET at = :'later'::timestamptz + interval '30 days' WHERE at = :'at';

    4 ✗ serialization anomaly, in 4 of 6 orders
    sql CREATE TABLE t AS SELECT 0 AS n;
    \race
    sql/* SELECT n FROM t \gset
    sql/* UPDATE t SET n = :n + random() * 100000;

    0 values that differ between runs
    sql CREATE TABLE t AS SELECT 0 AS n;
    \race
    sql/* SELECT n, now() FROM t \gset
    sql/* UPDATE t SET n = :n + random() * 100000;

    0 ✓ no anomaly, in
    \race
    cypher/* CREATE (n:A) RETURN elementId(n);
    cypher/* CREATE (n:B)-[r:R]->(n) RETURN id(n), elementId(r);

    4 ✗ serialization anomaly, in 4 of 6 orders
    \race
    cypher/* CREATE (n:A) RETURN elementId(n);
    cypher/* MATCH (n:A) RETURN max(elementId(n));

    0 orders: an aborted transaction
    kv SET n 1
    \race
    kv/A WATCH n
    kv/A GET n \gset n
    kv/A MULTI
    kv/A SET n :{n}0
    kv/A EXEC
    kv/B INCR n

    4 ✗ endless wait, in 1 of 2 orders
    kv RPUSH q job
    \race
    kv/A BLPOP q 0
    kv/B DEL q

    4 ✗ lost update, in 4 of 6 orders
    doc db.t.insertOne({n: 10})
    \race
    doc/* var d = db.t.findOne()
    doc/* db.t.updateOne({}, {$set: {n: d.n + %}})

    0 orders: error WriteConflict
    doc db.t.insertOne({n: 10})
    \race
    doc/* var s = db.getMongo().startSession(), t = s.getDatabase('test').t; s.startTransaction()
    doc/* t.updateOne({}, {$set: {n: t.findOne().n + %}})
    doc/* s.commitTransaction()

    0 4 of 6 orders: a write that changed nothing
    cql CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
    cql CREATE TABLE k.t (k int PRIMARY KEY, n int);
    \race "cql QUORUM"
    cql/* SELECT n FROM k.t WHERE k = 1;
    cql/* INSERT INTO k.t (k, n) VALUES (1, %) IF NOT EXISTS;

    4 ✗ lost update, in 4 of 6 orders
    cypher CREATE (:T {n: 10});
    \race
    cypher/* MATCH (t:T) RETURN t.n AS old \gset
    cypher/* MATCH (t:T) SET t.n = :old + %;

    4 , in 4 of 6 orders
    search PUT /t/_doc/1 {"n": 10}
    \race
    search/* GET /t/_doc/1
    search/* PUT /t/_doc/1 {"n": %}

    0 4 of 6 orders:
    search PUT /t/_doc/1 {"n": 10}
    \race
    search/* GET /t/_doc/1 \gset
    search/* PUT /t/_doc/1?if_primary_term=1&if_seq_no=:_seq_no {"n": %}

    0 ✓ no anomaly, in
    search PUT /t
    \race
    search/* PUT /t/_doc/a% {"n": 1}
    search/* PUT /t/_doc/b% {"n": 1}

    4 ✗ serialization anomaly, in 4 of 6 orders
    stream topic create t partitions=1
    \race
    stream/* produce t first%
    stream/* produce t second%

    4 , in 1 of 3 orders
    queue queue.declare q
    \race
    queue/A publish /q one
    queue/A publish /q two
    queue/B queue.purge q

    4 1500 rows; new or changed: (1400, 2) (1401, 1)
    sql CREATE TABLE t AS SELECT generate_series(1, 1500) AS k, 0 AS n;
    \race
    sql/* UPDATE t SET n = % WHERE k = 1400;
    sql/* UPDATE t SET n = % WHERE k = 1401;

    4 ✗ serialization anomaly, in 2 of 6 orders
    sql CREATE TABLE t AS SELECT 0 AS a, 0 AS b; CREATE VIEW v AS TABLE t;
    \race
    sql/* UPDATE v SET a = %;
    sql/* UPDATE v SET b = %;

    4 ✗ serialization anomaly, in 2 of 6 orders
    \race
    kv/* EVAL "redis.call('SET', 'a', %)" 0
    kv/* EVAL "redis.call('SET', 'b', %)" 0

    0 1 of 3 orders: a \gset that found nothing
    sql CREATE TABLE t AS SELECT 0 AS n;
    \race
    sql/A DELETE FROM t; INSERT INTO t VALUES (1);
    sql/B SELECT n FROM t \gset

    4 ✗ lost update, serialization anomaly 12 of 20 orders: lost update 2 of 20 orders
    kv SET n 1
    \race
    kv/* GET n \gset n
    kv/* SET n :{n}%
    kv/* SET winner 1 NX \gset won

    0 orders: a write that changed nothing
    sql CREATE TABLE locks AS SELECT 0 AS owner;
    \race
    sql/* UPDATE locks SET owner = % WHERE owner = 0 RETURNING owner \gset
    sql/* UPDATE locks SET owner = 0;

    0 4 of 6 orders: error 23505
    sql CREATE TABLE t (k int PRIMARY KEY);
    \race
    sql/* SELECT 1 AS free WHERE NOT EXISTS (SELECT FROM t) \gset
    sql/* INSERT INTO t VALUES (1);

    0 ✓ no anomaly, in
    sql CREATE TABLE t (n int, id serial, at timestamptz DEFAULT clock_timestamp());
    \race
    sql/* INSERT INTO t VALUES (%) RETURNING txid_current();
    sql/* INSERT INTO t VALUES (%0);

    0 4 of 6 orders: a write that changed nothing
    sql CREATE TABLE t (k int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 10);
    \race spanner
    sql/* SELECT n FROM t \gset
    sql/* UPDATE t SET n = :n + % WHERE k = 1 AND n = :n;

    0 ✓ no anomaly, in
    \race
    doc/* db.t.insertOne({n: %})
    doc/* db.t.insertOne({n: %0})

    0 ✓ no anomaly, in
    doc db.t.insertOne({})
    \race
    doc/* db.t.updateOne({}, {$set: {a%: 1}})
    doc/* db.t.updateOne({}, {$set: {b%: 1}})

    0 4 of 6 orders: a write that changed nothing
    doc db.t.insertOne({n: 10})
    \race
    doc/* var d = db.t.findOne()
    doc/* db.t.updateOne({n: d.n}, {$set: {n: d.n + 1}})

    4 ✗ lost update, in 4 of 6 orders
    doc db.t.insertOne({n: 10})
    \race
    doc/* var d = db.t.findOne()
    doc/* db.t.updateOne({}, {$set: {n: d.n + 1}})

    4 ✗ serialization anomaly, in
    sql CREATE TABLE seats (seat int, who int);
    \race
    sql/* INSERT INTO seats SELECT 1, % WHERE NOT EXISTS (SELECT FROM seats);

    0 with a switch inside a statement: error 23505
    sql CREATE TABLE seats (seat int PRIMARY KEY, who int);
    \race cluster
    sql/* INSERT INTO seats SELECT 1, % WHERE NOT EXISTS (SELECT FROM seats);

    0 with a switch inside a statement)
    sql CREATE TABLE t AS SELECT 0 AS n;
    \race
    sql/* UPDATE t SET n = n + %;

    4 ✗ serialization anomaly, in
    \race
    doc/* db.t.updateOne({k: 1}, {$inc: {n: %}}, {upsert: true})

    4 ✗ lost update, in
    doc db.t.insertOne({n: 10})
    \race
    doc/* db.t.updateOne({}, {$set: {n: db.t.findOne().n + %}})

    1 ? not checked: only the 2 serial orders ran
    \race
    cypher/* MERGE (:Seat {number: 1});

    1 one writer at a time
    \race
    cypher/* :begin
    cypher/* MERGE (:Seat {number: 1});
    cypher/* :commit

    1 ? not checked: only the 2 serial orders ran
    doc db.t.insertMany([{}, {}])
    \race
    doc/* db.t.updateMany({}, {$set: {n: %}})

    1 ? not checked: only the 2 serial orders ran
    cql CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
    cql CREATE TABLE k.t (a int PRIMARY KEY);
    \race
    cql/A INSERT INTO k.t (a) VALUES (1) IF NOT EXISTS;
    cql/B INSERT INTO k.t (a) VALUES (1);

    0 ✓ no anomaly, in 2 orders
    \race
    kv/* INCRBY n %

    1 does not end its transaction
    \race
    doc/* var s = db.getMongo().startSession(); s.startTransaction()

    1 before the race
    sql BEGIN;
    \race
    sql/* SELECT 1;

    1 fails even without a race: it blocks
    sql CREATE TABLE t AS SELECT 0 AS n;
    sql/C BEGIN; UPDATE t SET n = 5;
    \race
    sql/* UPDATE t SET n = %;

    1 fails even without a race
    \race
    sql/* SELECT * FROM missing;

    1 does not end its transaction
    \race
    sql/* BEGIN;

    1 at least two sessions
    \race
    kv/A GET a

    1 not available in a race
    \race
    \crash
    """#.split(separator: "\n\n").map(String.init)

  private func makeConsole(_ output: TextBuffer) -> Console {
    let workbench = Workbench(
      families: [
        sqlFamily, keyValueFamily, documentFamily, wideColumnFamily, graphFamily, searchFamily,
        streamFamily, queueFamily,
      ], disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()), interrupt: InterruptFlag())
    return Console(
      workbench: workbench, presentation: Presentation(), output: output, errors: output)
  }

  @Test func `a race with an invalid setting does not run on the user's data`() {
    let output = TextBuffer()
    let console = makeConsole(output)
    _ = console.runText(
      "\\race \"kv nonsense\"\nkv/A SET a 1\nkv/B SET a 2\n\\race end", keepsGoing: true)
    #expect(output.take().contains("cannot apply the setting"))
    _ = console.runText("kv EXISTS a")
    #expect(output.text.contains("0"), "\(output.text)")
  }

  @Test(arguments: cases + RaceEvidenceCases.all)
  func `a race gets its verdict`(text: String) {
    let output = TextBuffer()
    let console = makeConsole(output)
    let lines = text.split(separator: "\n")
    let script = lines.dropFirst().flatMap { line -> [Substring] in
      guard line.contains("/*") else { return [line] }
      return [("/A", "1"), ("/B", "2")].map {
        line.replacing("/*", with: $0).replacing("%", with: $1)
      }
    }
    let status = console.runText(script.joined(separator: "\n") + "\n\\race end")
    #expect("\(status.rawValue)" == lines[0].prefix(1), "\(output.text)")
    let words = output.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains(lines[0].dropFirst(2)), "\(output.text)")
  }
}
