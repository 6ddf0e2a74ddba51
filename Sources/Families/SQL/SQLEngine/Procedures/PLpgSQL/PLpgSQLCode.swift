import EngineAPI
import SQLSyntax

/// An expression or query in a function body. It is bound and planned on first use, then cached.
final class PLpgSQLCode {
  let syntax: PLpgSQLExpression
  let namespace: Namespace
  private var compiled: Compiled?
  /// Whether the code is run for its rows rather than for a single value.
  private var isQuery = false

  init(_ syntax: PLpgSQLExpression, _ namespace: Namespace) {
    self.syntax = syntax
    self.namespace = namespace
  }

  /// The cached compilation, and the conditions under which it is valid.
  private struct Compiled {
    var body: Body
    var catalogVersion: Int
    var target: SQLType?
    var shapes: [(variable: Int, fields: [TypeInfo.Field])]
  }

  enum Body {
    /// A simple expression without subqueries, which is evaluated directly without a plan.
    case expression(any Evaluator, SQLType, AppendExpression?)
    case plan(PreparedPlan)
  }

  /// - Parameter target: the type to convert the value to by assignment rules; nil for no
  ///   conversion.
  func body(_ frame: PLpgSQLFrame, as target: SQLType?) throws(EngineError) -> Body {
    if let compiled, compiled.catalogVersion == frame.session.catalogVersion,
      compiled.target == target,
      compiled.shapes.allSatisfy({ frame.hasShape($0.variable, $0.fields) })
    {
      guard case .plan(let plan) = compiled.body, try !plan.lockIfCurrent(frame.session) else {
        return compiled.body
      }
    }
    let version = frame.session.catalogVersion
    let scope = PLpgSQLScope(namespace, frame)
    let body: Body
    do throws(EngineError) { body = try make(frame, scope, target) } catch {
      throw error.inInternalQuery(syntax.text, prefixSizeBytes: prefixSizeBytes)
    }
    compiled = Compiled(
      body: body, catalogVersion: version, target: target, shapes: scope.shapes)
    return body
  }

  /// The length of the SELECT prefix that an expression is parsed with, which shifts its positions.
  private var prefixSizeBytes: Int {
    guard case .query(let query) = syntax.statement, query.span.end > syntax.text.utf8.count else {
      return 0
    }
    return "SELECT ".utf8.count
  }

  /// Compiles the code as a query plan, even if it is a simple expression.
  func plan(_ frame: PLpgSQLFrame) throws(EngineError) -> PreparedPlan {
    isQuery = true
    guard case .plan(let plan) = try body(frame, as: nil) else {
      throw .internalError("a query that was compiled as an expression")
    }
    return plan
  }

  private func make(_ frame: PLpgSQLFrame, _ scope: PLpgSQLScope, _ target: SQLType?)
    throws(EngineError) -> Body
  {
    let session = frame.session
    let types = frame.code.variables.map { Optional($0.type) }
    if !isQuery, let expression = syntax.statement.soleExpression {
      let binder = Binder(session: session, parameterTypes: types)
      binder.variables = scope
      binder.level.clause = .select
      let bound = try converted(try binder.bind(expression), to: target, binder)
      let level = binder.level
      let isPlain = level.aggregates.isEmpty && level.windows.isEmpty && level.sets.isEmpty
      if isPlain, !bound.hasSubquery {
        let compiler = ExpressionCompiler([], session.plainPlanner())
        return .expression(
          try compiler.compile(bound), bound.type, try AppendExpression(bound, compiler))
      }
    }
    let plan = try PreparedPlan(
      syntax.statement, session, scope: scope, parameterTypes: types
    ) { (query, binder) throws(EngineError) in
      guard let target, query.columns.count == 1 else { return query }
      let column = query.columns[0]
      let value = try self.converted(.column(column.id, column.type), to: target, binder)
      let id = binder.newColumn()
      return BoundQuery(
        plan: .project(query.plan, [LogicalPlan.Computed(id: id, expression: value)]),
        columns: [PlanColumn(id: id, name: column.name, type: target)])
    }
    plan.text = text(of: plan)
    return .plan(plan)
  }

  /// The plan's SQL text, restoring the SELECT that PERFORM and similar queries are written
  /// without.
  private func text(of plan: PreparedPlan) -> String {
    let first = syntax.text.prefix { $0.isLetter }.lowercased()
    let isWhole =
      !plan.isQuery || ["select", "with", "values", "table"].contains(first)
      || syntax.text.hasPrefix("(")
    return isWhole || !isQuery ? syntax.text : "SELECT " + syntax.text
  }

  /// Coerces a value with an assignment cast if there is one, and otherwise through its text form.
  private func converted(_ value: BoundExpression, to target: SQLType?, _ binder: Binder)
    throws(EngineError) -> BoundExpression
  {
    guard let target else { return try binder.resolvingUnknown(value) }
    if let result = try binder.coerced(value, to: target, in: .assignment) { return result }
    if let text = try binder.coerced(value, to: .text, in: .explicit),
      let result = try binder.coerced(text, to: target, in: .explicit)
    {
      return result
    }
    throw .sql(
      .cannotCoerce,
      "cannot cast type \(binder.typeName(value.type)) to \(binder.typeName(target))")
  }
}

extension Statement {
  /// The expression of a bare `SELECT expression`; nil for any other statement.
  var soleExpression: Expression? {
    guard case .query(let query) = self, case .select(let core) = query.body,
      query.with == nil, query.orderBy.isEmpty, query.limit == nil, query.offset == nil,
      query.locking.isEmpty, core.items.count == 1, core.into == nil, core.from.isEmpty,
      core.filter == nil, core.groupBy == nil, core.having == nil, core.windows.isEmpty,
      case .all = core.distinct
    else { return nil }
    switch core.items[0].expression.kind {
    case .star, .fields: return nil
    default: return core.items[0].expression
    }
  }
}
