import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// Definitions that earlier releases stored, and that `create` and `createIndexes` now refuse or
/// complete differently.
@Suite struct EarlierReleaseTests {
  private let disk = MemoryDisk()

  private func open() throws -> DocumentEngine {
    try DocumentEngine(
      Environment(time: VirtualClock(), disk: disk, interrupt: InterruptFlag(), seed: 1))
  }

  /// Logs a collection without any checks, and reopens the engine.
  private func stored(
    options: BSONDocument, index: BSONDocument, _ documents: [BSONValue], checkpoints: Bool
  ) throws -> (BSONDocument) throws -> BSONDocument {
    let old = try open()
    let namespace = Namespace(database: "test", collection: "c")
    let context = old.context(for: "test", old.catalog)
    let writer = DocumentWriter(old, nil, context)
    let creation = DDLCommands.creation(of: namespace, options: options, old).removing("idIndex")
    try writer.define(creation, in: "test")
    try writer.finish(isDurable: true)
    let client = old.openClient(named: "a")
    _ = try old.run(["insert": "c", "documents": .array(documents)], in: "test", session: client)
    var batch = OperationBatch()
    let timestamp = old.operations.next(atMilliseconds: 0)
    batch.begin(atMilliseconds: 0, timestamp, isTransaction: false)
    batch.command(["createIndexes": "c", "indexes": [.document(index)]], in: "test")
    try old.log(batch.take(), timestamp, count: 1, isDurable: true)
    try old.close()
    if checkpoints {
      let between = try open()
      try between.checkpoint()
      try between.close()
    }
    let engine = try open()
    let session = engine.openClient(named: "a")
    return { try engine.run($0, in: "test", session: session) }
  }

  @Test(arguments: [false, true])
  func `a default collation that was never applied loses no documents`(checkpoints: Bool) throws {
    let index: BSONDocument = ["key": ["s": 1], "name": "s", "unique": true]
    let run = try stored(
      options: ["collation": ["locale": "en", "strength": 2], "validationLevel": "typo"],
      index: index, [["_id": "a", "s": "x"], ["_id": "A", "s": "X"]], checkpoints: checkpoints)
    #expect(try run(["count": "c", "query": ["_id": "a"]])["n"] == 2)
    #expect(try run(["count": "c", "query": ["s": "x"]])["n"] == 2)
    #expect(try run(["createIndexes": "c", "indexes": [.document(index)]])["numIndexesAfter"] == 2)
  }

  @Test(arguments: [false, true])
  func `parallel arrays under a positional index path stay readable`(checkpoints: Bool) throws {
    let run = try stored(
      options: [:], index: ["key": ["t": 1, "l.0": 1], "name": "i"],
      [["_id": 1, "t": [1, 2], "l": [3]]], checkpoints: checkpoints)
    #expect(try run(["count": "c", "query": ["t": 2], "hint": "i"])["n"] == 1)
    #expect(try run(["insert": "c", "documents": [["t": [1], "l": [3]]]])["n"] == 0)
  }

  @Test(arguments: [false, true])
  func `keys that are equal only under the new rules stay in a unique index`(checkpoints: Bool)
    throws
  {
    let collation: BSONValue = ["locale": "de_DE", "strength": 1]
    let run = try stored(
      options: [:], index: ["key": ["s": 1], "name": "s", "unique": true, "collation": collation],
      [["_id": 1, "s": "Maße"], ["_id": 2, "s": "Masse"]], checkpoints: checkpoints)
    #expect(try run(["count": "c"])["n"] == 2)
    #expect(try run(["validate": "c"])["valid"] == true)
    #expect(try run(["insert": "c", "documents": [["s": "MASSE"]]])["n"] == 0)
  }
}
