/// The conditions that a row must satisfy in addition to being in the scanned range.
struct RowFilter {
  enum Condition {
    case comparison(slot: Int, RelationOperator, value: [UInt8])
    case contains(slot: Int, value: [UInt8])
    case containsKey(slot: Int, value: [UInt8])
    case entry(slot: Int, key: [UInt8], value: [UInt8])

    var slot: Int {
      switch self {
      case .comparison(let slot, _, _), .contains(let slot, _), .containsKey(let slot, _),
        .entry(let slot, _, _):
        slot
      }
    }
  }

  var conditions: [Condition] = []
  /// Indexes whose options, such as `case_sensitive`, determine which strings are equal.
  var analyzedIndexes: [IndexSchema] = []

  func passes(_ view: RowView) -> Bool {
    conditions.allSatisfy { holds($0, view) }
  }

  private func holds(_ condition: Condition, _ view: RowView) -> Bool {
    let column = view.table.columns[condition.slot]
    let type = column.type
    guard let found = view.value(ofSlot: condition.slot) else { return false }
    func has(_ value: [UInt8], among parts: [[UInt8]], _ target: IndexDefinition.Target.Kind)
      -> Bool
    {
      let index = analyzedIndexes.first { $0.columnName == column.name && $0.target == target }
      guard let attached = index?.storageAttached else {
        let part = target.termTypes(of: type)[0]
        return parts.contains { part.isEqual($0, value) }
      }
      return parts.map(attached.analyzed).contains(attached.analyzed(value))
    }
    switch condition {
    case .comparison(_, .equal, let value)
    where !analyzedIndexes.isEmpty && (type == .text || type == .ascii):
      return has(value, among: [found], .simple)
    case .comparison(_, let comparison, let value):
      return comparison.holds(type.compare(found, value))
    case .contains(_, let value):
      return has(value, among: Self.parts(of: found, type).values, .values)
    case .containsKey(_, let value):
      return has(value, among: Self.parts(of: found, type).keys, .keys)
    case .entry(_, let key, let value):
      guard case .map(let keyType, let valueType, _) = type else { return false }
      let entries = Composite.entries(of: found) ?? []
      return entries.contains { keyType.isEqual($0.key, key) && valueType.isEqual($0.value, value) }
    }
  }

  /// The keys and values of a collection, for CONTAINS and CONTAINS KEY.
  private static func parts(
    of value: [UInt8], _ type: CQLType
  ) -> (keys: [[UInt8]], values: [[UInt8]]) {
    switch type {
    case .map:
      let entries = Composite.entries(of: value) ?? []
      return (entries.map(\.key), entries.map(\.value))
    case .list, .set: return ([], Composite.elements(of: value) ?? [])
    default: return ([], [])
    }
  }
}

extension RelationOperator {
  /// Whether a three-way comparison result satisfies the operator.
  func holds(_ order: Int) -> Bool {
    switch self {
    case .equal: order == 0
    case .notEqual: order != 0
    case .less: order < 0
    case .lessOrEqual: order <= 0
    case .greater: order > 0
    case .greaterOrEqual: order >= 0
    case .in, .contains, .containsKey, .isNot, .like: false
    }
  }
}
