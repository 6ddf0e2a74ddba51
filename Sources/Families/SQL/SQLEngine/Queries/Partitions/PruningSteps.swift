import EngineAPI

/// A scan's conditions, reduced to what they say about partition keys.
struct PruningSteps {
  /// `all([])` rules out no partition, and `any([])` every one.
  enum Step {
    case all([Step])
    case any([Step])
    case isNull(ColumnID)
    /// A comparison with one of the ``values`` or, for a list, with any of its elements.
    case comparison(ColumnID, symbol: String, position: Int, isList: Bool)
  }

  private(set) var root = Step.all([])
  /// Expressions that can be computed before the scan starts.
  private(set) var values: [BoundExpression] = []
  private let keys: Set<ColumnID>
  private let scanned: Set<ColumnID>

  init(_ conditions: [BoundExpression], on keys: Set<ColumnID>, of scan: TableScan) {
    (self.keys, scanned) = (keys, Set(scan.outputs.map(\.id)))
    root = step(for: .and(conditions))
  }

  private mutating func step(for condition: BoundExpression) -> Step {
    switch condition {
    case .and(let parts): return .all(parts.map { step(for: $0) })
    case .or(let parts): return .any(parts.map { step(for: $0) })
    case .isNull(let operand, isNegated: false): return key(operand).map(Step.isNull) ?? .all([])
    case .call(let call) where call.isStrict && call.arguments.contains(where: Self.isNull):
      return .any([])
    case .quantified(let list):
      guard !list.isAll, list.call.name == "=", list.call.routineID == nil, let id = key(list.left),
        let type = list.call.types.arguments.last?.id,
        KeyEncoding.areKeyCompatible(type, list.left.type.id)
      else { return .all([]) }
      return compare(id, "=", list.array, isList: true)
    default: break
    }
    guard let test = KeyComparison(condition, where: { key($0) != nil }), let id = key(test.operand)
    else { return .all([]) }
    let type = test.operand.type.id
    if let value = test.exactValue(as: type) { return compare(id, test.symbol, value) }
    return .all(test.looseBounds(as: type).map { compare(id, $0.isLower ? ">=" : "<=", $0.value) })
  }

  private mutating func compare(
    _ key: ColumnID, _ symbol: String, _ value: BoundExpression, isList: Bool = false
  ) -> Step {
    guard value.isKnown(beforeScanning: scanned) else { return .all([]) }
    values.append(value)
    return .comparison(key, symbol: symbol, position: values.count - 1, isList: isList)
  }

  private func key(_ expression: BoundExpression) -> ColumnID? {
    guard case .column(let id, let type) = expression.withoutRelabeling, keys.contains(id),
      type.hasCollation(of: expression.type, forEquality: false)
    else { return nil }
    return id
  }

  private static func isNull(_ expression: BoundExpression) -> Bool {
    if case .constant(.null, _) = expression { true } else { false }
  }
}
