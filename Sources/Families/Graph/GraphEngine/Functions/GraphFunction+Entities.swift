import EngineAPI

extension GraphFunction {
  private static func typeError(_ name: String, _ value: GraphValue) -> EngineError {
    .type("Invalid input for function '\(name)()': \(ValueText.excerpt(of: value))")
  }

  static let entityFunctions: [GraphFunction] = [
    .one("id", [.node, .relationship], .integer) { (value, _) throws(EngineError) in
      switch value {
      // Virtual nodes and relationships have negative IDs, as in APOC.
      case .node(let id): return .integer(id.externalID)
      case .relationship(let id): return .integer(id.externalID)
      default: throw typeError("id", value)
      }
    },
    .one("gds.util.asNode", [.integer], .node) { (value, frame) throws(EngineError) in
      guard case .integer(let number) = value, let id = UInt32(exactly: number),
        frame.store.contains(NodeID(number: id))
      else { return .null }
      return .node(NodeID(number: id))
    },
    .one("elementId", [.node, .relationship], .text) { (value, _) throws(EngineError) in
      switch value {
      case .node(let id): return .text(id.elementID)
      case .relationship(let id): return .text(id.elementID)
      default: throw typeError("elementId", value)
      }
    },
    .one("labels", [.node], .list) { (value, frame) throws(EngineError) in
      guard case .node(let id) = value else { throw typeError("labels", value) }
      guard frame.store.isKnown(id) else { throw .deleted("Node with id \(id.number)") }
      return .list(frame.store.labelNames(of: id).map { .text($0) })
    },
    .one("type", [.relationship], .text) { (value, frame) throws(EngineError) in
      guard case .relationship(let id) = value else { throw typeError("type", value) }
      return .text(frame.store.type(of: id))
    },
    .one("properties", [.node, .relationship, .map], .map) { (value, frame) throws(EngineError) in
      .map(try Entities.properties(of: value, frame))
    },
    .one("keys", [.node, .relationship, .map], .list) { (value, frame) throws(EngineError) in
      .list(try Entities.properties(of: value, frame).entries.map { .text($0.name) })
    },
    .one("startNode", [.relationship], .node) { (value, frame) throws(EngineError) in
      guard case .relationship(let id) = value else { throw typeError("startNode", value) }
      return .node(frame.store.ends(of: id).start)
    },
    .one("endNode", [.relationship], .node) { (value, frame) throws(EngineError) in
      guard case .relationship(let id) = value else { throw typeError("endNode", value) }
      return .node(frame.store.ends(of: id).end)
    },
    .one("nodes", [.path], .list) { (value, _) throws(EngineError) in
      guard case .path(let path) = value else { throw typeError("nodes", value) }
      return .list(path.nodes.map { .node($0) })
    },
    .one("relationships", [.path], .list) { (value, _) throws(EngineError) in
      guard case .path(let path) = value else { throw typeError("relationships", value) }
      return .list(path.relationships.map { .relationship($0) })
    },
    .one("rels", [.path], .list) { (value, _) throws(EngineError) in
      guard case .path(let path) = value else { throw typeError("rels", value) }
      return .list(path.relationships.map { .relationship($0) })
    },
    .one("length", [.path], .integer) { (value, _) throws(EngineError) in
      guard case .path(let path) = value else { throw typeError("length", value) }
      return .integer(Int64(path.length))
    },
  ]

  static let listFunctions: [GraphFunction] = [
    .one("size", [.list, .relationships, .text], .integer) { (value, _) throws(EngineError) in
      switch value {
      case .list(let values): return .integer(Int64(values.count))
      case .bytes(let bytes): return .integer(Int64(bytes.count))
      case .text(let text): return .integer(Int64(Texts.count(text)))
      default: throw typeError("size", value)
      }
    },
    .one("isEmpty", [.list, .relationships, .text, .map], .boolean) {
      (value, _) throws(EngineError) in
      switch value {
      case .list(let values): return .boolean(values.isEmpty)
      case .bytes(let bytes): return .boolean(bytes.isEmpty)
      case .text(let text): return .boolean(text.isEmpty)
      case .map(let map): return .boolean(map.entries.isEmpty)
      default: throw typeError("isEmpty", value)
      }
    },
    .one("head", [.list, .relationships], .any) { (value, _) throws(EngineError) in
      try Lists.values(of: value)?.first ?? .null
    },
    .one("last", [.list, .relationships], .any) { (value, _) throws(EngineError) in
      try Lists.values(of: value)?.last ?? .null
    },
    .one("tail", [.list, .relationships], .list) { (value, _) throws(EngineError) in
      .list(Array((try Lists.values(of: value) ?? []).dropFirst()))
    },
    .one("reverse", [.list, .relationships, .text], .any) { (value, _) throws(EngineError) in
      if case .text(let text) = value { return Texts.text(Texts.characters(text).reversed()) }
      return .list((try Lists.values(of: value) ?? []).reversed())
    },
    .many("range", 2...3, .list) { (arguments, frame) throws(EngineError) in
      if arguments.contains(where: \.isNull) { return .null }
      var bounds: [Int64] = []
      for argument in arguments {
        guard case .integer(let bound) = argument else {
          throw .argument("range() takes integers, not \(argument.typeNameWithArticle)")
        }
        bounds.append(bound)
      }
      let step = bounds.count > 2 ? bounds[2] : 1
      guard step != 0 else { throw .argument("The step of range() can't be zero") }
      let (start, end) = (bounds[0], bounds[1])
      guard step > 0 ? start <= end : start >= end else { return .list([]) }
      let distance = step > 0 ? UInt64(bitPattern: end &- start) : UInt64(bitPattern: start &- end)
      let stepCount = distance / UInt64(step.magnitude)
      guard stepCount < 1_000_000_000 else {
        throw .argument("range() has more than a billion elements")
      }
      try frame.context.charge(Int(stepCount) * GraphValue.strideBytes)
      var values: [GraphValue] = []
      values.reserveCapacity(Int(stepCount) + 1)
      for index in 0...Int64(stepCount) {
        if index & 0xFFFF == 0xFFFF { try frame.context.checkInterrupt() }
        values.append(.integer(start &+ index &* step))
      }
      return .list(values)
    },
    .many("coalesce", 1...1000, .any) { (arguments, _) throws(EngineError) in
      arguments.first { !$0.isNull } ?? .null
    },
    .many("nullIf", 2...2, .any) { (arguments, _) throws(EngineError) in
      GraphValue.equals(arguments[0], arguments[1]) == true ? .null : arguments[0]
    },
    .many("valueType", 1...1, .text) { (arguments, _) throws(EngineError) in
      .text(CypherType(of: arguments[0]).name)
    },
  ]
}
