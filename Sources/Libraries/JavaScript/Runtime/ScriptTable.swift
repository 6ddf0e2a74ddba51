/// The entries of a `Map` or `Set`, in insertion order.
public final class ScriptTable {
  struct Entry {
    var key: ScriptValue
    var value: ScriptValue
    /// The entry's insertion sequence number, which iterators use as their position.
    fileprivate let number: Int

    fileprivate var isRemoved: Bool { if case .absent = key { true } else { false } }
  }

  /// A hashable key with SameValueZero equality: like `===`, except that NaN equals itself.
  private enum Key: Hashable {
    case constant(Int)
    case number(UInt64)
    case bigInteger(String)
    case name(PropertyKey)
    case units([UInt16])
    case object(ObjectIdentifier)

    init(_ value: ScriptValue) {
      switch value {
      case .undefined, .absent: self = .constant(0)
      case .null: self = .constant(1)
      case .boolean(let flag): self = .constant(flag ? 3 : 2)
      case .number(let number):
        self = .number(number == 0 ? 0 : number.isNaN ? .max : number.bitPattern)
      case .string(let text): self = .name(.name(text))
      case .sharedString(let shared):
        self = shared.illFormedUnits.map(Key.units) ?? .name(.name(shared.text))
      case .bigInteger(let number): self = .bigInteger(number.text)
      case .symbol(let symbol): self = .object(ObjectIdentifier(symbol))
      case .object(let object): self = .object(ObjectIdentifier(object))
      }
    }
  }

  /// The entries, ordered by `number`. A removed entry stays as a tombstone until half are
  /// tombstones.
  private var entries: [Entry] = []
  private var indexByKey: [Key: Int] = [:]
  private var addedCount = 0
  /// The entries before this position are tombstones.
  private var firstLiveIndex = 0

  var count: Int { indexByKey.count }

  func value(of key: ScriptValue) -> ScriptValue? { indexByKey[Key(key)].map { entries[$0].value } }

  func contains(_ key: ScriptValue) -> Bool { indexByKey[Key(key)] != nil }

  func set(_ key: ScriptValue, _ value: ScriptValue) {
    let found = Key(key)
    if let index = indexByKey[found] {
      entries[index].value = value
      return
    }
    indexByKey[found] = entries.count
    entries.append(Entry(key: key, value: value, number: addedCount))
    addedCount += 1
  }

  func remove(_ key: ScriptValue) -> Bool {
    guard let index = indexByKey.removeValue(forKey: Key(key)) else { return false }
    entries[index].key = .absent
    entries[index].value = .absent
    while firstLiveIndex < entries.count, entries[firstLiveIndex].isRemoved { firstLiveIndex += 1 }
    if entries.count > 2 * count + 8 { compact() }
    return true
  }

  private func compact() {
    entries.removeAll(where: \.isRemoved)
    firstLiveIndex = 0
    indexByKey = Dictionary(minimumCapacity: entries.count)
    for (index, entry) in entries.enumerated() { indexByKey[Key(entry.key)] = index }
  }

  func removeAll() { (entries, indexByKey, firstLiveIndex) = ([], [:], 0) }

  /// Returns the first entry whose sequence number is at least `number`, and advances `number` past
  /// it.
  func entry(from number: inout Int) -> Entry? {
    guard firstLiveIndex < entries.count else { return nil }
    // Numbers rise by at least one for each position, so without gaps the bounds meet at once.
    var low = max(firstLiveIndex, entries.count - (addedCount - number))
    var high = min(entries.count, firstLiveIndex + max(0, number - entries[firstLiveIndex].number))
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].number < number { low = middle + 1 } else { high = middle }
    }
    guard let entry = entries[low...].first(where: { !$0.isRemoved }) else { return nil }
    number = entry.number + 1
    return entry
  }

  var keys: [ScriptValue] { entries.map { $0.key } }

  var values: [ScriptValue] { entries.map { $0.value } }
}
