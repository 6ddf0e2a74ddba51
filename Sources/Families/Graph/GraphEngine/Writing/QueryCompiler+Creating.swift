import UnicodeText
import EngineAPI

/// Compiles CREATE, which creates the nodes and relationships of a pattern.
extension QueryCompiler {
  func create(_ patterns: [PathPattern], in scope: Scope) throws(EngineError) -> (Change, Scope) {
    var scope = scope
    var changes: [Change] = []
    for pattern in patterns { changes.append(try create(pattern, in: &scope)) }
    return (
      { (frame) throws(EngineError) in for change in changes { try change(frame) } }, scope
    )
  }

  private func create(_ pattern: PathPattern, in scope: inout Scope) throws(EngineError) -> Change {
    guard pattern.selector == .all else {
      throw .syntax(
        "A path selector or shortestPath(…) can only be used in MATCH", at: pattern.span)
    }
    var changes: [Change] = []
    // Create the nodes first, because relationships depend on them.
    let isAlone = pattern.hops.isEmpty
    var slots: [Int] = []
    for node in [pattern.start] + pattern.hops.map(\.node) {
      let (slot, change) = try create(node, isAlone: isAlone, in: &scope)
      slots.append(slot)
      if let change { changes.append(change) }
    }
    var linkSlots: [Int] = []
    for (index, hop) in pattern.hops.enumerated() {
      let (slot, change) = try create(
        hop.link, from: slots[index], to: slots[index + 1], in: &scope)
      linkSlots.append(slot)
      changes.append(change)
    }
    if let variable = pattern.variable {
      guard scope[variable] == nil else {
        throw .syntax("Variable `\(variable)` already declared", at: pattern.span)
      }
      let slot = makeSlot()
      scope.add(variable, slot: slot, type: .path)
      changes.append(Self.pathChange(slot, nodes: slots, links: linkSlots))
    }
    return { (frame) throws(EngineError) in for change in changes { try change(frame) } }
  }

  /// Binds a path variable to the nodes and relationships that a pattern has created.
  private static func pathChange(_ slot: Int, nodes: [Int], links: [Int]) -> Change {
    { (frame) throws(EngineError) in
      frame.slots[slot] = path(through: nodes, links, frame).map { .path($0) } ?? .null
    }
  }

  private static func path(through nodes: [Int], _ links: [Int], _ frame: Frame) -> GraphPath? {
    guard case .node(let first) = frame.slots[nodes[0]] else { return nil }
    var path = GraphPath(from: first)
    for (link, node) in zip(links, nodes.dropFirst()) {
      guard case .relationship(let id) = frame.slots[link], case .node(let next) = frame.slots[node]
      else { return nil }
      path.append(id, to: next)
    }
    return path
  }

  private func create(_ node: NodePattern, isAlone: Bool, in scope: inout Scope) throws(EngineError)
    -> (slot: Int, change: Change?)
  {
    if let name = node.variable, let variable = scope[name] {
      guard variable.type.mayBe(.node) else {
        throw conflict(name, "Node", variable.type, at: node.span)
      }
      guard !isAlone, node.labels == nil, node.properties == nil else {
        throw .syntax("Variable `\(name)` already declared", at: node.span)
      }
      return (variable.slot, nil)
    }
    let labels = try labelNames(node.labels, at: node.span)
    let properties = try propertyWriter(node.properties, in: scope)
    let slot = makeSlot()
    if let name = node.variable { scope.add(name, slot: slot, type: .node) }
    let labelSet = store.labelSet(labels)
    return (
      slot,
      { (frame) throws(EngineError) in
        let values = try properties(frame)
        frame.slots[slot] = .node(
          try frame.context.transaction.createNode(labelSet: labelSet, properties: values))
      }
    )
  }

  private func labelNames(_ expression: LabelExpression?, at span: CypherSpan) throws(EngineError)
    -> [String]
  {
    guard let expression else { return [] }
    func names(_ expression: LabelExpression) -> [String]? {
      switch expression {
      case .name(let name): return [name]
      case .and(let a, let b):
        guard let first = names(a), let second = names(b) else { return nil }
        return first + second
      case .or, .not, .any: return nil
      }
    }
    guard let names = names(expression) else {
      throw .syntax("Label expressions in patterns are not allowed in CREATE", at: span)
    }
    return names
  }

  private func create(
    _ link: RelationshipPattern, from start: Int, to end: Int, in scope: inout Scope
  ) throws(EngineError) -> (slot: Int, change: Change) {
    guard link.length == nil else {
      throw .syntax("Variable length relationships cannot be used in CREATE", at: link.span)
    }
    guard link.direction != .either else {
      throw .syntax("Only directed relationships are supported in CREATE", at: link.span)
    }
    guard let types = link.types?.alternatives, types.count == 1 else {
      throw .syntax(
        "Exactly one relationship type must be specified for CREATE. "
          + "Did you forget to prefix your relationship type with a ':'?", at: link.span)
    }
    if let name = link.variable, scope[name] != nil {
      throw .syntax("Variable `\(name)` already declared", at: link.span)
    }
    let properties = try propertyWriter(link.properties, in: scope)
    let slot = makeSlot()
    if let name = link.variable { scope.add(name, slot: slot, type: .relationship) }
    let type = store.types.intern(types[0])
    let (from, to) = link.direction == .right ? (start, end) : (end, start)
    return (
      slot,
      { (frame) throws(EngineError) in
        guard case .node(let first) = frame.slots[from], case .node(let last) = frame.slots[to]
        else {
          throw .type("A relationship needs two nodes, and one of them is null")
        }
        frame.slots[slot] = .relationship(
          try frame.context.transaction.createRelationship(
            type, from: first, to: last, properties: try properties(frame)))
      }
    )
  }

  /// Compiles a pattern's properties, given as a map literal or a map parameter.
  private func propertyWriter(_ expression: Expression?, in scope: Scope) throws(EngineError)
    -> (Frame) throws(EngineError) -> [Property]
  {
    guard let expression else { return { (_) throws(EngineError) in [] } }
    if case .map(let items) = expression.kind {
      // If a key is repeated, the last value wins.
      let lastIndexes = Dictionary(zip(items.map { ExactText($0.name) }, 0...)) { $1 }
      let kept = items.indices.filter { lastIndexes[ExactText(items[$0].name)] == $0 }.map {
        items[$0]
      }
      let fields = try kept.map { (item) throws(EngineError) in
        (key: store.keys.intern(item.name), evaluate: try compile(item.value, in: scope).evaluate)
      }
      return { (frame) throws(EngineError) in
        var properties: [Property] = []
        properties.reserveCapacity(fields.count)
        for field in fields {
          let value = try field.evaluate(frame)
          if value.isNull { continue }
          properties.append(Property(key: field.key, value: try Self.storable(value)))
        }
        return properties
      }
    }
    let map = try compile(expression, in: scope)
    return { (frame) throws(EngineError) in
      let value = try map.evaluate(frame)
      return value.isNull ? [] : try Self.properties(of: value, frame)
    }
  }

  static func properties(of value: GraphValue, _ frame: Frame) throws(EngineError) -> [Property] {
    var properties: [Property] = []
    for entry in try Entities.properties(of: value, frame).entries where !entry.value.isNull {
      properties.append(
        Property(key: frame.store.keys.intern(entry.name), value: try storable(entry.value)))
    }
    assert(Set(properties.map(\.key)).count == properties.count, "a map has distinct keys")
    return properties
  }

  /// Checks that a value can be stored as a property: a scalar or a homogeneous list of scalars.
  static func storable(_ value: GraphValue) throws(EngineError) -> GraphValue {
    switch value {
    case .boolean, .integer, .float, .text, .temporal, .point, .bytes, .null: return value
    case .list(let values):
      for element in values {
        switch element {
        case .boolean, .integer, .float, .text, .temporal, .point: break
        default:
          throw .type(
            "Property values can only be of primitive types or arrays thereof, and this one has a "
              + element.typeName)
        }
      }
      // Integers mixed with floats become floats, because an array has a single element type.
      let types = Set(values.map(\.typeName))
      if types == ["Integer", "Float"] {
        return .list(values.map { Arithmetic.number($0).map { .float($0) } ?? $0 })
      }
      guard types.count <= 1 else {
        throw .type(
          "Neo4j only supports a subset of Cypher types for storage as singleton or array "
            + "properties"
        )
      }
      return value
    case .map, .node, .relationship, .path:
      throw .type(
        "Property values can only be of primitive types or arrays thereof, not "
          + value.typeNameWithArticle
      )
    }
  }
}
