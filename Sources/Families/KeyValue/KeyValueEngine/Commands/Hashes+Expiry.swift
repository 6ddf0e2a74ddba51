import EngineAPI

extension CommandTable {
  static let hashFieldExpiry: [Command] = [
    fieldExpiry("hexpire", .seconds), fieldExpiry("hpexpire", .milliseconds),
    fieldExpiry("hexpireat", .secondsAt), fieldExpiry("hpexpireat", .millisecondsAt),
    fieldTime("httl", .seconds), fieldTime("hpttl", .milliseconds),
    fieldTime("hexpiretime", .secondsAt), fieldTime("hpexpiretime", .millisecondsAt),
    Command("hpersist", -5, [.write, .fast], .one, FieldExpiry.persist),
    Command("hgetdel", -5, [.write, .fast], .one, FieldExpiry.getAndDelete),
    Command("hgetex", -5, [.write, .fast], .one, FieldExpiry.getAndExpire),
    Command("hsetex", -6, [.write, .denyOutOfMemory, .fast], .one, FieldExpiry.setAndExpire),
  ]

  private static func fieldExpiry(_ name: String, _ unit: ExpiryUnit) -> Command {
    Command(name, -6, [.write, .denyOutOfMemory, .fast], .one) { (call) throws(EngineError) in
      try FieldExpiry.expire(call, unit)
    }
  }

  private static func fieldTime(_ name: String, _ unit: ExpiryUnit) -> Command {
    Command(name, -5, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      try FieldExpiry.times(call, unit)
    }
  }
}

/// The commands that set and read the TTLs of hash fields.
///
/// **Source:** Redis 7.4, t_hash.c; for HGETDEL, HGETEX and HSETEX, the replies of Redis 8.8.
enum FieldExpiry {
  /// The latest expiration time that Redis accepts for a field.
  static let millisecondsMax: Int64 = 1 << 46 - 1
  private static let noField = Reply.integer(-2)
  private static let noExpiry = Reply.integer(-1)

  /// HEXPIRE key seconds [NX | XX | GT | LT] FIELDS numfields field [field …]
  static func expire(_ call: Call, _ unit: ExpiryUnit) throws(EngineError) -> Reply {
    let hash = try call.findHash(call[1], forWriting: true)
    let when = try time(call, at: 2, unit)
    let condition = ["nx", "xx", "gt", "lt"].first { $0 == call[3].text.lowercased() }
    let names = try fields(
      call, at: condition == nil ? 3 : 4,
      badCount: "Parameter `numFields` should be greater than 0")
    var hasChanged = false
    let replies = names.map { name -> Reply in
      guard let hash, hash.value(of: name) != nil else { return noField }
      let present = hash.expiry(of: name)
      let isAllowed =
        switch condition {
        case "nx": present == nil
        case "xx": present != nil
        case "gt": when > present ?? .max
        case "lt": when < present ?? .max
        default: true
        }
      guard isAllowed else { return .integer(0) }
      set(name, of: hash, toExpireAt: when, call)
      hasChanged = true
      return .integer(when <= call.now ? 2 : 1)
    }
    if let hash, hasChanged { call.changed(hash, event(at: when, call)) }
    return .array(replies)
  }

  /// HTTL key FIELDS numfields field [field …]. Seconds are rounded up.
  static func times(_ call: Call, _ unit: ExpiryUnit) throws(EngineError) -> Reply {
    let hash = try call.findHash(call[1])
    return .array(
      try fields(call, at: 2).map { name in
        guard let hash, hash.value(of: name) != nil else { return noField }
        guard let expiry = hash.expiry(of: name) else { return noExpiry }
        let milliseconds = unit.isRelative ? expiry - call.now : expiry
        return .integer(unit.isSeconds ? (milliseconds + 999) / 1000 : milliseconds)
      })
  }

  /// HPERSIST key FIELDS numfields field [field …]
  static func persist(_ call: Call) throws(EngineError) -> Reply {
    let hash = try call.findHash(call[1], forWriting: true)
    var hasChanged = false
    let replies = try fields(call, at: 2).map { name -> Reply in
      guard let hash, hash.value(of: name) != nil else { return noField }
      guard hash.expiry(of: name) != nil else { return noExpiry }
      hash.setExpiry(of: name, to: nil)
      hasChanged = true
      return .integer(1)
    }
    if let hash, hasChanged { call.changed(hash, "hpersist") }
    return .array(replies)
  }

  /// HGETDEL key FIELDS numfields field [field …]
  static func getAndDelete(_ call: Call) throws(EngineError) -> Reply {
    let hash = try call.findHash(call[1], forWriting: true)
    return try get(try fields(call, at: 2), of: hash, call, event: "hdel") { $0.remove($1) }
  }

  /// HGETEX key [EX seconds | PX … | EXAT … | PXAT … | PERSIST] FIELDS numfields field [field …]
  static func getAndExpire(_ call: Call) throws(EngineError) -> Reply {
    let hash = try call.findHash(call[1], forWriting: true)
    let options = try Options(call, isSetting: false)
    let event = options.expiry.map { Self.event(at: $0, call) } ?? "hpersist"
    return try get(options.words, of: hash, call, event: event) { hash, name in
      if let when = options.expiry {
        set(name, of: hash, toExpireAt: when, call)
        return true
      }
      guard options.hasTTLKeyword, hash.expiry(of: name) != nil else { return false }
      hash.setExpiry(of: name, to: nil)
      return true
    }
  }

  /// HSETEX key [FNX | FXX] [EX seconds | … | KEEPTTL] FIELDS numfields field value [field value …]
  static func setAndExpire(_ call: Call) throws(EngineError) -> Reply {
    let options = try Options(call, isSetting: true)
    let present = try call.findHash(call[1], forWriting: true)
    let (words, indexes) = (options.words, stride(from: 0, to: options.words.count, by: 2))
    if let mustExist = options.mustExist,
      indexes.contains(where: { (present?.value(of: words[$0]) != nil) != mustExist })
    {
      return .integer(0)
    }
    let hash = present ?? call.insertHash(call[1])
    for index in indexes {
      _ = hash.set(words[index], to: words[index + 1], keepsExpiry: options.hasTTLKeyword)
    }
    call.changed(hash, "hset")
    guard let when = options.expiry else { return .integer(1) }
    for index in indexes { set(words[index], of: hash, toExpireAt: when, call) }
    call.changed(hash, event(at: when, call))
    return .integer(1)
  }

  /// Returns the values of fields, and calls `change` after it has read each one that exists.
  /// - Parameter change: returns whether it changed the hash.
  private static func get(
    _ names: Words, of hash: HashValue?, _ call: Call, event: StaticString,
    change: (HashValue, Word) -> Bool
  ) throws(EngineError) -> Reply {
    guard let hash else { return .array(names.map { _ in .null }) }
    try call.reserveIfLarge(names.reduce(0) { $0 + (hash.value(of: $1)?.count ?? 0) })
    var hasChanged = false
    let values = names.map { name -> Reply in
      guard let value = hash.value(of: name)?.copied else { return .null }
      if change(hash, name) { hasChanged = true }
      return .bulk(value)
    }
    if hasChanged { call.changed(hash, event) }
    return .array(values)
  }

  /// Sets a field's expiry time. A time in the past deletes the field.
  private static func set(_ name: Word, of hash: HashValue, toExpireAt when: Int64, _ call: Call) {
    guard when > call.now else {
      if hash.remove(name) { call.keyspace.statistics.pointee.expiredFields += 1 }
      return
    }
    call.database.pointee.allowFieldExpiry(in: hash)
    hash.setExpiry(of: name, to: when)
  }

  private static func event(at when: Int64, _ call: Call) -> StaticString {
    when <= call.now ? "hdel" : "hexpire"
  }

  // MARK: - Arguments

  /// - Returns: milliseconds since 1970.
  private static func time(_ call: Call, at index: Int, _ unit: ExpiryUnit) throws(EngineError)
    -> Int64
  {
    let number = try call.integer(at: index)
    guard number >= 0 else { throw .reply("ERR invalid expire time, must be >= 0") }
    let (scale, start): (Int64, Int64) = (unit.isSeconds ? 1000 : 1, unit.isRelative ? call.now : 0)
    guard number <= millisecondsMax / scale, number * scale <= millisecondsMax - start else {
      throw .invalidExpireTime(call.name)
    }
    return start + number * scale
  }

  /// Parses `FIELDS numfields field …`, which ends the command.
  private static func fields(
    _ call: Call, at index: Int, badCount: String = "Number of fields must be a positive integer"
  ) throws(EngineError) -> Words {
    guard call.isWord(index, "fields") else {
      throw .reply(
        "ERR Mandatory argument FIELDS is missing or not at the right position",
        hint: "End the command with FIELDS, the number of fields, and their names: FIELDS 2 a b")
    }
    guard let count = call[index + 1].integer, count > 0 else { throw .reply("ERR \(badCount)") }
    guard count == call.count - index - 2 else {
      throw .reply("ERR The `numfields` parameter must match the number of arguments")
    }
    return call.words(from: index + 2)
  }

  /// The arguments of HGETEX and HSETEX, which can come in any order.
  private struct Options {
    /// The fields, or the fields and values.
    var words = Words(start: nil, count: 0)
    var expiry: Int64?
    /// Whether PERSIST (for HGETEX) or KEEPTTL (for HSETEX) was given.
    var hasTTLKeyword = false
    /// True for FXX, false for FNX.
    var mustExist: Bool?

    init(_ call: Call, isSetting: Bool) throws(EngineError) {
      let keyword = isSetting ? "KEEPTTL" : "PERSIST"
      var index = 2
      while index < call.count {
        let (word, unit) = (call[index].text.uppercased(), ExpiryUnit(call[index]))
        index += 1
        if word == "FIELDS" {
          index = try readFields(call, at: index, wordsPerField: isSetting ? 2 : 1)
        } else if unit != nil || word == keyword {
          guard expiry == nil, !hasTTLKeyword else {
            throw .reply(
              "ERR Only one of EX, PX, EXAT, PXAT or \(keyword) arguments can be specified")
          }
          hasTTLKeyword = unit == nil
          guard let unit else { continue }
          guard index < call.count else { throw .reply("ERR missing expire time") }
          expiry = try FieldExpiry.time(call, at: index, unit)
          index += 1
        } else if isSetting, word == "FNX" || word == "FXX" {
          guard mustExist == nil else {
            throw .reply("ERR Only one of FXX or FNX arguments can be specified")
          }
          mustExist = word == "FXX"
        } else {
          throw .reply("ERR unknown argument: \(call[index - 1].text.prefix(128))")
        }
      }
      guard !words.isEmpty else { throw .reply("ERR missing FIELDS argument") }
    }

    /// - Returns: the index after the fields.
    private mutating func readFields(_ call: Call, at index: Int, wordsPerField: Int)
      throws(EngineError) -> Int
    {
      guard words.isEmpty else { throw .reply("ERR FIELDS keyword specified multiple times") }
      guard index + 1 < call.count else {
        throw .reply("ERR FIELDS requires at least numfields and one field argument")
      }
      guard let count = call[index].integer, count > 0 else {
        throw .reply("ERR invalid number of fields")
      }
      guard count <= (call.count - index - 1) / wordsPerField else {
        throw .reply("ERR wrong number of arguments")
      }
      let end = index + 1 + Int(count) * wordsPerField
      words = Words(rebasing: call.words[index + 1..<end])
      return end
    }
  }
}
