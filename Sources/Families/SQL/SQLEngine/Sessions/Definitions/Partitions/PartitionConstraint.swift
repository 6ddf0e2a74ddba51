import SQLSyntax

/// Prints the condition that the rows of a partition satisfy, for `pg_get_partition_constraintdef`.
///
/// **Source:** the output of PostgreSQL 15.
struct PartitionConstraint {
  private let session: SQLSession
  private let parent: Relation
  private let partitioning: Partitioning

  /// The partition constraint, including the conditions of all ancestors; nil if any row qualifies.
  static func text(of relation: Relation, _ session: SQLSession) -> String? {
    var conditions: [String] = []
    var child = relation
    while let bound = child.partitionBound,
      let parent = child.parents.first.flatMap(session.catalog.relation),
      let partitioning = parent.partitioning
    {
      let level = Self(session: session, parent: parent, partitioning: partitioning)
      conditions = level.conditions(bound) + conditions
      child = parent
    }
    return conditions.isEmpty ? nil : joined(conditions, "AND")
  }

  /// Whether a partition's valid constraints imply its bounds, so that PostgreSQL needs no scan.
  static func isImplied(byChecksOf relation: Relation, _ session: SQLSession) -> Bool {
    guard let text = text(of: relation, session) else { return true }
    let builder = RelationBuilder(session: session, relation: relation)
    guard let syntax = try? SQLText.expression(text, for: session),
      let goal = try? builder.bindOverColumns(syntax, .check)
    else { return false }
    var given: [BoundExpression] = relation.liveColumns.filter(\.column.isNotNull).map {
      .isNull(.column($0.index, $0.column.type), isNegated: true)
    }
    for constraint in relation.constraints where constraint.isValidated {
      if case .check(_, let bound) = constraint.kind { given += bound.conjuncts }
    }
    // A check also passes if it is NULL, so only an explicit test rules out NULLs.
    return goal.conjuncts.allSatisfy { part in
      if case .isNull(_, isNegated: true) = part { return given.contains(where: part.matches) }
      var implication = Implication(session)
      return implication.proves(part, from: .and(given))
    }
  }

  private static func joined(_ parts: [String], _ word: String) -> String {
    parts.count == 1 ? parts[0] : "(\(parts.joined(separator: " \(word) ")))"
  }

  private var notNull: [String] { partitioning.keys.indices.map { "(\(key($0)) IS NOT NULL)" } }

  private func conditions(_ bound: Partitioning.Bound) -> [String] {
    switch bound {
    case .list(let values): return list(values)
    case .range(let from, let to): return notNull + range(from, to)
    case .hash(let modulus, let remainder):
      let keys = partitioning.keys.indices.map(key).joined(separator: ", ")
      let oid = session.oids.oid(of: parent.id)
      return ["satisfies_hash_partition('\(oid)'::oid, \(modulus), \(remainder), \(keys))"]
    case .isDefault:
      let taken = siblingConditions
      return taken.isEmpty ? [] : ["(NOT \(Self.joined(taken, "AND")))"]
    }
  }

  /// The conditions that cover the rows of all partitions except the default one.
  private var siblingConditions: [String] {
    var values: [SQLValue] = []
    var ranges: [(from: [Partitioning.Limit], to: [Partitioning.Limit])] = []
    for id in session.catalog.children(of: parent.id) {
      switch session.catalog.relation(id)?.partitionBound {
      case .list(let own): values += own
      case .range(let from, let to): ranges.append((from, to))
      default: break
      }
    }
    if !values.isEmpty {
      let sorted = values.filter { !$0.isNull }.sorted {
        ValueOrder.compare($0, $1, as: partitioning.types[0]) < 0
      }
      return list(sorted + values.filter(\.isNull))
    }
    guard !ranges.isEmpty else { return [] }
    let arms = ranges.sorted { partitioning.compare($0.from, $1.from) < 0 }.map {
      range($0.from, $0.to)
    }
    if arms.contains(where: \.isEmpty) { return notNull }
    return notNull + [Self.joined(arms.map { Self.joined($0, "AND") }, "OR")]
  }

  private func list(_ values: [SQLValue]) -> [String] {
    let items = values.filter { !$0.isNull }
    let isNull = "(\(key(0)) IS NULL)"
    guard let first = items.first else { return [isNull] }
    let array = "ARRAY[\(items.map { constant($0, 0) }.joined(separator: ", "))]"
    let test = items.count == 1 ? comparison(0, "=", first) : "(\(operand(0)) = ANY (\(array)))"
    return items.count < values.count ? ["(\(isNull) OR \(test))"] : notNull + [test]
  }

  private func range(_ from: [Partitioning.Limit], _ to: [Partitioning.Limit]) -> [String] {
    var equal: [String] = []
    while equal.count < from.count - 1, case .value(let low) = from[equal.count],
      case .value(let high) = to[equal.count],
      ValueOrder.compare(low, high, as: partitioning.types[equal.count]) == 0
    {
      equal.append(comparison(equal.count, "=", low))
    }
    let sides = [
      arms(from, start: equal.count, isLower: true), arms(to, start: equal.count, isLower: false),
    ]
    return equal + sides.filter { !$0.isEmpty }.map { Self.joined($0, "OR") }
  }

  /// The OR arms that compare a multicolumn key with one range bound, in lexicographic order.
  private func arms(_ limits: [Partitioning.Limit], start: Int, isLower: Bool) -> [String] {
    var equal: [String] = []
    var arms: [String] = []
    for index in start..<limits.count {
      guard case .value(let value) = limits[index] else { break }
      let symbol =
        switch index + 1 < limits.count ? limits[index + 1] : .minimum {
        case .minimum: isLower ? ">=" : "<"
        case .value: isLower ? ">" : "<"
        case .maximum: isLower ? ">" : "<="
        }
      arms.append(Self.joined(equal + [comparison(index, symbol, value)], "AND"))
      equal.append(comparison(index, "=", value))
    }
    return arms
  }

  private func comparison(_ index: Int, _ symbol: String, _ value: SQLValue) -> String {
    "(\(operand(index)) \(symbol) \(constant(value, index)))"
  }

  private func key(_ index: Int) -> String {
    let key = partitioning.keys[index]
    return key.attribute.map { Deparser.quoted(parent.columns[$0].name) }
      ?? Deparser.text(key.syntax)
  }

  private func operand(_ index: Int) -> String {
    partitioning.keys[index].bound.type.id == .varchar ? "(\(key(index)))::text" : key(index)
  }

  private func constant(_ value: SQLValue, _ index: Int) -> String {
    let type = partitioning.keys[index].bound.type
    if case .bool(let flag) = value { return "\(flag)" }
    var evaluation = session.evaluation
    let bytes = (try? TextForm.printed(value, as: type, &evaluation)) ?? []
    let text = String(decoding: bytes, as: UTF8.self)
    let isLiteral = type.id == .int4 || (type.id == .numeric && text.contains("."))
    if isLiteral, !text.hasPrefix("-") { return text }
    return "\(Deparser.literal(text))::\(TypeNames.display(type, session.access))"
  }
}
