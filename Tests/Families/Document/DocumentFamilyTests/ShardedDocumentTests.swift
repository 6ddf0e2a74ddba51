import EngineAPI
import EngineHost
import Foundation
import ServerKit
import TestKit
import Testing

@testable import DocumentEngine
@testable import DocumentFamily

/// Random commands on sharded doc against one node, from the prompt and from a driver. Each command
/// must give the same reply, or be refused without changing any document.
@Suite struct ShardedDocumentTests {
  /// Parts of the messages with which mongos refuses a write.
  private static let refusals = [
    "on a sharded collection must", "with sharded findAndModify", "Failed to target upsert",
    "Shard key update is not allowed", "when updating the shard key field",
  ]

  private static let setup = [
    "db.t.insertMany([...Array(12).keys()].map(i => ({_id: i, k: i % 5, v: i * 7 % 10,"
      + " s: ['tea', 'Tea', 'ink'][i % 3], a: [i % 2, i % 3]})))",
    "db.t.createIndex({v: 1}, {sparse: true})", "db.t.createIndex({s: 'text'})",
    "db.u.insertMany([0, 1, 2, 3].map(i => ({_id: i, k: 3 - i, s: 'tea', v: i})))",
    "db.createView('w', 't', [{$set: {k: '$v'}}])",
  ]

  @Test(arguments: ["sharded", "sharded by=k", "sharded by=s", "sharded by=k range=1,3"])
  func `shards reply as one node does`(topology: String) {
    Fuzzing.onLargeStack {
      forAll(
        seeds: 1,
        generate: { random in
          var commands = RandomCommands(random: SeededRandom(seed: random.next()))
          return (0..<70).map { _ in commands.next() }
        },
        holds: { commands in try Self.difference(in: commands, on: topology) })
    }
  }

  @Test func `a layout of an earlier version keeps its hashes`() throws {
    let stored: BSONDocument = [
      "database": "test", "collection": "t", "field": "k", "hashed": true,
      "chunks": [["min": .minKey, "shard": 0], ["min": .int64(0), "shard": 1]],
    ]
    let layout = try #require(ShardLayout(stored, shardCount: 2))
    #expect(layout.key.hashedField == "k" && !layout.normalizesKeys)
    #expect(ShardLayout(layout.document, shardCount: 2) == layout)
  }

  private static func difference(in commands: [String], on topology: String) throws -> String? {
    let sharded = try ClusterBench(documentFamily, topology)
    let single = try ClusterBench(documentFamily, nil)
    for line in setup where sharded.run(line) != single.run(line) { return "setup: \(line)" }
    for command in commands {
      let isTyped = command.utf8.count % 3 == 0
      let reply = try run(command, on: sharded, isTyped: isTyped)
      let isRefused = refusals.contains { reply.contains($0) }
      let expected = isRefused ? reply : try run(command, on: single, isTyped: isTyped)
      if reply != expected { return "\(command)\n sharded: \(reply)\n one node: \(expected)" }
      guard command.contains("date") || command.contains("delete") || isRefused else { continue }
      let all = "{'find': 't', 'sort': {'_id': 1}}"
      let (found, singleResult) = (try run(all, on: sharded), try run(all, on: single))
      if found != singleResult {
        return "after \(command)\n sharded: \(found)\n one node: \(singleResult)"
      }
    }
    // Every document must be on the shard that its key selects.
    let misplaced =
      "db.t.find().toArray().filter(d => !db.t.findOne({_id: d._id, k: d.k ?? null,"
      + " s: d.s ?? null})).length"
    return sharded.run(misplaced) == "0" ? nil : "documents are on the wrong shard"
  }

  /// - Returns: the reply, or the batches of a cursor. Whether an empty batch ends a cursor depends
  ///   on the plan, so it is left out.
  private static func run(_ text: String, on bench: ClusterBench, isTyped: Bool = false) throws
    -> String
  {
    let json = text.replacingOccurrences(of: "'", with: "\"")
    if isTyped {
      return bench.run(
        "r = db.runCommand(\(json)); out = [];"
          + " while (r.cursor) { out.push(r.cursor.firstBatch ?? r.cursor.nextBatch);"
          + " r = r.cursor.id == 0 ? {} : db.runCommand({getMore: r.cursor.id, batchSize: 3,"
          + " collection: r.cursor.ns.slice('test.'.length)}) };"
          + " EJSON.stringify([out.filter(batch => batch.length), r])")
    }
    var command = try #require(try ExtendedJSONReader.value(json).document)
    let session = try bench.host.hostedSession(named: "driver")
    var parts: [BSONValue] = []
    while true {
      let request = DocumentRequest(command.setting("$db", "test"))
      guard case .reply(.bulk(let bytes)) = try bench.host.execute(.request(request), in: session)
      else { return "no reply" }
      let reply = try BSONDocument(checking: bytes).removing("operationTime")
      let cursor = reply["cursor"]?.document
      if cursor?["nextBatch"] != [] { parts.append(.document(cursor?.removing("id") ?? reply)) }
      guard let id = cursor?["id"], id.integer != 0 else {
        return ExtendedJSONWriter.text(of: .array(parts), .canonical)
      }
      let collection = (cursor?["ns"]?.text ?? "").dropFirst("test.".count)
      command = ["getMore": id, "collection": .string(String(collection)), "batchSize": 3]
    }
  }
}

/// Commands as JSON in single quotes. Their results do not depend on the order of storage.
private struct RandomCommands {
  var random: SeededRandom
  /// IDs are never reused, because an `_id` is unique only within a shard.
  var lastID = 11

  private mutating func pick(_ choices: [String]) -> String { choices[random.below(choices.count)] }

  /// Some of the options, each with a leading comma.
  private mutating func some(_ options: [String]) -> String {
    options.filter { _ in random.below(3) == 0 }.map { ", " + $0 }.joined()
  }

  private mutating func newID() -> Int {
    lastID += 1
    return lastID
  }

  private mutating func word() -> String { pick(["'tea'", "'Tea'", "'TEA'", "'ink'"]) }

  private mutating func filter() -> String {
    let (id, k, s) = (random.below(lastID), random.below(6), word())
    return pick([
      "{}", "{'_id': \(id)}", "{'k': \(k)}", "{'k': \(k).0}", "{'s': \(s)}", "{'k': null}",
      "{'k': {'$in': [\(k), 2]}}", "{'k': {'$gte': \(k)}}", "{'k': {'$ne': \(k)}}",
      "{'$or': [{'k': \(k)}, {'k': 1}]}", "{'$or': [{'k': \(k)}, {'s': \(s)}]}",
      "{'$and': [{'v': {'$lt': 8}}, {'s': {'$eq': \(s)}}]}", "{'s': {'$regex': '^t'}}",
      "{'$nor': [{'k': \(k)}]}", "{'a': 2}", "{'$expr': {'$gt': ['$v', '$k']}}",
      "{'k': {'$no': 1}}",
    ])
  }

  /// A filter that matches at most one document.
  private mutating func uniqueFilter() -> String {
    let id = random.below(lastID)
    return "{'_id': \(id)\(some(["'k': \(id % 5)", "'s': \(word())"]))}"
  }

  private mutating func update() -> String {
    pick([
      "{'$inc': {'v': 1}}", "{'$set': {'k': \(random.below(6))}}", "{'$set': {'s': \(word())}}",
      "{'$unset': {'v': 1}}", "{'$rename': {'v': 'k'}}", "[{'$set': {'v': {'$add': ['$k', 1]}}}]",
      "{'$addToSet': {'a': 2}}", "{'$set': {'v': 1, 'k': 1}}", "{'$bad': {'v': 1}}",
    ])
  }

  private static let collation = "'collation': {'locale': 'en', 'strength': 2}"
  private static let hint = "'hint': 'v_1'"

  mutating func next() -> String { random.below(2) == 0 ? read() : write() }

  private mutating func read() -> String {
    let name = pick(["'t'", "'t'", "'t'", "'w'", "'missing'"])
    let options = some([Self.collation, Self.hint])
    let (skip, limit) = (random.below(4), 1 + random.below(5))
    let slice = some(["'skip': \(skip)", "'limit': \(limit)"])
    let sort = pick([
      "{'_id': -1}", "{'v': 1, '_id': 1}", "{'s': -1, '_id': 1}", "{'a': 1, '_id': 1}",
    ])
    let stages = pick([
      "{'$sort': \(sort)}, {'$skip': \(skip)}, {'$limit': \(limit)}", "{'$count': 'n'}",
      "{'$skip': \(skip)}, {'$limit': \(limit)}, {'$group': {'_id': 1, 'n': {'$sum': 1}}}",
      "{'$group': {'_id': '$k', 'mean': {'$avg': '$v'}}}, {'$sort': {'_id': 1}}",
      "{'$lookup': {'from': \(pick(["'t'", "'u'", "'w'"])), 'localField': 'v', 'foreignField': 'k',"
        + " 'as': 'j'}}, {'$set': {'j': {'$size': '$j'}}}, {'$sort': {'_id': 1}}",
      "{'$facet': {'n': [{'$unionWith': {'coll': 'u', 'pipeline': [{'$unionWith': 't'}]}},"
        + " {'$count': 'n'}]}}",
    ])
    return pick([
      "{'find': \(name), 'filter': \(filter()), 'sort': \(sort)\(slice)\(options)"
        + some(["'batchSize': \(random.below(3))", "'projection': {'_id': 0, 'a': 1}"]) + "}",
      "{'find': 't', 'filter': {'$text': {'$search': \(word())}}, 'sort': \(sort)\(slice)}",
      "{'count': \(name), 'query': \(filter())\(slice)\(options)}",
      "{'distinct': \(name), 'key': \(pick(["'k'", "'a'"])), 'query': \(filter())"
        + some([Self.collation]) + "}",
      "{'aggregate': \(name), 'pipeline': [{'$match': \(filter())}, \(stages)],"
        + " 'cursor': {'batchSize': 2}\(options)}",
    ])
  }

  private mutating func write() -> String {
    let options = some([Self.collation, Self.hint])
    let ordered = some(["'ordered': false"])
    let document = "'k': \(random.below(6)), 's': \(word()), 'v': \(random.below(10))"
    let (first, second) = (newID(), newID())
    let upsert = "{'_id': \(first), 'k': \(random.below(6)), 's': \(word())}"
    let count = "'u': {'$inc': {'n': 1}}"
    return pick([
      "{'insert': 't', 'documents': [{'_id': \(first), \(document)}, {'_id': \(second), 'k': 0},"
        + some([" {'_id': \(second), 'k': 0},"]).dropFirst()
        + " {'_id': \(newID()), 'k': 4}]\(ordered)}",
      "{'update': 't', 'updates': [{'q': \(filter()), 'u': \(update()), 'multi': true\(options)}]}",
      "{'update': 't', 'updates': [{'q': \(uniqueFilter()), 'u': \(update())\(options)}]}",
      "{'update': 't', 'updates': [{'q': \(uniqueFilter()), 'u': {\(document)}\(options)}]}",
      "{'update': 't', 'updates': [{'q': \(filter()), \(count), 'multi': true}, {'q': {'_id': 0},"
        + " 'u': {'$inc': {'s': 1}}}, {'q': \(upsert), \(count), 'upsert': true}]\(ordered)}",
      "{'update': 't', 'updates': [{'q': \(upsert), 'u': \(update()), 'upsert': true\(options)}]}",
      "{'delete': 't', 'deletes': [{'q': \(uniqueFilter()), 'limit': 1\(options)},"
        + " {'q': {'v': \(random.below(10)), 's': \(word())}, 'limit': 0\(options)}]}",
      "{'findAndModify': 't', 'query': \(pick([filter(), uniqueFilter()])),"
        + " 'sort': {'v': -1, '_id': 1}, "
        + pick(["'remove': true", "'update': \(update())", "'update': \(update()), 'new': true"])
        + some(["'fields': {'s': 0}"]) + options + "}",
    ])
  }
}
