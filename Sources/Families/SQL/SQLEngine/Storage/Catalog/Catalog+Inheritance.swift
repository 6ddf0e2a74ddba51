/// Finds the columns and constraints that a table inherits. They are matched by name.
extension Catalog {
  /// The number of direct parents that have a column.
  func parentCount(ofColumn name: String, in table: Relation) -> Int {
    table.parents.count { relation($0)?.attribute(named: name) != nil }
  }

  /// The constraints of direct parents from which a constraint is inherited.
  func parents(of constraint: Constraint, in table: Relation) -> [Constraint] {
    if let id = constraint.index {
      return index(id)?.parent.flatMap(self.constraint(ofIndex:)).map { [$0] } ?? []
    }
    return table.parents.compactMap(relation).compactMap { parent in
      parent.constraints.first { other in
        guard other.name == constraint.name else { return false }
        return switch (constraint.kind, other.kind) {
        case (.check, .check): !other.isNoInherit
        case (.foreignKey, .foreignKey): table.isPartition
        default: false
        }
      } ?? table.adoptedKeys(under: parent).first { $0.own.id == constraint.id }?.original
    }
  }

  /// A constraint, and those that implement it in the table's partitions, at all levels.
  func withPartitionCopies(_ constraint: Constraint, of table: Relation) -> [Constraint] {
    var found = [constraint]
    for child in children(of: table.id).compactMap(relation) where child.isPartition {
      for own in child.constraints where parents(of: own, in: child).first?.id == constraint.id {
        found += withPartitionCopies(own, of: child)
      }
    }
    return found
  }

  /// A table, and the partitioned tables that contain its rows.
  func containers(of table: Relation) -> [Relation] {
    [table] + (table.isPartition ? ancestors(of: table) : [])
  }

  /// The tables whose foreign keys can reference a table's rows, oldest first.
  func referrers(ofRowsIn table: Relation) -> [ObjectID] {
    Set(containers(of: table).flatMap { referrers(of: $0.id) }).sorted()
  }

  /// The tables that store a table's own rows: itself, or its leaf partitions.
  func leaves(of table: Relation) -> [Relation] {
    table.isPartitioned ? hierarchy(of: table.id).filter { !$0.isPartitioned } : [table]
  }

  /// Marks the table's non-inherited columns and checks as local, so they stay so if later
  /// inherited.
  func markLocalDefinitions(of table: inout Relation) {
    for (index, column) in table.liveColumns
    where parentCount(ofColumn: column.name, in: table) == 0 {
      table.columns[index].isAlsoLocal = true
    }
    for (index, constraint) in table.constraints.enumerated()
    where constraint.index == nil && parents(of: constraint, in: table).isEmpty {
      table.constraints[index].isAlsoLocal = true
    }
  }

  /// The copies of a row trigger in a table's partitions, at all levels.
  func clones(of trigger: Trigger, below id: ObjectID) -> [(table: Relation, position: Int)] {
    children(of: id).compactMap(relation).flatMap { child -> [(table: Relation, position: Int)] in
      guard let position = child.triggers.firstIndex(where: { $0.parent == trigger.id }) else {
        return []
      }
      return [(child, position)] + clones(of: child.triggers[position], below: child.id)
    }
  }

  /// The indexes that are attached to an index of a partitioned table.
  func partitions(of parent: IndexDefinition) -> [IndexDefinition] {
    objects(with: .reference(parent.id)).compactMap(index).filter { $0.parent == parent.id }
  }

  /// Whether every partition of the index's table has an attached child index.
  func isComplete(_ index: IndexDefinition) -> Bool {
    guard relation(index.relation)?.isPartitioned == true else { return index.state == .valid }
    return partitions(of: index).count(where: isComplete) == children(of: index.relation).count
  }

  /// The PRIMARY KEY, UNIQUE or EXCLUDE constraint that an index enforces.
  func constraint(ofIndex id: ObjectID) -> Constraint? {
    index(id).flatMap { relation($0.relation) }?.constraints.first { $0.index == id }
  }
}

extension Relation {
  /// The foreign keys of a partition that implement its parent's under another name. Keys without a
  /// namesake are paired by definition, in order.
  func adoptedKeys(under parent: Relation) -> [(own: Constraint, original: Constraint)] {
    var pairs: [(own: Constraint, original: Constraint)] = []
    for original in parent.constraints where isPartition {
      guard case .foreignKey(var key) = original.kind,
        !constraints.contains(where: { $0.name == original.name })
      else { continue }
      func mapped(_ columns: [Int]) -> [Int] {
        columns.compactMap { attribute(named: parent.columns[$0].name) }
      }
      key.setColumns = mapped(key.setColumns)
      let match = constraints.first { own in
        guard case .foreignKey(key) = own.kind else { return false }
        return own.columns == mapped(original.columns) && own.isValidated
          && own.isDeferrable == original.isDeferrable
          && own.isInitiallyDeferred == original.isInitiallyDeferred
          && !parent.constraints.contains { $0.name == own.name }
          && !pairs.contains { $0.own.id == own.id }
      }
      if let match { pairs.append((match, original)) }
    }
    return pairs
  }
}
