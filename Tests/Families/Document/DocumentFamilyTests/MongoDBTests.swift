import DocumentFamily
import EngineAPI
import EngineHost
import ServerKit
import TestKit
import Testing

@testable import DocumentEngine
@testable import MongoWire
@testable import Server
@testable import Workbench

/// Tests MongoDB's wire protocol at the byte level.
@Suite struct MongoDBTests {
  private let harness = Harness([documentFamily])

  /// Wraps a command in an OP_MSG message.
  private static func message(_ command: BSONDocument, id: Int32 = 7) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(littleEndian: Int32(21 + command.bytes.count))
    for number in [id, 0, 2013, 0] { bytes.append(littleEndian: number) }
    return bytes + [0] + command.bytes
  }

  /// The reply documents, without the `operationTime` field that every reply has.
  private static func documents(in output: [UInt8]) -> [BSONDocument] {
    var (documents, rest) = ([BSONDocument](), output[...])
    while let size = rest.int32(at: rest.startIndex), size <= rest.count {
      let document = BSONDocument(trusting: Array(rest.prefix(size).dropFirst(21)))
      documents.append(document.removing("operationTime"))
      rest = rest.dropFirst(size)
    }
    return documents
  }

  private func run(_ command: BSONDocument, from socket: Int) -> String {
    let replies = Self.documents(in: harness.send(Self.message(command), from: socket))
    return replies.map { ExtendedJSONWriter.text(of: $0.removing("ok")) }.joined(separator: "\n")
  }

  @Test func `recorded driver requests get the replies that MongoDB would send`() {
    let socket = harness.connect()
    var cursor = Recordings.pymongoCursor
    var replies: [String] = []
    for recorded in Recordings.pymongo {
      var message = Recordings.bytes(of: recorded)
      for offset in message.indices.dropLast(8) {
        let found = message[offset..<offset + 8].reversed().reduce(UInt64(0)) {
          $0 << 8 | UInt64($1)
        }
        guard found == UInt64(bitPattern: Recordings.pymongoCursor) else { continue }
        for index in 0..<8 {
          message[offset + index] = UInt8(truncatingIfNeeded: cursor >> (8 * Int64(index)))
        }
      }
      for var reply in Self.documents(in: harness.send(message, from: socket)) {
        if let open = reply["cursor"]?.document, case .int64(let id)? = open["id"], id != 0 {
          cursor = id
          reply = reply.setting("cursor", .document(open.setting("id", "open")))
        }
        replies.append(ExtendedJSONWriter.text(of: reply.removing("ok")))
      }
    }
    #expect(replies.first?.contains(#""hosts":["127.0.0.1:27017"],"setName":"rs0""#) == true)
    let duplicate =
      "E11000 duplicate key error collection: shop.pens index: _id_ dup key: { _id: 1 }"
    let expected = [
      #"{"n":3}"#,
      #"{"cursor":{"firstBatch":[{"_id":1,"colour":"red"}],"id":"open","ns":"shop.pens"}}"#,
      #"{"cursor":{"nextBatch":[{"_id":2,"colour":"red"}],"id":"open","ns":"shop.pens"}}"#,
      #"{"cursor":{"nextBatch":[],"id":0,"ns":"shop.pens"}}"#, #"{"n":1,"nModified":1}"#, "{}",
      #"{"n":0,"writeErrors":[{"index":0,"code":11000,"errmsg":"\#(duplicate)","#
        + #""keyPattern":{"_id":1},"keyValue":{"_id":1}}]}"#,
      "{}",
    ]
    #expect(Array(replies.dropFirst()) == expected)
    #expect(harness.connections.workbench.hub.clients.first?.program == "books")
  }

  /// Malformed messages, each with a substring of the expected final reply.
  private static let broken: [(bytes: [UInt8], response: String)] = [
    (Array("GET / HTTP/1.1\r\n".utf8), "over HTTP on the native driver port"),
    ([0, 0, 0, 7] + [UInt8](repeating: 0, count: 12), "48000000 bytes"),
    ([16, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 9, 0, 0, 0], "operation 9 is not supported"),
    ([20, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0xDD, 7, 0, 0, 0, 0, 0, 0], "no command"),
    ([20, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0xDD, 7, 0, 0, 4, 0, 0, 0], "flags"),
    (
      [26, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0xDD, 7, 0, 0, 0, 0, 0, 0, 0, 99, 0, 0, 0, 0],
      "an invalid section"
    ),
  ]

  @Test(arguments: broken.indices)
  func `a malformed message closes its connection with a reason`(index: Int) {
    let (socket, other) = (harness.connect(), harness.connect())
    let reply = harness.send(Self.broken[index].bytes, from: socket)
    #expect(String(decoding: reply, as: UTF8.self).contains(Self.broken[index].response))
    #expect(harness.closedClients == [socket])
    #expect(run(["ping": 1, "$db": "admin"], from: other) == "{}")
  }

  @Test func `invalid documents are rejected and the connection stays open`() {
    let socket = harness.connect()
    var deep: BSONDocument = ["a": 1]
    for _ in 0..<300 { deep = ["a": .document(deep)] }
    #expect(
      run(["find": "a", "filter": .document(deep), "$db": "t"], from: socket).contains("nested"))
    #expect(run(["nonsense": 1, "$db": "t"], from: socket).contains(#""code":59"#))
    #expect(run(["ping": 1], from: socket).contains("$db"))
    #expect(run(["ping": 1, "$db": "t"], from: socket) == "{}")
  }

  @Test func `handshake and session fields are checked`() {
    let socket = harness.connect()
    let process = BSONValue.objectID(ObjectID(high: 1, low: 1))
    let id = BSONValue.binary([UInt8](repeating: 0, count: 16), subtype: 4)
    func hello(_ version: BSONValue) -> BSONDocument {
      ["hello": 1, "maxAwaitTimeMS": 5, "topologyVersion": version]
    }
    // The codes are those of MongoDB 7.0.
    let refused: [(command: BSONDocument, code: Int)] = [
      (["hello": 1, "helloOk": "x"], 14), (["hello": 1, "maxAwaitTimeMS": 5], 31368),
      (hello(["processId": process]), 40414), (hello(["processId": 1, "counter": .int64(0)]), 14),
      (hello(["processId": process, "counter": .int64(0), "x": 1]), 40415),
      (["endSessions": [], "x": 1], 40415), (["endSessions": [["id": id, "x": 1]]], 40415),
      (["find": "c", "lsid": [:]], 40414), (["find": "c", "lsid": ["id": "x"]], 14),
      (["find": "c", "$readPreference": ["mode": "x"]], 2),
      (["find": "c", "$readPreference": ["mode": "nearest", "maxStalenessSeconds": 1]], 160),
    ]
    for (command, code) in refused {
      #expect(run(command.setting("$db", "admin"), from: socket).contains(#""code":\#(code),"#))
    }
    #expect(run(["endSessions": [["id": id]], "comment": 1, "$db": "admin"], from: socket) == "{}")
  }

  @Test func `a fault matches the command or its collection, not the documents`() {
    let socket = harness.connect()
    harness.workbench.hub.injection.faults = ["delete", "shop.inks"].map {
      ClientFault(familyIndex: 0, event: $0, number: 1, action: .error(code: "112", message: $0))
    }
    func insert(into name: BSONValue) -> String {
      run(["insert": name, "documents": [["delete": "shop.inks"]], "$db": "shop"], from: socket)
    }
    #expect(insert(into: "pens") == #"{"n":1}"#)
    #expect(insert(into: "inks").contains(#""errmsg":"shop.inks""#))
    let delete: BSONDocument = ["delete": "pens", "deletes": [], "$db": "shop"]
    #expect(run(delete, from: socket).contains(#""errmsg":"delete""#))
  }

  @Test(arguments: ["11600", "InterruptedAtShutdown"])
  func `an injected error has its code and its label`(code: String) {
    harness.workbench.hub.injection.faults = [
      ClientFault(
        familyIndex: 0, event: "insert", number: 1, action: .error(code: code, message: ""))
    ]
    let insert: BSONDocument = [
      "insert": "a", "documents": [], "txnNumber": .int64(1), "$db": "shop",
    ]
    let reply = run(insert, from: harness.connect())
    #expect(reply.contains(#""code":11600"#) && reply.contains("RetryableWriteError"), "\(reply)")
  }

  @Test(arguments: [false, true])
  func `a retry on a new connection is applied once`(inTransaction: Bool) {
    func numbered(_ command: BSONDocument) -> BSONDocument {
      let command = command.setting("txnNumber", .int64(1))
        .setting("lsid", ["id": .binary(Array(1...16), subtype: 4)])
      return inTransaction ? command.setting("autocommit", false) : command
    }
    let first = harness.connect()
    var last = numbered(["insert": "a", "documents": [["n": 1]], "$db": "shop"])
    if inTransaction {
      _ = run(last.setting("startTransaction", true), from: first)
      last = numbered(["commitTransaction": 1, "$db": "admin"])
    }
    let reply = run(last, from: first)
    harness.disconnect(first)
    let second = harness.connect()
    #expect(run(last, from: second) == reply)
    #expect(run(["count": "a", "$db": "shop"], from: second) == #"{"n":1}"#)
  }

  @Test func `awaitable commands block until there is a change or a timeout`() throws {
    let (monitor, reader, writer) = (harness.connect(), harness.connect(), harness.connect())
    let hello = Self.documents(
      in: harness.send(Self.message(["hello": 1, "$db": "admin"]), from: monitor))[0]
    let version = try #require(hello["topologyVersion"])
    let next: BSONDocument = [
      "hello": 1, "topologyVersion": version, "maxAwaitTimeMS": 10_000, "$db": "admin",
    ]
    #expect(harness.send(Self.message(next), from: monitor).isEmpty)
    _ = run(["create": "c", "$db": "t"], from: writer)
    let watch: BSONDocument = [
      "aggregate": "c", "pipeline": [["$changeStream": [:]]], "cursor": [:], "$db": "t",
    ]
    let stream = Self.documents(in: harness.send(Self.message(watch), from: reader))[0]
    let more: BSONDocument = [
      "getMore": try #require(stream["cursor"]?.document?["id"]), "collection": "c", "$db": "t",
    ]
    #expect(harness.send(Self.message(more), from: reader).isEmpty)
    _ = run(["insert": "other", "documents": [["_id": 1]], "$db": "t"], from: writer)
    #expect(harness.take(reader).isEmpty)
    _ = run(["insert": "c", "documents": [["_id": 1]], "$db": "t"], from: writer)
    let events = Self.documents(in: harness.take(reader))
    #expect(events.first?.value(at: "cursor.nextBatch")?.array?.count == 1)
    #expect(harness.send(Self.message(more), from: reader).isEmpty)
    harness.wait(milliseconds: 1000)
    #expect(Self.documents(in: harness.take(reader)).count == 1)
    #expect(harness.take(monitor).isEmpty)
    harness.wait(milliseconds: 9000)
    #expect(Self.documents(in: harness.take(monitor)).count == 1)
  }

  private static let session: BSONValue = ["id": .binary(Array(0..<16), subtype: 4)]

  private static func inTransaction(_ command: BSONDocument, isFirst: Bool = false) -> BSONDocument
  {
    var command = command
    for (name, value) in [("lsid", session), ("txnNumber", .int64(5)), ("autocommit", false)] {
      command.append(name, value)
    }
    if isFirst { command.append("startTransaction", true) }
    return command
  }

  @Test func `a transaction belongs to its session across connections`() {
    let (first, second) = (harness.connect(), harness.connect())
    let insert: BSONDocument = ["insert": "c", "documents": [["_id": 1]], "$db": "t"]
    let count: BSONDocument = ["count": "c", "$db": "t"]
    #expect(run(Self.inTransaction(insert, isFirst: true), from: first) == #"{"n":1}"#)
    #expect(run(count, from: second) == #"{"n":0}"#)
    let distinct: BSONDocument = ["distinct": "c", "key": "_id", "$db": "t"]
    #expect(run(Self.inTransaction(distinct), from: second) == #"{"values":[1]}"#)
    harness.connections.close(first)
    let commit = Self.inTransaction(["commitTransaction": 1, "$db": "admin"])
    #expect(run(commit, from: second) == "{}")
    #expect(run(count, from: second) == #"{"n":1}"#)
    let more: BSONDocument = ["insert": "c", "documents": [["_id": 2]], "$db": "t"]
    _ = run(Self.inTransaction(more, isFirst: true), from: second)
    harness.connections.close(second)
    let third = harness.connect()
    #expect(run(commit, from: third) == "{}")
    #expect(run(count, from: third) == #"{"n":2}"#)
    // The first command of this transaction was lost.
    #expect(run(commit.setting("txnNumber", .int64(6)), from: third).contains("NoSuchTransaction"))
  }

  @Test func `a disconnected transaction keeps its locks for its lifetime`() {
    let (first, second) = (harness.connect(), harness.connect())
    let insert: BSONDocument = ["insert": "c", "documents": [["_id": 1]], "$db": "t"]
    _ = run(["create": "c", "$db": "t"], from: first)
    _ = run(Self.inTransaction(insert, isFirst: true), from: first)
    harness.disconnect(first)
    #expect(run(insert, from: second).isEmpty, "the write waits")
    harness.wait(milliseconds: 60_000)
    let third = harness.connect()
    #expect(run(["count": "c", "$db": "t"], from: third) == #"{"n":1}"#)
    let commit = Self.inTransaction(["commitTransaction": 1, "$db": "admin"])
    #expect(run(commit, from: third).contains("NoSuchTransaction"))
  }

  @Test func `error labels depend on the command`() {
    let getMore: BSONDocument = ["getMore": 1]
    let cases: [(ErrorCode, BSONDocument, String?)] = [
      (.hostUnreachable, getMore, "ResumableChangeStreamError"),
      (.staleEpoch, getMore, "ResumableChangeStreamError"),
      (.changeStreamFatalError, getMore, "NonResumableChangeStreamError"),
      (.hostUnreachable, ["find": "c"], nil),
      (.preparedTransactionInProgress, Self.inTransaction(getMore), "TransientTransactionError"),
      (
        .readConcernMajorityNotAvailableYet, ["insert": "c", "txnNumber": 1], "RetryableWriteError"
      ),
    ]
    for (code, command, label) in cases {
      #expect(EngineError.server(code, "").label(for: command) == label)
    }
  }

  @Test func `a retried write is applied once, and undo reverts it`() throws {
    let socket = harness.connect()
    _ = run(["insert": "c", "documents": [["_id": 1, "n": 0]], "$db": "t"], from: socket)
    let update: BSONDocument = [
      "update": "c", "updates": [["q": [:], "u": ["$inc": ["n": 1]]]], "$db": "t",
      "lsid": Self.session, "txnNumber": .int64(1),
    ]
    let find: BSONDocument = ["distinct": "c", "key": "n", "$db": "t"]
    for _ in 0..<2 { #expect(run(update, from: socket) == #"{"n":1,"nModified":1}"#) }
    #expect(run(find, from: socket) == #"{"values":[1]}"#)
    let undone = try harness.workbench.time.undo(in: nil)
    #expect(undone.map(\.description) == ["update t.c"])
    #expect(run(find, from: socket) == #"{"values":[0]}"#)
  }

  @Test func `a database that exists is not a copy, even with @ in its name`() throws {
    let prompt = try harness.workbench.currentSession().session
    _ = try prompt.execute("db.getSiblingDB('t@x').c.insertOne({})")
    let socket = harness.connect()
    _ = run(["insert": "c", "documents": [["_id": 1]], "$db": "t@x"], from: socket)
    harness.disconnect(socket)
    #expect(run(["count": "c", "$db": "t@x"], from: harness.connect()) == #"{"n":2}"#)
    #expect(run(["count": "c", "$db": "t"], from: harness.connect()) == #"{"n":0}"#)
  }

  @Test func `a transaction outside of a copy commits on a connection that has used one`() {
    let (socket, other) = (harness.connect(), harness.connect())
    _ = run(["insert": "c", "documents": [["_id": 1]], "$db": "t"], from: socket)
    _ = run(["find": "c", "$db": "t@x"], from: other)
    let insert: BSONDocument = ["insert": "c", "documents": [["_id": 2]], "$db": "t"]
    _ = run(Self.inTransaction(insert, isFirst: true), from: socket)
    #expect(run(Self.inTransaction(["commitTransaction": 1, "$db": "admin"]), from: other) == "{}")
    #expect(run(["count": "c", "$db": "t"], from: socket) == #"{"n":2}"#)
  }

  @Test func `a name with @ is a copy, and its transactions end there`() {
    let (socket, other) = (harness.connect(), harness.connect())
    let count: BSONDocument = ["count": "c", "$db": "t"]
    _ = run(["insert": "c", "documents": [["_id": 1]], "$db": "t"], from: socket)
    let insert: BSONDocument = ["insert": "c", "documents": [["_id": 2]], "$db": "t@x"]
    _ = run(Self.inTransaction(insert, isFirst: true), from: socket)
    #expect(run(count, from: socket) == #"{"n":1}"#)
    _ = run(["find": "c", "$db": "t@x"], from: other)
    _ = run(count, from: other)
    let commit = Self.inTransaction(["commitTransaction": 1, "$db": "admin"])
    #expect(run(commit, from: other) == "{}")
    #expect(run(["count": "c", "$db": "t@x"], from: socket) == #"{"n":2}"#)
    #expect(run(["find": "c", "$db": "t@x"], from: socket).contains(#""ns":"t@x.c""#))
    #expect(run(count, from: socket) == #"{"n":1}"#)
  }

  /// A reply is written in pieces of 256 documents, and holds at most 16 MiB.
  @Test(arguments: [
    (count: 700, padding: 0, batchSize: 0, expected: [699]), (700, 0, 300, [300, 300, 99]),
    (700, 0, 256, [256, 256, 187]), (301, 60_000, 0, [279, 21]),
  ])
  func `getMore returns each document once`(
    count: Int, padding: Int, batchSize: Int, expected: [Int]
  ) throws {
    let socket = harness.connect()
    let text = BSONValue.string(String(repeating: "x", count: padding))
    for start in stride(from: 0, to: count, by: 100) {
      let documents = (start..<min(count, start + 100)).map {
        BSONValue.document(["_id": .integer($0), "text": text])
      }
      _ = run(["insert": "c", "documents": .array(documents), "$db": "t"], from: socket)
    }
    func reply(_ command: BSONDocument) throws -> BSONDocument {
      try #require(Self.documents(in: harness.send(Self.message(command), from: socket)).first)
    }
    var id = try reply(["find": "c", "batchSize": 1, "$db": "t"]).value(at: "cursor.id")
    var batches: [[Int]] = []
    while let cursor = id, cursor.integer != 0 {
      let more = try reply([
        "getMore": cursor, "collection": "c", "batchSize": .integer(batchSize), "$db": "t",
      ])
      let batch = more.value(at: "cursor.nextBatch")?.array ?? []
      batches.append(batch.compactMap { $0.document?["_id"]?.integer })
      id = more.value(at: "cursor.id")
    }
    #expect(batches.map(\.count) == expected)
    #expect(Array(batches.joined()) == Array(1..<count))
  }
}
