import EngineAPI

extension Pushdown {
  /// The stable functions that depend only on settings and times, which a branch shares.
  private static let portableFunctions: Set<String> = [
    "to_char", "to_date", "to_number", "to_timestamp", "date", "date_trunc", "date_part", "extract",
    "timezone", "age", "concat", "concat_ws", "format", "array_to_string", "quote_literal",
    "to_json", "to_jsonb", "json_build_object", "jsonb_build_object", "json_build_array",
    "jsonb_build_array", "row_to_json", "to_tsvector", "ts_headline", "generate_series",
  ]

  /// Whether one node of an expression has the same value on a shard as in the router.
  static func isPortable(_ expression: BoundExpression, _ session: any PlanningContext) -> Bool {
    let type = expression.type.id
    // A shard cannot name the temporary objects.
    if [.regclass, .regtype, .regproc, .regprocedure, .regnamespace].contains(type) {
      return false
    }
    if type >= .firstUserDefined, let schema = session.typeCatalog.userType(type)?.schema,
      Catalog.isTemporary(schema)
    {
      return false
    }
    switch expression {
    case .call(let call):
      if case .reentrant = call.body { return false }
      return call.routineID == nil
        && (call.volatility == .immutable
          || call.volatility == .stable
            && (call.isOperator || portableFunctions.contains(call.name)))
    // The check of a domain, also inside an array or a row, can call any function.
    case .domain, .subquery: return false
    case .cast(let operand, let target, _):
      return target.id < .firstUserDefined || target.id == operand.type.id.base
    default: return true
    }
  }

  /// Whether a shard can evaluate an expression for a row with these keys.
  func allows(_ expression: BoundExpression, _ keys: Keys) -> Bool {
    !expression.contains { part in
      switch part {
      case .column(let id, _) where addresses[id] != nil: true
      case .subquery(let subquery): within(keys).result(of: subquery.plan.plan)?.isPartial != false
      default: !Self.isPortable(part, session)
      }
    }
  }

  /// A condition may also be `key IN (SELECT key …)`, because NULL and false both reject the row.
  func allows(condition: BoundExpression, _ keys: Keys) -> Bool {
    if case .subquery(let subquery) = condition, subquery.kind == .any, let test = subquery.test,
      let inner = within(keys).result(of: subquery.plan.plan),
      test.conjuncts.contains(where: { links($0, keys, inner.keys) })
    {
      return allows(test, keys)
    }
    return allows(condition, keys)
  }

  /// The shard key that an expression is, unless a cast changes its value or its equality.
  func key(_ expression: BoundExpression, in keys: Keys) -> ShardBound.Key? {
    var found: ShardBound.Key?
    switch expression {
    case .column(let id, _): found = keys[id]
    case .cast(let operand, let type, _)
    where type.modifier == SQLType.noModifier && type.id != .name
      || type == session.typeCatalog.baseType(of: operand.type):
      found = key(operand, in: keys)
    default: break
    }
    return found != nil && found?.type == ShardKeyType(expression.type, session) ? found : nil
  }

  /// Whether a condition equates a key of one set with a key of the other.
  func links(_ condition: BoundExpression, _ one: Keys, _ other: Keys) -> Bool {
    guard condition.isEquality, case .call(let call) = condition, call.arguments.count == 2 else {
      return false
    }
    return [(one, other), (other, one)].contains { left, right in
      guard let first = key(call.arguments[0], in: left) else { return false }
      return key(call.arguments[1], in: right)?.type == first.type && compares(call, as: first)
    }
  }

  private func compares(_ call: BoundCall, as key: ShardBound.Key) -> Bool {
    call.isOperator && call.types.arguments.allSatisfy { ShardKeyType($0, session) == key.type }
  }

  /// The shards that can have rows for which a condition is true; nil for all.
  func bound(_ condition: BoundExpression, _ keys: Keys) -> ShardBound? {
    func isGiven(_ value: BoundExpression) -> Bool {
      !value.hasSubquery && value.columns.isSubset(of: given)
    }
    switch condition {
    case .and(let parts): return .all(parts.compactMap { bound($0, keys) })
    case .or(let parts): return .any(parts.map { bound($0, keys) ?? .all([]) })
    case .quantified(let list) where !list.isAll && list.call.name == "=" && isGiven(list.array):
      guard let key = key(list.left, in: keys), compares(list.call, as: key) else { return nil }
      return .comparison(key, symbol: "=", value: list.array, isArray: true)
    case .call(let call) where call.arguments.count == 2:
      guard let mirrored = ["=": "=", "<": ">", ">": "<", "<=": ">=", ">=": "<="][call.name] else {
        return nil
      }
      for (side, symbol) in [call.name, mirrored].enumerated() {
        guard let key = key(call.arguments[side], in: keys), compares(call, as: key),
          isGiven(call.arguments[1 - side]), symbol == "=" || key.type.keepsOrder
        else { continue }
        return .comparison(key, symbol: symbol, value: call.arguments[1 - side], isArray: false)
      }
      return nil
    default: return nil
    }
  }
}
