import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// Every statement that deletes or overwrites changes exactly the documents that ``NaiveFilter``
/// selects, with and without indexes.
@Suite struct DestructiveStatementTests {
  private static let indexes: [BSONValue] = [
    ["key": ["a": 1], "name": "a"], ["key": ["b": -1], "name": "sparse", "sparse": true],
    ["key": ["a.b": 1], "name": "inner"], ["key": ["b.a": 1, "_id": -1], "name": "compound"],
    ["key": ["b": 1], "name": "partial", "partialFilterExpression": ["a": ["$gt": 1]]],
    ["key": ["$**": 1], "name": "wildcard"],
  ]

  private enum Statement: CaseIterable {
    case deleteOne, deleteMany, updateOne, updateMany, replaceOne
    case findOneAndDelete, findOneAndUpdate, findOneAndReplace

    var isMany: Bool { self == .deleteMany || self == .updateMany }

    func text(_ filter: BSONDocument) -> String {
      let call =
        "db.c.\(self)(EJSON.parse('\(ExtendedJSONWriter.text(of: .document(filter), .relaxed))')"
      return switch self {
      case .deleteOne, .deleteMany, .findOneAndDelete: call + ")"
      case .updateOne, .updateMany, .findOneAndUpdate: call + ", {$set: {hit: 1}})"
      case .replaceOne, .findOneAndReplace: call + ", {hit: 1})"
      }
    }

    /// The expected result for a document that the statement selects.
    func result(_ document: BSONDocument) -> BSONDocument? {
      switch self {
      case .deleteOne, .deleteMany, .findOneAndDelete: nil
      case .updateOne, .updateMany, .findOneAndUpdate: document.setting("hit", 1)
      case .replaceOne, .findOneAndReplace: ["_id": document["_id"] ?? .null, "hit": 1]
      }
    }
  }

  /// The counts are those of MongoDB 7.0.
  @Test func `only an identical replacement counts as unmodified`() throws {
    let engine = try DocumentEngine.inMemory()
    let client = engine.openClient(named: "test")
    let stored: BSONValue = ["_id": 1, "a": 1]
    _ = try engine.run(["insert": "c", "documents": [stored]], in: "test", session: client)
    let updates: [BSONValue] = [
      stored, ["a": 1, "_id": 1], ["a": 1], [["$replaceWith": ["a": 1]]],
      [["$replaceWith": ["a": 1, "_id": 1]]], stored,
    ]
    let counts = try updates.map { update in
      let command: BSONDocument = ["update": "c", "updates": [["q": ["_id": 1], "u": update]]]
      return try engine.run(command, in: "test", session: client)["nModified"]?.integer
    }
    #expect(counts == [0, 1, 1, 1, 1, 0])
  }

  @Test(arguments: [false, true]) func `a statement changes what its filter matches`(
    hasIndexes: Bool
  ) {
    forAll(seeds: 2) { random in
      let engine = try DocumentEngine.inMemory()
      let (session, client) = (engine.openSession(named: "main"), engine.openClient(named: "test"))
      func run(_ command: BSONDocument) throws -> BSONDocument {
        try engine.run(command, in: "test", session: client)
      }
      if hasIndexes { _ = try run(["createIndexes": "c", "indexes": .array(Self.indexes)]) }
      let documents = (0..<12).map { Draw.document(&random, depth: 0).setting("_id", .integer($0)) }
      _ = try run(["insert": "c", "documents": .array(documents.map { .document($0) })])
      let collection = try #require(engine.catalog.sorted.first)
      let (saved, before) = (collection.copy(), Self.documents(of: collection))
      for _ in 0..<80 {
        let filter = Draw.filter(&random, depth: 0)
        let statement = Gen.oneOf(&random, Statement.allCases + [.deleteMany, .updateMany])
        _ = try session.execute(statement.text(filter))
        let after = Self.documents(of: collection)
        let expected = before.keys.sorted().filter {
          NaiveFilter.matches(before[$0] ?? [:], filter)
        }
        let changed = Set(before.keys).union(after.keys).sorted().filter { before[$0] != after[$0] }
        let isRight =
          statement.isMany
          ? changed == expected
          : changed.count == min(1, expected.count) && changed.allSatisfy(expected.contains)
        guard isRight, changed.allSatisfy({ after[$0] == before[$0].flatMap(statement.result) })
        else {
          let all = ExtendedJSONWriter.text(of: .array(documents.map { .document($0) }))
          return "\(statement.text(filter)) changed \(changed); \(expected) match, of \(all)"
        }
        guard try run(["validate": "c"])["valid"] == true else { return statement.text(filter) }
        collection.restore(saved)
      }
      return nil
    }
  }

  private static func documents(of collection: Collection) -> [Int: BSONDocument] {
    var (found, next) = ([Int: BSONDocument](), 0)
    while let (record, start) = collection.records.next(from: next) {
      next = record + 1
      let document = BSONDocument(copying: start)
      found[document["_id"]?.integer ?? -1] = document
    }
    return found
  }
}

/// Small documents, and filters with many negations.
private enum Draw {
  private static let pattern = BSONValue.regex(pattern: "^x", options: "")

  static func scalar(_ random: inout SeededRandom) -> BSONValue {
    Gen.oneOf(&random, [0, 1, 2, 3, 4, 1, 2, "x", "xy", "y", .null])
  }

  static func value(_ random: inout SeededRandom, depth: Int) -> BSONValue {
    switch random.below(depth < 3 ? 7 : 3) {
    case 3...5: .array(Gen.array(&random, countMax: 3) { value(&$0, depth: depth + 1) })
    case 6: .document(document(&random, depth: depth + 1))
    default: scalar(&random)
    }
  }

  static func document(_ random: inout SeededRandom, depth: Int) -> BSONDocument {
    let names = ["a", "b"].filter { _ in random.chance(4, in: 5) }
    return BSONDocument(names.map { ($0, value(&random, depth: depth)) })
  }

  static func filter(_ random: inout SeededRandom, depth: Int) -> BSONDocument {
    if depth < 2, random.chance(1, in: 4) {
      let name = Gen.oneOf(&random, ["$and", "$or", "$nor"])
      let branches = (0...random.below(2)).map { _ in filter(&random, depth: depth + 1) }
      return BSONDocument([(name, .array(branches.map { .document($0) }))])
    }
    let paths = Gen.shuffled(&random, ["a", "b", "a.b", "b.a"]).prefix(1 + random.below(4) / 3)
    return BSONDocument(
      paths.map { ($0, random.chance(1, in: 6) ? value(&random, depth: 2) : operators(&random, 0)) }
    )
  }

  private static func operators(_ random: inout SeededRandom, _ depth: Int) -> BSONValue {
    let simple = [
      "$eq", "$ne", "$gt", "$gte", "$lt", "$lte", "$in", "$nin", "$all", "$size", "$exists",
    ]
    let nesting = depth < 2 ? ["$not", "$not", "$not", "$not", "$elemMatch", "$elemMatch"] : []
    var result = BSONDocument()
    for name in Gen.shuffled(&random, simple + nesting).prefix(1 + random.below(2)) {
      result = result.setting(name, operand(of: name, &random, depth))
    }
    return .document(result)
  }

  private static func operand(of name: String, _ random: inout SeededRandom, _ depth: Int)
    -> BSONValue
  {
    switch name {
    case "$eq", "$ne": return value(&random, depth: 2)
    case "$in", "$nin", "$all":
      return .array(Gen.array(&random, countMax: 2) { $0.chance(1, in: 8) ? pattern : scalar(&$0) })
    case "$size": return .integer(random.below(3))
    case "$exists": return .bool(random.chance(1, in: 2))
    case "$not": return random.chance(1, in: 8) ? pattern : operators(&random, depth + 1)
    case "$elemMatch":
      let inner = operators(&random, depth + 1)
      return random.chance(1, in: 2) ? inner : ["b": inner]
    default: return scalar(&random)
    }
  }
}
