import EngineAPI
import SQLSyntax

/// Resolves OLD and NEW in a rule's action: to its two parameters if it runs row by row, or else to
/// the columns of a hidden FROM item that holds all written rows.
final class RuleScope: VariableScope {
  /// The values of OLD and NEW for one written row.
  typealias Arguments = [SQLValue]

  /// Stands for the written rows in a FROM clause. No statement can spell its empty name.
  static let writtenRows = TableExpression.table(TableReference(QualifiedName(Identifier(""))))
  private static let names = ["old", "new"]

  let conflict = VariableConflict.useColumn
  let rowType: SQLType
  /// Whether OLD or NEW is read where the hidden FROM item is not in scope, as in WITH or LIMIT.
  private(set) var readsParameters = false
  private let rowFields: [TypeInfo.Field]
  private let rows: [Arguments]
  /// The hidden FROM item's query level, and the columns of OLD and of NEW.
  private var joined: (level: QueryLevel, columns: [[BoundExpression]])?
  private weak var binder: Binder?

  init(_ rule: CompiledTrigger, rows: [Arguments] = []) {
    (rowType, rowFields, self.rows) = (SQLType(rule.rowType), rule.fields, rows)
  }

  func variable(_ name: String) -> BoundExpression? {
    guard let index = Self.names.firstIndex(of: name) else { return nil }
    if let columns = columns(of: index) { return .row(columns, rowFields, rowType) }
    readsParameters = true
    return .parameter(index + 1, rowType)
  }

  func variable(_ qualifiers: [String], _ name: String) throws(EngineError) -> BoundExpression? {
    guard qualifiers.count == 1, let index = Self.names.firstIndex(of: qualifiers[0]),
      let field = rowFields.firstIndex(where: { $0.name == name })
    else { return nil }
    return columns(of: index)?[field]
  }

  func fields(ofParameter number: Int) -> [TypeInfo.Field]? { rowFields }

  private func columns(of row: Int) -> [BoundExpression]? {
    guard let joined, let level = binder?.level,
      sequence(first: level, next: \.parent).contains(where: { $0 === joined.level })
    else { return nil }
    return joined.columns[row]
  }

  /// Binds the written rows, joined with the action's own FROM items.
  func bindJoin(with items: [TableExpression], _ binder: Binder) throws(EngineError)
    -> FromBinder.FromItem
  {
    let ids = Self.names.map { _ in rowFields.map { _ in binder.newColumn() } }
    let columns = ids.map { row in zip(row, rowFields).map { BoundExpression.column($0, $1.type) } }
    (joined, self.binder) = ((binder.level, columns), binder)
    let all = ids.flatMap { $0 }
    let written: LogicalPlan =
      rows.isEmpty ? .nothing(all) : .values(all, rows: rows.map { $0.flatMap(constants) })
    let table = SourceTable(
      alias: "", columns: columns.joined().map { SourceColumn(name: "", expression: $0) })
    guard !items.isEmpty else { return .init(plan: written, source: Source(tables: [table])) }
    var own = try binder.from.bindFrom(items)
    own.isLateral = true
    let join = JoinNode(
      kind: .inner, left: written, right: own.plan, condition: nil,
      isLateral: own.refers(to: written))
    return .init(plan: .join(join), source: own.source + Source(tables: [table]))
  }

  private func constants(of row: SQLValue) -> [BoundExpression] {
    guard case .record(let record) = row else { return rowFields.map { .constant(.null, $0.type) } }
    return zip(record.values, rowFields).map { .constant($0, $1.type) }
  }
}

/// How a bound action uses the written rows.
struct RuleRowUse {
  private(set) var readsOld = false
  private(set) var readsNew = false
  /// Whether its query aggregates, sorts, limits or deduplicates rows.
  private(set) var combinesRows = false
  /// Whether it has a volatile part that must run only once, however many rows are written.
  private(set) var hasSharedEffects = false

  /// - Parameter select: the action's ``Statement/topSelect``.
  init(
    _ action: LogicalPlan, select: SelectCore? = nil,
    isView: (QualifiedName) -> Bool = { _ in false }
  ) {
    for case .query in select?.from ?? [] { hasSharedEffects = action.isVolatile }
    for case .table(let table) in select?.from ?? [] where isView(table.name) {
      hasSharedEffects = action.isVolatile
    }
    var pending = [action]
    while let plan = pending.popLast() {
      pending += plan.subplans
      let numbers = plan.expressions.flatMap(\.parameterNumbers)
      (readsOld, readsNew) = (readsOld || numbers.contains(1), readsNew || numbers.contains(2))
      hasSharedEffects = hasSharedEffects || Self.hasSharedEffects(plan)
    }
    guard let select else { return }
    (pending, combinesRows) = ([action], select.having != nil)
    while let plan = pending.popLast() {
      switch plan {
      case .aggregate, .window, .sort, .limit, .distinct: combinesRows = true
      case .with(_, let body): pending.append(body)
      case .join: break
      default: pending += plan.inputs
      }
    }
  }

  private static func hasSharedEffects(_ plan: LogicalPlan) -> Bool {
    switch plan {
    case .with(let tables, _): return tables.contains { $0.isModifying || $0.plan.isVolatile }
    case .join(let join): return join.left.isVolatile || join.right.isVolatile
    case .functions(let scan):
      return scan.items.contains { $0.call.isVolatile && $0.call.parameterNumbers.isEmpty }
    default:
      return plan.expressions.contains { expression in
        expression.contains { part in
          guard case .subquery(let subquery) = part, subquery.isClosed else { return false }
          return subquery.plan.plan.isVolatile && !subquery.plan.plan.readsParameters
        }
      }
    }
  }
}

extension Statement {
  /// The query of a SELECT or of an INSERT … SELECT, without its parentheses.
  var topSelect: SelectCore? {
    var body: QueryBody?
    if case .query(let query) = self { body = query.body }
    if case .insert(let insert) = self, case .query(let query) = insert.source { body = query.body }
    while case .nested(let inner)? = body { body = inner.body }
    if case .select(let core)? = body { return core }
    return nil
  }

  /// The action with ``RuleScope/writtenRows`` in its FROM clause; nil if it cannot have one.
  var joiningWrittenRows: Statement? {
    switch self {
    case .query(let query): return query.joiningWrittenRows.map { .query($0) }
    case .insert(var insert):
      guard case .query(let query) = insert.source, let joined = query.joiningWrittenRows else {
        return nil
      }
      insert.source = .query(joined)
      return .insert(insert)
    case .update(var update):
      update.from.insert(RuleScope.writtenRows, at: 0)
      return .update(update)
    case .delete(var delete):
      delete.using.insert(RuleScope.writtenRows, at: 0)
      return .delete(delete)
    default: return nil
    }
  }
}

extension Query {
  fileprivate var joiningWrittenRows: Query? {
    var (query, core) = (self, SelectCore())
    switch body {
    case .select(let own): core = own
    case .values(let rows):
      guard rows.count == 1, !rows[0].contains(where: { $0.kind == .defaultValue }) else {
        return nil
      }
      core.items = rows[0].enumerated().map {
        SelectItem($1, alias: Identifier("column\($0 + 1)"))
      }
    case .nested(let inner):
      guard let joined = inner.joiningWrittenRows else { return nil }
      query.body = .nested(joined)
      return query
    case .setOperation: return nil
    }
    core.from.insert(RuleScope.writtenRows, at: 0)
    query.body = .select(core)
    return query
  }
}

extension LogicalPlan {
  /// The action for a write of no rows. It still fires its own statement triggers and rules.
  var withoutInputRows: LogicalPlan {
    switch self {
    case .with(let tables, let body): return .with(tables, body.withoutInputRows)
    case .modify(var node):
      (node.input, node.ruleSource) = (.nothing(node.input.outputs), .target)
      return .modify(node)
    default: return .nothing(outputs)
    }
  }
}
