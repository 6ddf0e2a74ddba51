import EngineAPI

/// The minimum and maximum of the values in a bucket, taken field by field and element by element.
final class ValueRange {
  private var least: BSONValue
  private var greatest: BSONValue
  private var children: [(name: String, range: ValueRange)] = []
  private var positions: [String: Int] = [:]

  init(_ value: BSONValue) { (least, greatest) = (value, value) }

  private static func fields(of value: BSONValue) -> [(name: String, value: BSONValue)]? {
    value.document.map(Array.init) ?? value.array?.enumerated().map { (String($0), $1) }
  }

  /// Whether each field has the type that it had so far. MongoDB requires that within a bucket.
  func accepts(_ value: BSONValue) -> Bool {
    value.type.order == least.type.order
      && (Self.fields(of: value) ?? []).allSatisfy { name, field in
        positions[name].map { children[$0].range.accepts(field) } ?? true
      }
  }

  func add(_ value: BSONValue, _ collation: Collation?) {
    guard let fields = Self.fields(of: value) else {
      if Self.precedes(value, least, collation) { least = value }
      if Self.precedes(greatest, value, collation) { greatest = value }
      return
    }
    for (name, field) in fields {
      let position = positions[name] ?? children.count
      if position == children.count {
        positions[name] = position
        children.append((name, ValueRange(field)))
      }
      children[position].range.add(field, collation)
    }
  }

  private static func precedes(_ a: BSONValue, _ b: BSONValue, _ collation: Collation?) -> Bool {
    guard collation != nil, a.type == .string else { return BSONOrder.compare(a, b) < 0 }
    return KeyInterval.key(a, collation).lexicographicallyPrecedes(KeyInterval.key(b, collation))
  }

  func bound(isLeast: Bool) -> BSONValue {
    let fields = children.map { ($0.name, $0.range.bound(isLeast: isLeast)) }
    if least.type == .document { return .document(BSONDocument(fields)) }
    return least.type == .array ? .array(fields.map(\.1)) : isLeast ? least : greatest
  }
}
