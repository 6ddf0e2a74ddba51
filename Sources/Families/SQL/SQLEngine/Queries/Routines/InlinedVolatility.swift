import EngineAPI
import SQLSyntax

/// Whether an expression is volatile after PostgreSQL has inlined its simple SQL functions.
///
/// A function is VOLATILE by default. PostgreSQL still accepts it in an index if its whole body is
/// `SELECT expression` and that expression is immutable.
///
/// **Source:** PostgreSQL wiki, "Inlining of SQL functions".
struct InlinedVolatility {
  let session: any BindingContext
  /// The functions being inlined; a recursive function is not inlined again.
  var enclosing: [ObjectID] = []

  func isVolatile(_ expression: BoundExpression) -> Bool {
    expression.contains { part in
      guard case .call(let call) = part, call.volatility == .volatile else { return false }
      guard case .routine(let id, returnsSet: false) = call.body, !enclosing.contains(id),
        let body = body(of: id, call.types)
      else { return true }
      let inner = InlinedVolatility(session: session, enclosing: enclosing + [id])
      return body.hasSubquery || body.isStable || inner.isVolatile(body)
    }
  }

  /// Whether the expression's value for one row can change.
  func isMutable(_ expression: BoundExpression) -> Bool {
    switch expression {
    case .call(let call) where call.routineID != nil && call.volatility != .immutable:
      guard let id = call.routineID, !enclosing.contains(id), let body = body(of: id, call.types),
        !body.hasSubquery,
        !InlinedVolatility(session: session, enclosing: enclosing + [id]).isMutable(body)
      else { return true }
    case .call(let call) where call.volatility == .volatile: return true
    case .cast(let operand, let type, _)
    where operand.type.isText && [.date, .timestamp, .timestamptz].contains(type.id): return true
    default:
      // Without its operands, so that a function among them can still be inlined.
      if expression.mapChildren({ .column(0, SQLType($0.type.id.base)) }).isStable { return true }
    }
    return expression.children.contains(where: isMutable)
  }

  private func body(of id: ObjectID, _ types: CallTypes) -> BoundExpression? {
    guard let routine = session.catalog.routine(id), !routine.isSecurityDefiner,
      routine.settings.isEmpty, case .statements(let statements) = routine.body,
      statements.count == 1, statements[0].isQuery
    else { return nil }
    let names = routine.parameters.filter(\.isInput).map(\.name)
    guard names.count == types.arguments.count else { return nil }
    let binder = Binder(session: session, parameterTypes: types.arguments)
    binder.variables = ParameterScope(routine: routine.name, names: names, types: types.arguments)
    guard case .project(.single, let items)? = try? binder.bindStatement(statements[0]).plan,
      items.count == 1
    else { return nil }
    return items[0].expression
  }
}
