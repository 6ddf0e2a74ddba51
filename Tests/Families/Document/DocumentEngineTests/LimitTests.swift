import EngineAPI
import TestKit
import Testing

@testable import DocumentEngine

/// Stops a statement at a chosen poll of the gauge, by an interrupt or by reporting no free memory.
private final class Tripwire: MemoryGauge {
  let interrupt = InterruptFlag()
  var readingsLeft = Int.max
  var isInterrupting = true

  func freeBytes(wanted: Int) -> Int {
    readingsLeft -= 1
    guard readingsLeft <= 0 else { return .max }
    if isInterrupting { interrupt.set() }
    return isInterrupting ? .max : 0
  }
}

/// No statement can crash the process, and every long-running one can be stopped.
@Suite struct LimitTests {
  private static func project(_ expression: String) -> String {
    "db.c.aggregate([{$project: {x: \(expression)}}]).toArray()"
  }

  private static func reduce(_ count: Int, _ start: String, _ step: String) -> String {
    "{$reduce: {input: {$range: [0, \(count)]}, initialValue: \(start), in: \(step)}}"
  }

  private static let tooDeep = [
    project(reduce(300, "[]", "['$$value']")), project(reduce(300, "{}", "{a: '$$value'}")),
    project(reduce(300, "[]", "{$map: {input: [1], in: '$$value'}}")),
    project(reduce(300, "{}", "{$setField: {field: 'a', input: {}, value: '$$value'}}")),
    project(reduce(300, "[1]", "{$zip: {inputs: ['$$value']}}")),
    project(reduce(300, "{}", "{$arrayToObject: [[['a', '$$value']]]}")),
    "db.c.updateOne({}, [{$set: {x: \(reduce(300, "[]", "['$$value']"))}}])",
    "db.c.aggregate(Array(30).fill({$set: {['x.'.repeat(20) + 'x']: '$$ROOT'}})).toArray()",
    "db.c.aggregate(Array(110).fill({$facet: {a: []}})).toArray()",
    "db.c.aggregate([{$unwind: {path: '$a', includeArrayIndex: 'i.'.repeat(9999) + 'i'}}]).next()",
    "db.c.updateOne({}, {$set: {['x.'.repeat(9999) + 'x']: 1}})",
    "db.c.updateOne({['x.'.repeat(9999) + 'x']: 1}, {$set: {y: 1}}, {upsert: true})",
  ]

  private static let large = "'x'.repeat(1e6)"

  private static let tooLarge = [
    project(reduce(100, large, "['$$value', '$$value']")), project("{$range: [0, 2e9]}"),
    project("{$map: {input: {$range: [0, 1000]}, in: \(large)}}"),
    project("{$replaceAll: {input: 'a'.repeat(1000), find: 'a', replacement: \(large)}}"),
    "db.c.updateOne({}, {$set: {'a.$[]': \(large)}})",
    "db.c.aggregate([{$unwind: '$a'}, {$group: {_id: 0, x: {$push: \(large)}}}]).toArray()",
  ]

  private static let long = [
    project("{$filter: {input: '$a', cond: {$size: {$map: {input: '$a', in: {$size: '$a'}}}}}}"),
    project(reduce(1000, "0", reduce(1000, "0", reduce(1000, "0", "'$$value'")))),
    "db.c.aggregate([{$set: {b: '$a', c: '$a'}}, {$unwind: '$a'}, {$unwind: '$b'},"
      + " {$unwind: '$c'}, {$match: {c: 'no'}}]).toArray()",
    "db.c.aggregate([{$set: {b: 'x'.repeat(5000)}}, {$unwind: '$a'}, {$unset: '_id'},"
      + " {$out: 'c'}])",
    "db.c.findOneAndUpdate({}, [{$set: {x: \(reduce(1000, "0", reduce(1000, "0", "'$a'")))}}])",
    "db.c.find({$expr: {$regexMatch: {input: 'ab'.repeat(1e5), regex: /(a|b){200}\\d/}}}).next()",
    "(() => { let a = []; for (;;) a.push({}) })()",
    "(() => { let a = [1]; for (let i = 0; i < 60; i++) a = [a, a]; a.flat(99) })()",
    "Array(1e4).fill(\(large)).join()", "JSON.stringify(Array(1e4).fill(\(large)))",
    "'a'.repeat(1e4).replaceAll('a', \(large))", "db.c.insertOne({x: Array(900).fill(\(large))})",
    "7n ** 300000n",
  ]

  /// Runs a statement on one document whose field `a` has 300 elements.
  /// - Returns: its error. The collection must be unchanged afterward.
  private func failure(of statement: String, _ tripwire: Tripwire, atReading reading: Int = .max)
    throws -> EngineError?
  {
    let budget = StatementBudget(interrupt: tripwire.interrupt, memory: tripwire, intervalBytes: 1)
    let engine = try DocumentEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let (session, client) = (engine.openSession(named: "main"), engine.openClient(named: "test"))
    let document: BSONValue = ["_id": 1, "a": .array((0..<300).map { .integer($0) })]
    // This insert is acknowledged without a sync. Rolling back a later statement must not lose it.
    let insert: BSONDocument = ["insert": "c", "documents": [document], "writeConcern": ["w": 1]]
    _ = try engine.run(insert, in: "test", session: client)
    tripwire.readingsLeft = reading
    let failure = Fuzzing.onLargeStack { () -> EngineError? in
      do throws(EngineError) { _ = try session.execute(statement) } catch { return error }
      return nil
    }
    tripwire.readingsLeft = .max
    tripwire.interrupt.clear()
    let found = try engine.run(["find": "c"], in: "test", session: client)
    #expect(found.value(at: "cursor.firstBatch") == [document])
    return failure
  }

  @Test(arguments: tooDeep) func `nesting is bounded where values are built`(text: String) throws {
    #expect(try failure(of: text, Tripwire())?.code == "Overflow")
  }

  @Test(arguments: tooLarge) func `size is bounded where values are built`(text: String) throws {
    #expect(try failure(of: text, Tripwire())?.code == "ExceededMemoryLimit")
  }

  @Test(arguments: long) func `a long statement polls time and memory`(text: String) throws {
    let tripwire = Tripwire()
    #expect(try failure(of: text, tripwire, atReading: 3)?.category == .interrupted)
    tripwire.isInterrupting = false
    #expect(try failure(of: text, tripwire, atReading: 3)?.category == .limit)
  }

  @Test func `an interrupted update keeps earlier unsynced writes`() throws {
    let text =
      "db.runCommand({update: 'c', updates: [{q: {}, u: {$set: {x: 1}}}, {q: {}, u: [{$set: {x: "
      + Self.reduce(1000, "0", Self.reduce(1000, "0", "'$$value'")) + "}}]}]})"
    #expect(try failure(of: text, Tripwire(), atReading: 3)?.category == .interrupted)
  }

  @Test func `an interrupted update affects no open transaction or cursor`() throws {
    let tripwire = Tripwire()
    let budget = StatementBudget(interrupt: tripwire.interrupt, memory: tripwire, intervalBytes: 1)
    let engine = try DocumentEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), budget: budget, seed: 1))
    let (plain, other) = (engine.openClient(named: "plain"), engine.openClient(named: "other"))
    func run(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
      try engine.run(command, in: "test", session: command["autocommit"] == nil ? plain : other)
    }
    func insert(_ id: BSONValue, into name: BSONValue) -> BSONDocument {
      ["insert": name, "documents": [["_id": id]]]
    }
    for id: BSONValue in [1, 2] { _ = try run(insert(id, into: "c")) }
    _ = try run(insert(3, into: "c").setting("autocommit", false).setting("startTransaction", true))
    _ = try run(insert(4, into: "new").setting("autocommit", false))
    let cursor = try #require(try run(["find": "c", "batchSize": 1]).value(at: "cursor.id"))

    let slow: BSONValue = [
      "$map": ["input": ["$range": [0, 500_000]], "in": ["$add": [1, "$$this"]]]
    ]
    let updates: BSONValue = [
      ["q": ["_id": 2], "u": ["$set": ["x": 1]]], ["q": [:], "u": [["$set": ["x": slow]]]],
    ]
    tripwire.readingsLeft = 3
    #expect(throws: EngineError.self) { try run(["update": "c", "updates": updates]) }
    tripwire.readingsLeft = .max
    tripwire.interrupt.clear()

    _ = try run(insert(5, into: "c"))
    _ = try run(insert(6, into: "later"))
    let batch = try run(["getMore": cursor, "collection": "c"]).value(at: "cursor.nextBatch")
    #expect(batch == [["_id": 2], ["_id": 5]])
    _ = try run(["commitTransaction": 1, "autocommit": false, "$db": "admin"])
    try engine.loadFromDisk()
    for (name, ids): (BSONValue, [BSONValue]) in [
      ("c", [1, 2, 3, 5]), ("new", [4]), ("later", [6]),
    ] {
      #expect(try run(["distinct": name, "key": "_id"])["values"] == .array(ids))
    }
  }

  @Test func `the TTL monitor skips idle minutes and misses none`() throws {
    let clock = VirtualClock()
    let engine = try DocumentEngine(
      Environment(time: clock, disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let (start, day) = (clock.nowMilliseconds, Int64(86_400_000))
    let dates = [start + 61_000, start + 120_000, start + 400 * day + 1, start + 20_000 * day]
    let session = engine.openSession(named: "main")
    _ = try session.execute("db.c.createIndex({at: 1}, {expireAfterSeconds: 0})")
    for date in dates { _ = try session.execute("db.c.insertOne({at: new Date(\(date))})") }
    var (passCount, removals) = (0, [Int64]())
    while let due = engine.nextDeadlineMilliseconds, due < start + 36_500 * day, passCount < 2000 {
      clock.advance(byMilliseconds: max(0, due - clock.nowMilliseconds))
      try engine.advance()
      passCount += 1
      let removed = dates.count - (engine.catalog.sorted.first?.records.count ?? 0)
      while removals.count < removed { removals.append(due) }
    }
    #expect(removals == dates.map { DocumentEngine.nextMinute($0 - 1) })
    #expect(passCount < 1000)
  }
}
