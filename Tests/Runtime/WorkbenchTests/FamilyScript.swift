import DocumentFamily
import EngineAPI
import GraphFamily
import KeyValueFamily
import QueueFamily
import SQLFamily
import SearchFamily
import StreamFamily
import WideColumnFamily

/// The statements that a random session sends to one family. `$K` is a key, and `$V` a value.
struct FamilyScript: Sendable {
  static let keys = 1...4

  var family: Family
  var setup: [String]
  var put: String
  /// Nil if the family appends values instead of replacing them.
  var delete: String?
  var reads: [String]
  /// Stores values that the engine chooses, which a replay must reproduce.
  var generate: [String]
  /// The statements that begin, commit and roll back a transaction, if there are any.
  var transaction: [String] = []
  var topologies: [String]

  var name: String { family.name }

  static let all = [sql, doc, kv, cql, cypher, search, stream, queue]

  static let sql = FamilyScript(
    family: sqlFamily,
    setup: [
      "CREATE TABLE t (id int PRIMARY KEY, v text);",
      "CREATE TABLE r (id int, u uuid DEFAULT gen_random_uuid(), at timestamptz DEFAULT now());",
    ],
    put: "INSERT INTO t (id, v) VALUES ($K, '$V') ON CONFLICT (id) DO UPDATE SET v = excluded.v;",
    delete: "DELETE FROM t WHERE id = $K;", reads: ["SELECT v FROM t;", "SELECT * FROM r;"],
    generate: ["INSERT INTO r (id) VALUES ($K);"], transaction: ["BEGIN;", "COMMIT;", "ROLLBACK;"],
    topologies: ["cluster", "patroni", "raft", "replicas", "sharded by=id", "spanner"])

  static let doc = FamilyScript(
    family: documentFamily, setup: ["db.createCollection('t');"],
    put: "db.t.updateOne({_id: $K}, {$set: {v: '$V'}}, {upsert: true});",
    delete: "db.t.deleteOne({_id: $K});",
    reads: ["db.t.find().sort({_id: 1}).toArray();", "db.r.find().sort({_id: 1}).toArray();"],
    generate: ["db.r.insertOne({a: Math.random(), at: new Date(), u: UUID()});"],
    topologies: ["cluster", "cluster shards=2", "raft", "sharded", "multileader"])

  static let kv = FamilyScript(
    family: keyValueFamily, setup: ["CONFIG SET appendfsync always"], put: "SET k$K $V",
    delete: "DEL k$K", reads: keys.map { "GET k\($0)" } + ["SORT s", "XRANGE x - +"],
    generate: ["SADD s 1 2 3 4 5 6 7 8 9", "SPOP s 4", "XADD x * a $K"],
    transaction: ["MULTI", "EXEC", "DISCARD"],
    topologies: ["cluster", "sentinel", "raft", "quorum", "sharded"])

  static let cql = FamilyScript(
    family: wideColumnFamily,
    setup: [
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
      "CREATE TABLE k.t (id int PRIMARY KEY, v text);",
      "CREATE TABLE k.r (p int, c timeuuid, u uuid, PRIMARY KEY (p, c));",
    ], put: "INSERT INTO k.t (id, v) VALUES ($K, '$V');", delete: "DELETE FROM k.t WHERE id = $K;",
    reads: ["SELECT v FROM k.t;", "SELECT * FROM k.r;"],
    generate: ["INSERT INTO k.r (p, c, u) VALUES ($K, now(), uuid());"],
    topologies: ["cluster", "raft", "replicas"])

  static let cypher = FamilyScript(
    family: graphFamily, setup: ["CREATE CONSTRAINT FOR (n:T) REQUIRE n.id IS UNIQUE;"],
    put: "MERGE (n:T {id: $K}) SET n.v = '$V';", delete: "MATCH (n:T {id: $K}) DETACH DELETE n;",
    reads: ["MATCH (n:T) RETURN n.v;", "MATCH (n:R) RETURN n.u, n.at, id(n);"],
    generate: ["CREATE (:R {u: randomUUID(), at: timestamp()})-[:L]->(:R {u: rand()});"],
    transaction: [":begin", ":commit", ":rollback"], topologies: ["cluster", "raft", "replicas"])

  static let search = FamilyScript(
    family: searchFamily,
    setup: [#"PUT /i {"mappings": {"properties": {"k": {"type": "long"}}}}"#, "PUT /r {}"],
    put: #"PUT /i/_doc/$K?refresh=true {"k": $K, "v": "$V"}"#,
    delete: "DELETE /i/_doc/$K?refresh=true",
    reads: [
      "GET /i/_search?size=99&sort=k&filter_path=hits.hits._source,error",
      "GET /r/_search?size=99&sort=_id&filter_path=hits.hits._id,error",
    ], generate: [#"POST /r/_doc?refresh=true {"a": $K}"#], topologies: ["cluster", "raft"])

  static let stream = FamilyScript(
    family: streamFamily, setup: ["topic create e partitions=2", "topic create r partitions=3"],
    put: "produce e key=$K acks=all $V",
    reads: ["consume e from=beginning", "consume r from=beginning"],
    generate: ["produce r acks=all x$K"], topologies: ["cluster", "raft", "sharded"])

  static let queue = FamilyScript(
    family: queueFamily,
    setup: ["queue.declare q durable x-queue-type=quorum", "queue.declare r durable"],
    put: "publish q $V persistent", reads: ["peek q count=99"],
    generate: ["publish r x$K persistent"], topologies: ["cluster", "raft", "replicas"])
}
