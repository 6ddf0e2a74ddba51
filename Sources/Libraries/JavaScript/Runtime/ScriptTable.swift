/// The entries of a Map or Set, in the order in which they were added.
public final class ScriptTable {
  struct Entry {
    var key: ScriptValue
    var value: ScriptValue
  }

  /// What tells keys apart, as `===` does, but for NaN.
  private enum Key: Hashable {
    case constant(Int)
    case number(UInt64)
    case name(PropertyKey)
    case object(ObjectIdentifier)

    init(_ value: ScriptValue) {
      switch value {
      case .undefined, .absent: self = .constant(0)
      case .null: self = .constant(1)
      case .boolean(let flag): self = .constant(flag ? 3 : 2)
      case .number(let number):
        self = .number(number == 0 ? 0 : number.isNaN ? .max : number.bitPattern)
      case .string(let text): self = .name(.name(text))
      case .bigInteger(let number): self = .name(.name("\(number.text) n"))
      case .symbol(let symbol): self = .object(ObjectIdentifier(symbol))
      case .object(let object): self = .object(ObjectIdentifier(object))
      }
    }
  }

  /// A removed entry is `absent`: loops that run keep their place.
  private var entries: [Entry] = []
  private var places: [Key: Int] = [:]

  var count: Int { places.count }

  func value(of key: ScriptValue) -> ScriptValue? { places[Key(key)].map { entries[$0].value } }

  func contains(_ key: ScriptValue) -> Bool { places[Key(key)] != nil }

  func set(_ key: ScriptValue, _ value: ScriptValue) {
    let found = Key(key)
    if let place = places[found] {
      entries[place].value = value
      return
    }
    places[found] = entries.count
    entries.append(Entry(key: key, value: value))
  }

  func remove(_ key: ScriptValue) -> Bool {
    guard let place = places.removeValue(forKey: Key(key)) else { return false }
    entries[place] = Entry(key: .absent, value: .absent)
    return true
  }

  func removeAll() {
    for index in entries.indices { entries[index] = Entry(key: .absent, value: .absent) }
    places = [:]
  }

  /// The next entry from a place on; moves the place behind it.
  func entry(from index: inout Int) -> Entry? {
    while index < entries.count {
      let entry = entries[index]
      index += 1
      if case .absent = entry.key { continue }
      return entry
    }
    return nil
  }

  func takeAll() -> [ScriptValue] {
    defer { (entries, places) = ([], [:]) }
    return entries.flatMap { [$0.key, $0.value] }
  }
}
