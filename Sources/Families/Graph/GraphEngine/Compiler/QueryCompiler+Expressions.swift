import EngineAPI

/// A compiled expression: its evaluator and its static type.
struct CompiledExpression {
  var evaluate: Evaluator
  var type: ValueType

  init(_ type: ValueType, _ evaluate: @escaping Evaluator) {
    self.type = type
    self.evaluate = evaluate
  }

  static func constant(_ value: GraphValue, _ type: ValueType) -> CompiledExpression {
    CompiledExpression(type) { _ in value }
  }
}

extension QueryCompiler {
  /// Named float constants. A variable with the same name shadows them.
  private static let namedFloats: [String: Double] = [
    "inf": .infinity, "infinity": .infinity, "nan": .nan,
  ]

  func compile(_ expression: Expression, in scope: Scope) throws(EngineError) -> CompiledExpression
  {
    try checkDepth()
    let acceptedPatterns = acceptsPatterns
    acceptsPatterns = false
    defer { acceptsPatterns = acceptedPatterns }
    switch expression.kind {
    case .null: return .constant(.null, .null)
    case .boolean(let value): return .constant(.boolean(value), .boolean)
    case .integer(let value): return .constant(.integer(value), .integer)
    case .float(let value): return .constant(.float(value), .float)
    case .text(let value): return .constant(.text(value), .text)
    case .parameter(let name): return parameter(name)
    case .variable(let name):
      if scope[name] == nil, let number = Self.namedFloats[name.lowercased()] {
        return .constant(.float(number), .float)
      }
      let variable = try variable(name, at: expression.span, in: scope)
      let slot = variable.slot
      return CompiledExpression(variable.type) { $0.slots[slot] }
    case .list(let values): return container(try list(values, in: scope))
    case .map(let items): return container(try map(items, in: scope))
    case .property(let owner, let name): return try property(owner, name, expression.span, scope)
    case .index(let owner, let position): return try index(owner, position, in: scope)
    case .slice(let owner, let from, let to): return try slice(owner, from, to, in: scope)
    case .hasLabels(let owner, let labels): return try hasLabels(owner, labels, in: scope)
    case .mapProjection(let owner, let fields):
      return container(try mapProjection(owner, fields, in: scope))
    case .negated(let operand): return try negated(operand, in: scope)
    case .not, .comparison, .isNull, .isType, .binary(.and, _, _), .binary(.or, _, _),
      .binary(.xor, _, _):
      acceptsPatterns = acceptedPatterns
      return try logic(expression, in: scope)
    case .binary(let operation, let left, let right):
      return try binary(operation, left, right, at: expression.span, in: scope)
    case .function(let name, let arguments, let isDistinct):
      return try function(name, arguments, isDistinct, at: expression.span, in: scope)
    case .countAll:
      throw .syntax(
        "Invalid use of aggregating function count(...) in this context", at: expression.span)
    case .caseExpression(let choice): return try self.choice(choice, in: scope)
    case .comprehension(let list): return container(try comprehension(list, in: scope))
    case .quantified(let quantifier, let variable, let list, let condition):
      return try quantified(quantifier, variable, list, condition, in: scope)
    case .reduce(let reduction): return try reduce(reduction, in: scope)
    case .pattern(let pattern):
      guard acceptedPatterns || pattern.selector != .all else {
        throw .syntax(
          "A pattern expression should only be used in order to test the existence of a pattern",
          at: expression.span,
          hint: "Use exists { … } to test for a match, or [pattern | x] to list the matches.")
      }
      return try self.pattern(pattern, in: scope)
    case .patternComprehension(let comprehension):
      return try patternComprehension(comprehension, in: scope)
    case .subquery(let use, let query): return try subquery(use, query, in: scope)
    }
  }

  /// Compiles an expression as a filter, which passes a row only if the value is true.
  func filter(_ expression: Expression, in scope: Scope) throws(EngineError) -> Filter {
    if expression.hasAggregate {
      throw .syntax("Invalid use of aggregating function in this context", at: expression.span)
    }
    var filters: [Filter] = []
    for part in expression.conjuncts { filters.append(try filter(ofOne: part, in: scope)) }
    if filters.count == 1 { return filters[0] }
    return { (frame) throws(EngineError) in
      for filter in filters where !(try filter(frame)) { return false }
      return true
    }
  }

  private func filter(ofOne part: Expression, in scope: Scope) throws(EngineError) -> Filter {
    acceptsPatterns = true
    defer { acceptsPatterns = false }
    let compiled = try compile(part, in: scope)
    guard compiled.type.mayBe(.boolean) else {
      throw mismatch("Boolean", compiled.type, at: part.span)
    }
    if let test = try propertyTest(part, in: scope) { return test }
    let evaluate = compiled.evaluate
    return { (frame) throws(EngineError) in
      switch try evaluate(frame) {
      case .boolean(let isTrue): return isTrue
      case .null: return false
      case let other: throw .type("Expected Boolean but was \(other.typeName)")
      }
    }
  }

  func mismatch(_ expected: String, _ found: ValueType, at span: CypherSpan) -> EngineError {
    .syntax("Type mismatch: expected \(expected) but was \(found.name)", at: span)
  }

  private func parameter(_ name: String) -> CompiledExpression {
    CompiledExpression(.any) { (frame) throws(EngineError) in
      guard let value = frame.context.parameters[name] else { throw .missingParameter(name) }
      return value
    }
  }

  // MARK: - Lists and maps

  /// A query with few list and map literals cannot nest them deeply. Otherwise each result's depth
  /// is checked, because even freeing a value recurses through all of its levels.
  private func container(_ compiled: CompiledExpression) -> CompiledExpression {
    containerCount += 1
    guard containerCount > Lists.depthMax else { return compiled }
    return CompiledExpression(compiled.type) { (frame) throws(EngineError) in
      let value = try compiled.evaluate(frame)
      try frame.context.measure(value)
      return value
    }
  }

  private func list(_ values: [Expression], in scope: Scope) throws(EngineError)
    -> CompiledExpression
  {
    let evaluators = try values.map { (value) throws(EngineError) in
      try compile(value, in: scope).evaluate
    }
    return CompiledExpression(.list) { (frame) throws(EngineError) in
      .list(try evaluators.map { (evaluate) throws(EngineError) in try evaluate(frame) })
    }
  }

  private func map(_ items: [MapItem], in scope: Scope) throws(EngineError) -> CompiledExpression {
    let fields = try items.map { (item) throws(EngineError) in
      (name: item.name, evaluate: try compile(item.value, in: scope).evaluate)
    }
    return CompiledExpression(.map) { (frame) throws(EngineError) in
      var map = GraphMap()
      for field in fields { map.set(field.name, try field.evaluate(frame)) }
      return .map(map)
    }
  }

  private func mapProjection(_ owner: Expression, _ fields: [ProjectedField], in scope: Scope)
    throws(EngineError) -> CompiledExpression
  {
    let compiled = try compile(owner, in: scope)
    guard compiled.type.mayBe(.node, .relationship, .map) else {
      throw mismatch("Map, Node or Relationship", compiled.type, at: owner.span)
    }
    var extra: [(name: String, evaluate: Evaluator)?] = []
    for field in fields {
      switch field {
      case .value(let name, let value):
        extra.append((name, try compile(value, in: scope).evaluate))
      case .variable(let name, let span):
        extra.append(
          (name, try compile(Expression(.variable(name), at: span), in: scope).evaluate))
      case .property, .allProperties: extra.append(nil)
      }
    }
    return CompiledExpression(.map) { (frame) throws(EngineError) in
      let value = try compiled.evaluate(frame)
      if value.isNull { return .null }
      let properties = try Entities.properties(of: value, frame)
      var map = GraphMap()
      for (field, own) in zip(fields, extra) {
        switch field {
        case .property(let name): map.set(name, properties[name] ?? .null)
        case .allProperties: for entry in properties.entries { map.set(entry.name, entry.value) }
        case .value, .variable: if let own { map.set(own.name, try own.evaluate(frame)) }
        }
      }
      return .map(map)
    }
  }

  // MARK: - Properties, subscripts and slices

  private func property(_ owner: Expression, _ name: String, _ span: CypherSpan, _ scope: Scope)
    throws(EngineError) -> CompiledExpression
  {
    let compiled = try compile(owner, in: scope)
    guard compiled.type.mayBe(.node, .relationship, .map, .temporal, .point) else {
      var error = mismatch("Map, Node or Relationship", compiled.type, at: owner.span)
      // openCypher classifies this as a type error, except for paths and relationship lists.
      if compiled.type != .path, compiled.type != .relationships {
        error = .type(error.message, at: owner.span)
      }
      throw error
    }
    let key = store.keys.mention(name)
    if isProfiling {
      let evaluate = compiled.evaluate
      return CompiledExpression(.any) { (frame) throws(EngineError) in
        let owner = try evaluate(frame)
        switch owner {
        case .node, .relationship: try frame.context.step()
        default: break
        }
        return try Entities.property(name, key, of: owner, frame)
      }
    }
    if case .variable = owner.kind, case .node = compiled.type,
      let slot = scope.slot(of: owner)
    {
      return CompiledExpression(.any) { (frame) throws(EngineError) in
        guard case .node(let id) = frame.slots[slot] else { return .null }
        guard frame.store.contains(id) else {
          return try Entities.property(name, key, of: .node(id), frame)
        }
        return frame.store.value(of: key, id)
      }
    }
    let evaluate = compiled.evaluate
    return CompiledExpression(.any) { (frame) throws(EngineError) in
      try Entities.property(name, key, of: try evaluate(frame), frame)
    }
  }

  private func index(_ owner: Expression, _ index: Expression, in scope: Scope) throws(EngineError)
    -> CompiledExpression
  {
    let (value, position) = (try compile(owner, in: scope), try compile(index, in: scope))
    return CompiledExpression(.any) { (frame) throws(EngineError) in
      try Entities.element(of: try value.evaluate(frame), at: try position.evaluate(frame), frame)
    }
  }

  private func slice(_ owner: Expression, _ from: Expression?, _ to: Expression?, in scope: Scope)
    throws(EngineError) -> CompiledExpression
  {
    let value = try compile(owner, in: scope)
    let start = try from.map { (bound) throws(EngineError) in try compile(bound, in: scope) }
    let end = try to.map { (bound) throws(EngineError) in try compile(bound, in: scope) }
    return CompiledExpression(.list) { (frame) throws(EngineError) in
      let first = try start?.evaluate(frame) ?? .integer(0)
      let last = try end?.evaluate(frame) ?? .integer(.max)
      let slice = try Lists.slice(try value.evaluate(frame), from: first, to: last)
      try frame.context.charge(slice.shallowSizeBytes)
      return slice
    }
  }

  private func hasLabels(_ owner: Expression, _ labels: LabelExpression, in scope: Scope)
    throws(EngineError) -> CompiledExpression
  {
    let compiled = try compile(owner, in: scope)
    guard compiled.type.mayBe(.node, .relationship) else {
      throw mismatch("Node or Relationship", compiled.type, at: owner.span)
    }
    let test = LabelTest(labels)
    return CompiledExpression(.boolean) { (frame) throws(EngineError) in
      switch try compiled.evaluate(frame) {
      case .null: return .null
      case .node(let id):
        guard frame.store.isKnown(id) else { throw .deleted("Node with id \(id.number)") }
        return .boolean(test.matches(frame.store.labelNames(of: id)))
      case .relationship(let id): return .boolean(test.matches([frame.store.type(of: id)]))
      case let other: throw .type("Expected Node or Relationship but was \(other.typeName)")
      }
    }
  }
}

extension Scope {
  /// The slot of an expression that is a bare variable; nil for any other expression.
  func slot(of expression: Expression) -> Int? {
    if case .variable(let name) = expression.kind { self[name]?.slot } else { nil }
  }
}
