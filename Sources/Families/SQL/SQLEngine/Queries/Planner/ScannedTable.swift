/// A scanned table, with the helpers that match conditions to its indexes.
struct ScannedTable {
  let relation: Relation
  let oid: ObjectID
  let scan: TableScan
  /// The B-tree and hash indexes.
  let indexes: [IndexDefinition]
  /// The GIN and BRIN indexes.
  let lossyIndexes: [IndexDefinition]
  /// The GiST and SP-GiST indexes.
  let rangeIndexes: [IndexDefinition]
  /// For use during planning only. A session owns its cached plans.
  unowned let session: any PlanningContext
  /// The column IDs of this scan.
  let columnIDs: Set<ColumnID>
  private let attributes: [ColumnID: Int]

  init(_ relation: Relation, _ scan: TableScan, _ session: any PlanningContext) {
    self.relation = relation
    oid = session.oids.oid(of: relation.id)
    self.scan = scan
    self.session = session
    let stored = session.searchableIndexes(of: relation)
    indexes = stored.filter(\.isSearchable)
    lossyIndexes = stored.filter(\.isLossy)
    rangeIndexes = stored.filter { $0.method == "gist" || $0.method == "spgist" }
    columnIDs = Set(scan.outputs.map(\.id))
    var attributes: [ColumnID: Int] = [:]
    for output in scan.outputs { attributes[output.id] = output.attribute }
    self.attributes = attributes
  }

  func column(of attribute: Int) -> ColumnID? {
    scan.outputs.first { $0.attribute == attribute }?.id
  }

  /// Rewrites an expression from column IDs to attribute indices, the form used in index
  /// definitions.
  func byAttribute(_ expression: BoundExpression) -> BoundExpression {
    if case .column(let id, let type) = expression, let attribute = attributes[id] {
      return .column(attribute, type)
    }
    return expression.mapChildren { byAttribute($0) }
  }

  /// The inverse of `byAttribute`; nil if the scan lacks one of the columns.
  func byColumn(_ expression: BoundExpression) -> BoundExpression? {
    if case .column(let attribute, let type) = expression {
      return column(of: attribute).map { .column($0, type) }
    }
    guard expression.columns.allSatisfy({ column(of: $0) != nil }) else { return nil }
    return expression.mapChildren { byColumn($0) ?? $0 }
  }

  func isKey(_ expression: BoundExpression, _ key: IndexDefinition.Key) -> Bool {
    var plain = expression.withoutRelabeling
    if let attribute = key.attribute {
      if case .cast(let operand, let type, _) = plain, isRelabeling(operand.type, to: type, key) {
        plain = operand
      }
      guard case .column(let id, _) = plain else { return false }
      return attributes[id] == attribute
    }
    // The ID of an outer column could be mistaken for an attribute.
    guard case let columns = plain.columns, !columns.isEmpty, columns.isSubset(of: columnIDs)
    else { return false }
    return byAttribute(plain).matches(key.bound.withoutRelabeling)
  }

  /// Whether a cast only turns a domain into the type by which the key is sorted.
  private func isRelabeling(_ domain: SQLType, to type: SQLType, _ key: IndexDefinition.Key) -> Bool
  {
    let base = session.typeCatalog.baseType(of: domain)
    return base.id != domain.id && base.id == key.searchedType(session).id
      && (type.modifier == SQLType.noModifier || type.modifier == base.modifier)
      && (type.id == base.id || [type.id, base.id].allSatisfy { $0 == .text || $0 == .varchar })
  }

  /// Whether a value is compatible with the key's type and is known before the scan starts.
  private func isUsable(_ value: BoundExpression, _ type: TypeID, _ key: IndexDefinition.Key)
    -> Bool
  {
    KeyEncoding.areKeyCompatible(type, key.searchedType(session).id) && isKnownAtStart(value)
  }

  /// Whether a value can be computed once, before the scan starts.
  func isKnownAtStart(_ value: BoundExpression) -> Bool {
    value.isKnown(beforeScanning: columnIDs)
  }

  /// The positions of the conditions that repeat a partial index's predicate, and so need no test;
  /// nil unless the conditions imply all of it.
  /// - Parameter outer: further conditions that every row of the result satisfies.
  func conditions(
    implying index: IndexDefinition, among conditions: [BoundExpression],
    outer: [BoundExpression] = []
  ) -> Set<Int>? {
    var positions: Set<Int> = []
    for stored in index.predicate?.bound.conjuncts ?? [] {
      guard let part = byColumn(stored) else { return nil }
      var implication = Implication(session)
      if let position = conditions.firstIndex(where: part.matches) {
        positions.insert(position)
      } else if !implication.proves(part, from: .and(conditions + outer)) {
        return nil
      }
    }
    return positions
  }

  /// Matches `key op value`, in either operand order, and returns the value in the key's type.
  func comparison(_ condition: BoundExpression, _ key: IndexDefinition.Key)
    -> (symbol: String, value: BoundExpression)?
  {
    guard let test = test(of: key, in: condition) else { return nil }
    return test.exactValue(as: key.searchedType(session).id).map { (test.symbol, $0) }
  }

  /// See ``KeyComparison/looseBounds(as:)``.
  func looseBounds(_ condition: BoundExpression, _ key: IndexDefinition.Key)
    -> [(isLower: Bool, value: BoundExpression)]
  {
    test(of: key, in: condition)?.looseBounds(as: key.searchedType(session).id) ?? []
  }

  private func test(of key: IndexDefinition.Key, in condition: BoundExpression) -> KeyComparison? {
    guard let test = KeyComparison(condition, where: { isKey($0, key) }), test.symbol != "<>",
      isKnownAtStart(test.value)
    else { return nil }
    guard test.operand.type.id != .bool, case .call(let call) = condition,
      let type = call.arguments.first?.type
    else { return test }
    return key.storedType.hasCollation(of: type, forEquality: test.symbol == "=") ? test : nil
  }

  /// Matches `(a, b) > (x, y)`, which the binder rewrites to `a > x OR (a = x AND b > y)`.
  /// - Returns: the values for the leading keys that the row covers and that share a sort
  ///   direction.
  func rowComparison(_ condition: BoundExpression, _ keys: ArraySlice<IndexDefinition.Key>)
    -> (isGreater: Bool, values: [BoundExpression])?
  {
    guard let key = keys.first, case .or(let arms) = condition, arms.count == 2,
      case .and(let tie) = arms[1], tie.count == 2,
      let strict = comparison(arms[0], key), strict.symbol == ">" || strict.symbol == "<",
      let equal = comparison(tie[0], key), equal.symbol == "=", equal.value.matches(strict.value)
    else { return nil }
    let isGreater = strict.symbol == ">"
    var values = [strict.value]
    if let next = keys.dropFirst().first, next.isDescending == key.isDescending {
      if let last = comparison(tie[1], next), last.symbol.hasPrefix(strict.symbol) {
        values.append(last.value)
      } else if let rest = rowComparison(tie[1], keys.dropFirst()), rest.isGreater == isGreater {
        values += rest.values
      }
    }
    return (isGreater, values)
  }

  /// Whether the condition is `key IS NULL` or, if negated, `key IS NOT NULL`.
  func isNullTest(_ condition: BoundExpression, _ key: IndexDefinition.Key, isNegated: Bool) -> Bool
  {
    if case .not(let inner) = condition { return isNullTest(inner, key, isNegated: !isNegated) }
    guard case .isNull(let operand, isNegated: isNegated) = condition else { return false }
    // For a row value, the condition also tests each field.
    return !session.typeCatalog.isRow(operand.type.id) && isKey(operand, key)
  }

  /// Matches `key = ANY (array)` and returns the array.
  func membership(_ condition: BoundExpression, _ key: IndexDefinition.Key) -> BoundExpression? {
    guard case .quantified(let quantified) = condition, !quantified.isAll,
      quantified.call.name == "=", isKey(quantified.left, key),
      key.bound.type.hasCollation(of: quantified.left.type, forEquality: true),
      let type = quantified.call.types.arguments.last?.id,
      isUsable(quantified.array, type, key)
    else { return nil }
    return quantified.array
  }
}

extension BoundExpression {
  /// Whether the value is the same for all rows of a scan with these columns.
  func isKnown(beforeScanning columnIDs: Set<ColumnID>) -> Bool {
    columns.isDisjoint(with: columnIDs) && !isVolatile
      && !contains { if case .subquery(let query) = $0 { !query.isInitPlan } else { false } }
  }

  /// The expression without relabeling casts, which change only the type and not the value.
  var withoutRelabeling: BoundExpression {
    if case .cast(let operand, let type, isExplicit: false) = self, operand.type == type {
      return operand.withoutRelabeling
    }
    guard case .cast(let operand, let type, _) = self, type.modifier == SQLType.noModifier,
      [.text, .varchar].contains(type.id), [.text, .varchar].contains(operand.type.id)
    else { return self }
    return operand.withoutRelabeling
  }
}
