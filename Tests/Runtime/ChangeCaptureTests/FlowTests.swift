import DocumentFamily
import EngineAPI
import KeyValueFamily
import SQLFamily
import SearchFamily
import StreamFamily
import TestKit
import Testing
import WideColumnFamily

@testable import ChangeCapture
@testable import Demos

/// Change data capture from one database into others.
@Suite struct FlowTests {
  private static let families = [
    sqlFamily, documentFamily, keyValueFamily, searchFamily, streamFamily, wideColumnFamily,
  ]

  private static let changes = [
    "INSERT INTO users VALUES (2, 'Grace', NULL), (3, 'Alan ''x''', 1.5)",
    "UPDATE users SET name = 'Ada' WHERE id = 1", "CHECKPOINT",
    "UPDATE users SET id = 4 WHERE id = 2", "DELETE FROM users WHERE id = 3",
  ]

  private static let captures: [ChangeFlow.Capture] = [.log, .trigger]

  private func prepared(_ seed: UInt64 = 1) throws -> MemoryDatabases {
    let databases = MemoryDatabases(families: Self.families, seed: seed)
    _ = try databases.run(
      "CREATE TABLE users (id int PRIMARY KEY, name text, score numeric(6,2))", in: "sql")
    _ = try databases.run("INSERT INTO users VALUES (1, 'A', 12.50)", in: "sql")
    return databases
  }

  private func flow(_ databases: MemoryDatabases, by capture: ChangeFlow.Capture? = nil) throws
    -> ChangeFlow
  {
    var flow = try ChangeFlow(
      from: "sql", "users", to: ["kv", "search", "cql", "doc"], by: capture,
      among: databases.families)
    try flow.begin(databases)
    return flow
  }

  /// Returns each family's copy of the users, as `id name score` lines.
  private func contents(_ databases: MemoryDatabases) throws -> [String: [String]] {
    var found: [String: [String]] = [:]
    found["sql"] = Self.lines(try databases.rows("SELECT id, name, score FROM users", in: "sql"))
    found["cql"] = Self.lines(try wideRows("id, name, score", "users", databases))
    let hashes = try (1...4).map { id -> [String?] in
      guard
        case .reply(.array(let values)) = try databases.run(
          "HMGET users:\(id) id name score", in: "kv")
      else { return [nil] }
      return values.map { value in
        if case .bulk(let bytes) = value { String(decoding: bytes, as: UTF8.self) } else { nil }
      }
    }
    found["kv"] = Self.lines(hashes.filter { $0[0] != nil })
    _ = try databases.run("POST /users/_refresh", in: "search")
    if case .response(let response) = try databases.run("GET /users/_search", in: "search"),
      case .array(let hits)? = try JSON(parsing: response.body)["hits"]?["hits"]
    {
      found["search"] = Self.lines(hashes: hits.map { $0["_source"] ?? .null })
    }
    if case .value(.text(let text)) = try databases.run(
      "JSON.stringify(db.users.find().toArray())", in: "doc"),
      case .array(let users) = try JSON(parsing: text)
    {
      found["doc"] = Self.lines(hashes: users)
    }
    return found
  }

  /// Reads rows from the cql target, decoding its JSON cells.
  private func wideRows(_ columns: String, _ table: String, _ databases: MemoryDatabases) throws
    -> [[String?]]
  {
    try databases.rows("SELECT \(columns) FROM flow.\(table)", in: "cql").map { row in
      row.map { cell in cell.flatMap { try? JSON(parsing: $0) }.flatMap(Self.text) }
    }
  }

  private static func text(_ value: JSON) -> String? {
    value == .null ? nil : value.stringValue ?? value.serialized()
  }

  private static func lines(hashes: [JSON]) -> [String] {
    lines(hashes.map { row in ["id", "name", "score"].map { row[$0].flatMap(text) } })
  }

  /// Formats rows as sorted lines, normalizing numbers so that `1.50` equals 1.5.
  private static func lines(_ rows: [[String?]]) -> [String] {
    rows.map { row in
      row.map { cell in
        guard let cell else { return "-" }
        return Double(cell).map { "\($0)" } ?? cell
      }.joined(separator: " ")
    }.sorted()
  }

  @Test(arguments: captures)
  func `a sql row arrives in kv, search, cql and doc`(capture: ChangeFlow.Capture) throws {
    let databases = try prepared()
    var flow = try flow(databases, by: capture)
    flow.advance(databases)
    for change in Self.changes {
      _ = try databases.run(change, in: "sql")
      flow.advance(databases)
      let found = try contents(databases)
      for (family, rows) in found.sorted(by: { $0.key < $1.key }) {
        #expect(rows == found["sql"], "\(family) behind \(change)")
      }
      #expect(found.count == 5)
    }
    let viewModel = flow.viewModel(databases)
    #expect(
      viewModel.claim?.words
        == "the stream, kv, search, cql and doc databases have received every change to users"
    )
    #expect(viewModel.stations.dropFirst().map(\.changeCount) == [7, 7, 7, 7, 7])
    _ = try databases.run("TRUNCATE users", in: "sql")
    flow.advance(databases)
    #expect(try contents(databases).values.allSatisfy(\.isEmpty))
    _ = try databases.run("INSERT INTO users VALUES (1, 'new', 2)", in: "sql")
    flow.advance(databases)
    #expect(try contents(databases).values.allSatisfy { $0 == ["1.0 new 2.0"] })
  }

  /// Crashes before one of the flow's statements. A long run tries every statement.
  @Test(arguments: captures)
  func `no crash loses a change`(capture: ChangeFlow.Capture) throws {
    let step = Effort.size(short: 43, long: 1)
    var cut = 3
    var isOver = false
    while !isOver {
      let databases = try prepared(UInt64(cut))
      databases.statementsUntilCrash = cut
      var done = 0
      do throws(EngineError) {
        var flow = try ChangeFlow(
          from: "sql", "users", to: ["kv", "search", "cql", "doc"], by: capture,
          among: databases.families)
        try flow.begin(databases)
        for change in Self.changes {
          _ = try databases.run(change, in: "sql")
          done += 1
          flow.advance(databases)
        }
      } catch {
        #expect(error.code == "power", "\(error)")
      }
      isOver = databases.statementsUntilCrash != 0
      try databases.restart()
      var flow = try flow(databases, by: capture)
      for change in Self.changes[done...] { _ = try databases.run(change, in: "sql") }
      flow.advance(databases)
      let found = try contents(databases)
      for (family, rows) in found.sorted(by: { $0.key < $1.key }) {
        #expect(rows == found["sql"], "\(family) after a power cut before statement \(cut)")
      }
      #expect(found.count == 5 && found["sql"]?.count == 2)
      cut += step
    }
    #expect(cut > 3 + step, "the power never failed")
  }

  /// Uses more rows than one snapshot batch, and a two-column key.
  @Test func `the initial snapshot completes despite crashes and concurrent writes`() throws {
    for cut in Effort.sample(stride(from: 8, to: 900, by: 149), oneIn: 2) {
      let databases = try prepared(UInt64(cut))
      _ = try databases.run(
        "CREATE TABLE app (a int, b text, v int, PRIMARY KEY (a, b))", in: "sql")
      _ = try databases.run(
        "INSERT INTO app SELECT n / 7, 'b' || n % 7, n FROM generate_series(0, 249) n", in: "sql")
      databases.statementsUntilCrash = cut
      do throws(EngineError) {
        var flow = try ChangeFlow(from: "sql", "app", to: ["kv"], among: databases.families)
        try flow.begin(databases)
        _ = try databases.run("UPDATE app SET v = -1 WHERE a = 0", in: "sql")
        flow.advance(databases)
      } catch {
        #expect(error.code == "power", "\(error)")
      }
      try databases.restart()
      var flow = try ChangeFlow(from: "sql", "app", to: ["kv"], among: databases.families)
      try flow.begin(databases)
      _ = try databases.run("DELETE FROM app WHERE a = 35", in: "sql")
      flow.advance(databases)
      for row in try databases.rows("SELECT a || ',' || b, v FROM app", in: "sql") {
        let result = try databases.run(words: ["HGET", "app:" + (row[0] ?? ""), "v"], in: "kv")
        #expect(result.isBulk(row[1] ?? ""), "\(row) after a power cut before statement \(cut)")
      }
      let result = try databases.run("EXISTS app:35,b0 app:35,b4", in: "kv")
      guard case .reply(.integer(0)) = result else {
        Issue.record("rows that were deleted are there: \(result)")
        continue
      }
    }
  }

  private func loaded() throws -> (MemoryDatabases, ChangeFlow) {
    let databases = try prepared()
    _ = try databases.run("CREATE TABLE app (a int, b text, PRIMARY KEY (b, a))", in: "sql")
    _ = try databases.run(
      "INSERT INTO app SELECT n / 3, 'b' || n % 3 FROM generate_series(1, 1200) n", in: "sql")
    var flow = try ChangeFlow(from: "sql", "app", to: ["kv"], among: databases.families)
    try flow.begin(databases)
    return (databases, flow)
  }

  @Test func `each batch of a snapshot starts at its key in the index`() throws {
    var (databases, flow) = try loaded()
    flow.advance(databases)
    #expect(flow.viewModel(databases).stations.map(\.changeCount) == [0, 1200, 1200])
    let counts = try databases.rows(
      "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 'app'",
      in: "sql")
    #expect((1200...3600).contains(Int(counts[0][0] ?? "") ?? 0), "\(counts)")
    _ = try databases.run("SET flow:app 50", in: "kv")
    #expect(flow.viewModel(databases).stations.map(\.waitingCount) == [0, 0, 1150])
    _ = try databases.run("SET flow:app mine", in: "kv")
    #expect(flow.viewModel(databases).claim?.words.hasPrefix("delivery to kv has stopped") == true)
  }

  @Test func `a snapshot that an earlier release began skips no row`() throws {
    var (databases, flow) = try loaded()
    _ = try databases.run(#"UPDATE flow_positions SET last = '{"a": 33, "b": "b1"}'"#, in: "sql")
    flow.advance(databases)
    #expect(flow.viewModel(databases).stations.map(\.changeCount) == [0, 1200, 1200])
  }

  @Test func `a flow keeps its capture method until it is ended`() throws {
    let databases = try prepared()
    var first = try flow(databases, by: .trigger)
    first.advance(databases)
    #expect(throws: EngineError.self) { try flow(databases, by: .log) }
    var same = try flow(databases)
    #expect(same.viewModel(databases).way == "a trigger")
    for (index, capture) in [ChangeFlow.Capture.log, .trigger, .log].enumerated() {
      try same.end(databases)
      same = try flow(databases, by: capture)
      _ = try databases.run("UPDATE users SET score = \(index)", in: "sql")
      same.advance(databases)
      let found = try contents(databases)
      #expect(found.values.allSatisfy { $0 == ["1.0 A \(index).0"] }, "\(capture): \(found)")
    }
    #expect(throws: EngineError.self) { try flow(databases, by: .trigger) }
    try same.end(databases)
    #expect(try databases.rows("SELECT * FROM pg_replication_slots", in: "sql").isEmpty)
  }

  @Test func `writes to other tables do not make the slot retain WAL`() throws {
    let databases = try prepared()
    var flow = try flow(databases)
    flow.advance(databases)
    _ = try databases.run("CREATE TABLE busy (a int)", in: "sql")
    for _ in 0..<5 {
      _ = try databases.run("INSERT INTO busy SELECT generate_series(1, 2000)", in: "sql")
      flow.advance(databases)
    }
    let rows = try databases.rows(
      "SELECT pg_current_wal_lsn() - restart_lsn < 5000 FROM pg_replication_slots", in: "sql")
    #expect(rows == [["t"]])
  }

  @Test func `document changes are captured from the oplog`() throws {
    let databases = try prepared()
    _ = try databases.run(
      "db.pets.insertMany([{_id: 1, name: 'Rex'}, {_id: 'b', name: 'Tom', age: 3}])", in: "doc")
    var flow = try ChangeFlow(
      from: "doc", "pets", to: ["kv", "cql", "search"], among: databases.families)
    try flow.begin(databases)
    _ = try databases.run("db.pets.updateOne({_id: 1}, {$set: {age: 5}})", in: "doc")
    flow.advance(databases)
    _ = try databases.run("db.pets.deleteOne({_id: 'b'}); db.pets.insertOne({_id: 3})", in: "doc")
    flow.advance(databases)
    let rows = try wideRows("\"_id\", document", "pets", databases)
    #expect(
      rows.map { $0.map { $0 ?? "" } }.sorted { $0[0] < $1[0] } == [
        ["1", #"{"_id":1,"name":"Rex","age":5}"#], ["3", #"{"_id":3}"#],
      ])
    #expect(try databases.run("EXISTS pets:b", in: "kv").isInteger(0))
    #expect(try databases.run("EXISTS pets:1 pets:3", in: "kv").isInteger(2))
  }

  @Test func `a role that may write a table needs no privileges on the flow`() throws {
    let databases = try prepared()
    var flow = try flow(databases)
    for statement in [
      "CREATE ROLE app", "GRANT SELECT, UPDATE ON users TO app", "SET ROLE app",
      "UPDATE users SET name = 'B'", "RESET ROLE",
    ] { _ = try databases.run(statement, in: "sql") }
    flow.advance(databases)
    #expect(try contents(databases)["kv"] == ["1.0 B 12.5"])
  }

  @Test func `a dropped collection is followed again once it is recreated`() throws {
    let databases = try prepared()
    _ = try databases.run("db.pets.insertOne({_id: 1})", in: "doc")
    var flow = try ChangeFlow(from: "doc", "pets", to: ["kv"], among: databases.families)
    try flow.begin(databases)
    flow.advance(databases)
    _ = try databases.run("db.pets.drop(); db.pets.insertOne({_id: 2})", in: "doc")
    flow.advance(databases)
    #expect(try databases.run("EXISTS pets:2", in: "kv").isInteger(1))
  }

  @Test func `unsupported sources and targets are rejected`() throws {
    let databases = try prepared()
    _ = try databases.run("CREATE TABLE bare (a int)", in: "sql")
    for (family, table, targets) in [
      ("kv", "x", ["sql"]), ("sql", "users", ["queue"]), ("sql", "bare", ["kv"]),
      ("sql", "missing", ["kv"]),
    ] {
      #expect(throws: EngineError.self) {
        var flow = try ChangeFlow(from: family, table, to: targets, among: databases.families)
        try flow.begin(databases)
      }
    }
  }
}

extension Outcome {
  fileprivate func isInteger(_ number: Int64) -> Bool {
    if case .reply(.integer(number)) = self { true } else { false }
  }

  fileprivate func isBulk(_ text: String) -> Bool {
    if case .reply(.bulk(let bytes)) = self { Array(text.utf8) == bytes } else { false }
  }
}
