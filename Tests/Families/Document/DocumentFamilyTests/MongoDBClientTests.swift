import DocumentEngine
import DocumentFamily
import EngineAPI
import ServerKit
import Testing

/// Retries and batches of `\connect`, with responses from a mock server.
struct MongoDBClientTests {
  private let prompt = ConnectedPrompt([documentFamily])

  @Test(arguments: [
    ("insertOne({})", 10107, "not primary", 2), ("insertOne({})", 189, "stepped down", 1),
    ("insertOne({})", 10107, "Not primary while writing to a.c", 1),
    ("insertOne({})", 11602, "interrupted", 1), ("distinct('a')", 11602, "interrupted", 2),
    ("aggregate([{$out: 'd'}])", 11602, "interrupted", 1), ("distinct('a')", 13, "denied", 1),
  ])
  func `a MongoDB command is retried only if that is safe`(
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
  func `insertMany respects the server's limits`(arguments: String, counts: [Int]) {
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

  /// - Parameter respond: returns the reply to each command on the collection `c`.
  private func connectToMongoDB(respond: @escaping (BSONDocument) -> BSONDocument) {
    prompt.network.mockPorts[1] = { request in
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
}
