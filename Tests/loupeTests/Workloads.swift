import EngineAPI
import Foundation
import TestKit

/// Each family's workload for the replay and kill tests.
extension Workload {
  static let all: [Workload] = [
    keyValue, wideColumn, relational, document, graph, search, stream, broker,
  ]

  static let names = all.map(\.family)

  static let keyValue = Workload(
    family: "kv",
    queries: ["DBSIZE"]
      + (0..<6).flatMap { key in
        [
          "GET s\(key)", "GET c\(key)", "HLEN h\(key)",
          "HMGET h\(key) " + (0..<12).map { "f\($0)" }.joined(separator: " "),
          "ZRANGE z\(key) 0 -1 WITHSCORES", "LRANGE l\(key) 0 -1", "SORT u\(key) ALPHA",
          "XRANGE x\(key) - +", "STRLEN b\(key)", "TTL s\(key)",
        ]
      },
    nondeterministic: { random in
      let key = random.below(6)
      if random.chance(2, in: 3) { return keyValueScenario(&random) }
      return Gen.oneOf(
        &random,
        [
          "SPOP u\(key)", "SPOP u\(key) 3", "SRANDMEMBER u\(key) -4", "HRANDFIELD h\(key) 2",
          "RANDOMKEY", "XADD x\(key) * f v", "EXPIRE s\(key) \(1 + random.below(9))",
          "SET s\(key) v EX \(1 + random.below(9))", "ZRANDMEMBER z\(key)",
          "RENAME s\(key) s\(random.below(6))", "CONFIG SET hash-max-listpack-entries 3",
          "EVAL \"return {redis.call('SPOP', KEYS[1]), math.random(9)}\" 1 u\(key)",
          "FUNCTION LOAD REPLACE \"#!lua name=l\\nredis.register_function('f\(key)', "
            + "function(keys) return redis.call('INCR', keys[1]) end)\"", "FCALL f\(key) 1 c\(key)",
        ])
    },
    statement: { random in
      let (key, member, value) = (random.below(6), random.below(12), random.below(1_000_000))
      return Gen.oneOf(
        &random,
        [
          "SET s\(key) \(value)", "INCRBY c\(key) \(value)", "HSET h\(key) f\(member) \(value)",
          "HDEL h\(key) f\(member)", "ZADD z\(key) \(value) m\(member)", "RPUSH l\(key) \(value)",
          "LPOP l\(key)", "LREM l\(key) 1 \(value % 10)", "SADD u\(key) \(value % 40)",
          "SADD u\(key) m\(member) n\(value % 100)", "SREM u\(key) \(value % 40)",
          "SETRANGE b\(key) \(value % 40_000) x", "XADD x\(key) MAXLEN 5 \(value)-\(member) f v",
          "MULTI\nSET s\(key) \(value)\nINCR c\(key)\nRPUSH l\(key) \(value % 10)\nEXEC",
          "EVAL \"redis.call('SET', KEYS[1], ARGV[1]) return redis.call('RPUSH', KEYS[2], ARGV[1])\" "
            + "2 s\(key) l\(key) \(value % 10)",
          "DEL \(Gen.oneOf(&random, ["s", "c", "h", "z", "l", "u", "x", "b"]))\(key)",
          "COPY u\(key) u\(random.below(6)) REPLACE", "ZUNIONSTORE z\(key) 2 z0 z1",
          value % 20 == 0 ? "FLUSHDB" : "GET s\(key)", value % 8 == 0 ? "SAVE" : "APPEND s\(key) 1",
        ])
    })

  /// Generates a statement that exercises blocking, subscriptions, open transactions, memory limits
  /// or table growth. The memory limits are close to the size of the keys, so every byte of
  /// accounting matters.
  private static func keyValueScenario(_ random: inout SeededRandom) -> String {
    let (key, count) = (random.below(3), 1 + random.below(40))
    let groups: [[String]] = [
      [
        "BLPOP w\(key) 0", "BRPOP w0 w1 \(key)", "BLMOVE w0 w1 LEFT RIGHT 0", "BZPOPMIN w\(key) 0",
        "XREAD BLOCK 0 STREAMS w\(key) $", "XREAD BLOCK 2000 STREAMS w0 w2 $ $",
        "XREAD BLOCK 0 STREAMS w2 99999999999999-0", "XGROUP CREATE w2 g $ MKSTREAM",
        "XREADGROUP GROUP g c BLOCK 0 STREAMS w2 >", "RPUSH w\(key) a", "SET w\(key) a",
        "DEL w\(key)", "XADD w2 * f v", "XREADGROUP GROUP g c COUNT 1 STREAMS w2 >", "ZADD w1 1 m",
      ],
      [
        "SUBSCRIBE news", "PSUBSCRIBE n* __key*", "SSUBSCRIBE shard", "RESET", "RESET",
        "PUBLISH news hello", "CONFIG SET notify-keyspace-events KEA",
      ],
      ["WATCH s\(key)", "MULTI", "MULTI", "EXEC", "DISCARD", "NONSENSE"],
      [
        "CONFIG SET maxmemory 0", "CONFIG SET maxmemory 0",
        "CONFIG SET maxmemory \(Gen.oneOf(&random, ["1", "\(1200 + 64 * count)", "8mb"])) maxmemory-policy "
          + Gen.oneOf(&random, ["noeviction", "allkeys-lru", "volatile-ttl", "volatile-random"]),
      ],
      [
        "DEBUG POPULATE \(count) p", "DEL " + (0..<count).map { "p:\($0)" }.joined(separator: " "),
        "PEXPIRE p:\(key) \(count * 100)", "SELECT \(key / 2)", "SAVE",
      ],
    ]
    return Gen.oneOf(&random, Gen.oneOf(&random, groups))
  }

  static let wideColumn = Workload(
    family: "cql",
    setup: [
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
      "CREATE TABLE k.t (p int, c int, v int, w text, s int STATIC, l list<int>, m map<text, int>, "
        + "PRIMARY KEY (p, c)) WITH CLUSTERING ORDER BY (c DESC);",
      "CREATE TABLE k.n (p int PRIMARY KEY, hits counter);", "CREATE INDEX tv ON k.t (v);",
    ],
    sessionSetup: ["USE k;"],
    queries: [
      "SELECT p, c, v, w, s, l, m FROM t;", "SELECT * FROM n;", "SELECT p, c FROM t WHERE v = 3;",
      "SELECT table_name FROM system_schema.tables WHERE keyspace_name = 'k';",
    ],
    arguments: [
      "cql.partition": [(0..<7).map(String.init), ["k.t", "k.t", "k.n"]],
      "cql.bloombits": [(0..<7).map(String.init), ["k.t", "k.t", "k.n"]],
      "cql.bloom": [(0..<7).map(String.init), ["k.t", "k.t", "k.n"]],
    ],
    nondeterministic: { random in
      let (p, c) = (random.below(6), random.below(12))
      return Gen.oneOf(
        &random,
        [
          "INSERT INTO k.t (p, c, v) VALUES (\(p), \(c), \(c)) USING TTL \(1 + random.below(9));",
          "UPDATE k.t SET w = 'now' WHERE p = \(p) AND c = \(c);",
          "INSERT INTO k.t (p, c, w) VALUES (\(p), \(c), 'x') IF NOT EXISTS;",
          "SELECT uuid(), now() FROM k.t LIMIT 1;", "ALTER TABLE k.t WITH gc_grace_seconds = \(c);",
          "CREATE MATERIALIZED VIEW IF NOT EXISTS k.tw AS SELECT p, c, v FROM k.t "
            + "WHERE v IS NOT NULL AND p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (v, p, c);",
          "DROP MATERIALIZED VIEW IF EXISTS k.tw;", "SELECT * FROM k.t WHERE p = \(p);",
          "SELECT * FROM k.t WHERE w = 'now' ALLOW FILTERING;", "TRACING ON;", "TRACING OFF;",
        ])
    },
    statement: { random in
      let (p, c, v) = (random.below(6), random.below(12), random.below(10))
      return Gen.oneOf(
        &random,
        [
          "INSERT INTO k.t (p, c, v, w) VALUES (\(p), \(c), \(v), '\(v)');",
          "INSERT INTO k.t (p, c, v, w) VALUES (\(p), \(c), \(v), '"
            + String(repeating: "y", count: 40 * (v + 1)) + "');",
          "UPDATE k.t SET l = l + [\(v)], m['a\(v)'] = \(c) WHERE p = \(p) AND c = \(c);",
          "UPDATE k.t SET s = \(v) WHERE p = \(p);",
          "UPDATE k.n SET hits = hits + \(v) WHERE p = \(p);",
          "DELETE FROM k.t WHERE p = \(p) AND c = \(c);",
          "DELETE m['a\(v)'] FROM k.t WHERE p = \(p) AND c = \(c);",
          v == 0 ? "DELETE FROM k.t WHERE p = \(p);" : "SELECT * FROM k.t WHERE p = \(p);",
          "DELETE FROM k.t WHERE p = \(p) AND c >= \(c);",
          "BEGIN BATCH INSERT INTO k.t (p, c, v) VALUES (\(p), \(c), \(v)); "
            + "INSERT INTO k.t (p, c, v) VALUES (\(p + 1), \(c), \(v)); APPLY BATCH;",
          "CREATE TABLE IF NOT EXISTS k.x\(p) (a int PRIMARY KEY);",
          "DROP TABLE IF EXISTS k.x\(p);", v == 0 ? "TRUNCATE k.t;" : "SELECT * FROM k.n;",
          v < 3 ? "DROP INDEX IF EXISTS k.tv;" : "CREATE INDEX IF NOT EXISTS tv ON k.t (v);",
        ])
    })
}
