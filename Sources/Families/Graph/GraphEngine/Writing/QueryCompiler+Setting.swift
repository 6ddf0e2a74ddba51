import EngineAPI

/// Compiles SET and REMOVE for properties and labels.
extension QueryCompiler {
  func set(_ items: [SetItem], in scope: Scope) throws(EngineError) -> Change {
    let changes = try items.map { (item) throws(EngineError) in try set(item, in: scope) }
    return { (frame) throws(EngineError) in for change in changes { try change(frame) } }
  }

  private func set(_ item: SetItem, in scope: Scope) throws(EngineError) -> Change {
    switch item {
    case .property(let owner, let name, let value):
      let (target, value) = (try compile(owner, in: scope), try compile(value, in: scope))
      guard target.type.mayBe(.node, .relationship, .map) else {
        throw mismatch("Node or Relationship", target.type, at: owner.span)
      }
      let key = store.keys.intern(name)
      return { (frame) throws(EngineError) in
        let entity = try target.evaluate(frame)
        if entity.isNull { return }
        try frame.context.transaction.set(
          key, of: entity, to: try Self.storable(try value.evaluate(frame)))
      }
    case .dynamicProperty(let owner, let name, let value):
      let target = try compile(owner, in: scope)
      let (name, value) = (try compile(name, in: scope), try compile(value, in: scope))
      return { (frame) throws(EngineError) in
        let entity = try target.evaluate(frame)
        if entity.isNull { return }
        guard case .text(let name) = try name.evaluate(frame) else {
          throw .type("A property key must be a String")
        }
        try frame.context.transaction.set(
          frame.store.keys.intern(String(decoding: name, as: UTF8.self)), of: entity,
          to: try Self.storable(try value.evaluate(frame)))
      }
    case .properties(let name, let map, let keepsOthers, let span):
      let variable = try variable(name, at: span, in: scope)
      guard variable.type.mayBe(.node, .relationship) else {
        throw conflict(name, "Node or Relationship", variable.type, at: span)
      }
      let value = try compile(map, in: scope)
      return { (frame) throws(EngineError) in
        let entity = frame.slots[variable.slot]
        if entity.isNull { return }
        let map = try value.evaluate(frame)
        let entries = try Entities.properties(of: map, frame).entries
        try frame.context.transaction.setAll(
          of: entity, keepsOthers: keepsOthers,
          try entries.map { (entry) throws(EngineError) in
            (frame.store.keys.intern(entry.name), try Self.storable(entry.value))
          })
      }
    case .labels(let name, let labels, let span):
      return try changeLabels(name, labels, span, in: scope) { names, labels in names + labels }
    }
  }

  private func changeLabels(
    _ name: String, _ labels: [Expression], _ span: CypherSpan, in scope: Scope,
    _ change: @escaping ([String], [String]) -> [String]
  ) throws(EngineError) -> Change {
    let variable = try variable(name, at: span, in: scope)
    guard variable.type.mayBe(.node) else {
      throw conflict(name, "Node", variable.type, at: span)
    }
    let labels = try labelNames(labels, in: scope)
    return { (frame) throws(EngineError) in
      let owner = frame.slots[variable.slot]
      if owner.isNull { return }
      guard case .node(let id) = owner else {
        throw .type("Expected Node but was \(owner.typeName)")
      }
      let names = change(frame.store.labelNames(of: id), try labels(frame))
      try frame.context.transaction.setLabels(of: id, to: frame.store.labelSet(names))
    }
  }

  /// Each expression gives one label or a list of them.
  private func labelNames(_ labels: [Expression], in scope: Scope) throws(EngineError)
    -> (Frame) throws(EngineError) -> [String]
  {
    if let names = labels.literalNames, !names.contains("") { return { _ in names } }
    let evaluators = try labels.map { (label) throws(EngineError) in
      try compile(label, in: scope).evaluate
    }
    return { (frame) throws(EngineError) in
      var names: [String] = []
      for evaluate in evaluators {
        let value = try frame.context.admit(try evaluate(frame))
        guard let more = Options.texts(value), !more.contains("") else {
          throw .type(
            "A label must be a non-empty String or a List of them, not "
              + ValueText.excerpt(of: value))
        }
        names += more
      }
      return names
    }
  }

  func remove(_ items: [RemoveItem], in scope: Scope) throws(EngineError) -> Change {
    let changes = try items.map { (item) throws(EngineError) -> Change in
      guard case .labels(let name, let labels, let span) = item else {
        return try set(item.assignment, in: scope)
      }
      return try changeLabels(name, labels, span, in: scope) { names, labels in
        names.filter { !labels.containsName($0) }
      }
    }
    return { (frame) throws(EngineError) in for change in changes { try change(frame) } }
  }
}

extension RemoveItem {
  /// The SET that writes the same data. Removing a property is setting it to null.
  var assignment: SetItem {
    switch self {
    case .property(let owner, let name): .property(owner, name, Expression(.null, at: owner.span))
    case .dynamicProperty(let owner, let name):
      .dynamicProperty(owner, name, Expression(.null, at: owner.span))
    case .labels(let name, let labels, let span): .labels(name, labels, span)
    }
  }
}

extension [Expression] {
  /// The labels of a SET or REMOVE; nil if one is computed.
  var literalNames: [String]? {
    let names = compactMap { label -> String? in
      if case .text(let name) = label.kind { String(decoding: name, as: UTF8.self) } else { nil }
    }
    return names.count == count ? names : nil
  }
}
