/// A property key: a string or a symbol.
public enum PropertyKey: Hashable {
  case name(String)
  case symbol(ScriptSymbol)

  public static func == (a: PropertyKey, b: PropertyKey) -> Bool {
    switch (a, b) {
    case (.name(let x), .name(let y)): x.isSame(as: y)
    case (.symbol(let x), .symbol(let y)): x === y
    default: false
    }
  }

  public func hash(into hasher: inout Hasher) {
    switch self {
    case .name(let name): name.hash(into: &hasher)
    case .symbol(let symbol): ObjectIdentifier(symbol).hash(into: &hasher)
    }
  }

  var isPrivate: Bool { if case .name(let name) = self { name.hasPrefix("#") } else { false } }

  /// The array index that a property name denotes, if it is canonical: `"12"`, but not `"012"`.
  public static func index(of name: String) -> Int? {
    var value = 0
    var count = 0
    for byte in name.utf8 {
      guard byte &- 0x30 < 10, count < 10, !(count == 1 && value == 0) else { return nil }
      value = value * 10 + Int(byte - 0x30)
      count += 1
    }
    return count > 0 && value < 0xFFFF_FFFF ? value : nil
  }
}

/// Property attributes: the negations of enumerable, writable and configurable.
struct PropertyFlags: OptionSet {
  let rawValue: UInt8

  static let isNonEnumerable = PropertyFlags(rawValue: 1)
  static let isReadOnly = PropertyFlags(rawValue: 2)
  static let isNonConfigurable = PropertyFlags(rawValue: 4)
  /// The property's value is an ``Accessor``.
  static let isAccessor = PropertyFlags(rawValue: 8)
}

/// An object's property keys in order, shared by objects with the same structure (a hidden class).
///
///     {a: 1, b: 2}  ─► KeyList [a, b] ◄─ every object created by this literal
///     o.c = 3       ─► KeyList [a, b, c], cached as the `next` transition
///
/// Invariants:
/// 1. A key's slot never changes during the list's lifetime, so code may cache the list and the
///    slot.
/// 2. A shared list is immutable, and an unshared list only grows.
/// 3. A deleted key leaves a hole, whose value is ``ScriptValue/absent``.
final class KeyList {
  /// Longer lists are not shared, because their object is probably used as a dictionary.
  static let sharedCountMax = 24
  private static let searchedCountMax = 8

  private(set) var keys: [PropertyKey]
  private(set) var flags: [PropertyFlags]
  private var slots: [PropertyKey: Int] = [:]
  let isShared: Bool
  /// Whether any key is an array index. Such keys are enumerated first.
  private(set) var hasIndexKeys: Bool
  /// Whether any property needs a check before it is assigned, because it is read-only or an
  /// accessor.
  private(set) var hasGuards: Bool
  private var next: KeyList?

  init(_ keys: [PropertyKey] = [], _ flags: [PropertyFlags] = [], isShared: Bool = true) {
    self.keys = keys
    self.flags = flags.isEmpty ? Array(repeating: [], count: keys.count) : flags
    self.isShared = isShared
    hasIndexKeys = keys.contains(where: Self.isNumber)
    hasGuards = self.flags.contains { !$0.isDisjoint(with: [.isReadOnly, .isAccessor]) }
    if keys.count > Self.searchedCountMax { buildIndex() }
  }

  var count: Int { keys.count }

  private static func isNumber(_ key: PropertyKey) -> Bool {
    if case .name(let name) = key { PropertyKey.index(of: name) != nil } else { false }
  }

  private func buildIndex() {
    slots.reserveCapacity(keys.count + 1)
    // A key that was deleted and added again maps to its latest slot.
    for (slot, key) in keys.enumerated() { slots[key] = slot }
  }

  func slot(of key: PropertyKey) -> Int? {
    if keys.count > Self.searchedCountMax { return slots[key] }
    return keys.lastIndex(of: key)
  }

  func slot(of name: String) -> Int? {
    if keys.count > Self.searchedCountMax { return slots[.name(name)] }
    var slot = keys.count
    while slot > 0 {
      slot -= 1
      if case .name(let known) = keys[slot], known.isSame(as: name) { return slot }
    }
    return nil
  }

  /// Returns the list with one more key. An unshared list is extended and returned itself.
  func adding(_ key: PropertyKey, _ flag: PropertyFlags) -> KeyList {
    if !isShared {
      append(key, flag)
      return self
    }
    if let next, next.keys[count] == key, next.flags[count] == flag { return next }
    let list = KeyList(keys + [key], flags + [flag], isShared: count < Self.sharedCountMax)
    if list.isShared { next = list }
    return list
  }

  private func append(_ key: PropertyKey, _ flag: PropertyFlags) {
    keys.append(key)
    flags.append(flag)
    hasIndexKeys = hasIndexKeys || Self.isNumber(key)
    hasGuards = hasGuards || !flag.isDisjoint(with: [.isReadOnly, .isAccessor])
    if keys.count > Self.searchedCountMax + 1 {
      slots[key] = keys.count - 1
    } else if keys.count > Self.searchedCountMax {
      buildIndex()
    }
  }

  /// Returns an unshared copy with modified flags.
  func changing(_ change: (Int, PropertyFlags) -> PropertyFlags) -> KeyList {
    KeyList(keys, flags.indices.map { change($0, flags[$0]) }, isShared: false)
  }
}
