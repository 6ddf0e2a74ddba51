import EngineAPI
import TestKit
import Testing

@testable import KeyValueEngine

@Suite struct KeyspaceModelTests {
  @Test func `every structure matches its model through growth, deletes, restarts and undo`() {
    FamilyHarness.checkModel(keyValueEngineFamily, KeyspaceModel(), seeds: 1, steps: 120)
  }
}

/// One key of each type, and enough small keys to make the table and the expiry queue grow.
private struct KeyspaceModel: UndoableModel {
  /// The elements of each key; a string has one, and a hash has `field=value`.
  private var keys: [String: [String]] = [:]
  private var deadlines: [String: Int] = [:]
  private var now = 0
  private var counter = 0
  private var isFlushed = false

  let setup: [String] = []
  let maintenance = [["\\restart"], ["\\flush", "\\crash"], ["\\checkpoint", "\\crash"]]

  /// Sizes on both sides of the limits of inline strings, listpack headers and list nodes.
  private mutating func texts(_ random: inout SeededRandom) -> [String] {
    let size = Gen.oneOf(&random, [0, 0, 0, 5, 40, 62, 246, 252, 1000, 9000, 70_000])
    let count = Gen.oneOf(&random, size > 300 ? [1, 2] : [1, 3, 20, 140])
    return (0..<count).map { _ in
      counter += 1
      return "\(counter)" + String(repeating: "x", count: size)
    }
  }

  mutating func change(_ random: inout SeededRandom) -> String {
    isFlushed = false
    defer {
      keys = keys.filter { !$0.value.isEmpty || $0.key == "stream" }
      deadlines = deadlines.filter { keys[$0.key] != nil }
    }
    let key = Gen.oneOf(&random, ["string", "list", "hash", "set", "integers", "scores", "stream"])
    switch random.below(20) {
    case 0..<9: return grow(key, &random)
    case 9..<14: return keys[key]?.isEmpty == false ? shrink(key, &random) : grow(key, &random)
    case 14, 15:
      let names = (0..<60).map { _ in "k\(random.below(200))" }
      let isDelete = random.chance(1, in: 2)
      for name in names { (keys[name], deadlines[name]) = (isDelete ? nil : [name], nil) }
      return (isDelete ? ["DEL"] + names : ["MSET"] + names.flatMap { [$0, $0] }).joined(
        separator: " ")
    case 16, 17:
      let names = [key] + (0..<30).map { _ in "k\(random.below(200))" }
      let duration = 1 + random.below(2000)
      for (index, name) in names.enumerated() { deadlines[name] = now + duration + index * 50 }
      let script =
        "for i, k in ipairs(KEYS) do redis.call('pexpire', k, \(duration - 50) + i * 50) end"
      return "EVAL \"\(script)\" \(names.count) \(names.joined(separator: " "))"
    case 18:
      now += 900
      for (name, deadline) in deadlines where deadline <= now { keys[name] = nil }
      return "\\advance 900"
    default:
      isFlushed = random.chance(1, in: 3)
      keys = isFlushed ? [:] : keys.filter { $0.key != key }
      return isFlushed ? "FLUSHALL" : "DEL \(key)"
    }
  }

  private mutating func grow(_ key: String, _ random: inout SeededRandom) -> String {
    var new = texts(&random)
    let old = keys[key] ?? []
    var words = ["SADD", key] + new
    switch key {
    case "string":
      keys[key] = [old.joined() + new[0]]
      return "APPEND string \(new[0])"
    case "list":
      if let pivot = old.randomElement(using: &random), random.chance(1, in: 2) {
        keys[key]?.insert(new[0], at: old.firstIndex(of: pivot) ?? 0)
        return "LINSERT list BEFORE \(pivot) \(new[0])"
      }
      words[0] = "RPUSH"
    case "integers":
      let shift = Gen.oneOf(&random, [0, 0, 16, 40])
      new = new.indices.map { "\((counter - $0) << shift)" }
      words = ["SADD", key] + new
    case "hash":
      // Some fields already exist, and get a value of a different size.
      let fields = new.indices.map { "f\($0)" }
      keys[key] =
        old.filter { !fields.contains(Self.field($0)) } + zip(fields, new).map { "\($0)=\($1)" }
      return "HSET hash " + zip(fields, new).map { "\($0) \($1)" }.joined(separator: " ")
    case "scores":
      words = ["ZADD", key] + new.flatMap { ["\(Self.score($0))", $0] }
    case "stream":
      new = [new.prefix(20).joined()]
      words = ["XADD", key, "\(counter)-0", "f", new[0]]
    default: break
    }
    keys[key] = old + new
    return words.joined(separator: " ")
  }

  private mutating func shrink(_ key: String, _ random: inout SeededRandom) -> String {
    let old = keys[key] ?? []
    let first = random.below(old.count)
    let part = old[first...].prefix(Gen.oneOf(&random, [1, 10, 500]))
    switch key {
    case "string":
      keys[key] = [String(old[0].prefix(first + 3))]
      return "SET string \(old[0].prefix(first + 3)) KEEPTTL"
    case "list":
      keys[key] = Array(part)
      return "LTRIM list \(first) \(part.endIndex - 1)"
    case "stream":
      keys[key] = Array(old.suffix(first))
      return "XTRIM stream MAXLEN \(first)"
    default:
      let gone = Set(part)
      keys[key]?.removeAll(where: gone.contains)
      let command = key == "hash" ? "HDEL" : key == "scores" ? "ZREM" : "SREM"
      return ([command, key] + part.map(Self.field)).joined(separator: " ")
    }
  }

  private static func field(_ element: String) -> String {
    String(element.utf8.prefix { $0 != 61 }) ?? ""
  }

  private static func score(_ member: String) -> Int {
    (Int(member.prefix { $0 != "x" }) ?? 0) * 37 % 101
  }

  func violation(in harness: FamilyHarness) throws -> String? {
    func read(_ command: String) throws -> [String] {
      guard case .reply(let reply) = try harness.outcome(of: command) else { return [] }
      return reply.strings
    }
    func pairs(_ list: [String]) -> [String] {
      stride(from: 0, to: list.count, by: 2).map { "\(list[$0])=\(list[$0 + 1])" }
    }
    let found = [
      "string": try read("GET string"), "list": try read("LRANGE list 0 -1"),
      "hash": pairs(try read("HGETALL hash")).sorted(), "set": try read("SMEMBERS set").sorted(),
      "integers": try read("SMEMBERS integers").sorted(), "scores": try read("ZRANGE scores 0 -1"),
      "stream": try read("XRANGE stream - +").enumerated().filter { $0.offset % 3 == 2 }.map(
        \.element),
    ]
    for (key, elements) in found.sorted(by: { $0.key < $1.key }) {
      var wanted = keys[key] ?? []
      if ["hash", "set", "integers"].contains(key) { wanted = Set(wanted).sorted() }
      if key == "scores" { wanted = wanted.map { (Self.score($0), $0) }.sorted(by: <).map(\.1) }
      if elements != wanted {
        return "\(key) has \(elements.count) elements of \(wanted.count), or others"
      }
    }
    if try read("KEYS *").sorted() != keys.keys.sorted() { return "the keys differ" }
    return try structureViolation(try #require(harness.runningEngine as? KeyValueEngine).keyspace)
  }

  private func structureViolation(_ keyspace: Keyspace) throws -> String? {
    let database = keyspace.databases[0]
    database.pointee.table.checkInvariants()
    database.pointee.expiries.checkInvariants()
    for entry in database.pointee.table.entries {
      entry.checkCollectionInvariants()
      let expiry = entry.expiry.map { Int($0 - VirtualClock.defaultStartMilliseconds) }
      if expiry != deadlines[entry.key.text] { return "\(entry.key.text) has another expiry" }
      guard entry.kind == .blobString else { continue }
      let blob = Blob(payload: entry.payload)
      if blob.count > blob.capacity { return "a blob holds more than its capacity" }
    }
    if database.pointee.expiries.count != deadlines.count { return "the expiry queue differs" }
    guard isFlushed else { return nil }
    let fresh = try Harness()
    let leaked = withExtendedLifetime(fresh) {
      keyspace.heap.usedBytes - fresh.engine.keyspace.heap.usedBytes
    }
    return leaked == 0 ? nil : "the heap counts \(leaked) bytes for no key"
  }
}

extension Reply {
  fileprivate var strings: [String] {
    switch self {
    case .bulk(let bytes): [String(decoding: bytes, as: UTF8.self)]
    case .array(let parts), .map(let parts), .set(let parts): parts.flatMap(\.strings)
    default: []
    }
  }
}
