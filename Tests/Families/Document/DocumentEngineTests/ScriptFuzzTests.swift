import EngineAPI
import Foundation
import TestKit
import Testing

@testable import DocumentEngine

/// Every script finishes promptly with a result or an error, and the session stays usable.
@Suite struct ScriptFuzzTests {
  /// Simulates a machine with little memory.
  private final class Memory: MemoryGauge {
    func freeBytes(wanted: Int) -> Int { 64 << 20 }
  }

  private static let numbers = [
    "0", "-1", "1", "0.5", "1e3", "1e9", "2147483648", "4294967295", "9007199254740993", "1e21",
    "-1e300",
    "1e308 * 10", "NaN", "Long('9223372036854775807')", "Long('-9223372036854775808')",
    "Decimal128('9.999999999999999999999999999999999E+6144')", "Decimal128('1E-6176')",
    "Decimal128('-Infinity')", "10n ** 400n",
  ]
  /// Value templates, in which `N` is replaced by a number and `V` by another value.
  private static let values = [
    "(a = {}, a.a = a)", "(a = [1], a.push(a), a)", "(m = new Map(), m.set('m', m))",
    "(s = new Set(), s.add(s))",
    "({toString() { return this + '' }})", "({get a() { return this.a }})",
    "({toJSON() { return this }})",
    "(d = [], Array(3000).fill(0).forEach(() => { d = [d] }), d)",
    "(o = {}, Array(3000).fill(0).forEach(() => { o = {o} }), o)",
    "new Date(N)", "ISODate('+275760-09-13T00:00:00.001Z')", "ISODate('9999-12-31')", "Array(N)",
    "'x'.repeat(N)", "'ab'.padEnd(N)",
    "(s = 'x', Array(40).fill(0).forEach(() => { s += s }), s)",
    "(l = [1], Array(40).fill(0).forEach(() => { l = l.concat(l) }), l)",
    "(N).toFixed(N)", "(N).toString(N)", "N", "V + V", "[V, V]", "({v: V})", "null", "'\\u0000'",
    "/(a*)*b/", "/(((((a|b)*)*)*)*)*c/g",
    "Symbol('a')", "db", "db.c.find()", "(() => 1)", "Timestamp(1, 2)", "MinKey()",
    "function f() { return f() }", "(f = () => f())",
    "new Proxy({}, {})", "Object.freeze([1])", "new Error('e')", "Promise.resolve(1)",
  ]
  private static let statements = [
    "v = V", "print(V)", "printjson(V)", "JSON.stringify(V)", "JSON.stringify(V, null, N)",
    "EJSON.stringify(V)", "tojson(V)",
    "String(V)", "V == V", "V < V", "assert.eq(V, V)", "db.c.insertOne({v: V})",
    "db.c.insertOne(V)", "db.c.insertMany([V, V])",
    "db.c.find({a: V})", "db.c.find(V).sort(V).limit(N).skip(N)", "db.c.find({}, {l: {$slice: N}})",
    "db.c.find({}, {l: {$slice: [N, N]}})",
    "db.c.updateOne({}, {$set: {x: V}})", "db.c.updateMany({}, {$inc: {n: N}})",
    "db.c.updateMany({}, {$mul: {n: N}})",
    "db.c.updateOne({}, {$push: {l: {$each: [V], $position: N, $slice: N}}})",
    "db.c.updateOne({}, {$bit: {n: {xor: N}}})",
    "db.c.updateOne({}, {$set: {'l.N': 1}})", "db.c.createIndex({n: N})",
    "db.c.createIndex({a: 1}, {expireAfterSeconds: N})",
    "db.c.aggregate([{$project: {x: E}}])", "db.c.aggregate([{$project: {x: E}}])",
    "db.c.aggregate([{$project: {x: E}}])",
    "db.c.aggregate([{$limit: N}])", "db.c.aggregate([{$skip: N}])",
    "db.c.aggregate([{$sample: {size: N}}])",
    "db.c.aggregate([{$bucketAuto: {groupBy: '$n', buckets: N}}])",
    "db.c.find({n: {$mod: [N, N]}})", "db.c.find({l: {$size: N}})",
    "db.c.find({n: {$bitsAllSet: N}})", "db.c.find({t: {$regex: '(a*)*$'}})", "db.c.distinct(V)",
    "db.createCollection('k', {capped: true, size: N, max: N})",
    "db.c.find().batchSize(N)", "db.c.find().maxTimeMS(N)", "[V].flat(N)", "[3, 1].sort(() => N)",
    "structuredClone(V)", "Object.entries(V)",
    "try { V } catch (e) { e }", "V.toString()", "new V", "V()", "`${V}`", "throw V",
    "db.c.find({$where: 'this.n == N'})", "'aXb'.split('X', N)",
    "'abc'.substring(N, N)", "[1, 2, 3].slice(N, N)", "[1].fill(0, N, N)",
    "Array.from({length: N})", "new Array(N, N).length = N",
    "db.c.aggregate([{$densify: {field: 'n', range: {step: N, bounds: [N, N]}}}])",
    "Math.max(...Array(N))", "String.fromCharCode(N)",
  ]
  /// Aggregation expression templates.
  private static let expressions = [
    "{$range: [N, N, N]}", "{$substrCP: ['$t', N, N]}", "{$substrBytes: ['$t', N, N]}",
    "{$slice: ['$l', N, N]}", "{$pow: [N, N]}",
    "{$dateAdd: {startDate: '$d', unit: 'year', amount: N}}",
    "{$dateAdd: {startDate: '$d', unit: 'millisecond', amount: N}}",
    "{$dateFromParts: {year: N, month: N, day: N, hour: N}}", "{$toDate: N}", "{$toLong: N}",
    "{$toInt: N}", "{$toDecimal: N}", "{$round: [N, N]}",
    "{$trunc: [N, N]}", "{$add: [N, N]}", "{$multiply: [N, N]}", "{$divide: [N, N]}",
    "{$mod: [N, N]}", "{$subtract: ['$d', N]}", "{$abs: N}",
    "{$arrayElemAt: ['$l', N]}",
    "{$dateToString: {date: {$add: ['$d', N]}, format: '%Y-%m-%dT%H:%M:%S.%L%j%U%V%z'}}",
    "{$ln: N}", "{$exp: N}",
    "{$dateTrunc: {date: '$d', unit: 'week', binSize: N}}",
    "{$dateDiff: {startDate: '$d', endDate: {$toDate: N}, unit: 'week'}}", "{$sqrt: N}",
    "{$reduce: {input: '$r', initialValue: 'x', in: {$concat: ['$$value', '$$value']}}}",
    "{$log: [N, N]}", "{$toString: N}",
    "{$reduce: {input: '$r', initialValue: [1], in: {$concatArrays: ['$$value', '$$value']}}}",
    "{$isoWeek: {$toDate: N}}",
    "{$regexMatch: {input: 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', regex: '(a*)*b'}}",
    "{$indexOfCP: ['$t', 'x', N, N]}", "{$literal: V}",
  ]

  private static func fill(_ text: String, _ random: inout SeededRandom, _ depth: Int = 0) -> String
  {
    var result = ""
    var previous: Character = " "
    for (index, character) in text.enumerated() {
      let next = text.dropFirst(index + 1).first ?? " "
      let isAlone = !previous.isLetter && !next.isLetter && previous != "$" && next != "'"
      previous = character
      switch character {
      case "N" where isAlone: result += Gen.oneOf(&random, numbers)
      case "E" where isAlone: result += fill(Gen.oneOf(&random, expressions), &random, depth + 1)
      case "V" where isAlone:
        result += depth > 2 ? "1" : fill(Gen.oneOf(&random, values), &random, depth + 1)
      default: result.append(character)
      }
    }
    return result
  }

  private static func nested(_ random: inout SeededRandom) -> String {
    let count = Gen.oneOf(&random, [150, 250, 20_000])
    let (open, close) = Gen.oneOf(
      &random,
      [
        ("{a: ", "}"), ("[", "]"), ("{$and: [", "]}"), ("{$not: ", "}"), ("{$add: [", "]}"),
        ("(", ")"),
      ])
    let whole = String(repeating: open, count: count) + "1" + String(repeating: close, count: count)
    return Gen.oneOf(
      &random,
      [
        "db.c.find(@)", "x = @", "db.c.insertOne({n: @})", "db.c.aggregate([{$project: {x: @}}])",
        "db.c.find({$expr: @})",
      ]
    ).replacingOccurrences(of: "@", with: whole)
  }

  @Test func `every script finishes promptly`() {
    Fuzzing.run("scripts", seeds: 2) { random, count in
      let engine = try documentEngineFamily.open(
        Environment(
          time: VirtualClock(), disk: MemoryDisk(),
          budget: StatementBudget(
            interrupt: InterruptFlag(), memory: Memory(), intervalBytes: 1 << 20), seed: 1))
      let session = try engine.openSession(named: "main")
      _ = try session.execute(
        "db.c.insertOne({n: 5, t: 'text', l: [1, 2], d: ISODate('2024-02-29'), r: Array(40).fill(0)})"
      )
      for _ in 0..<40 {
        let isNested = random.chance(1, in: 12)
        let text =
          isNested ? Self.nested(&random) : Self.fill(Gen.oneOf(&random, Self.statements), &random)
        count += 1
        let start = Date()
        do throws(EngineError) {
          switch try session.execute(text) {
          case .documents(let documents): while try documents.nextBatch() != nil {}
          default: break
          }
        } catch {
          // The disk never fails here, so a storage error is a bug.
          let isStorageError = error.category == .device || error.category == .corruption
          if isStorageError || error.code == ErrorCode.internalError.name || error.message.isEmpty {
            return "\(text.prefix(300)): \(error)"
          }
        }
        let seconds = Date().timeIntervalSince(start)
        if seconds > 20 { return "\(text.prefix(300)) took \(Int(seconds)) s" }
      }
      // The session must still work after the script.
      let isAlive = try session.execute("1 + 1")
      guard case .value(.int32(2)) = isAlive else { return "1 + 1 is \(isAlive)" }
      return nil
    }
  }
}
