extension ColumnVector {
  /// Combines two null masks: a row is NULL if it is NULL in either.
  static func union(_ a: [Bool], _ b: [Bool]) -> [Bool] {
    if a.isEmpty { return b }
    if b.isEmpty { return a }
    return zip(a, b).map { $0 || $1 }
  }

  /// Whether any value is null.
  var containsNull: Bool {
    if !nulls.isEmpty { return nulls.contains(true) }
    if case .values(let values) = storage { return values.contains(where: \.isNull) }
    return false
  }

  /// Creates an empty column with the appropriate storage for a type.
  init(emptyFor type: TypeID) {
    switch type {
    case .bool: self.init(.bools([]))
    case .int2, .int4, .int8, .oid, .date, .time, .timestamp, .timestamptz, .regclass, .regtype:
      self.init(.ints([]))
    case .float4, .float8: self.init(.doubles([]))
    case .text, .varchar, .bpchar, .name, .json, .bytea: self.init(.texts(TextArena()))
    case .numeric: self.init(.decimals([], scale: 0))
    default: self.init(.values([]))
    }
  }

  /// Appends a value, converting the storage to ``Storage/values(_:)`` if it cannot hold the value.
  mutating func append(_ value: SQLValue) {
    if value.isNull, nulls.isEmpty { allocateNullFlags() }
    let marksNulls = value.isNull || !nulls.isEmpty
    if !appendTyped(value) {
      var values = (0..<count).map { self[$0] }
      values.append(value)
      storage = .values(values)
    }
    if marksNulls { nulls.append(value.isNull) }
  }

  /// - Returns: false, leaving the column unchanged, if the storage cannot hold the value.
  private mutating func appendTyped(_ value: SQLValue) -> Bool {
    // Move the array out of the storage so that it is uniquely referenced and not copied.
    if case .values(var values) = storage {
      storage = .values([])
      values.append(value)
      storage = .values(values)
      return true
    }
    switch value {
    case .int(let new):
      guard case .ints(var values) = storage else { return false }
      storage = .values([])
      values.append(new)
      storage = .ints(values)
    case .double(let new):
      guard case .doubles(var values) = storage else { return false }
      storage = .values([])
      values.append(new)
      storage = .doubles(values)
    case .bool(let new):
      guard case .bools(var values) = storage else { return false }
      storage = .values([])
      values.append(new)
      storage = .bools(values)
    case .text(let new):
      guard case .texts(var arena) = storage, arena.bytes.count + new.count < Int(Int32.max)
      else { return false }
      storage = .values([])
      arena.append(new)
      storage = .texts(arena)
    case .numeric(.small(let new, let newScale)):
      guard case .decimals(var values, let scale) = storage, newScale == scale || values.isEmpty
      else { return false }
      storage = .values([])
      values.append(new)
      storage = .decimals(values, scale: newScale)
    case .null: return appendTyped(placeholder)
    default: return false
    }
    return true
  }

  /// The element that stands in for a NULL.
  private var placeholder: SQLValue {
    switch storage {
    case .ints, .values: .int(0)
    case .doubles: .double(0)
    case .bools: .bool(false)
    case .decimals(_, let scale): .numeric(.small(0, scale: scale))
    case .texts: .text([])
    }
  }
}
