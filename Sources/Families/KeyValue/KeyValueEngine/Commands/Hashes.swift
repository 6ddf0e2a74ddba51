import EngineAPI

extension CommandTable {
  static let hashes: [Command] = hashChanges + hashReads + hashFieldExpiry

  private static let writingFast: Command.Flags = [.write, .denyOutOfMemory, .fast]

  private static let hashChanges: [Command] = [
    Command("hset", -4, writingFast, .one) { (call) throws(EngineError) in
      .integer(try HashCommands.set(call, "hset"))
    },
    Command("hmset", -4, writingFast, .one) { (call) throws(EngineError) in
      _ = try HashCommands.set(call, "hmset")
      return .ok
    },
    Command("hsetnx", 4, writingFast, .one) { (call) throws(EngineError) in
      try HashCommands.setIfAbsent(call)
    },
    Command("hdel", -3, [.write, .fast], .one) { (call) throws(EngineError) in
      try HashCommands.remove(call)
    },
    Command("hincrby", 4, writingFast, .one) { (call) throws(EngineError) in
      try HashCommands.increment(call)
    },
    Command("hincrbyfloat", 4, writingFast, .one) { (call) throws(EngineError) in
      try HashCommands.incrementFloat(call)
    },
  ]

  private static let hashReads: [Command] = [
    Command("hget", 3, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      guard let value = try call.findHash(call[1])?.value(of: call[2]) else { return .null }
      return .bulk(value.copied)
    },
    Command("hmget", -3, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      let hash = try call.findHash(call[1])
      var values: [Reply] = []
      values.reserveCapacity(call.count - 2)
      for field in call.words(from: 2) {
        let value = hash?.value(of: field)
        try call.reserveIfLarge(value?.count ?? 0)
        values.append(value.map { .bulk($0.copied) } ?? .null)
      }
      return .array(values)
    },
    Command("hgetall", 2, .readOnly, .one) { (call) throws(EngineError) in
      let elements = try HashReads.elements(call, fields: true, values: true)
      return call.client.protocolVersion == 3 ? .map(elements) : .array(elements)
    },
    Command("hkeys", 2, .readOnly, .one) { (call) throws(EngineError) in
      .array(try HashReads.elements(call, fields: true, values: false))
    },
    Command("hvals", 2, .readOnly, .one) { (call) throws(EngineError) in
      .array(try HashReads.elements(call, fields: false, values: true))
    },
    Command("hlen", 2, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      .integer(Int64(try call.findHash(call[1])?.count ?? 0))
    },
    Command("hexists", 3, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      .integer(try call.findHash(call[1])?.value(of: call[2]) == nil ? 0 : 1)
    },
    Command("hstrlen", 3, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      .integer(Int64(try call.findHash(call[1])?.value(of: call[2])?.count ?? 0))
    },
    Command("hrandfield", -2, .readOnly, .one) { (call) throws(EngineError) in
      try HashReads.random(call)
    },
    Command("hscan", -3, .readOnly, .one) { (call) throws(EngineError) in
      try HashReads.scan(call)
    },
  ]
}

extension Call {
  @inline(__always)
  func hash(of entry: Entry) -> HashValue { keyspace.hash(of: entry, now: now) }

  /// Reports a change to the hash under the command's key, and removes the key if it is empty.
  @inline(__always)
  func changed(_ hash: HashValue, _ event: StaticString) {
    database.pointee.fieldExpiryChanged(of: hash.entry)
    changed(self[1], event, .hash)
    if hash.count == 0 { removeEmptied(hash.entry) }
  }

  /// The hash stored at a key; nil if the key does not exist.
  @inline(__always)
  func findHash(_ key: Word, forWriting: Bool = false) throws(EngineError) -> HashValue? {
    guard let entry = forWriting ? findForWriting(key) : find(key) else { return nil }
    guard entry.isHash else { throw .wrongType }
    return hash(of: entry)
  }

  /// Creates a key with an empty hash, which the caller must fill immediately.
  func insertHash(_ key: Word) -> HashValue {
    hash(of: insert(key, kind: .packedHash, payload: Listpack(heap: heap).payload))
  }
}

/// Commands that change a hash.
enum HashCommands {
  /// HSET and HMSET key field value [field value …]
  /// - Returns: the number of fields added.
  static func set(_ call: Call, _ name: String) throws(EngineError) -> Int64 {
    guard call.count % 2 == 0 else { throw .wrongArgumentCount(name) }
    let hash = try call.findHash(call[1], forWriting: true) ?? call.insertHash(call[1])
    hash.prepare(for: call.words(from: 2))
    var newCount: Int64 = 0
    var index = 2
    while index < call.count {
      if hash.set(call[index], to: call[index + 1]) { newCount += 1 }
      index += 2
    }
    call.changed(hash, "hset")
    return newCount
  }

  static func setIfAbsent(_ call: Call) throws(EngineError) -> Reply {
    let present = try call.findHash(call[1], forWriting: true)
    guard present?.value(of: call[2]) == nil else { return .integer(0) }
    _ = (present ?? call.insertHash(call[1])).set(call[2], to: call[3])
    call.changed(call[1], "hset", .hash)
    return .integer(1)
  }

  static func remove(_ call: Call) throws(EngineError) -> Reply {
    guard let hash = try call.findHash(call[1], forWriting: true) else { return .integer(0) }
    var removedCount: Int64 = 0
    for index in 2..<call.count where hash.remove(call[index]) { removedCount += 1 }
    if removedCount > 0 { call.changed(hash, "hdel") }
    return .integer(removedCount)
  }

  /// HINCRBY key field increment
  static func increment(_ call: Call) throws(EngineError) -> Reply {
    let increment = try call.integer(at: 3)
    let present = try call.findHash(call[1], forWriting: true)
    var value: Int64 = 0
    if let word = present?.value(of: call[2]) {
      guard let integer = word.integer else { throw .hashValueNotInteger }
      value = integer
    }
    let (sum, overflow) = value.addingReportingOverflow(increment)
    if overflow { throw .overflow }
    let hash = present ?? call.insertHash(call[1])
    _ = withDigits(sum) { hash.set(call[2], to: $0, keepsExpiry: true) }
    call.changed(call[1], "hincrby", .hash)
    return .integer(sum)
  }

  /// HINCRBYFLOAT key field increment. Logged as HSET, because the sum may differ on another
  /// machine.
  static func incrementFloat(_ call: Call) throws(EngineError) -> Reply {
    let increment = try LongDouble(call[3])
    do throws(EngineError) { _ = try LongDouble().adding(increment) } catch {
      throw .notFiniteNumber
    }
    let present = try call.findHash(call[1], forWriting: true)
    var value = LongDouble()
    if let word = present?.value(of: call[2]) {
      do throws(EngineError) { value = try LongDouble(word) } catch { throw .hashValueNotFloat }
    }
    let text = Array(try value.adding(increment).text.utf8)
    let hash = present ?? call.insertHash(call[1])
    _ = withWord(text) { hash.set(call[2], to: $0, keepsExpiry: true) }
    // HSET would remove the field's TTL.
    let start =
      hash.expiry(of: call[2]) == nil ? [] : ["KEEPTTL", "FIELDS", "1"].map(\.commandBytes)
    let name = start.isEmpty ? "HSET" : "HSETEX"
    call.logInstead([name.commandBytes, call[1].copied] + start + [call[2].copied, text])
    call.changed(call[1], "hincrbyfloat", .hash)
    return .bulk(text)
  }
}
