import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// A query returns the same documents regardless of its plan.
@Suite struct EquivalenceTests {
  @Test func `indexes change the plan but not the results`() throws {
    for seed in Effort.seeds(4, from: 1) {
      if let complaint = try mismatch(seed: seed) {
        Issue.record(Comment(rawValue: "seed \(seed): \(complaint)"))
        return
      }
    }
  }

  private func mismatch(seed: UInt64) throws -> String? {
    var source = RandomDocuments(seed: seed)
    let engine = try DocumentEngine.inMemory()
    let client = engine.openClient(named: "main")
    func run(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
      try engine.run(command, in: "test", session: client)
    }
    _ = try run(["create": "c"])
    for index in RandomDocuments.indexes {
      _ = try run(["createIndexes": "c", "indexes": [.document(index)]])
    }
    for id in 0..<40 {
      let ids: [BSONValue] = [
        .integer(id), .double(Double(id)), .string("x\(id)"), .date(Int64(id)),
      ]
      var document: BSONDocument = ["_id": Gen.oneOf(&source.random, ids)]
      for (name, value) in source.document() { document.append(name, value) }
      // The insert may fail, because an index cannot contain parallel arrays.
      _ = try run(["insert": "c", "documents": [.document(document)]])
      if source.random.chance(1, in: 6) {
        _ = try run(["delete": "c", "deletes": [["q": ["_id": .integer(id / 2)], "limit": 1]]])
      }
      if source.random.chance(1, in: 4) {
        let update: BSONValue = ["$set": .document(BSONDocument([("b", source.value())]))]
        _ = try run(["update": "c", "updates": [["q": ["_id": .integer(id / 3)], "u": update]]])
      }
    }
    let valid = try run(["validate": "c"])
    if valid["valid"] != true { return ExtendedJSONWriter.text(of: valid) }
    for _ in 0..<25 {
      let trial = Trial(query: source.query(), order: source.sort(), run: run)
      if let complaint = try trial.mismatch() {
        let plan = client.trace.map { PlanViewModel($0) }
        return "\(complaint), by \(plan?.index ?? "a scan") \(plan?.bounds ?? [])"
      }
    }
    return nil
  }
}

/// Runs one query with every plan and compares the results.
private struct Trial {
  let query: BSONDocument
  let order: BSONDocument
  let run: (BSONDocument) throws(EngineError) -> BSONDocument

  private func find(_ fields: BSONDocument) throws(EngineError) -> [BSONValue] {
    var command: BSONDocument = ["find": "c", "filter": .document(query), "batchSize": 1000]
    for (name, value) in fields { command.append(name, value) }
    return try run(command).value(at: "cursor.firstBatch")?.array ?? []
  }

  private func ids(_ documents: [BSONValue]) -> [String] {
    documents.map { ExtendedJSONWriter.text(of: $0.document?["_id"] ?? .null) }.sorted()
  }

  private func keys(_ documents: [BSONValue]) throws -> [[UInt8]] {
    let pattern = try SortPattern(order)
    return try documents.map { document in
      var encoder = KeyEncoder()
      try document.document?.withView { try pattern.key($0.start, DocumentMetadata(), &encoder) }
      return encoder.bytes
    }
  }

  func mismatch() throws -> String? {
    let words = ExtendedJSONWriter.text(of: query)
    let expected = try find(["hint": ["$natural": 1]])
    let hints: [BSONDocument] =
      [[:]] + ["a", "b", "ab", "bac", "inner", "mixed", "first"].map { ["hint": .string($0)] }
    for hint in hints {
      let found = try find(hint)
      if ids(found) != ids(expected) {
        return "\(words) finds \(ids(found)), a scan \(ids(expected))"
      }
    }
    let sorted = try find(["sort": .document(order)])
    let isSorted = try keys(sorted) == keys(expected).sorted { $0.lexicographicallyPrecedes($1) }
    return isSorted
      ? nil : "\(words) is not sorted by \(ExtendedJSONWriter.text(of: order)): \(ids(sorted))"
  }
}
