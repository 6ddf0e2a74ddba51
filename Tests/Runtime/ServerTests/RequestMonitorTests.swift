import EngineAPI
import EngineHost
import KeyValueFamily
import SQLFamily
import ServerKit
import TestKit
import Testing

@testable import Workbench

/// `\view requests`: folding, findings, explanations and secrets.
struct RequestMonitorTests {
  private let harness = Harness([keyValueFamily, sqlFamily])

  init() { harness.workbench.hub.startRequestMonitor(clock: harness.workbench.clock.stopwatch) }

  private func view() throws -> RequestsViewModel {
    try #require(try harness.workbench.views.viewModel(of: .requests) as? RequestsViewModel)
  }

  private func details(_ row: RequestsViewModel.Row) throws -> String {
    let list = try #require(try harness.workbench.views.requestList(columns: nil).open(row.id))
    return list.panel.body.texts.joined(separator: "\n")
  }

  private func connectSQL() -> Int {
    let id = harness.connect("sql")
    _ = harness.send([0, 0, 0, 23, 0, 3, 0, 0] + "user\0postgres\0\0".utf8, from: id)
    return id
  }

  private func query(_ text: String, from id: Int) {
    _ = harness.send(
      [0x51, 0, 0, 0, UInt8(text.utf8.count + 5)] + Array(text.utf8) + [0], from: id)
  }

  private func resp(_ command: String) -> String {
    let words = command.split(separator: " ")
    return "*\(words.count)\r\n" + words.map { "$\($0.utf8.count)\r\n\($0)\r\n" }.joined()
  }

  @Test(arguments: [
    ("UPDATE t SET n = n + -5 WHERE id = 1", "update t set n = n + 17 where id = $1;", true),
    ("SELECT a FROM t WHERE b IN ('x', 'it''s')", "SELECT a /* c */ FROM t WHERE b IN (1)", true),
    ("VALUES (a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11, true)", "VALUES (?, NULL), (1.5, 2)", true),
    ("SELECT a FROM t1", "SELECT a FROM t2", false), ("TABLE \"a\"", "TABLE \"b\"", false),
    ("SELECT a < 1", "SELECT a > 1", false),
  ])
  func `repeats differ only in their values`(one: String, other: String, isRepeat: Bool) {
    let hashes = [one, other].map { RequestShape(Array($0.utf8)).hash }
    #expect((hashes[0] == hashes[1]) == isRepeat)
  }

  @Test func `a pipeline is counted exactly, and is no loop`() throws {
    let commands =
      (0..<70).map { "GET cart:\($0)" } + (0..<9).flatMap { ["SET u:\($0) x", "GET u:\($0)"] }
      + ["INCR u:100", "INCR u:1", "PING"]
    _ = harness.send(commands.map(resp).joined(), from: harness.connect())
    let view = try view()
    #expect(
      view.requests.map { "\($0.statement) ×\($0.count) \($0.result ?? "")" } == [
        "INCR u:1 ×1 ERR", "INCR u:100 ×1 (integer) 1", "GET u:8 ×9 1 byte", "SET u:8 x ×9 OK",
        "GET cart:69 ×70 (nil)", "PING ×1 PONG",
      ])
    #expect(view.requestCount == 90 && view.errorCount == 1 && view.finding == nil)
    #expect(try details(view.requests[1]).contains("No explanation was kept"))
  }

  @Test func `the history is bounded`() throws {
    let id = harness.connect()
    for number in 0..<300 {
      let prefix = String(decoding: "\(number)".utf8.map { $0 + 49 }, as: UTF8.self)
      _ = harness.send(resp("GET \(prefix):1") + resp("GET b"), from: id)
    }
    _ = harness.send(resp("SET a " + String(repeating: "x", count: 9000)), from: id)
    let folds = try #require(harness.workbench.hub.monitor).folds.values
    #expect(folds.count <= 256 && folds.allSatisfy { $0.text.count <= 2048 })
    #expect(folds.map(\.count).max() == 300)
  }

  @Test func `loops and scans are reported, with the explanation of their own fold`() throws {
    let id = connectSQL()
    query("CREATE TABLE a (n int); CREATE TABLE b AS SELECT generate_series(1, 1200) n", from: id)
    for _ in 0..<25 {
      harness.wait(milliseconds: 1)
      for text in ["BEGIN", "SELECT n FROM a", "COMMIT"] { query(text, from: id) }
    }
    #expect(try view().finding == nil)
    for number in 0..<25 { query("SELECT * FROM a WHERE n = \(number)", from: id) }
    #expect(try view().finding?.hasPrefix("client #1 sent 25 queries") == true)
    query("SELECT * FROM b WHERE n = 7", from: id)
    #expect(try view().finding?.contains("read 1200 row versions in a sequential scan") == true)
    let text = try details(view().requests[1])
    #expect(text.contains("Seq Scan on a") && text.contains("request 1 of 25"))
  }

  @Test func `a wait names its blocker only while that holds the lock`() throws {
    let ids = (0..<3).map { _ in connectSQL() }
    query("CREATE TABLE t AS SELECT 1 n", from: ids[0])
    for id in ids { query("BEGIN; UPDATE t SET n = 2", from: id) }
    #expect(try view().requests[0].waitsFor == "#1" && view().finding == nil)
    harness.wait(milliseconds: 1500)
    #expect(try view().finding?.hasSuffix("by #1, which is idle in an open transaction") == true)
    query("COMMIT", from: ids[0])
    #expect(try view().requests[0].client == 3 && view().requests[0].waitsFor != "#1")
    query("COMMIT", from: ids[1])
    harness.wait(milliseconds: 4000)
    #expect(try view().finding?.hasPrefix("client #3 has been idle in an open sql") == true)
    query("COMMIT", from: ids[2])
    #expect(try view().finding?.hasSuffix("was blocked by a lock, and took 1.5 s") == true)
  }

  @Test func `no row or explanation has a password`() throws {
    let (kv, sql) = (harness.connect(), connectSQL())
    func check() throws {
      for row in try view().requests { #expect(try !details(row).contains("hunter2")) }
      for client in harness.workbench.hub.clients {
        #expect(!client.redactedLastStatement.contains("hunter2"))
        guard case .view(_, let why)? = try client.why() else { continue }
        #expect(!why.figure().texts.joined().contains("hunter2"))
      }
    }
    for command in [
      "AUTH hunter2", "auth ann hunter2", "AUHT hunter2", "HELLO 2 AUTH ann hunter2",
      "ACL SETUSER ann >hunter2", "SET url redis://:hunter2@db", "HSET u:1 password hunter2",
      "SET other 1", "MULTI", "AUTH hunter2", "GET a", "EXEC", "CONFIG SET requirepass hunter2",
    ] {
      _ = harness.send(resp(command) + command + "\r\n", from: kv)
      try check()
    }
    for text in [
      "CREATE ROLE ann PASSWORD 'hunter2'", "ALTER ROLE ann PASSWORD hunter2",
      "CREATE USER bob PASWORD 'hunter2'", "SELECT 'hunter2' AS password",
      "CREATE TABLE u (id int, password text)", "SELECT * FROM u WHERE 'hunter2' = password",
      "INSERT INTO u (id, password) VALUES (1, 'hunter2')", "SELECT 'pg://a:hunter2@db'::int",
      "SELECT id, password FROM u",
    ] {
      query(text, from: sql)
      try check()
    }
    #expect(try view().requests[0].statement == "SELECT id, password FROM u")
  }

  @Test(arguments: [
    ("mongodb", "db.t.find({n: {$nope: 1}})", "find test.t {n: {$nope: 1}}", "BadValue"),
    ("cassandra", "SELECT * FROM a.b;", "SELECT * FROM a.b", "Invalid"),
    ("bolt", "UNWIND [1, 2] AS n RETURN n;", "UNWIND [1, 2] AS n", "2 rows"),
    ("http", "GET /nope/_doc/1", "GET /nope/_doc/1", "404"),
    ("amqp", "basic.get nope", "basic.get nope", "404"),
  ])
  func `decoded requests have a text and a result`(
    scheme: String, typed: String, statement: String, result: String
  ) {
    Fuzzing.onLargeStack {
      let prompt = ConnectedPrompt(allFamilies)
      let server = prompt.network.server?.workbench
      server?.hub.startRequestMonitor(clock: VirtualClock())
      let port = scheme == "http" ? ":9200" : ""
      let replies = ["\\connect \(scheme)://localhost\(port)", typed].map(prompt.reply)
      let rows =
        ((try? server?.views.viewModel(of: .requests)) as? RequestsViewModel)?.requests ?? []
      let row = rows.first { $0.statement.hasPrefix(statement) }
      #expect(row?.result?.hasPrefix(result) == true, "\(replies) \(rows)")
    }
  }
}
