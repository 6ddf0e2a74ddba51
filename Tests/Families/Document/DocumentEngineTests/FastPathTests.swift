import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// Each fast path gives the results of a formulation that cannot use it.
@Suite struct FastPathTests {
  private let engine: DocumentEngine
  private let client: ClientSession

  init() throws {
    engine = try DocumentEngine.inMemory()
    client = engine.openClient(named: "main")
  }

  @discardableResult
  private func run(_ command: BSONDocument) throws -> BSONDocument {
    let reply = try engine.run(command, in: "test", session: client)
    #expect(reply["writeErrors"] == nil)
    return reply
  }

  private func json(_ text: String) throws -> BSONValue {
    try ExtendedJSONReader.value(String(text.map { $0 == "'" ? "\"" : $0 }))
  }

  private func insert(_ documents: [BSONValue], index: BSONValue? = nil) throws {
    if let index { try run(["createIndexes": "c", "indexes": [["key": index, "name": "i"]]]) }
    let numbered = documents.enumerated().map { id, value in
      BSONValue.document((value.document ?? [:]).setting("_id", .integer(id)))
    }
    try run(["insert": "c", "documents": .array(numbered)])
  }

  private func aggregate(_ stages: String) throws -> [BSONValue] {
    try run(["aggregate": "c", "pipeline": json("[\(stages)]"), "cursor": ["batchSize": 9999]])
      .value(at: "cursor.firstBatch")?.array ?? []
  }

  private func find(_ filter: String, _ options: BSONDocument = [:]) throws -> [BSONValue] {
    var command: BSONDocument = ["find": "c", "filter": try json(filter), "batchSize": 9999]
    for (name, value) in options { command.append(name, value) }
    return try run(command).value(at: "cursor.firstBatch")?.array ?? []
  }

  private func insertRandom(count: Int, index: BSONValue? = nil) throws {
    var source = RandomDocuments(seed: 7)
    try insert((0..<count).map { _ in .document(source.document()) }, index: index)
  }

  @Test(arguments: [
    "{'$eq': ['$a', '$$b']}", "{'$and': [{'$eq': ['$$b', '$a.b']}, {'$eq': ['$c', '$$c']}]}",
    "{'$in': ['$a', ['$$b', '$$c']]}", "{'$eq': ['$_id', {'$add': ['$$id', 1]}]}",
    "{'$and': [{'$isArray': '$a'}, {'$in': ['$$b', '$a']}]}",
    "{'$and': [{'$isNumber': '$a'}, {'$eq': [{'$abs': '$a'}, '$$b']}]}",
  ])
  func `a correlated lookup finds what a scan finds`(condition: String) throws {
    try insertRandom(count: 30, index: ["c": 1])
    func lookup(_ condition: String, _ rest: String) throws -> [BSONValue] {
      try aggregate(
        "{'$lookup': {'from': 'c', 'as': 'x', 'let': {'b': '$b', 'c': '$c', 'id': '$_id'},"
          + "'pipeline': [{'$match': {'$expr': \(condition)}}\(rest)]}}")
    }
    for rest in ["", ", {'$sort': {'_id': -1}}, {'$limit': 2}"] {
      #expect(try lookup(condition, rest) == lookup("{'$or': [\(condition)]}", rest))
    }
  }

  @Test(arguments: [1, -1])
  func `a lookup through an index finds equal values only`(direction: Int) throws {
    let values: [BSONValue] = ["x", "x\0y", 1, 1.0, [1, 2], .int64(1 << 60), .int64(1 << 60 + 1)]
    try insert(values.map { ["k": $0] }, index: ["k": .integer(direction)])
    let found = try aggregate(
      "{'$lookup': {'from': 'c', 'localField': 'k', 'foreignField': 'k', 'as': 'x'}},"
        + "{'$project': {'n': {'$size': '$x'}}}")
    #expect(found.map { $0.document?["n"]?.integer } == [1, 1, 3, 3, 3, 1, 1])
  }

  @Test func `a repeated scan reads only the candidates of its hash table`() throws {
    try insert((0..<100).map { ["k": .integer($0)] })
    let context = engine.context(for: "test", engine.catalog)
    let collection = engine.catalog.collection(Namespace(database: "test", collection: "c"))
    var examined = 0
    for key in 0..<100 {
      let query = try PreparedQuery(
        collection, ["$expr": ["$eq": ["$k", "$$key"]]], sort: [:], hint: nil, context,
        try Query.scope(["key": .integer(key)], context))
      #expect(try query.records(limit: .max) == [key + 1])
      examined += query.counts.documentsExamined
    }
    #expect(examined < 500)
  }

  @Test(arguments: [
    "{'$unwind': '$a'}, {'$group': {'_id': '$a', 'all': {'$push': '$$ROOT.b'}}}",
    "{'$unwind': {'path': '$a.b', 'includeArrayIndex': 'c'}}, {'$project': {'c': 1, 'a': 1}}",
    "{'$sort': {'b': 1}}, {'$match': {'$or': [{'c': 1}, {'a': null}]}}, {'$count': 'n'}",
    "{'$set': {'b.c': '$a'}}, {'$project': {'a': 0}}, {'$sortByCount': '$b'}",
    "{'$sort': {'a': 1}},"
      + "{'$group': {'_id': 0, 't': {'$top': {'sortBy': {'c': 1}, 'output': '$b'}}}}",
    "{'$lookup': {'from': 'c', 'localField': 'b', 'foreignField': 'c', 'as': 'a'}},"
      + "{'$unwind': '$a'}, {'$project': {'c': 1, 'a.b': 1}}",
  ])
  func `dropping unused fields changes no result`(stages: String) throws {
    try insertRandom(count: 30)
    // Only the first stage that copies documents drops fields, and `$redact` may read any.
    let whole = "{'$set': {'_id': '$_id'}}, {'$redact': '$$KEEP'}, "
    #expect(try aggregate(stages) == aggregate(whole + stages))
  }

  @Test(arguments: ["$sum", "$avg", "$min", "$max", "$first", "$last", "$minN", "$lastN"])
  func `a wide window equals a group of its rows`(name: String) throws {
    try insertRandom(count: 60)
    let function = "'\(name)': " + (name.hasSuffix("N") ? "{'n': 3, 'input': '$a'}" : "'$a'")
    let rows = try aggregate(
      "{'$setWindowFields': {'sortBy': {'_id': 1},"
        + "'output': {'x': {\(function), 'window': {'documents': [-30, 5]}}}}}")
    for row in stride(from: 0, to: 60, by: 7) {
      let group = try aggregate(
        "{'$match': {'_id': {'$gte': \(row - 30), '$lte': \(row + 5)}}},"
          + "{'$group': {'_id': 0, 'x': {\(function)}}}")
      let (found, expected) = (rows[row].document?["x"], group.first?.document?["x"])
      #expect(ExpressionLibrary.compare(found, expected) == 0)
    }
  }

  @Test(arguments: ["2dsphere", "2d"])
  func `a geospatial index finds what a scan finds`(kind: String) throws {
    var random = SeededRandom(seed: 3)
    let locations = try (0..<120).map { number -> BSONValue in
      let (x, y) = (random.below(36) * 10 - 180, random.below(17) * 10 - 80)
      let line = "{'type': 'LineString', 'coordinates': [[\(x), \(y)], [\(x + number % 9), 85]]}"
      let other = kind == "2d" ? "[[\(x), \(y)], [\(x + 3), \(y)]]" : line
      return try json("{'p': \(number % 4 == 0 ? other : "[\(x), \(y)]")}")
    }
    try insert(locations, index: ["p": .string(kind)])
    let near = "{'p': {'$nearSphere': [179, 60], '$minDistance': 0.2}}"
    let shapes = [
      "'$geoWithin': {'$centerSphere': [[-175, 70], 0.6]}",
      "'$geoWithin': {'$box': [[-20, -20], [40, 50]]}", "'$geoWithin': {'$center': [[0, 0], 50]}",
      "'$geoIntersects': {'$geometry': {'type': 'LineString', 'coordinates': [[0, 70], [90, 70]]}}",
    ]
    for filter in shapes.map({ "{'p': {\($0)}}" }) {
      let found = try find(filter)
      #expect(client.trace?.indexName == "i")
      #expect(try found == find(filter, ["hint": ["$natural": 1]]))
    }
    let sorted = try find(near)
    #expect(try find(near, ["limit": 2]) == Array(sorted.prefix(2)))
    #expect(client.trace?.documentsExamined ?? .max < 40)
    // A partial index has no cells to search, so its query reads every document.
    try run(["dropIndexes": "c", "index": "i"])
    let partial: BSONValue = [
      "key": ["p": .string(kind)], "name": "i", "partialFilterExpression": ["_id": ["$gte": 0]],
    ]
    try run(["createIndexes": "c", "indexes": [partial]])
    #expect(try find(near) == sorted)
  }
}
