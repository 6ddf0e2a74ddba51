import EngineAPI
import KeyValueEngine

/// `merge=crdt`: translates between Redis values and the parts of a ``KeyState``.
///
/// Counters are PN-counters, sets are observed-remove sets, and each field of a hash is a
/// last-write-wins register, as are all other values and the expiry. A removal affects only the
/// parts that it has read. If concurrent writes give a key different types, the last one wins.
struct ConvergentValues {
  private static let counterCommands: Set = ["incr", "decr", "incrby", "decrby"]
  private static let elementCommands: Set = [
    "sadd", "srem", "spop", "smove", "hset", "hmset", "hsetnx", "hdel", "hincrby", "hincrbyfloat",
    "hgetdel", "hgetex", "hsetex", "hexpire", "hpexpire", "hexpireat", "hpexpireat",
  ]
  private static let fieldExpiryCommands: Set = [
    "hexpire", "hpexpire", "hexpireat", "hpexpireat", "hgetex", "hsetex",
  ]
  private static let expiryCommands: Set = [
    "expire", "pexpire", "expireat", "pexpireat", "persist", "getex",
  ]

  /// Encodes and decodes values.
  let codec: KeyValueNode

  // MARK: - Reading

  /// The merged value, even if it has expired.
  func value(of state: KeyState) throws(EngineError) -> EncodedValue? {
    var (members, fields) = ([[UInt8]](), [[UInt8]]())
    var (whole, expiry, newest): (EncodedValue?, Int64?, KeyState.Content?)
    var isCounter = false
    for version in state.versions {
      switch version.content {
      case .value(let value): whole = value
      case .member(let member): members.append(member)
      case .field(let name, let value): fields += [name, value]
      case .counter: isCounter = true
      case .tombstone: continue
      case .expiry(let time):
        expiry = time
        continue
      }
      newest = version.content
    }
    var result = whole
    switch newest {
    case .member?: result = try codec.value(createdBy: "SADD", members)
    case .field?: result = try codec.value(createdBy: "HSET", fields)
    default:
      guard isCounter, let start = try integer(whole) else { break }
      let sum = start &+ state.increments.value &- state.canceledIncrements.value
      result = try codec.value(createdBy: "SET", [Array(String(sum).utf8)])
    }
    result?.expiry = expiry
    return result
  }

  /// Zero for a missing key, and nil for a value that is not an integer.
  private func integer(_ value: EncodedValue?) throws(EngineError) -> Int64? {
    guard let value else { return 0 }
    let (type, words) = try codec.contents(of: value)
    guard type == "string", let text = words.first.map({ String(decoding: $0, as: UTF8.self) })
    else { return nil }
    return Int64(text).flatMap { String($0) == text ? $0 : nil }
  }

  // MARK: - Writing

  /// A value as parts, without its expiry.
  private func parts(of value: EncodedValue) throws(EngineError) -> [KeyState.Content] {
    let (type, words) = try codec.contents(of: value)
    switch type {
    case "set": return words.map { .member($0) }
    case "hash":
      return stride(from: 1, to: words.count, by: 2).map { .field(words[$0 - 1], value: words[$0]) }
    default: return [.value(EncodedValue(value.bytes))]
    }
  }

  /// An update that replaces every part in the state that was read.
  func replacing(_ state: KeyState, with value: EncodedValue?) throws(EngineError) -> KeyUpdate {
    var update = KeyUpdate(base: state)
    update.base.removeAll()
    if let value { update.additions = try parts(of: value) + [.expiry(value.expiry)] }
    return update
  }

  /// The update for a command that has changed a key from one value to another.
  func update(
    _ state: KeyState, from old: EncodedValue?, to new: EncodedValue?, by command: RingCommand
  ) throws(EngineError) -> KeyUpdate {
    guard let new else { return try replacing(state, with: nil) }
    if Self.fieldExpiryCommands.contains(command.name),
      try codec.contents(of: new).type == "expiring hash"
    {
      throw EngineError(
        "unsupported", .unsupported, "merge=crdt cannot merge the TTLs of hash fields",
        hint: "Use EXPIRE on the whole key, or another merge setting.")
    }
    var update = KeyUpdate(base: state)
    if old == nil { update.base.removeAll() }
    if Self.counterCommands.contains(command.name), let before = try integer(old),
      let after = try integer(new)
    {
      update.base.versions.removeAll { $0.content == .counter }
      (update.additions, update.increment) = ([.counter], after &- before)
    } else if Self.expiryCommands.contains(command.name) {
      update.base.versions.removeAll { $0.content.isExpiry }
      update.additions = [.expiry(new.expiry)]
    } else if Self.elementCommands.contains(command.name) {
      let (wanted, renewed) = (try parts(of: new), command.assignedElements)
      let kept = Set(wanted.filter { $0.element.map(renewed.contains) != true })
      update.base.versions.removeAll { !$0.content.isExpiry && !kept.contains($0.content) }
      // A field can have concurrent values. Only the one that was visible counts as present.
      let visible = Set(try old.map(parts) ?? [])
      update.additions = wanted.filter { !visible.contains($0) || !kept.contains($0) }
    } else {
      return try replacing(state, with: new)
    }
    return update
  }
}

extension KeyState.Content {
  fileprivate var isExpiry: Bool { if case .expiry = self { true } else { false } }

  fileprivate var element: [UInt8]? {
    switch self {
    case .member(let name), .field(let name, _): name
    default: nil
    }
  }
}
