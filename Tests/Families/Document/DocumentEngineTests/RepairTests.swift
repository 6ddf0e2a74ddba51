import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// Writes a data folder like the releases whose record pages lost documents. In all tests, document
/// 3 makes its page grow, and deleting 1 and 2 then loses it.
private final class LegacyFolder {
  private let disk = MemoryDisk()
  private var engine: DocumentEngine
  private var records: [Int: Int] = [:]

  init(index: BSONValue = ["key": ["u": 1], "name": "u", "unique": true]) throws {
    engine = try Self.open(disk)
    try define(
      DDLCommands.creation(of: Namespace(database: "test", collection: "c"), options: [:], engine))
    try define(["createIndexes": "c", "indexes": [index]])
    for id in 1...2 { try insert(["_id": .integer(id), "u": .integer(id)]) }
    try insert(["_id": 3, "u": 3, "text": .string(String(repeating: "x", count: 30_000))])
  }

  private static func open(_ disk: MemoryDisk) throws -> DocumentEngine {
    try DocumentEngine(
      Environment(time: VirtualClock(), disk: disk, interrupt: InterruptFlag(), seed: 1))
  }

  private var collection: Collection {
    get throws { try #require(engine.catalog.sorted.first) }
  }

  private func log(_ write: (inout OperationBatch) throws -> Void) throws {
    var batch = OperationBatch()
    let timestamp = engine.operations.next(atMilliseconds: 0)
    batch.begin(atMilliseconds: 0, timestamp, isTransaction: false)
    let flags = batch.bytes.count - 1
    try write(&batch)
    var bytes = batch.bytes
    bytes[flags] = 0
    try engine.log(bytes, timestamp, count: batch.count, isDurable: true)
  }

  func define(_ command: BSONDocument) throws {
    try Definitions(engine, engine.catalog).apply(command, in: "test")
    try log { $0.command(command, in: "test") }
  }

  func insert(_ document: BSONDocument) throws {
    let collection = try collection
    let record = collection.records.nextRecord
    records[document["_id"]?.integer ?? 0] = record
    try document.withView { view in
      collection.records.put(view.start, at: record)
      try log { $0.insert(view.start, at: record, into: collection) }
    }
  }

  func set(_ name: String, _ value: BSONValue, of id: Int) throws {
    let (collection, record) = (try collection, try #require(records[id]))
    let old = try #require(collection.records.document(record))
    try BSONDocument(copying: old).setting(name, value).withView { new in
      try log { $0.update(record, from: old, to: new.start, in: collection, .computed) }
      collection.records.put(new.start, at: record)
    }
  }

  func delete(_ id: Int) throws {
    let (collection, record) = (try collection, try #require(records[id]))
    let old = try #require(collection.records.document(record))
    try log { $0.delete(record, old, from: collection) }
    collection.records.remove(record)
  }

  /// Deletes 1 and 2, and drops 3 from memory without writing to the journal.
  func lose(checkpoints: Bool) throws {
    try delete(1)
    try delete(2)
    try collection.records.remove(3)
    if checkpoints { try engine.checkpoint() }
  }

  /// - Returns: the notices.
  func reopen() throws -> [String] {
    try engine.close()
    engine = try Self.open(disk)
    return engine.recoveryReport.repairs
  }

  func run(_ command: BSONDocument, in database: String = "test") throws -> BSONDocument {
    try engine.run(command, in: database, session: engine.openClient(named: "main"))
  }

  func find(_ name: String, in database: String) throws -> [BSONValue] {
    let reply = try run(
      ["find": .string(name), "sort": ["_id": 1], "projection": ["text": 0]], in: database)
    return reply.value(at: "cursor.firstBatch")?.array ?? []
  }

  /// Opens the folder twice: the first opening repairs and reports, the second finds nothing.
  func expect(notice: String, documents: [BSONValue], moved: [BSONValue] = []) throws {
    for isFirst in [true, false] {
      let notices = try reopen()
      #expect(notices.map { $0.contains(notice) } == (isFirst ? [true] : []), "\(notices)")
      #expect(try find("c", in: "test") == documents)
      #expect(try find("lost_and_found.test.c", in: "local") == moved)
      #expect(try run(["count": "c"])["n"]?.integer == documents.count)
      #expect(try run(["validate": "c"])["valid"] == true)
    }
  }
}

@Suite struct RepairTests {
  @Test(arguments: [false, true]) func `a lost document is restored`(checkpoints: Bool) throws {
    let folder = try LegacyFolder()
    try folder.set("u", 30, of: 3)
    try folder.lose(checkpoints: checkpoints)
    try folder.insert(["_id": 4, "u": 4])
    try folder.expect(
      notice: "restored 1 document (_id 3)", documents: [["_id": 3, "u": 30], ["_id": 4, "u": 4]])
  }

  @Test(arguments: [false, true], [["_id": 3, "u": 9], ["_id": 9, "u": 3]] as [BSONDocument])
  func `repair keeps a later write of the same key`(checkpoints: Bool, later: BSONDocument) throws {
    let folder = try LegacyFolder()
    try folder.lose(checkpoints: checkpoints)
    try folder.insert(later)
    try folder.expect(
      notice: "moved 1 document (_id 3) to local.lost_and_found.test.c",
      documents: [.document(later)], moved: [["_id": 3, "u": 3]])
  }

  @Test(arguments: [false, true]) func `repair keeps a later delete`(checkpoints: Bool) throws {
    let folder = try LegacyFolder()
    try folder.lose(checkpoints: checkpoints)
    try folder.insert(["_id": 3, "u": 9])
    try folder.delete(3)
    try folder.expect(notice: "moved 1 document", documents: [], moved: [["_id": 3, "u": 3]])
  }

  @Test func `an index that was made unique over duplicates opens`() throws {
    let folder = try LegacyFolder(index: ["key": ["u": 1], "name": "u"])
    try folder.insert(["_id": 4, "u": 1])
    try folder.define(["collMod": "c", "index": ["key": ["u": 1], "name": "u", "unique": true]])
    try folder.expect(
      notice: "moved 1 document (_id 1)",
      documents: [["_id": 2, "u": 2], ["_id": 3, "u": 3], ["_id": 4, "u": 1]],
      moved: [["_id": 1, "u": 1]])
  }

  @Test func `an undamaged folder and later deletes give no notice`() throws {
    let folder = try LegacyFolder()
    try folder.delete(1)
    #expect(try folder.reopen() == [])
    _ = try folder.run(["delete": "c", "deletes": [["q": ["_id": 2], "limit": 1]]])
    #expect(try folder.reopen() == [])
    #expect(try folder.find("c", in: "test") == [["_id": 3, "u": 3]])
  }
}
