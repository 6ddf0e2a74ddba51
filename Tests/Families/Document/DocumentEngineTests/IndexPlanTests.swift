import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// On a collection whose indexes have several levels, every plan returns the same documents in the
/// same order as a collection scan.
@Suite struct IndexPlanTests {
  @Test func `index plans agree with a collection scan`() {
    forAll(seeds: 1) { random in
      var trial = try IndexTrial(seed: random.next())
      for _ in 0..<3 {
        for _ in 0..<Effort.size(short: 15, long: 45) {
          if let mismatch = try trial.checkQuery() { return mismatch }
        }
        try trial.write()
      }
      if try trial.run(["validate": "c"])["valid"] != true { return "an index is not valid" }
      let countMin = Effort.size(short: 3, long: 10)
      return trial.orderedPlanCount < countMin ? "too few plans used an index's order" : nil
    }
  }
}

/// `a`, `b` and `c` may hold arrays. `k`, `n` and `s` do not, so their indexes can cover a query.
private struct IndexTrial {
  private static let indexes: [BSONDocument] =
    RandomDocuments.indexes + [
      ["key": ["n": 1], "name": "n"], ["key": ["k": 1, "n": -1, "_id": 1], "name": "kn"],
      ["key": ["s": -1, "k": 1], "name": "sk"], ["key": ["k": 1, "a": 1], "name": "ka"],
      ["key": ["s": 1], "name": "folded", "collation": collation],
      ["key": ["k": "hashed", "n": 1], "name": "hashed"],
    ]
  private static let collation: BSONValue = ["locale": "en", "strength": 2]
  private static let hints = [
    "a", "b", "ab", "bac", "inner", "mixed", "n", "kn", "sk", "ka", "folded", "hashed", "_id_",
  ]

  private var source: RandomDocuments
  private let engine: DocumentEngine
  private let client: ClientSession
  private var nextID = 0
  private(set) var orderedPlanCount = 0

  init(seed: UInt64) throws {
    source = RandomDocuments(seed: seed)
    engine = try DocumentEngine.inMemory()
    client = engine.openClient(named: "main")
    _ = try run(["createIndexes": "c", "indexes": .array(Self.indexes.map { .document($0) })])
    // A leaf holds 128 keys, so both sizes make trees with more than one level.
    try insert(count: Effort.size(short: 500, long: 2500))
  }

  func run(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
    try engine.run(command, in: "test", session: client)
  }

  private mutating func pick<Element>(_ elements: [Element]) -> Element {
    Gen.oneOf(&source.random, elements)
  }

  private mutating func value(of field: String) -> BSONValue {
    let number = source.random.below(400) - 200
    if source.random.chance(1, in: 10) {
      return pick([source.scalar(), .double(.nan), .double(-0.0), .int64(.max), .minKey])
    }
    switch field {
    case "k": return .integer(number % 4)
    case "s": return .string(pick(["a", "A", "b", "B", "é", "ab"]) + String(number % 20))
    default: return pick([.integer(number), .int64(Int64(number)), .double(Double(number) / 2)])
    }
  }

  /// The server refuses the documents that have two arrays in one index.
  private mutating func insert(count: Int) throws {
    let documents = (nextID..<nextID + count).map { id -> BSONValue in
      var document = source.document().setting("_id", .integer(id))
      for field in ["k", "n", "s"] where source.random.chance(9, in: 10) {
        document.append(field, value(of: field))
      }
      return .document(document)
    }
    nextID += count
    _ = try run(["insert": "c", "documents": .array(documents), "ordered": false])
  }

  mutating func write() throws {
    let updates: [BSONValue] = [
      ["$set": ["n": value(of: "n"), "s": value(of: "s")]], ["$unset": ["n": 1, "a": 1]],
      ["$set": ["k": value(of: "k"), "b": source.scalar()]],
    ]
    for (remainder, update) in updates.enumerated() {
      let filter: BSONValue = ["n": ["$mod": [17, .integer(remainder)]]]
      _ = try run(["update": "c", "updates": [["q": filter, "u": update, "multi": true]]])
    }
    let low = source.random.below(200) - 100
    let range: BSONValue = ["n": ["$gte": .integer(low), "$lt": .integer(low + 15)]]
    _ = try run(["delete": "c", "deletes": [["q": range, "limit": 0]]])
    try insert(count: 100)
  }

  private mutating func filter() -> BSONDocument {
    var filter = source.random.chance(1, in: 3) ? source.query() : [:]
    for field in ["k", "n", "s"] where source.random.chance(2, in: 5) {
      let (x, y, z) = (value(of: field), value(of: field), value(of: field))
      let conditions: [BSONValue] = [
        x, ["$in": [x, y, z]], ["$in": [x, y, .null]], ["$gt": x], ["$gte": x, "$lt": y],
        ["$lte": x], ["$ne": x], ["$nin": [x, y]],
      ]
      filter.append(field, pick(conditions))
    }
    if filter["$or"] == nil, source.random.chance(1, in: 8) {
      let last = value(of: "k")
      filter.append("$or", [["k": ["$gt": last]], ["k": last, "n": ["$lt": value(of: "n")]]])
    }
    return filter
  }

  private mutating func sort() -> BSONDocument {
    // `a.b` and another field can be parallel arrays, which cannot be sorted.
    let other = source.sort()
    if source.random.chance(1, in: 5), other.count == 1 || other["a.b"] == nil { return other }
    let sign = pick([1, -1])
    let patterns: [KeyValuePairs<String, Int>] = [
      ["n": 1], ["k": 1, "n": -1], ["k": 1, "n": -1, "_id": 1], ["n": -1, "_id": 1], ["s": 1],
      ["s": -1, "k": 1], ["k": 1, "n": 1], ["k": 1, "a": 1], ["a": 1], ["_id": 1],
    ]
    return BSONDocument(pick(patterns).map { ($0, .integer($1 * sign)) })
  }

  private func documents(_ command: BSONDocument) throws(EngineError) -> [BSONDocument] {
    try run(command).value(at: "cursor.firstBatch")?.array?.compactMap(\.document) ?? []
  }

  mutating func checkQuery() throws -> String? {
    let (filter, sort) = (filter(), sort())
    let (skip, limit) = (pick([0, 0, 3, 150]), pick([1, 10, 200, 5000]))
    var common: BSONDocument = [:]
    if source.random.chance(1, in: 5) { common.append("collation", Self.collation) }
    var find = BSONDocument([("find", "c"), ("batchSize", 9999)] + common)
    find.append("filter", .document(filter))
    find.append("sort", .document(sort))
    if source.random.chance(1, in: 2), !sort.names.contains("a.b") {
      find.append("projection", .document(BSONDocument(sort.names.map { ($0, 1) })))
    }
    let all = try documents(find.setting("hint", ["$natural": 1]))
    let expected = all.dropFirst(skip).prefix(limit)
    find = find.setting("skip", .integer(skip)).setting("limit", .integer(limit))
    var stages: [BSONValue] = [
      ["$match": .document(filter)], ["$sort": .document(sort)], ["$skip": .integer(skip)],
      ["$limit": .integer(limit)],
    ]
    if let projection = find["projection"] { stages.append(["$project": projection]) }
    let aggregate: BSONDocument = [
      "aggregate": "c", "pipeline": .array(stages), "cursor": ["batchSize": 9999],
    ]
    let hinted = find.setting("hint", .string(pick(Self.hints)))
    let byID = Dictionary(uniqueKeysWithValues: all.map { ($0["_id"]?.integer, $0) })
    let expectedKeys = try keys(of: expected, sort, common["collation"])
    for command in [find, hinted, BSONDocument(Array(aggregate) + common)] {
      let found = try documents(command)
      if client.trace?.plan?.needsSort == false { orderedPlanCount += 1 }
      // Documents with equal sort keys may come in any order.
      let isSame =
        try keys(of: found[...], sort, common["collation"]) == expectedKeys
        && Set(found.map { $0["_id"]?.integer }).count == found.count
        && found.allSatisfy { document in
          byID[document["_id"]?.integer].map { Self.fields($0) == Self.fields(document) } == true
        }
      guard isSame else { return "\(ExtendedJSONWriter.text(of: command)) differs from a scan" }
    }
    return nil
  }

  /// A covered query returns fields in the index's order, and null for a missing one.
  private static func fields(_ document: BSONDocument) -> [String] {
    document.filter { !$0.value.isNull }
      .map { $0.name + ExtendedJSONWriter.text(of: $0.value, .canonical) }.sorted()
  }

  private func keys(
    of documents: ArraySlice<BSONDocument>, _ sort: BSONDocument, _ collation: BSONValue?
  ) throws -> [[UInt8]] {
    let pattern = try SortPattern(sort)
    var encoder = KeyEncoder(collation: Collation(stored: collation))
    return try documents.map { document in
      try document.withView { try pattern.key($0.start, DocumentMetadata(), &encoder) }
      return encoder.bytes
    }
  }
}
