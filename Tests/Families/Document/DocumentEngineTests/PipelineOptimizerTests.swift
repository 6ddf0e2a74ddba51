import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// Moving a `$match` changes the plan but not the results. `$facet` runs its stages as written.
@Suite struct PipelineOptimizerTests {
  private static func stage(_ source: inout RandomDocuments) -> BSONValue {
    let names = Gen.shuffled(&source.random, ["a", "b", "c"])
    let (x, y) = (names[0], names[1])
    let path = Gen.oneOf(&source.random, [x, x, x + ".b"])
    let read = BSONValue.string("$" + Gen.oneOf(&source.random, [y, y, y + ".a", "_id"]))
    let value = Gen.oneOf(&source.random, [read, read, 1, 0, ["b": 1], "$$REMOVE"])
    let projections: [BSONDocument] = [
      [path: 1], [path: 0], [x: 1, y: 1, "_id": 0], [path: read, y: 1], ["_id": 0], ["_id": 1],
      ["_id": read], [x: ["b": 0]], [x: ["b": 1]], ["_id": 1, x: 0], [x: ["$literal": 0]],
    ]
    let unwinding: BSONDocument = [
      "path": .string("$" + path), "includeArrayIndex": .string(y),
      "preserveNullAndEmptyArrays": .bool(source.random.chance(1, in: 2)),
    ]
    let stages: [BSONValue] = [
      ["$set": .document([path: value])],
      ["$addFields": .document([x: read, y: .string("$" + x)])],
      ["$project": .document(Gen.oneOf(&source.random, projections))],
      ["$project": .document(Gen.oneOf(&source.random, projections))],
      ["$unset": .string(path)], ["$sort": ["_id": -1]], ["$unwind": .string("$" + path)],
      ["$unwind": .document(unwinding)], ["$match": .document(source.query())],
      ["$unionWith": "c"], ["$redact": "$$DESCEND"],
      [
        "$lookup": [
          "from": "c", "localField": .string(y), "foreignField": "_id", "as": .string(path),
        ]
      ],
    ]
    return Gen.oneOf(&source.random, stages)
  }

  @Test func `an optimized pipeline returns the documents of the written one`() {
    forAll(seeds: 3) { random in
      var source = RandomDocuments(seed: random.next())
      let engine = try DocumentEngine.inMemory()
      let client = engine.openClient(named: "main")
      func run(_ command: BSONDocument) throws -> [BSONValue] {
        try engine.run(command, in: "test", session: client).value(at: "cursor.firstBatch")?.array
          ?? []
      }
      func texts(_ values: [BSONValue]) -> [String] {
        values.map { ExtendedJSONWriter.text(of: $0) }.sorted()
      }
      _ = try run([
        "createIndexes": "c",
        "indexes": .array(RandomDocuments.indexes.prefix(2).map { .document($0) }),
      ])
      let documents = (0..<40).map {
        BSONValue.document(source.document().setting("_id", .integer($0)))
      }
      _ = try run(["insert": "c", "documents": .array(documents)])
      var movedCount = 0
      for _ in 0..<120 {
        var stages = (0...source.random.below(3)).map { _ in Self.stage(&source) }
        let parts = BSONValue.array(source.query().map { .document(BSONDocument([$0])) })
        let junction = Gen.oneOf(&source.random, ["$and", "$and", "$or", "$nor"])
        stages.append(["$match": .document([junction: parts])])
        if PipelineOptimizer.optimized(stages) != stages { movedCount += 1 }
        var command: BSONDocument = ["aggregate": "c", "cursor": ["batchSize": 100_000]]
        command.set("pipeline", [["$facet": ["all": .array(stages)]]])
        let expected = texts(try run(command).first?.document?["all"]?.array ?? [])
        let found = texts(try run(command.setting("pipeline", .array(stages))))
        guard found == expected else {
          return "\(ExtendedJSONWriter.text(of: .array(stages))) returns \(found), not \(expected)"
        }
      }
      return movedCount > 30 ? nil : "only \(movedCount) pipelines were changed"
    }
  }
}
