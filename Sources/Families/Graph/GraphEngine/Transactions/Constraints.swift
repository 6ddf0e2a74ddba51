import EngineAPI

extension GraphTransaction {
  /// Checks the entities that were written since the last check.
  /// - Parameter defersExistence: true in an explicit transaction, where a later statement may
  ///   still set a required property.
  func checkConstraints(defersExistence: Bool = false) throws(EngineError) {
    let (nodes, relationships) = (unchecked.nodes.sorted(), unchecked.relationships.sorted())
    unchecked = ([], [])
    for var constraint in store.constraints {
      if defersExistence, constraint.kind == .exists { continue }
      if defersExistence, constraint.kind == .isKey { constraint.kind = .isUnique }
      if constraint.isForRelationships {
        for number in relationships {
          let id = RelationshipID(number: number)
          guard store.contains(id), store.type(of: id).isSameName(as: constraint.label) else {
            continue
          }
          try store.check(
            store.relationshipProperties[Int(number)], number, constraint, "Relationship(\(number))"
          )
        }
      } else if let label = store.labels.number(of: constraint.label) {
        for number in nodes where store.contains(NodeID(number: number)) {
          guard store.hasLabel(label, number) else { continue }
          try store.check(
            store.nodeProperties[Int(number)], number, constraint, "Node(\(number))")
        }
      }
    }
  }

  /// Checks the required properties when an explicit transaction commits.
  func checkDeferredConstraints() throws(EngineError) {
    guard store.constraints.contains(where: { $0.kind == .exists || $0.kind == .isKey }) else {
      return
    }
    unchecked = (changedNodes, changedRelationships)
    try checkConstraints()
  }
}

extension GraphStore {
  /// - Parameter entityDescription: the entity's description in error messages.
  func check(
    _ properties: PropertyList, _ number: UInt32, _ constraint: ConstraintDefinition,
    _ entityDescription: @autoclosure () -> String
  ) throws(EngineError) {
    var names: String { constraint.keys.joined(separator: ", ") }
    let label = constraint.label
    let values = constraint.keys.map { key in
      keys.number(of: key).flatMap { properties.find($0)?.pointee.value }
    }
    if constraint.kind == .exists || constraint.kind == .isKey,
      values.contains(where: { $0 == nil })
    {
      throw .constraint(
        "\(entityDescription()) with label `\(label)` must have the property `\(names)`")
    }
    if case .hasType(let type) = constraint.kind, let value = values[0],
      CypherType(named: type)?.holds(value) == false
    {
      throw .constraint(
        "\(entityDescription()) with label `\(label)` must have the property "
          + "`\(names)` of type \(type)"
      )
    }
    guard constraint.kind == .isUnique || constraint.kind == .isKey,
      let index = indexes.first(where: { constraint.name.isSameName(as: $0.definition.constraint) }
      ),
      let hash = index.hash(of: properties)
    else { return }
    let same = index.entries.find(hash).numbers.first { other in
      let others =
        constraint.isForRelationships
        ? relationshipProperties[Int(other)] : nodeProperties[Int(other)]
      return other != number
        && index.keys.allSatisfy { key in
          guard let one = properties.find(key), let two = others.find(key) else { return false }
          return one.pointee.isSame(as: two.pointee)
        }
    }
    guard let other = same else { return }
    let shown = values.map { ValueText.text(of: $0 ?? .null) }.joined(separator: ", ")
    throw .constraint(
      "\(constraint.isForRelationships ? "Relationship" : "Node")(\(other)) already exists with "
        + "\(constraint.isForRelationships ? "type" : "label") `\(label)` and property `\(names)` "
        + "= \(shown)"
    )
  }
}
