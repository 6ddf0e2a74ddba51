import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import DocumentEngine

/// Tests a collection and its indexes against a dictionary model, through the whole engine.
/// Documents of mixed sizes grow, shrink and are deleted between restarts, checkpoints and `\undo`.
@Suite struct CollectionModelTests {
  enum Step {
    /// Inserts the document, or changes its size.
    case write(id: Int, sizeBytes: Int)
    case delete(from: Int, count: Int)
    /// An `$out` that fails on a duplicate key after it has replaced the documents.
    case failedOut
    case checkpoint, restart, crash, undo
  }

  @Test func `a collection keeps exactly the documents that were written`() {
    forAll(seeds: 4, generate: Self.steps, holds: Self.mismatch)
  }

  private static func steps(_ random: inout SeededRandom) -> [Step] {
    (0..<60).map { _ in
      let id = random.below(8)
      return switch random.below(20) {
      case 0: .checkpoint
      case 1: random.chance(1, in: 2) ? .restart : .crash
      case 2, 3: .undo
      case 4: .failedOut
      case 5...9: .delete(from: id, count: 1 + random.below(5))
      default: .write(id: id, sizeBytes: random.below(Gen.oneOf(&random, [9, 9, 900, 25_000])))
      }
    }
  }

  private static func mismatch(_ steps: [Step]) throws -> String? {
    let harness = try FamilyHarness(documentEngineFamily)
    _ = harness.run("db.c.createIndex({u: 1}, {unique: true})")
    _ = harness.run("db.c.createIndex({tags: 1, size: -1})")
    // The sizes of the documents by their `_id`, and those before each change.
    var (model, history) = ([Int: Int](), [[Int: Int]]())
    for (number, step) in steps.enumerated() {
      let before = model
      switch step {
      case .write(let id, let size):
        guard model[id] != size else { continue }
        let fields = "u: \(id), size: \(size), tags: [\(size % 3), 3], text: 'x'.repeat(\(size))"
        _ = harness.run("db.c.updateOne({_id: \(id)}, {$set: {\(fields)}}, {upsert: true})")
        model[id] = size
      case .delete(let first, let count):
        _ = harness.run("db.c.deleteMany({u: {$gte: \(first), $lt: \(first + count)}})")
        model = model.filter { !(first..<first + count).contains($0.key) }
      case .failedOut:
        _ = harness.run("db.aggregate([{$documents: [{u: 1}, {u: 1}]}, {$out: 'c'}])")
      case .checkpoint: _ = harness.run("\\checkpoint")
      case .restart, .crash:
        _ = harness.run("\\\(step)")
        history = []
      case .undo:
        guard let earlier = history.popLast() else { continue }
        _ = harness.run("\\undo")
        model = earlier
      }
      if case .undo = step {} else if model != before { history.append(before) }
      if let wrong = difference(harness, model) { return "after step \(number), \(step): \(wrong)" }
    }
    return nil
  }

  private static func difference(_ harness: FamilyHarness, _ model: [Int: Int]) -> String? {
    guard let collection = (harness.host.engine as? DocumentEngine)?.catalog.sorted.first else {
      return "there is no collection"
    }
    if let broken = collection.records.checkInvariants() { return broken }
    var (found, next, keys) = ([Int: Int](), 0, KeyList())
    while let (record, start) = collection.records.next(from: next) {
      next = record + 1
      let document = BSONDocument(copying: start)
      found[document["_id"]?.integer ?? -1] = document["text"]?.text?.utf8.count
      for index in collection.indexes {
        guard (try? index.keys.make(start, into: &keys)) != nil else { return "no keys" }
        var areThere = true
        keys.forEach { key, _ in
          let entry = KeyCursor(index.tree, from: Array(key), record: record).entry
          if entry != KeyEntry(key, record: record) { areThere = false }
        }
        guard areThere else { return "index \(index.name) lacks a key of record \(record)" }
      }
    }
    guard found == model, collection.records.count == model.count else {
      return "it holds \(found.sorted(by: <)), not \(model.sorted(by: <))"
    }
    let counts = collection.indexes.map(\.tree.count)
    guard counts == [model.count, model.count, 2 * model.count] else { return "keys: \(counts)" }
    return collection.indexes.lazy.compactMap { $0.tree.checkInvariants() }.first
  }
}
