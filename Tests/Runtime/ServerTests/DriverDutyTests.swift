import DocumentEngine
import EngineAPI
import Testing

@testable import BoltWire
@testable import GraphEngine

/// Retries, batches, warnings and routing of `\connect`, where they need responses that Loupe's
/// server does not give. `Scripts/Servers/retries.golden` has the others.
struct DriverDutyTests {
  private let prompt = ConnectedPrompt()

  @Test(arguments: [
    ("GET /a/_search", "503", 4, 350), ("POST /a/_search {}", "502", 4, 350),
    ("POST /a/_doc {}", "503", 1, 0), ("PUT /a/_doc/_search {}", "504", 1, 0),
    ("POST /a/_doc {}", "429", 5, 750), ("POST /a/_delete_by_query {}", "429", 1, 0),
    ("GET /_search/scroll {}", "503", 1, 0), ("GET /a", "500", 1, 0),
    ("GET /a", "429 Busy\r\nRetry-After: 1", 2, 1000),
    ("GET /a", "429 Busy\r\nRetry-After: 60", 1, 0),
  ])
  func `an HTTP request is repeated only if that is safe`(
    request: String, status: String, count: Int, milliseconds: Int64
  ) {
    var requestCount = 0
    connectToHTTP {
      requestCount += 1
      return status
    }
    _ = prompt.reply(request)
    #expect(requestCount == count && prompt.network.nowMilliseconds == milliseconds)
  }

  @Test func `the Warning header is shown`() {
    connectToHTTP { "200 OK\r\n" + #"Warning: 299 ES "old, \"x\"" "a date", 299 ES "slow""# }
    let warnings = prompt.reply("GET /a").split(separator: "\n").filter { $0.contains("WARNING") }
    #expect(warnings.map { $0.drop { $0 != " " }.drop { $0 == " " } } == [#"old, "x""#, "slow"])
  }

  /// - Parameter status: the status and headers of each response but the greeting.
  private func connectToHTTP(status: @escaping () -> String) {
    prompt.network.others[1] = { request in
      guard !request.isEmpty else { return [] }
      let head = request.starts(with: "GET / ".utf8) ? "200" : status()
      return Array("HTTP/1.1 \(head)\r\nContent-Length: 2\r\n\r\n{}".utf8)
    }
    _ = prompt.reply("\\connect http://h:1?retry_timeout=1")
  }

  @Test(arguments: [
    ("insertOne({})", 10107, "not primary", 2), ("insertOne({})", 189, "stepped down", 1),
    ("insertOne({})", 10107, "Not primary while writing to a.c", 1),
    ("insertOne({})", 11602, "interrupted", 1), ("distinct('a')", 11602, "interrupted", 2),
    ("aggregate([{$out: 'd'}])", 11602, "interrupted", 1), ("distinct('a')", 13, "denied", 1),
  ])
  func `a MongoDB command is repeated only if that is safe`(
    call: String, code: Int, message: String, count: Int
  ) {
    var commandCount = 0
    connectToMongoDB { _ in
      commandCount += 1
      guard commandCount == 1 else { return ["ok": 1, "n": 1, "values": []] }
      return ["ok": 0, "code": .integer(code), "errmsg": .string(message)]
    }
    let reply = prompt.reply("db.c.\(call)")
    #expect(commandCount == count && reply.contains(message) == (count == 1))
  }

  @Test(arguments: [
    ("[{}, {}, {}, {}, {}]", [2, 2, 1]), ("[{}, {}, {bad: 1}, {}, {}]", [2, 2]),
    ("[{bad: 1}, {}, {}], {ordered: false}", [2, 1]),
    ("[{a: 'x'.repeat(600)}, {a: 'x'.repeat(600)}, {}]", [1, 2]),
  ])
  func `insertMany keeps to the server's limits`(arguments: String, counts: [Int]) {
    var batchCounts: [Int] = []
    connectToMongoDB { command in
      let documents = (command["documents"]?.array ?? []).compactMap(\.document)
      batchCounts.append(documents.count)
      guard documents.first?["bad"] != nil else {
        return ["ok": 1, "n": .integer(documents.count)]
      }
      return [
        "ok": 1, "n": 0, "writeErrors": [["index": 0, "code": 11000, "errmsg": "duplicate"]],
      ]
    }
    let reply = prompt.reply("db.c.insertMany(\(arguments))")
    #expect(batchCounts == counts && reply.contains("duplicate") == arguments.contains("bad"))
  }

  /// - Parameter respond: answers the commands on the collection `c`.
  private func connectToMongoDB(respond: @escaping (BSONDocument) -> BSONDocument) {
    prompt.network.others[1] = { request in
      guard let command = try? BSONDocument(checking: Array(request.dropFirst(21))) else {
        return []
      }
      var reply: BSONDocument = [
        "ok": 1, "ismaster": true, "maxWriteBatchSize": 2, "maxBsonObjectSize": 1000,
      ]
      if command[command.firstName ?? ""]?.text == "c" { reply = respond(command) }
      var head: [UInt8] = []
      for number in [Int32(reply.bytes.count + 21), 1, 1, 2013, 0] {
        head.append(littleEndian: number)
      }
      return head + [0] + reply.bytes
    }
    _ = prompt.reply("\\connect mongodb://h:1")
  }

  @Test(arguments: [
    ("neo4j", ["localhost:7687"], true), ("bolt", ["localhost:7687"], false),
    // The leader steps down, is missing during an election, or cannot be reached.
    ("neo4j", ["h:1", "localhost:7687"], true), ("neo4j", ["", "", "localhost:7687"], true),
    ("neo4j", ["h:2", "h:2", "localhost:7687"], true), ("neo4j", [], false),
  ])
  func `only neo4j addresses route to the leader`(scheme: String, leaders: [String], writes: Bool) {
    var leaders = leaders[...]
    prompt.network.others[1] = { request in
      guard request.count > 3 else { return [] }
      if request[0] == 0x60 { return [0, 0, 4, 5] }
      var (response, fields): (BoltResponse, Value) = (.success, [:])
      switch BoltRequest(rawValue: request[3]) {
      case .route:
        let addresses = leaders.popFirst().flatMap { $0.isEmpty ? nil : [Value.text($0)] } ?? []
        fields = ["rt": ["servers": [["role": "WRITE", "addresses": .array(addresses)]]]]
      case .run: (response, fields) = (.failure, ["code": "Neo.ClientError.Cluster.NotALeader"])
      default: break
      }
      var bytes: [UInt8] = []
      bytes.append(boltMessage: response.rawValue, [PackStreamWriter.encoded(fields)[...]])
      return bytes
    }
    _ = prompt.reply("\\connect \(scheme)://h:1")
    #expect(prompt.reply("CREATE (:A);").contains("NotALeader") != writes)
    _ = prompt.reply("\\connect bolt://localhost")
    #expect(prompt.reply("MATCH (a) RETURN count(a);").hasSuffix(writes ? "\n1" : "\n0"))
  }
}
