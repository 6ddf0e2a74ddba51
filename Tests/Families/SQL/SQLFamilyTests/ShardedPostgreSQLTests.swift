import EngineAPI
import SQLFamily
import ServerKit
import Testing
import Topologies
import Workbench

/// A driver gets the same messages from shards as from a single node, apart from notices.
struct ShardedPostgreSQLTests {
  private static let setup = """
    Startup user postgres TimeZone Asia/Tokyo
    Query create table t (id int primary key, v text, n numeric(5,2))
    Query insert into t select i, 'v' || i, i / 4.0 from generate_series(1, 9) i
    """

  /// `Binary` is a Bind that requests results in the binary format.
  private static let scripts: [String: String] = [
    "a named statement runs at every shard": """
    Parse s 23,25 insert into t values ($1, $2) returning id
    Sync
    \((10..<16).map { "Bind - s \($0) x\nExecute -\nSync" }.joined(separator: "\n"))
    Query select name from pg_prepared_statements
    Query deallocate s
    Bind - s 20 x
    Sync
    Parse s 20 select v from t where id = $1
    Bind - s 99999999999
    Execute -
    Bind - s 3
    Execute -
    Sync
    Query execute s(4)
    Query discard all
    Bind - s 3
    Sync
    """,
    "a pipeline is one transaction": """
    Parse s - insert into t values ($1)
    \([10, 11, 12, 13, 1, 14].map { "Bind - s \($0)\nExecute -" }.joined(separator: "\n"))
    Sync
    Query select count(*) from t
    \([10, 11, 12, 13].map { "Bind - s \($0)\nExecute -" }.joined(separator: "\n"))
    Sync
    Query insert into t values (20); insert into t values (21); select 1 / 0
    Query delete from t where id = 1; begin; delete from t where id = 2
    Query rollback
    Query delete from t where id = 3; commit; delete from t where id = 4; select 1 / 0
    Query select 1; savepoint a
    Query select array_agg(id order by id) from t
    """,
    "the transaction status is the router's": """
    Query begin
    Query savepoint a
    Parse s - select nothing from t
    Sync
    Query select 1
    Query rollback to a
    Query update t set v = 'x' where id = 2
    Query select 1 / 0
    Query commit
    Query select v from t where id = 2
    """,
    "binary results come from every route": """
    \(["select * from t where id = 5", "select * from t order by id limit 2 offset 3",
        "select count(*), sum(n), max(id) from t", "update t set n = 1 returning n",
        "insert into t select id + 10, v, n from t where id = 4 returning *",
        "insert into t select * from t where id < 0 returning id",
        "delete from t where id = (select max(id) from t) returning n"]
        .map { "Parse - - \($0)\nBinary - -\nExecute -\nSync" }.joined(separator: "\n"))
    """,
    "portals and cursors": """
    Query begin
    Parse - - select id from t where id > $1 order by id
    Bind p - 2
    Execute p 3
    Query declare c scroll cursor for select id, v as id, n, null from t order by 1
    Execute p 0
    Query fetch 2 from c; move 3 in c; fetch backward 1 from c; close c
    Query declare e cursor for select * from t where id < 0; fetch all from e
    Query declare h cursor with hold for select n from t order by id desc
    Query commit
    Query fetch 2 from h
    Query fetch 1 from e
    Query declare d cursor for select * from t
    """,
    "COPY": #"""
    Query copy t from stdin
    CopyData 10\x09a\x091\x0a11\x09b\x09\x5cN\x0a12\x09c\x092\x0a
    CopyDone
    Query copy t from stdin
    CopyData 13\x09a\x091\x0a14\x09b\x091\x0a1\x09c\x092\x0a
    CopyDone
    Query copy (select * from t order by id) to stdout (format csv, header)
    Query copy (select * from t order by id) to stdout (format binary)
    """#,
    "settings hold at every shard": """
    \((1...4).map { "Query select to_timestamp(id) from t where id = \($0)" }.joined(separator: "\n"))
    Query select to_timestamp(id) from t order by 1 limit 1
    Query select set_config('timezone', 'America/Lima', false)
    \((1...4).map { "Query select to_timestamp(id) from t where id = \($0)" }.joined(separator: "\n"))
    Query select to_timestamp(id) from t order by 1 limit 1
    Query create table d (day date primary key)
    Query begin; set local datestyle = 'ISO, DMY'
    Query insert into d values ('01/02/2024'), ('01/03/2024'), ('01/04/2024'); commit
    \((2...4).map { "Query select * from d where day = '2024-0\($0)-01'" }.joined(separator: "\n"))
    """,
    "options apply to the whole result": """
    Query select id from t order by id desc limit 2 offset 1
    Query select count(*) from t limit 1 offset 1
    Query insert into t values (20), (21), (22) offset 2
    Query create table w (s text primary key)
    Query insert into w select unnest('{a,B,c,D,e,F}'::text[])
    Query select s from w order by s collate "en-x-icu" limit 3 offset 1
    Query select count(*), min(s) from w where s < 'c' collate "en-x-icu"
    """,
  ]

  private static func transcript(_ script: String, on harness: Harness) throws -> [String] {
    let socket = harness.connect()
    return try (setup + "\n" + script).split(separator: "\n").flatMap { line in
      let isBinary = line.hasPrefix("Binary")
      var bytes = try #require(
        PostgreSQLMessages.bytes(of: isBinary ? "Bind" + line.dropFirst(6) : String(line)))
      if isBinary {
        bytes[4] += 2
        bytes.replaceSubrange((bytes.count - 2)..., with: [0, 1, 0, 1])
      }
      let responses = PostgreSQLMessages.lines(of: harness.send(bytes, from: socket))
      return ["> \(line)"] + responses.filter { !$0.hasPrefix("N ") && !$0.hasPrefix("K") }
    }
  }

  @Test(arguments: scripts.keys.sorted())
  func `shards send the same responses as a single node`(name: String) throws {
    let script = try #require(Self.scripts[name])
    let sharded = Harness([sqlFamily])
    try sharded.shard()
    let expected = try Self.transcript(script, on: Harness([sqlFamily]))
    let found = try Self.transcript(script, on: sharded)
    let first = zip(found, expected).enumerated().first { $1.0 != $1.1 }?.offset ?? found.count
    #expect(found.dropFirst(first - 2).prefix(5) == expected.dropFirst(first - 2).prefix(5))
    #expect(expected.contains { $0.hasPrefix("D ") || $0.hasPrefix("d ") })
  }

  @Test func `a prepared statement outlives a split and a crash of the first shard`() throws {
    let harness = Harness([sqlFamily])
    try harness.shard()
    _ = try Self.transcript("Parse s - select v from t where id = $1\nSync", on: harness)
    for command in ["split n1", "advance 2s", "stop n1", "start n1"] {
      _ = try harness.workbench.clusters.run(ClusterCommand(line: command))
    }
    for id in 1...9 {
      let bytes = ["Bind - s \(id)", "Execute -", "Sync"].flatMap {
        PostgreSQLMessages.bytes(of: $0) ?? []
      }
      #expect(PostgreSQLMessages.lines(of: harness.send(bytes, from: 1)).contains("D v\(id)"))
    }
  }
}
