import EngineAPI
import SQLSyntax

/// Carries a value across equalities: `a = 5` and `a = b` imply `b = 5`.
///
/// **Source:** PostgreSQL 15, `generate_base_implied_equalities_const` and
/// `reconsider_outer_join_clauses`.
struct KnownValues {
  private typealias Column = (id: ColumnID, expression: BoundExpression)

  /// The value to which a column is equal in every row, and the collation of that comparison.
  private var values: [ColumnID: (value: BoundExpression, collation: Collation?)] = [:]
  /// The equalities between two columns.
  private var links: [(Column, Column)] = []

  /// What is known of the rows of some joined plans that satisfy conditions.
  init(_ plans: [LogicalPlan], _ conditions: [BoundExpression]) {
    let ids = Set(plans.flatMap(\.outputs))
    for condition in conditions { add(condition) { $0.isDisjoint(with: ids) } }
    for plan in plans { add(plan) }
    if !values.isEmpty { spread() }
  }

  /// The conditions that replace the equalities of an inner join.
  /// - Returns: all conditions, and the equalities that they imply and no longer include.
  func replacingEqualities(in conditions: [BoundExpression], _ session: any BindingContext)
    -> (conditions: [BoundExpression], implied: [BoundExpression])
  {
    guard !values.isEmpty, session.rewritesQueries else { return (conditions, []) }
    var (result, implied) = ([BoundExpression](), [BoundExpression]())
    for condition in conditions {
      guard let (a, b) = Self.link(condition), let value = value(of: a),
        let first = Self.equality(a, value, session), let second = Self.equality(b, value, session)
      else {
        result.append(condition)
        continue
      }
      implied.append(condition)
      for new in [first, second] where !(conditions + result).contains(where: new.matches) {
        result.append(new)
      }
    }
    return (result, implied)
  }

  /// The conditions that a row of another plan must satisfy to match one of the known rows. A
  /// column that the join can look up anyway gets none.
  func restrictions(
    of other: LogicalPlan, joinedOn on: [BoundExpression], _ session: any BindingContext
  ) -> [BoundExpression] {
    guard !values.isEmpty, session.rewritesQueries else { return [] }
    let ids = Set(other.outputs)
    return on.compactMap(Self.link).compactMap { a, b in
      let (known, target) = ids.contains(a.id) ? (b, a) : (a, b)
      guard ids.contains(target.id), let value = value(of: known),
        !(other.isTable && other.isIndexed(target.id, session.catalog))
      else { return nil }
      return Self.equality(target, value, session)
    }
  }

  private func value(of column: Column) -> BoundExpression? {
    guard let known = values[column.id],
      known.collation == column.expression.type.collation?.ofColumn
    else { return nil }
    return known.value
  }

  private mutating func spread() {
    var count = 0
    while values.count > count {
      count = values.count
      for (a, b) in links {
        if values[b.id] == nil, value(of: a) != nil { values[b.id] = values[a.id] }
        if values[a.id] == nil, value(of: b) != nil { values[a.id] = values[b.id] }
      }
    }
  }

  /// Adds the conditions inside a plan that hold for all of its rows.
  private mutating func add(_ plan: LogicalPlan) {
    switch plan {
    case .filter(let input, let condition):
      for part in condition.conjuncts { add(part, isFixed: \.isEmpty) }
      add(input)
    case .project(let input, let items):
      for item in items {
        guard case .column(let id, let type) = item.expression else { continue }
        links.append(((item.id, .column(item.id, type)), (id, item.expression)))
      }
      add(input)
    case .join(let join) where join.kind == .inner:
      for part in join.condition?.conjuncts ?? [] { add(part, isFixed: \.isEmpty) }
      add(join.left)
      add(join.right)
    case .join(let join) where join.kind != .full: add(join.kind == .right ? join.right : join.left)
    default: break
    }
  }

  /// - Parameter isFixed: whether an expression over these columns is the same in every row.
  private mutating func add(_ condition: BoundExpression, isFixed: (Set<ColumnID>) -> Bool) {
    guard let (a, b) = Self.operands(condition) else { return }
    for (term, value) in [(a, b), (b, a)] {
      guard let column = Self.column(term), !isFixed([column.id]), isFixed(value.columns),
        !value.isVolatile, !value.hasSubquery
      else { continue }
      if values[column.id] == nil { values[column.id] = (value, term.type.collation?.ofColumn) }
      return
    }
    if let link = Self.link(condition) { links.append(link) }
  }

  /// The operands of an equality within one family of types, in which it is transitive.
  private static func operands(_ condition: BoundExpression) -> (BoundExpression, BoundExpression)?
  {
    guard condition.isEquality, case .call(let call) = condition, call.arguments.count == 2 else {
      return nil
    }
    let (a, b) = (call.arguments[0].type, call.arguments[1].type)
    let integers: [TypeID] = [.int2, .int4, .int8]
    guard a.id == b.id || integers.contains(a.id) && integers.contains(b.id),
      a.hasExactEquality || [.numeric, .bpchar].contains(a.id),
      a.collation?.ofColumn == b.collation?.ofColumn, a.collation?.isConflict != true
    else { return nil }
    return (call.arguments[0], call.arguments[1])
  }

  private static func column(_ expression: BoundExpression) -> Column? {
    if case .column(let id, _) = expression.withoutRelabeling { (id, expression) } else { nil }
  }

  private static func link(_ condition: BoundExpression) -> (Column, Column)? {
    guard let (a, b) = operands(condition), let first = column(a), let second = column(b) else {
      return nil
    }
    return (first, second)
  }

  private static func equality(
    _ column: Column, _ value: BoundExpression, _ session: any BindingContext
  ) -> BoundExpression? {
    // The condition that supplies an outer column as the value stays as it is.
    guard !value.columns.contains(column.id) else { return nil }
    let binder = Binder(session: session)
    return try? binder.calls.resolveOperator("=", column.expression, value, at: .none)
  }
}
