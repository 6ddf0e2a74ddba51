import EngineAPI
import SQLSyntax

/// An expression or query in a function body. It is bound and planned on first use, then cached.
final class PLpgSQLCode {
  let syntax: PLpgSQLExpression
  let namespace: Namespace
  private var compiled: Compiled?
  /// Whether the code is run for its rows rather than for a single value.
  private var isQuery = false
  /// Whether only the first row is read.
  var stopsEarly = false

  init(_ syntax: PLpgSQLExpression, _ namespace: Namespace) {
    self.syntax = syntax
    self.namespace = namespace
  }

  private enum Form {
    case expression(Body)
    case statement(CachedStatement<PreparedPlan>)
  }

  /// The cached compilation, and the conditions under which it is valid.
  private struct Compiled {
    var form: Form
    var context: PlanContext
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
    let (session, context) = (frame.session, frame.session.planContext)
    if let compiled, compiled.context == context, compiled.target == target,
      compiled.shapes.allSatisfy({ frame.hasShape($0.variable, $0.fields) })
    {
      switch compiled.form {
      case .expression(let body): return body
      case .statement(let cached):
        if let plan = try cached.planIfCurrent(for: frame.variables, session) { return .plan(plan) }
      }
    }
    let scope = PLpgSQLScope(namespace, frame)
    do throws(EngineError) {
      let form = try make(frame, scope, target)
      compiled = Compiled(form: form, context: context, target: target, shapes: scope.shapes)
      switch form {
      case .expression(let body): return body
      case .statement(let cached): return .plan(try cached.plan(for: frame.variables, session))
      }
    } catch {
      throw error.inInternalQuery(syntax.text, prefixSizeBytes: prefixSizeBytes)
    }
  }

  /// The length of the SELECT prefix that an expression is parsed with, which shifts its positions.
  private var prefixSizeBytes: Int {
    guard case .query(let query) = syntax.statement, query.span.end > syntax.text.utf8.count else {
      return 0
    }
    return "SELECT ".utf8.count
  }

  /// A plan for the variables' current values, even if the code is a simple expression.
  func plan(_ frame: PLpgSQLFrame) throws(EngineError) -> PreparedPlan {
    isQuery = true
    guard case .plan(let plan) = try body(frame, as: nil) else {
      throw .internalError("a query that was compiled as an expression")
    }
    return plan
  }

  private func make(_ frame: PLpgSQLFrame, _ scope: PLpgSQLScope, _ target: SQLType?)
    throws(EngineError) -> Form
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
          .expression(
            try compiler.compile(bound), bound.type, try AppendExpression(bound, compiler)))
      }
    }
    let binder = Binder(session: session, parameterTypes: types)
    binder.variables = scope
    var bound = try BoundStatement(syntax.statement, binder) {
      (query, binder) throws(EngineError) in
      guard let target, query.columns.count == 1 else { return query }
      let column = query.columns[0]
      let value = try self.converted(.column(column.id, column.type), to: target, binder)
      let id = binder.newColumn()
      return BoundQuery(
        plan: .project(query.plan, [LogicalPlan.Computed(id: id, expression: value)]),
        columns: [PlanColumn(id: id, name: column.name, type: target)])
    }
    (bound.text, bound.pullsRows) = (text, stopsEarly && bound.query.plan.hasEffects)
    return .statement(CachedStatement(bound))
  }

  /// The plan's SQL text, restoring the SELECT that PERFORM and similar queries are written
  /// without.
  private var text: String {
    let first = syntax.text.prefix { $0.isLetter }.lowercased()
    let isWhole =
      !syntax.statement.isQuery || ["select", "with", "values", "table"].contains(first)
      || syntax.text.hasPrefix("(")
    return isWhole || !isQuery ? syntax.text : "SELECT " + syntax.text
  }

  /// Coerces a value with an assignment cast if there is one, and otherwise through its text form.
  private func converted(_ value: BoundExpression, to target: SQLType?, _ binder: Binder)
    throws(EngineError) -> BoundExpression
  {
    guard let target else { return try binder.coercion.resolvingUnknown(value) }
    if let result = try binder.coercion.coerced(value, to: target, in: .assignment) {
      return result
    }
    if let text = try binder.coercion.coerced(value, to: .text, in: .explicit),
      case let base = SQLType(binder.session.typeCatalog.baseType(of: target).id),
      let parsed = try binder.coercion.coerced(
        text, to: base.id == .interval ? target : base, in: .explicit),
      let result = try binder.coercion.coerced(parsed, to: target, in: .assignment)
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
