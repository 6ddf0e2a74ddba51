import EngineAPI

/// APOC procedures that rename labels, relationship types and properties.
extension GraphProcedure {
  private static let tallyColumns: [(name: String, type: ValueType)] = [
    ("batches", .integer), ("total", .integer), ("timeTaken", .integer),
    ("committedOperations", .integer), ("failedOperations", .integer), ("failedBatches", .integer),
    ("retries", .integer), ("errorMessages", .map),
  ]

  /// - Parameters:
  ///   - rename: renames one entity, and returns false if it does not have the old name.
  ///   - all: the entities to process if the call specifies none.
  private static func renaming(
    _ name: String, _ summary: String, _ all: @escaping @Sendable (GraphStore) -> [GraphValue],
    _ rename:
      @escaping @Sendable (GraphValue, String, String, Frame) throws(EngineError) -> Bool
  ) -> GraphProcedure {
    GraphProcedure(
      name: "apoc.refactor.rename." + name, summary: summary,
      parameters: [
        .text("oldName"), .text("newName"), .init("entities", .list, or: .list([])), .map("config"),
      ],
      columns: tallyColumns, isWriting: true
    ) { (arguments, frame, emit) throws(EngineError) in
      let names = (ValueText.plain(arguments[0]), ValueText.plain(arguments[1]))
      // The whole renaming is one batch.
      try Options.readAPOC(arguments[3], of: "apoc.refactor.rename." + name, frame.context) {
        (options) throws(EngineError) in
        try options.acceptWithoutEffect("batchSize", "concurrency", "retries", as: .integer)
        try options.acceptWithoutEffect("parallel", as: .boolean)
        try options.acceptWithoutEffect("batchMode", as: .text)
      }
      let given = try Lists.values(of: arguments[2]) ?? []
      var count: Int64 = 0
      let start = frame.context.elapsedMilliseconds
      for entity in given.isEmpty ? all(frame.store) : given {
        try frame.context.step()
        if try rename(entity, names.0, names.1, frame) { count += 1 }
      }
      let none = GraphValue.integer(0)
      _ = try emit([
        .integer(count > 0 ? 1 : 0), .integer(count),
        .integer((frame.context.elapsedMilliseconds - start) / 1000), .integer(count), none, none,
        none,
        .map(GraphMap()),
      ])
    }
  }

  private static func allNodes(_ store: GraphStore) -> [GraphValue] {
    store.nodeNumbers.map { .node(NodeID(number: UInt32($0))) }
  }

  private static func allRelationships(_ store: GraphStore) -> [GraphValue] {
    store.relationshipNumbers.map { .relationship(RelationshipID(number: UInt32($0))) }
  }

  /// Renames a property, which keeps its value and moves to the end of the property list.
  @Sendable private static func renameProperty(
    _ entity: GraphValue, _ old: String, _ new: String, _ frame: Frame
  ) throws(EngineError) -> Bool {
    guard let value = try Entities.properties(of: entity, frame)[old] else { return false }
    let store = frame.store
    try frame.context.transaction.set(store.keys.intern(old), of: entity, to: .null)
    try frame.context.transaction.set(store.keys.intern(new), of: entity, to: value)
    return true
  }

  static let renamingProcedures: [GraphProcedure] = [
    renaming("label", "renames a label", allNodes) {
      (entity, old, new, frame) throws(EngineError) in
      guard case .node(let id) = entity else { throw .type("Only nodes have labels") }
      let names = frame.store.labelNames(of: id)
      guard names.containsName(old) else { return false }
      try frame.context.transaction.setLabels(
        of: id, to: frame.store.labelSet(names.filter { !$0.isSameName(as: old) } + [new]))
      return true
    },
    renaming("type", "renames a relationship type", allRelationships) {
      (entity, old, new, frame) throws(EngineError) in
      guard case .relationship(let id) = entity else {
        throw .type("Only relationships have types")
      }
      guard frame.store.type(of: id).isSameName(as: old) else { return false }
      _ = try replace(id, type: new, frame)
      return true
    },
    renaming("nodeProperty", "renames a node property", allNodes, renameProperty),
    renaming(
      "typeProperty", "renames a relationship property", allRelationships,
      renameProperty),
  ]
}
