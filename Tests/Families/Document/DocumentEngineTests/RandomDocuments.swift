import EngineAPI
import TestKit

@testable import DocumentEngine

/// Generates random documents and queries that are similar enough for the queries to match.
struct RandomDocuments {
  var random: SeededRandom

  init(seed: UInt64) { random = SeededRandom(seed: seed) }

  private static let names = ["a", "b", "c"]

  mutating func scalar() -> BSONValue {
    switch random.below(12) {
    case 0...4: .int32(Int32(random.below(6)))
    case 5: .double(Double(random.below(12)) / 2)
    case 6: .int64(Int64(random.below(6)))
    case 7, 8: .string(Gen.oneOf(&random, ["x", "xy", "y", "z", ""]))
    case 9: .null
    case 10: .bool(random.chance(1, in: 2))
    default: .date(Int64(random.below(4)))
    }
  }

  mutating func value(depth: Int = 0) -> BSONValue {
    switch random.below(depth < 2 ? 10 : 7) {
    case 7, 8: .array((0..<random.below(4)).map { _ in value(depth: depth + 1) })
    case 9: .document(document(depth: depth + 1))
    default: scalar()
    }
  }

  mutating func document(depth: Int = 0) -> BSONDocument {
    var fields: [(String, BSONValue)] = []
    for name in Self.names where random.chance(3, in: 4) {
      fields.append((name, value(depth: depth)))
    }
    return BSONDocument(fields)
  }

  private mutating func path() -> String {
    Gen.oneOf(&random, ["a", "b", "c", "a", "b", "a.b", "b.a", "c.b", "a.0", "_id"])
  }

  private mutating func condition() -> BSONValue {
    switch random.below(14) {
    case 0...3: return value(depth: 1)
    case 4: return ["$gt": scalar()]
    case 5: return ["$gte": scalar(), "$lt": scalar()]
    case 6: return ["$lte": scalar()]
    case 7: return ["$in": .array((0..<random.below(4)).map { _ in value(depth: 1) })]
    case 8: return ["$exists": .bool(random.chance(1, in: 2))]
    case 9: return ["$ne": scalar()]
    case 10: return ["$elemMatch": ["$gt": scalar(), "$lt": scalar()]]
    case 11: return ["$elemMatch": .document(BSONDocument([("b", scalar())]))]
    case 12: return .regex(pattern: "^x", options: "")
    default: return ["$not": ["$gt": scalar()]]
    }
  }

  mutating func query() -> BSONDocument {
    var parts: [(String, BSONValue)] = []
    for _ in 0..<1 + random.below(3) {
      let path = path()
      if !parts.contains(where: { $0.0 == path }) { parts.append((path, condition())) }
    }
    if random.chance(1, in: 8) {
      let branches = (0..<2).map { _ in BSONValue.document(BSONDocument([(path(), condition())])) }
      parts.append(("$or", .array(branches)))
    }
    if random.chance(1, in: 4) {
      let operation = Gen.oneOf(&random, ["$eq", "$gt", "$gte", "$lt", "$lte"])
      let sides = Gen.shuffled(&random, [.string("$" + path()), scalar()])
      parts.append(("$expr", .document(BSONDocument([(operation, .array(sides))]))))
    }
    return BSONDocument(parts)
  }

  mutating func sort() -> BSONDocument {
    let names = Gen.shuffled(&random, ["a", "b", "c", "a.b"]).prefix(1 + random.below(2))
    return BSONDocument(names.map { ($0, random.chance(1, in: 2) ? 1 : -1) })
  }

  static let indexes: [BSONDocument] = [
    ["key": ["a": 1], "name": "a"], ["key": ["b": -1], "name": "b"],
    ["key": ["a": 1, "b": -1], "name": "ab"], ["key": ["b": 1, "a": 1, "c": 1], "name": "bac"],
    ["key": ["a.b": 1], "name": "inner"], ["key": ["c": 1], "name": "sparse", "sparse": true],
    ["key": ["c": -1], "name": "partial", "partialFilterExpression": ["a": ["$gt": 2]]],
    ["key": ["c": 1, "a.b": 1], "name": "mixed"],
    ["key": ["$**": 1], "name": "wild", "wildcardProjection": ["c": 0]],
    ["key": ["a.0": 1], "name": "first"],
  ]
}
