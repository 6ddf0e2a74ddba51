import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

@Suite struct ItemListTests {
  private static let setup = [
    "db.c.insertMany([0, 1, 2, 3, 4, 5].map(n => ({_id: n, n, tags: [n, 9]})))",
    "db.c.createIndex({n: 1})", "db.createCollection('log', {capped: true, size: 4096, max: 2})",
    "db.ttl.createIndex({at: 1}, {expireAfterSeconds: 1})",
    "db.u.createIndex({n: 1}, {unique: true})",
    "const s = db.getMongo().startSession(), t = s.getDatabase('test').c",
  ]

  private static func statement(_ random: inout SeededRandom) -> String {
    let (id, n) = (random.below(9), random.below(4))
    let statements = [
      "db.c.insertOne({_id: \(id), n: \(n), tags: [\(n), \(id)]})",
      "db.c.insertMany([{n: \(n)}, {_id: \(id)}])",
      "db.c.updateOne({_id: \(id)}, {$set: {n: \(n)}})",
      "db.c.updateMany({n: {$gte: \(n)}}, {$addToSet: {tags: \(id)}})",
      "db.c.replaceOne({_id: \(id)}, {n: \(n)}, {upsert: true})", "db.c.deleteOne({_id: \(id)})",
      "db.c.findOneAndDelete({n: \(n)})", "db.c.find({n: \(n)})", "db.c.countDocuments({tags: 9})",
      "db.c.createIndex({tags: -1})", "db.c.dropIndex('tags_-1')", "db.log.insertOne({n: \(n)})",
      "db.ttl.insertOne({at: new Date()})", "\\advance 61000",
      "db.c.aggregate([{$limit: \(id + 1)}, {$out: 'u'}])", "db.c.aggregate([{$merge: 'm'}])",
      "db.m.renameCollection('r', true)", "db.r.drop()", "s.startTransaction()",
      "t.insertOne({n: \(n)})", "s.commitTransaction()", "s.abortTransaction()",
      "\\view doc.pipeline",
    ]
    return statements[random.below(statements.count)]
  }

  private static func state(_ harness: FamilyHarness) throws -> [ItemID: String] {
    var state: [ItemID: String] = [:]
    for collection in try #require(harness.runningEngine as? DocumentEngine).catalog.sorted {
      var next = 0
      while let (record, document) = collection.records.next(from: next) {
        state[ItemID(collection.itemCollection, "\(record)")] = ExtendedJSONWriter.text(
          of: BSONDocument(copying: document))
        next = record + 1
      }
      for index in collection.indexes {
        var cursor = KeyCursor(index.tree, from: [0])
        while let entry = cursor.entry {
          state[ItemID(collection.indexItemPrefix + index.name, entry.itemKey)] = ""
          cursor.next()
        }
      }
    }
    return state
  }

  @Test func `the marked documents and index entries are those that a statement changed`() throws {
    try FamilyHarness.checkMarks(
      documentEngineFamily, setup: Self.setup, statementCount: 80, statement: Self.statement,
      state: Self.state)
  }

  @Test func `the lists hold all documents, index entries and operations`() throws {
    let harness = try FamilyHarness(documentEngineFamily)
    let bulk = "db.c.insertMany(Array.from({length: 150}, (_, n) => ({_id: n + 20, n: n + 5})))"
    for line in Self.setup + [bulk, "db.c.createIndex({n: -1})"] { _ = harness.run(line) }
    var random = SeededRandom(seed: 1)
    for _ in 0..<20 { _ = harness.run(Self.statement(&random)) }
    let views = [
      ["doc.collection", "c"], ["doc.index", "n_1"], ["doc.index", "n_-1"], ["doc.oplog"],
    ]
    for words in views {
      let list = try #require(try harness.itemList(words[0], Array(words.dropFirst())))
      #expect(try FamilyHarness.checkedRows(of: list).count > KeyNode.countMax)
    }
  }

  @Test func `reloading from disk cancels the marks of writes that were not logged`() throws {
    let harness = try FamilyHarness(documentEngineFamily)
    for line in Self.setup { _ = harness.run(line) }
    let engine = try #require(harness.runningEngine as? DocumentEngine)
    let recorder = ItemRecorder()
    engine.itemRecorder = recorder
    try engine.catalog.sorted[0].remove(1)
    engine.catalog.remove(engine.catalog.sorted[0])
    #expect(!recorder.writeMarks.isEmpty)
    try engine.loadFromDisk()
    #expect(recorder.writeMarks.isEmpty)
  }
}
