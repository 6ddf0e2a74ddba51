/// A dictionary whose copies share one base and each keep only their own changes.
///
///     committed catalog      base { a b c }
///     a transaction's copy   base { a b c }, changes { c: gone, d }
///     after its COMMIT       base { a b d }      updated in place once it is unshared
///
/// Modifying a copy of a plain dictionary copies every entry, so creating a thousand tables would
/// copy half a million entries.
///
/// Invariant: ``base`` is never modified while it is shared.
struct LayeredTable<Key: Hashable, Value> {
  private final class Base {
    var values: [Key: Value]

    init(_ values: [Key: Value]) { self.values = values }
  }

  /// Allocated on the first write, because most tables of most catalogs stay empty.
  private var base: Base?
  /// The differences from ``base``. A nil value marks a removed key.
  private var changes: [Key: Value?] = [:]

  subscript(key: Key) -> Value? {
    get {
      if !changes.isEmpty, let change = changes[key] { return change }
      return base?.values[key]
    }
    set {
      if base == nil { base = Base([:]) }
      if changes.isEmpty, isKnownUniquelyReferenced(&base) {
        base?.values[key] = newValue
      } else {
        changes[key] = .some(newValue)
      }
    }
  }

  /// Counts a changed key twice.
  var approximateCount: Int { (base?.values.count ?? 0) + changes.count }

  /// The keys, in unspecified order.
  var keys: [Key] {
    guard let base else { return [] }
    if changes.isEmpty { return Array(base.values.keys) }
    return base.values.keys.filter { changes[$0] == nil }
      + changes.compactMap { $0.value == nil ? nil : $0.key }
  }

  /// Merges the changes into ``base``.
  /// - Complexity: O(changes) if ``base`` is not shared.
  mutating func mergeChanges() {
    guard !changes.isEmpty else { return }
    if !isKnownUniquelyReferenced(&base) { base = Base(base?.values ?? [:]) }
    for (key, value) in changes { base?.values[key] = value }
    changes = [:]
  }
}
