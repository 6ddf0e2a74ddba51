import EngineAPI

/// Checks a schema command against the schema and the data, and computes its changes.
struct SchemaChange {
  let store: GraphStore
  let schema: Schema
  let command: SchemaCommand
  /// The values of the command's expressions.
  let name: String?
  let options: GraphValue?
  let strictness: Strictness

  /// The effect of a schema command.
  enum Effect: CaseIterable {
    case none, indexAdded, indexRemoved, constraintAdded, constraintRemoved

    var message: String {
      switch self {
      case .none: "(no changes)"
      case .indexAdded: "Added 1 indexes"
      case .indexRemoved: "Removed 1 indexes"
      case .constraintAdded: "Added 1 constraints"
      case .constraintRemoved: "Removed 1 constraints"
      }
    }

    /// The name of the counter reported to drivers; nil if nothing changed.
    var counterName: String? {
      switch self {
      case .none: nil
      case .indexAdded: "indexes-added"
      case .indexRemoved: "indexes-removed"
      case .constraintAdded: "constraints-added"
      case .constraintRemoved: "constraints-removed"
      }
    }
  }

  typealias Result = (changes: [GraphChange], effect: Effect)

  func result() throws(EngineError) -> Result {
    switch command.action {
    case .createIndex(let index): return try add(index)
    case .createConstraint(let constraint): return try add(constraint)
    case .dropIndex:
      let found = schema.indexes.first { $0.name.isSameName(as: name) }
      guard let found else { return try missing("index", schema.indexes.map(\.name)) }
      if let constraint = found.constraint {
        throw EngineError(
          "IndexBelongsToConstraint", .conflict,
          "Unable to drop index: Index belongs to constraint: '\(constraint)'",
          hint: "DROP CONSTRAINT \(ValueText.name(constraint));")
      }
      return ([.indexDropped(found.name)], .indexRemoved)
    case .dropConstraint:
      guard let found = schema.constraints.first(where: { $0.name.isSameName(as: name) })
      else { return try missing("constraint", schema.constraints.map(\.name)) }
      let owned = schema.indexes.filter { found.name.isSameName(as: $0.constraint) }
      return (
        [.constraintDropped(found.name)] + owned.map { .indexDropped($0.name) }, .constraintRemoved
      )
    }
  }

  private func missing(_ what: String, _ known: [String]) throws(EngineError) -> Result {
    if command.isIdempotent { return ([], .none) }
    throw EngineError(
      "SchemaRuleNotFound", .reference, "No such \(what)\(name.map { " '\($0)'" } ?? "").",
      hint: name.flatMap { NearestName.hint($0, among: known) }
    ).because(command.action == .dropConstraint ? .unknownConstraint : nil)
  }

  /// The result when the rule or its name exists already.
  private func duplicate(_ code: String, _ message: String) throws(EngineError) -> Result {
    if command.isIdempotent { return ([], .none) }
    throw EngineError(code, .conflict, message, hint: "Add IF NOT EXISTS to ignore this error.")
  }

  /// A name made of the labels and keys, with a number if it is taken.
  private func generatedName(_ prefix: String, _ parts: [String]) -> String {
    let base = prefix + "_" + parts.joined(separator: "_").lowercased()
    let taken = Set(schema.indexes.map(\.name) + schema.constraints.map(\.name))
    var (name, number) = (base, 1)
    while taken.contains(name) {
      number += 1
      name = "\(base)_\(number)"
    }
    return name
  }

  private func add(_ given: IndexDefinition) throws(EngineError) -> Result {
    var index = given
    index.name = name ?? generatedName("index", index.labels + index.keys)
    try index.configure(with: options)
    guard index.kind != .lookup else {
      return try duplicate(
        "IndexAlreadyExists", "Labels and types can always be looked up, without a lookup index.")
    }
    if let other = schema.indexes.first(where: index.covers) {
      guard other.constraint == nil else {
        return try duplicate(
          "ConstraintAlreadyExists",
          "There is a uniqueness constraint on \(index.schemaText), so an index is already "
            + "created that matches this.")
      }
      return try duplicate(
        name == nil || other.name.isSameName(as: name)
          ? "EquivalentSchemaRuleAlreadyExists" : "IndexAlreadyExists",
        "There already exists an index \(index.schemaText): '\(other.name)'.")
    }
    if schema.indexes.contains(where: { $0.name.isSameName(as: name) && $0.constraint == nil }) {
      return try duplicate(
        "IndexWithNameAlreadyExists", "There already exists an index called '\(index.name)'.")
    }
    guard !schema.constraints.contains(where: { $0.name.isSameName(as: name) }) else {
      throw EngineError(
        "ConstraintWithNameAlreadyExists", .conflict,
        "There already exists a constraint called '\(index.name)'.")
    }
    try checkKeySizes(of: index)
    return ([.index(index)], .indexAdded)
  }

  private func add(_ given: ConstraintDefinition) throws(EngineError) -> Result {
    var constraint = given
    constraint.name = name ?? generatedName("constraint", [constraint.label] + constraint.keys)
    var index = IndexDefinition(
      name: constraint.name, isForRelationships: constraint.isForRelationships,
      labels: [constraint.label], keys: constraint.keys, constraint: constraint.name)
    try index.configure(with: options)
    if !constraint.kind.needsIndex, !GraphMap(options).entries.isEmpty {
      throw .argument("Only uniqueness and key constraints have OPTIONS")
    }
    if let other = schema.constraints.first(where: constraint.isEquivalent) {
      return try duplicate(
        name == nil || other.name.isSameName(as: name)
          ? "EquivalentSchemaRuleAlreadyExists" : "ConstraintAlreadyExists",
        "Constraint already exists: '\(other.name)'.")
    }
    if schema.constraints.contains(where: { $0.name.isSameName(as: name) }) {
      return try duplicate(
        "ConstraintWithNameAlreadyExists",
        "There already exists a constraint called '\(constraint.name)'.")
    }
    try checkConflicts(of: constraint, index)
    try checkData(constraint, index)
    if constraint.kind.needsIndex { try checkKeySizes(of: index) }
    let indexes: [GraphChange] = constraint.kind.needsIndex ? [.index(index)] : []
    return (indexes + [.constraint(constraint)], .constraintAdded)
  }

  /// Checks for the conflicts that are errors even with IF NOT EXISTS.
  private func checkConflicts(of constraint: ConstraintDefinition, _ index: IndexDefinition)
    throws(EngineError)
  {
    if schema.indexes.contains(where: { $0.name.isSameName(as: constraint.name) }) {
      throw EngineError(
        "IndexWithNameAlreadyExists", .conflict,
        "There already exists an index called '\(constraint.name)'.")
    }
    for var other in schema.constraints
    where other.kind.name == constraint.kind.name
      || other.kind.needsIndex && constraint.kind.needsIndex
    {
      other.kind = constraint.kind
      guard other.isEquivalent(constraint) else { continue }
      throw EngineError(
        "ConstraintAlreadyExists", .conflict,
        "Conflicting constraint already exists: '\(other.name)'.")
    }
    if constraint.kind.needsIndex, let other = schema.indexes.first(where: index.covers) {
      throw EngineError(
        "IndexAlreadyExists", .conflict,
        "There already exists an index \(index.schemaText). A constraint cannot be created until "
          + "the index has been dropped.", hint: "DROP INDEX \(ValueText.name(other.name));")
    }
  }

  /// Refuses a range index if an existing string is too long for Neo4j to index.
  private func checkKeySizes(of index: IndexDefinition) throws(EngineError) {
    let keys: [UInt32] = index.keys.compactMap { store.keys.number(of: $0) }
    guard index.kind == .range, keys.count == index.keys.count, let label = index.labels.first
    else { return }
    var longest = 0
    func measure(_ properties: PropertyList) {
      var sizeBytes = longest
      for key in keys {
        guard let stored = properties.find(key) else { return }
        guard stored.pointee.kind == .boxed, case .text(let text) = stored.pointee.value else {
          continue
        }
        sizeBytes = max(sizeBytes, text.count)
      }
      longest = sizeBytes
    }
    if index.isForRelationships {
      for number in store.relationshipNumbers
      where store.type(of: RelationshipID(number: UInt32(number))).isSameName(as: label) {
        measure(store.relationshipProperties[number])
      }
    } else {
      for node in store.scan(of: label) ?? NumberList() { measure(store.nodeProperties[Int(node)]) }
    }
    guard longest > PropertyIndex.keySizeBytesMax else { return }
    try strictness.refuse(.tooLargeToIndex(longest, in: index.name))
  }

  /// The existing data must satisfy the constraint, too.
  private func checkData(_ given: ConstraintDefinition, _ owned: IndexDefinition)
    throws(EngineError)
  {
    // The store may still hold a constraint of this name that the transaction has dropped.
    var (constraint, index) = (given, owned)
    constraint.name = "\u{0}"
    (index.name, index.constraint) = (constraint.name, constraint.name)
    if constraint.kind.needsIndex { store.add(index) }
    defer { store.indexes.removeAll { constraint.name.isSameName(as: $0.definition.constraint) } }
    if constraint.isForRelationships {
      for number in store.relationshipNumbers {
        let id = RelationshipID(number: UInt32(number))
        guard store.type(of: id).isSameName(as: constraint.label) else { continue }
        try store.check(
          store.relationshipProperties[number], id.number, constraint, "Relationship(\(number))")
      }
    } else {
      for node in store.scan(of: constraint.label) ?? NumberList() {
        try store.check(store.nodeProperties[Int(node)], node, constraint, "Node(\(node))")
      }
    }
  }
}

extension IndexDefinition {
  /// Whether both are of the same kind and on the same labels and keys.
  fileprivate func covers(sameAs other: IndexDefinition) -> Bool {
    labels.areSameNames(as: other.labels) && keys.areSameNames(as: other.keys) && kind == other.kind
      && isForRelationships == other.isForRelationships
  }

  /// The labels and keys as Neo4j prints them: `(:Book {title})`.
  fileprivate var schemaText: String {
    let text = ":\(labels.joined(separator: "|")) {\(keys.joined(separator: ", "))}"
    return isForRelationships ? "()-[\(text)]-()" : "(\(text))"
  }
}
