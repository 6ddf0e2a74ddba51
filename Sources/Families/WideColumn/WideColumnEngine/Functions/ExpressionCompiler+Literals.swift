import EngineAPI

extension ExpressionCompiler {
  /// Compiles a collection, tuple or user type literal, element by element.
  mutating func compile(
    literal selector: Selector, for receiver: Receiver?
  ) throws(EngineError) -> Expression.Typed {
    if case .tuple(let elements) = selector.kind, elements.count == 1 {
      let isTuple = if case .tuple = receiver?.type { true } else { false }
      if !isTuple { return try compile(elements[0], for: receiver) }
    }
    let target: Receiver
    if let receiver {
      target = receiver
    } else {
      guard let type = try exactType(of: selector) else { throw cannotInfer(selector) }
      try type.frozen.checkDurations(at: selector.span)
      target = Receiver(name: selector.text, type: type)
    }
    let node: Expression
    switch selector.kind {
    case .list(let elements): node = try list(elements, selector, for: target)
    case .set(let elements): node = try set(elements, selector, for: target)
    case .map(let entries): node = try map(entries, selector, for: target)
    case .tuple(let elements): node = try tuple(elements, selector, for: target)
    case .userValue(let fields): node = try userValue(fields, selector, for: target)
    default: throw cannotInfer(selector)
    }
    return Expression.Typed(node: node, type: target.type)
  }

  private func wrongKind(
    _ kind: String, _ selector: Selector, for target: Receiver
  ) -> EngineError {
    .invalidRequest(
      "Invalid \(kind) literal for \(target.name) of type \(target.type.name)", at: selector.span)
  }

  /// Checks that an element of a literal is assignable to the expected type.
  private mutating func check(
    _ part: Selector, _ role: String, of kind: String, fits type: CQLType, in target: Receiver
  ) throws(EngineError) {
    if assignability(of: part, to: type) == .none {
      throw .invalidRequest(
        "Invalid \(kind) literal for \(target.name): \(role) is not of type \(type.name)",
        at: part.span)
    }
  }

  /// Rejects bind markers inside a term's collection literal.
  private func checkMarkers(
    _ part: Selector, of kind: String, in target: Receiver
  ) throws(EngineError) {
    guard scope == nil, !target.type.isVector, part.hasMarker else { return }
    throw .invalidRequest(
      "Invalid \(kind) literal for \(target.name): bind variables are not supported inside"
        + " collection literals", at: part.span)
  }

  private mutating func list(
    _ elements: [Selector], _ selector: Selector, for target: Receiver
  ) throws(EngineError) -> Expression {
    if case .vector(let type, let dimension) = target.type {
      guard elements.count == dimension else {
        throw .invalidRequest(
          "Invalid vector literal for \(target.name) of type \(target.type.name); expected"
            + " \(dimension) elements, but given \(elements.count)", at: selector.span)
      }
      return .collection(target.type, try self.elements(elements, of: "vector", type, in: target))
    }
    guard case .list(let type, _) = target.type else {
      throw wrongKind("list", selector, for: target)
    }
    return .collection(target.type, try self.elements(elements, of: "list", type, in: target))
  }

  private mutating func set(
    _ elements: [Selector], _ selector: Selector, for target: Receiver
  ) throws(EngineError) -> Expression {
    if case .map = target.type, elements.isEmpty { return .collection(target.type, []) }
    guard case .set(let type, _) = target.type else {
      throw wrongKind("set", selector, for: target)
    }
    return .collection(target.type, try self.elements(elements, of: "set", type, in: target))
  }

  private mutating func elements(
    _ elements: [Selector], of kind: String, _ type: CQLType, in target: Receiver
  ) throws(EngineError) -> [Expression] {
    let receiver = Receiver(name: "value(\(target.name))", type: type)
    for element in elements {
      try checkMarkers(element, of: kind, in: target)
      try check(element, "value \(element.text)", of: kind, fits: type, in: target)
    }
    var nodes: [Expression] = []
    for element in elements { nodes.append(try compile(element, for: receiver).node) }
    return nodes
  }

  private mutating func map(
    _ entries: [Selector.MapEntry], _ selector: Selector, for target: Receiver
  ) throws(EngineError) -> Expression {
    guard case .map(let keyType, let valueType, _) = target.type else {
      throw wrongKind("map", selector, for: target)
    }
    for entry in entries {
      try checkMarkers(entry.key, of: "map", in: target)
      try checkMarkers(entry.value, of: "map", in: target)
      try check(entry.key, "key \(entry.key.text)", of: "map", fits: keyType, in: target)
      try check(entry.value, "value \(entry.value.text)", of: "map", fits: valueType, in: target)
    }
    var nodes: [Expression] = []
    for entry in entries {
      let key = Receiver(name: "key(\(target.name))", type: keyType)
      let value = Receiver(name: "value(\(target.name))", type: valueType)
      nodes.append(try compile(entry.key, for: key).node)
      nodes.append(try compile(entry.value, for: value).node)
    }
    return .collection(target.type, nodes)
  }

  private mutating func tuple(
    _ elements: [Selector], _ selector: Selector, for target: Receiver
  ) throws(EngineError) -> Expression {
    guard case .tuple(let types) = target.type else {
      throw wrongKind("tuple type", selector, for: target)
    }
    guard elements.count <= types.count else {
      throw .invalidRequest(
        "Invalid tuple literal for \(target.name): too many elements. Type \(target.type.name) "
          + "expects \(types.count) but got \(elements.count)", at: selector.span)
    }
    var nodes: [Expression] = []
    for (index, element) in elements.enumerated() {
      try check(element, "component \(index)", of: "tuple", fits: types[index], in: target)
      let receiver = Receiver(name: "\(target.name)[\(index)]", type: types[index])
      nodes.append(try compile(element, for: receiver).node)
    }
    return .fields(nodes)
  }

  private mutating func userValue(
    _ fields: [Selector.FieldEntry], _ selector: Selector, for target: Receiver
  ) throws(EngineError) -> Expression {
    if case .map = target.type, scope != nil {
      let entries = fields.map {
        Selector.MapEntry(
          key: Selector(kind: .column($0.name), span: $0.name.span), value: $0.value)
      }
      return try map(entries, selector, for: target)
    }
    guard case .user(let type) = target.type else {
      throw wrongKind("user type", selector, for: target)
    }
    var nodes = [Expression](repeating: .value(nil), count: type.fields.count)
    for field in fields {
      guard let index = type.index(of: field.name.text) else {
        throw unknownField(field.name, of: type)
      }
      let fieldType = type.fields[index].type
      try check(
        field.value, "field \(field.name.text)", of: "user type", fits: fieldType, in: target)
      let receiver = Receiver(name: "\(target.name).\(field.name.text)", type: fieldType)
      nodes[index] = try compile(field.value, for: receiver).node
    }
    return .fields(nodes)
  }

  func unknownField(_ name: Identifier, of type: UserType) -> EngineError {
    .invalidRequest(
      "Unknown field '\(name.text)' in value of user defined type \(type.name)", at: name.span,
      hint: hint(name.text, among: type.fields.map(\.name)))
  }

  func hint(_ name: String, among candidates: [String]) -> String? {
    NearestName.find(name, among: candidates).map { "Did you mean \($0)?" }
  }
}

extension Selector {
  /// Whether the selector contains a bind marker.
  fileprivate var hasMarker: Bool {
    switch kind {
    case .term(let term): if case .marker = term.kind { true } else { false }
    case .call(_, let parts), .list(let parts), .set(let parts), .tuple(let parts):
      parts.contains(where: \.hasMarker)
    case .map(let entries): entries.contains { $0.key.hasMarker || $0.value.hasMarker }
    case .userValue(let fields): fields.contains(where: \.value.hasMarker)
    case .hint(_, let operand), .negation(let operand): operand.hasMarker
    case .arithmetic(_, let left, let right): left.hasMarker || right.hasMarker
    default: false
    }
  }
}
