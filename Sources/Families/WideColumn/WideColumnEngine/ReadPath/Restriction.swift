import EngineAPI

/// The merged relations of a WHERE clause on one column, or on a tuple of columns.
struct Restriction {
  /// One end of a slice.
  struct Bound {
    /// One value for each leading column; nil for null.
    var values: [[UInt8]?]
    var isInclusive: Bool
  }

  /// The operands of CONTAINS, CONTAINS KEY and `m[k] = v` on a collection.
  struct Containment {
    var values: [[UInt8]?] = []
    var keys: [[UInt8]?] = []
    var entries: [(key: [UInt8]?, value: [UInt8]?)] = []

    var count: Int { values.count + keys.count + entries.count }
  }

  enum Kind {
    /// One value for each column.
    case equal([[UInt8]?])
    /// An IN list, in which each alternative has one value per column.
    case oneOf([[[UInt8]?]])
    case slice(start: Bound?, end: Bound?)
    case contains(Containment)
    case isNotNull
  }

  /// The slots of the restricted columns, in key order.
  var slots: [Int]
  /// Whether it was written as a multi-column relation: `(a, b) > (1, 2)`.
  var isTuple: Bool
  var kind: Kind

  var isSlice: Bool { if case .slice = kind { true } else { false } }

  var isContainment: Bool { if case .contains = kind { true } else { false } }

  var isOneOf: Bool { if case .oneOf = kind { true } else { false } }

  var firstSlot: Int { slots[0] }

  var lastSlot: Int { slots[slots.count - 1] }

  /// Merges two restrictions on the same columns.
  /// - Throws: `InvalidRequestException` if they cannot be combined.
  func merged(with other: Restriction, in table: TableSchema) throws(EngineError) -> Restriction {
    let isTuple = isTuple || other.isTuple
    let names = isTuple ? commonNames(with: other, table) : table.columns[firstSlot].name
    switch (kind, other.kind) {
    case (.equal, _):
      throw .invalidRequest(
        "\(names) cannot be restricted by more than one relation if it includes an Equal")
    case (.oneOf, _):
      throw .invalidRequest(
        "\(names) cannot be restricted by more than one relation if it includes a IN")
    case (.isNotNull, _):
      throw .invalidRequest(
        "\(names) cannot be restricted by a relation if it includes an IS NOT NULL")
    case (.slice(let start, let end), .slice(let otherStart, let otherEnd)):
      return try mergedSlice(start, end, other, otherStart, otherEnd, names, table)
    case (.slice, _):
      throw .invalidRequest(
        "Column \"\(names)\" cannot be restricted by both an equality and an inequality relation")
    case (.contains(var all), .contains(let more)):
      all.values += more.values
      all.keys += more.keys
      all.entries += more.entries
      return Restriction(slots: slots, isTuple: false, kind: .contains(all))
    case (.contains, _):
      throw .invalidRequest(
        "Collection column \(names) can only be restricted by CONTAINS, CONTAINS KEY, or map-entry "
          + "equality")
    }
  }

  private func mergedSlice(
    _ start: Bound?, _ end: Bound?, _ other: Restriction, _ otherStart: Bound?, _ otherEnd: Bound?,
    _ names: String, _ table: TableSchema
  ) throws(EngineError) -> Restriction {
    if firstSlot != other.firstSlot {
      let name = table.columns[max(firstSlot, other.firstSlot)].name
      throw .invalidRequest(
        "Column \"\(name)\" cannot be restricted by two inequalities not starting with the same "
          + "column")
    }
    if start != nil, otherStart != nil {
      throw .invalidRequest(
        "More than one restriction was found for the start bound on \(names)")
    }
    if end != nil, otherEnd != nil {
      throw .invalidRequest("More than one restriction was found for the end bound on \(names)")
    }
    return Restriction(
      slots: slots.count >= other.slots.count ? slots : other.slots,
      isTuple: isTuple || other.isTuple,
      kind: .slice(start: start ?? otherStart, end: end ?? otherEnd))
  }

  private func commonNames(with other: Restriction, _ table: TableSchema) -> String {
    slots.filter { other.slots.contains($0) }.map { table.columns[$0].name }
      .joined(separator: " ,")
  }
}

/// A set of restrictions, sorted by column.
struct RestrictionSet {
  /// The restrictions, sorted by their first column. No two share a column.
  private(set) var all: [Restriction] = []

  var isEmpty: Bool { all.isEmpty }

  /// The number of restricted columns.
  var columnCount: Int { all.reduce(0) { $0 + $1.slots.count } }

  /// The slots of the restricted columns.
  var slots: [Int] { all.flatMap(\.slots) }

  subscript(slot: Int) -> Restriction? { all.first { $0.slots.contains(slot) } }

  /// The restriction of the last restricted column.
  var last: Restriction? { all.last }

  mutating func add(_ restriction: Restriction, in table: TableSchema) throws(EngineError) {
    var merged = restriction
    for existing in all where existing.slots.contains(where: restriction.slots.contains) {
      merged = try existing.merged(with: merged, in: table)
    }
    all.removeAll { $0.firstSlot == merged.firstSlot }
    all.insert(merged, at: all.firstIndex { $0.firstSlot > merged.firstSlot } ?? all.count)
  }

  /// Replaces the value that a column is compared with, when a cached plan is reused.
  mutating func bind(_ value: [UInt8]?, for slot: Int, _ comparison: RelationOperator) {
    guard let index = all.firstIndex(where: { $0.firstSlot == slot }) else {
      preconditionFailure("only a restricted column is rebound")
    }
    guard case .slice(var start, var end) = all[index].kind else {
      all[index].kind = .equal([value])
      return
    }
    if comparison == .greater || comparison == .greaterOrEqual {
      start?.values = [value]
    } else {
      end?.values = [value]
    }
    all[index].kind = .slice(start: start, end: end)
  }
}
