import EngineAPI

/// `CREATE INDEX`, `DROP CONSTRAINT` and their like.
struct SchemaChange {
  private let database: GraphDatabase
  private var store: GraphStore { database.store }

  init(_ database: GraphDatabase) { self.database = database }

  /// What came of a statement.
  enum Effect {
    case none, indexAdded, indexRemoved, constraintAdded, constraintRemoved

    var words: String {
      switch self {
      case .none: "(no changes)"
      case .indexAdded: "Added 1 indexes"
      case .indexRemoved: "Removed 1 indexes"
      case .constraintAdded: "Added 1 constraints"
      case .constraintRemoved: "Removed 1 constraints"
      }
    }

    /// What drivers count; nil if there is nothing to count.
    var count: String? {
      switch self {
      case .none: nil
      case .indexAdded: "indexes-added"
      case .indexRemoved: "indexes-removed"
      case .constraintAdded: "constraints-added"
      case .constraintRemoved: "constraints-removed"
      }
    }
  }

  func run(_ statement: GraphStatement) throws(EngineError) -> Effect {
    switch statement {
    case .createIndex(let index, let toleratesExisting): return try add(index, toleratesExisting)
    case .createConstraint(let constraint, let toleratesExisting):
      return try add(constraint, toleratesExisting)
    case .dropIndex(let name, let toleratesMissing): return try dropIndex(name, toleratesMissing)
    case .dropConstraint(let name, let toleratesMissing):
      return try dropConstraint(name, toleratesMissing)
    case .dropConstraintLike(let constraint):
      let name = store.constraints.first { $0.says(constraint) }?.name ?? constraint.name
      return try dropConstraint(name, false)
    default: preconditionFailure("the session has looked at the statement")
    }
  }

  private func apply(_ changes: [GraphChange], _ effect: Effect) throws(EngineError) -> Effect {
    try database.commit(changes)
    return effect
  }

  private func refuse(_ message: String, _ isTolerated: Bool, code: String) throws(EngineError)
    -> Effect
  {
    guard isTolerated else {
      throw EngineError(code, .conflict, message, hint: "Add IF NOT EXISTS to ignore this error.")
    }
    return .none
  }

  private func add(_ index: IndexDefinition, _ isTolerated: Bool) throws(EngineError) -> Effect {
    let known = store.indexes.map(\.definition)
    if known.contains(where: { $0.name == index.name }) {
      return try refuse(
        "There already exists an index called '\(index.name)'.", isTolerated,
        code: "EquivalentSchemaRuleAlreadyExists")
    }
    let isSame: (IndexDefinition) -> Bool = {
      $0.labels == index.labels && $0.keys == index.keys && $0.kind == index.kind
        && $0.isForRelationships == index.isForRelationships
    }
    if let other = known.first(where: isSame) {
      return try refuse(
        "There already exists an index "
          + "(:\(index.labels[0]) {\(index.keys.joined(separator: ", "))}): "
          + "'\(other.name)'.", isTolerated, code: "EquivalentSchemaRuleAlreadyExists")
    }
    return try apply([.index(index)], .indexAdded)
  }

  private func add(_ constraint: ConstraintDefinition, _ isTolerated: Bool) throws(EngineError)
    -> Effect
  {
    if let other = store.constraints.first(where: {
      $0.name == constraint.name || $0.says(constraint)
    }) {
      return try refuse(
        "Constraint already exists: '\(other.name)'.", isTolerated,
        code: "EquivalentSchemaRuleAlreadyExists")
    }
    var changes: [GraphChange] = [.constraint(constraint)]
    let needsIndex = constraint.kind == .isUnique || constraint.kind == .isKey
    if needsIndex {
      changes.insert(
        .index(
          IndexDefinition(
            name: constraint.name, isForRelationships: constraint.isForRelationships,
            labels: [constraint.label], keys: constraint.keys, constraint: constraint.name)), at: 0)
    }
    try check(constraint, changes)
    return try apply(changes, .constraintAdded)
  }

  /// What is there already must keep the rule, too.
  private func check(_ constraint: ConstraintDefinition, _ changes: [GraphChange])
    throws(EngineError)
  {
    if case .index(let index)? = changes.first { store.add(index) }
    defer { store.indexes.removeAll { $0.definition.constraint == constraint.name } }
    if constraint.isForRelationships {
      for number in 0..<store.nextRelationship {
        let id = RelationshipID(number: UInt32(number))
        guard store.isThere(id), store.type(of: id) == constraint.label else { continue }
        try store.check(
          store.relationshipProperties[number], id.number, constraint, "Relationship(\(number))")
      }
    } else {
      for node in store.scan(of: constraint.label)?.nodes ?? []
      where store.isThere(NodeID(number: node))
        && store.labelNames(of: NodeID(number: node)).contains(constraint.label)
      {
        try store.check(store.nodeProperties[Int(node)], node, constraint, "Node(\(node))")
      }
    }
  }

  private func dropIndex(_ name: String, _ isTolerated: Bool) throws(EngineError) -> Effect {
    guard let index = store.indexes.first(where: { $0.definition.name == name }) else {
      return try missing("index", name, store.indexes.map(\.definition.name), isTolerated)
    }
    if let constraint = index.definition.constraint {
      throw EngineError(
        "IndexBelongsToConstraint", .conflict,
        "Unable to drop index: Index belongs to constraint: '\(constraint)'",
        hint: "DROP CONSTRAINT \(ValueText.name(constraint));")
    }
    return try apply([.indexGone(name)], .indexRemoved)
  }

  private func dropConstraint(_ name: String, _ isTolerated: Bool) throws(EngineError) -> Effect {
    guard store.constraints.contains(where: { $0.name == name }) else {
      return try missing("constraint", name, store.constraints.map(\.name), isTolerated)
    }
    var changes: [GraphChange] = [.constraintGone(name)]
    if store.indexes.contains(where: { $0.definition.constraint == name }) {
      changes.append(.indexGone(name))
    }
    return try apply(changes, .constraintRemoved)
  }

  private func missing(_ what: String, _ name: String, _ known: [String], _ isTolerated: Bool)
    throws(EngineError) -> Effect
  {
    if isTolerated { return .none }
    throw EngineError(
      "SchemaRuleNotFound", .reference, "No such \(what) '\(name)'.",
      hint: NearestName.hint(name, among: known))
  }
}
