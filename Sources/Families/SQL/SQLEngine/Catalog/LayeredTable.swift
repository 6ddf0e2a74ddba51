/// A dictionary that many may have at once, each with some changes of its own.
///
///     committed catalog      base { a b c }
///     a transaction's copy   base { a b c }, changes { c: gone, d }
///     after its COMMIT       base { a b d }      changed in place, as nobody else holds it
///
/// A copy of an ordinary dictionary costs as much as all that is in it, as soon as one of the two
/// is changed: creating a thousand tables would copy half a million.
///
/// Invariant: while somebody else holds ``base`` it is not changed.
struct LayeredTable<Key: Hashable, Value> {
  private final class Base {
    var values: [Key: Value]

    init(_ values: [Key: Value]) { self.values = values }
  }

  /// Nil until something is put: most tables of most catalogs stay empty.
  private var base: Base?
  /// What differs from ``base``; nil inside for what is gone.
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

  /// In no order that means anything.
  var keys: [Key] {
    guard let base else { return [] }
    if changes.isEmpty { return Array(base.values.keys) }
    return base.values.keys.filter { changes[$0] == nil }
      + changes.compactMap { $0.value == nil ? nil : $0.key }
  }

  /// Makes the changes in ``base``.
  /// - Complexity: O(changes) if nobody else holds it.
  mutating func settle() {
    guard !changes.isEmpty else { return }
    if !isKnownUniquelyReferenced(&base) { base = Base(base?.values ?? [:]) }
    for (key, value) in changes { base?.values[key] = value }
    changes = [:]
  }
}
