extension Expression.Kind {
  /// The direct subexpressions, excluding those inside patterns and subqueries.
  var parts: [Expression] {
    switch self {
    case .null, .boolean, .integer, .float, .text, .parameter, .variable, .countAll, .pattern,
      .patternComprehension, .subquery:
      return []
    case .list(let values): return values
    case .map(let items): return items.map(\.value)
    case .property(let owner, _), .hasLabels(let owner, _), .negated(let owner), .not(let owner),
      .isNull(let owner, _), .isType(let owner, _, _):
      return [owner]
    case .index(let owner, let index): return [owner, index]
    case .slice(let owner, let from, let to): return [owner] + [from, to].compactMap { $0 }
    case .mapProjection(let owner, let fields):
      return [owner]
        + fields.compactMap { if case .value(_, let value) = $0 { value } else { nil } }
    case .binary(_, let left, let right): return [left, right]
    case .comparison(let first, let others): return [first] + others.map(\.right)
    case .function(_, let arguments, _): return arguments
    case .caseExpression(let choice):
      return [choice.subject, choice.otherwise].compactMap { $0 }
        + choice.branches.flatMap { $0.conditions + [$0.result] }
    case .comprehension(let list):
      return [list.list] + [list.condition, list.result].compactMap { $0 }
    case .quantified(_, _, let list, let condition): return [list] + [condition].compactMap { $0 }
    case .reduce(let reduction): return [reduction.initial, reduction.list, reduction.result]
    }
  }
}

/// Traversal and analysis of expression trees.
extension Expression {
  var parts: [Expression] { kind.parts }

  /// Whether this is a call of an aggregate function.
  var isAggregate: Bool {
    switch kind {
    case .countAll: true
    case .function(let name, _, _): Aggregation.names.contains(name.lowercased())
    default: false
    }
  }

  var hasAggregate: Bool { isAggregate || parts.contains(where: \.hasAggregate) }

  /// The variable and the key, if the expression has the form `variable.key`.
  var variableProperty: (variable: String, key: String)? {
    guard case .property(let owner, let key) = kind, case .variable(let name) = owner.kind else {
      return nil
    }
    return (name, key)
  }

  /// Whether evaluating it again for the same row gives the same value. Patterns and subqueries are
  /// not examined, and count as not repeatable.
  var isRepeatable: Bool {
    switch kind {
    case .pattern, .patternComprehension, .subquery: false
    case .function(let name, let arguments, _) where arguments.isEmpty:
      !["rand", "randomuuid", "apoc.create.uuid", "linenumber", "file"].contains(name.lowercased())
    // Each call creates a new virtual entity.
    case .function(let name, _, _) where GraphFunction.virtualNames.contains(name.lowercased()):
      false
    default: parts.allSatisfy(\.isRepeatable)
    }
  }

  /// Whether it calls a function such as `rand()`, whose result differs for each row.
  var isVolatile: Bool {
    if case .function(_, let arguments, _) = kind, arguments.isEmpty { return !isRepeatable }
    return parts.contains(where: \.isVolatile)
  }

  /// Whether it calls a function that reads more of the graph than its arguments' IDs.
  var callsGraphReader: Bool {
    if case .function(let name, _, _) = kind,
      GraphFunction.all[name.lowercased()]?.readsGraph == true
    {
      return true
    }
    return parts.contains(where: \.callsGraphReader)
  }

  var hasParameter: Bool {
    if case .parameter = kind { true } else { parts.contains(where: \.hasParameter) }
  }

  /// The variables that the expression uses but does not bind.
  var freeVariables: Set<String> {
    switch kind {
    case .variable(let name): return [name]
    case .comprehension(let list):
      let inner = (list.condition?.freeVariables ?? []).union(list.result?.freeVariables ?? [])
      return inner.subtracting([list.variable]).union(list.list.freeVariables)
    case .quantified(_, let variable, let list, let condition):
      return (condition?.freeVariables ?? []).subtracting([variable]).union(list.freeVariables)
    case .reduce(let reduction):
      return reduction.result.freeVariables
        .subtracting([reduction.variable, reduction.accumulator])
        .union(reduction.initial.freeVariables).union(reduction.list.freeVariables)
    case .caseExpression(let choice) where choice.subject != nil:
      return parts.reduce(into: Set()) { $0.formUnion($1.freeVariables) }
        .subtracting([CypherCase.subjectName])
    case .pattern(let pattern): return pattern.mentionedVariables
    case .patternComprehension(let comprehension):
      // Including variables that the pattern itself binds is harmless, since they are not in the
      // outer scope.
      return comprehension.pattern.mentionedVariables
        .union(comprehension.condition?.freeVariables ?? [])
        .union(comprehension.result.freeVariables)
    case .subquery(_, let query): return query.mentionedVariables
    case .mapProjection(_, let fields):
      let names = fields.compactMap { if case .variable(let name, _) = $0 { name } else { nil } }
      return parts.reduce(into: Set(names)) { $0.formUnion($1.freeVariables) }
    default: return parts.reduce(into: []) { $0.formUnion($1.freeVariables) }
    }
  }

  /// The expression with subexpressions replaced, top-down.
  /// - Parameter replace: returns the replacement for a subexpression, or nil to descend into it.
  func replacing(_ replace: (Expression) -> Expression?) -> Expression {
    if let replaced = replace(self) { return replaced }
    func inside(_ expression: Expression) -> Expression { expression.replacing(replace) }

    let kind: Kind
    switch self.kind {
    case .list(let values): kind = .list(values.map(inside))
    case .map(let items): kind = .map(items.map { .init(name: $0.name, value: inside($0.value)) })
    case .property(let owner, let name): kind = .property(inside(owner), name)
    case .hasLabels(let owner, let labels): kind = .hasLabels(inside(owner), labels)
    case .negated(let operand): kind = .negated(inside(operand))
    case .not(let operand): kind = .not(inside(operand))
    case .isNull(let operand, let isNegated): kind = .isNull(inside(operand), isNegated: isNegated)
    case .isType(let operand, let type, let isNegated):
      kind = .isType(inside(operand), type, isNegated: isNegated)
    case .index(let owner, let index): kind = .index(inside(owner), inside(index))
    case .slice(let owner, let from, let to):
      kind = .slice(inside(owner), from: from.map(inside), to: to.map(inside))
    case .mapProjection(let owner, let fields):
      kind = .mapProjection(
        inside(owner),
        fields.map {
          if case .value(let name, let value) = $0 { .value(name, inside(value)) } else { $0 }
        })
    case .binary(let operation, let left, let right):
      kind = .binary(operation, inside(left), inside(right))
    case .comparison(let first, let others):
      kind = .comparison(
        inside(first), others.map { .init(operation: $0.operation, right: inside($0.right)) })
    case .function(let name, let arguments, let isDistinct):
      kind = .function(name, arguments.map(inside), isDistinct: isDistinct)
    case .caseExpression(let choice):
      kind = .caseExpression(
        CypherCase(
          subject: choice.subject.map(inside),
          branches: choice.branches.map {
            .init(conditions: $0.conditions.map(inside), result: inside($0.result))
          }, otherwise: choice.otherwise.map(inside)))
    default: kind = replacingInLoop(replace)
    }
    return Expression(kind, at: span)
  }

  /// A subexpression that uses a loop variable is not replaced, even if it looks like one outside
  /// the loop.
  private func replacingInLoop(_ replace: (Expression) -> Expression?) -> Kind {
    func inLoop(_ expression: Expression, _ names: String...) -> Expression {
      expression.replacing { part in
        guard let replaced = replace(part) else { return nil }
        return part.hasAggregate || part.freeVariables.isDisjoint(with: names) ? replaced : nil
      }
    }
    switch kind {
    case .comprehension(var list):
      let name = list.variable
      list.list = list.list.replacing(replace)
      list.condition = list.condition.map { inLoop($0, name) }
      list.result = list.result.map { inLoop($0, name) }
      return .comprehension(list)
    case .quantified(let quantifier, let variable, let list, let condition):
      return .quantified(
        quantifier, variable: variable, in: list.replacing(replace),
        where: condition.map { inLoop($0, variable) })
    case .reduce(var reduction):
      reduction.initial = reduction.initial.replacing(replace)
      reduction.list = reduction.list.replacing(replace)
      reduction.result = inLoop(reduction.result, reduction.variable, reduction.accumulator)
      return .reduce(reduction)
    default: return kind
    }
  }

  /// The operands of a chain of ANDs, such as `a AND b AND c`.
  var conjuncts: [Expression] {
    if case .binary(.and, let left, let right) = kind { return left.conjuncts + right.conjuncts }
    return [self]
  }

  /// The inverse of ``conjuncts``; nil for no parts.
  static func conjunction(of parts: [Expression]) -> Expression? {
    parts.reduce(nil) { all, part in
      all.map { Expression(.binary(.and, $0, part), at: part.span) } ?? part
    }
  }
}

extension PathPattern {
  /// The variables that the pattern binds, and the free variables of its properties and conditions.
  var mentionedVariables: Set<String> {
    var names: Set<String> = []
    if let variable { names.insert(variable) }
    names.formUnion(condition?.freeVariables ?? [])
    for node in [start] + hops.map(\.node) {
      if let variable = node.variable { names.insert(variable) }
      for part in [node.properties, node.condition] { names.formUnion(part?.freeVariables ?? []) }
    }
    for link in hops.map(\.link) {
      if let variable = link.variable { names.insert(variable) }
      for part in [link.properties, link.condition, link.group?.condition] {
        names.formUnion(part?.freeVariables ?? [])
      }
      names.formUnion(link.group?.pattern.mentionedVariables ?? [])
    }
    return names
  }
}

extension Query {
  /// Every variable that the query mentions: a superset of its free variables.
  var mentionedVariables: Set<String> {
    parts.flatMap(\.clauses).reduce(into: []) { $0.formUnion($1.mentionedVariables) }
  }
}

extension Clause {
  var mentionedVariables: Set<String> {
    func all(_ expressions: [Expression?]) -> Set<String> {
      expressions.reduce(into: []) { $0.formUnion($1?.freeVariables ?? []) }
    }
    func all(_ patterns: [PathPattern]) -> Set<String> {
      patterns.reduce(into: []) { $0.formUnion($1.mentionedVariables) }
    }
    switch self {
    case .match(let match): return all(match.patterns).union(all([match.condition]))
    case .unwind(let list, _, _): return list.freeVariables
    case .project(let projection):
      return all(
        projection.items.map(\.expression) + projection.order.map(\.expression)
          + [projection.skip, projection.limit, projection.condition])
    case .create(let patterns): return all(patterns)
    case .merge(let merge): return merge.pattern.mentionedVariables
    case .set(let items):
      return items.reduce(into: []) { names, item in
        switch item {
        case .property(let owner, _, let value): names.formUnion(all([owner, value]))
        case .dynamicProperty(let owner, let key, let value):
          names.formUnion(all([owner, key, value]))
        case .properties(let name, let value, _, _):
          names.formUnion(value.freeVariables.union([name]))
        case .labels(let name, let labels, _): names.formUnion(all(labels).union([name]))
        }
      }
    case .remove(let items):
      return items.reduce(into: []) { names, item in
        switch item {
        case .property(let owner, _): names.formUnion(owner.freeVariables)
        case .dynamicProperty(let owner, let key): names.formUnion(all([owner, key]))
        case .labels(let name, let labels, _): names.formUnion(all(labels).union([name]))
        }
      }
    case .delete(let expressions, _): return all(expressions)
    case .forEach(_, let list, let clauses):
      return clauses.reduce(into: list.freeVariables) { $0.formUnion($1.mentionedVariables) }
    case .call(let call): return all((call.arguments ?? []) + [call.condition])
    case .subquery(let call): return call.query.mentionedVariables.union(call.imports ?? [])
    case .loadCSV(let load): return load.address.freeVariables
    }
  }
}
