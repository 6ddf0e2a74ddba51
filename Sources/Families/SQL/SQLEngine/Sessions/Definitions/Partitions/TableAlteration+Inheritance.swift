import EngineAPI
import SQLSyntax

/// ATTACH and DETACH PARTITION, INHERIT and NO INHERIT.
extension TableAlteration {
  func attachPartition(_ name: QualifiedName, _ syntax: PartitionBound?) throws(EngineError) {
    guard builder.relation.isPartitioned else {
      throw .sql(.wrongObjectType, "table \"\(self.name)\" is not partitioned")
    }
    var child = try session.names.relation(named: name)
    guard child.kind == .table else {
      throw .wrongObject(child.name, isNot: "table", at: name.span)
    }
    if child.isPartition {
      throw .sql(.wrongObjectType, "\"\(child.name)\" is already a partition", at: name.span)
    }
    if !child.parents.isEmpty {
      throw .sql(.wrongObjectType, "cannot attach inheritance child as partition", at: name.span)
    }
    if !child.isPartitioned, !session.catalog.children(of: child.id).isEmpty {
      throw .sql(.wrongObjectType, "cannot attach inheritance parent as partition", at: name.span)
    }
    if session.catalog.hierarchy(of: child.id).contains(where: { $0.id == before.id }) {
      throw .sql(
        .duplicateTable, "circular inheritance not allowed", at: name.span,
        detail: "\"\(self.name)\" is already a child of \"\(child.name)\".")
    }
    session.catalogEditor.put(.relation(builder.relation))
    let parent = builder.relation
    for (_, column) in child.liveColumns where parent.attribute(named: column.name) == nil {
      throw .sql(
        .datatypeMismatch,
        "table \"\(child.name)\" contains column \"\(column.name)\" not found in parent "
          + "\"\(parent.name)\"",
        detail: "The new partition may contain only the columns present in parent.")
    }
    try checkCompatibility(of: child, against: parent)
    let bound = try session.partitions.partitionBound(
      syntax ?? .isDefault, of: child.name, in: parent)
    for index in child.columns.indices { child.columns[index].isAlsoLocal = false }
    for index in child.constraints.indices { child.constraints[index].isAlsoLocal = false }
    child.parents = [parent.id]
    child.partitionBound = bound
    session.catalogEditor.put(.relation(child))
    try session.partitions.checkRows(of: child.id) { member in
      "partition constraint of relation \"\(member.name)\" is violated by some row"
    }
    try session.partitions.checkDefault(of: parent, except: child.id)
    try session.partitions.cloneDefinitions(child.id, from: parent.id)
    for constraint in session.catalog.relation(child.id)?.constraints ?? []
    where !child.constraints.contains(where: { $0.id == constraint.id })
      || child.constraints.contains(where: { $0.id == constraint.id && !$0.isValidated })
        && !session.catalog.parents(of: constraint, in: child).isEmpty
    {
      unvalidated.insert(constraint.id)
    }
    if let relation = session.catalog.relation(before.id) { builder.relation = relation }
  }

  private func checkCompatibility(of child: Relation, against parent: Relation) throws(EngineError)
  {
    try session.inheritance.checkPersistence(
      of: child, under: parent, verb: parent.isPartitioned ? "attach" : nil)
    for (_, column) in parent.liveColumns {
      guard let index = child.attribute(named: column.name) else {
        throw .mismatch("child table is missing column \"\(column.name)\"")
      }
      guard child.columns[index].type == column.type else {
        throw .mismatch(
          "child table \"\(child.name)\" has different type for column \"\(column.name)\"")
      }
      guard child.columns[index].type.collation == column.type.collation else {
        throw .sql(
          .collationMismatch,
          "child table \"\(child.name)\" has different collation for column \"\(column.name)\"")
      }
      if column.isNotNull, !child.columns[index].isNotNull {
        throw .mismatch("column \"\(column.name)\" in child table must be marked NOT NULL")
      }
      guard column.isGenerated else { continue }
      guard child.columns[index].isGenerated else {
        throw .mismatch("column \"\(column.name)\" in child table must be a generated column")
      }
      guard
        session.inheritance.defaultText(of: column, in: parent)
          == session.inheritance.defaultText(of: child.columns[index], in: child)
      else {
        throw .mismatch(
          "column \"\(column.name)\" in child table has a conflicting generation expression")
      }
    }
    for constraint in parent.constraints {
      guard case .check = constraint.kind, !constraint.isNoInherit else { continue }
      let hasSame = child.constraints.contains { other in
        if case .check = other.kind { return other.name == constraint.name }
        return false
      }
      if !hasSame {
        throw .mismatch("child table is missing constraint \"\(constraint.name)\"")
      }
      if constraint.isValidated,
        child.constraints.contains(where: { $0.name == constraint.name && !$0.isValidated })
      {
        throw .sql(
          .invalidObjectDefinition,
          "constraint \"\(constraint.name)\" conflicts with NOT VALID constraint on child table "
            + "\"\(child.name)\"")
      }
      if session.inheritance.conflicts(constraint, of: parent, with: child) {
        throw .mismatch(
          "child table \"\(child.name)\" has different definition for check constraint "
            + "\"\(constraint.name)\"")
      }
    }
  }

  func detachPartition(_ name: QualifiedName) throws(EngineError) {
    guard builder.relation.isPartitioned else {
      throw .sql(.wrongObjectType, "table \"\(self.name)\" is not partitioned")
    }
    var child = try session.names.relation(named: name)
    guard child.isPartition, child.parents == [before.id] else {
      throw .sql(
        .undefinedTable,
        "relation \"\(child.name)\" is not a partition of relation \"\(self.name)\"")
    }
    for id in [child.id] + session.catalog.objects(with: .defaultPartition(before.id)) {
      try session.lockHierarchy(of: id, .accessExclusive)
    }
    for reference in WritePlan.references(to: before, session.catalog) {
      try session.lockHierarchy(of: reference.child, .share)
      guard let table = session.catalog.relation(reference.child) else { continue }
      try ForeignKeyCheck(reference.constraint, reference.key, of: table, session.plainContext())?
        .requireNoReferences(to: child)
    }
    session.triggerCommands.dropClones(
      of: child.triggers.filter { $0.parent != nil }, below: child.id)
    child.parents = []
    child.partitionBound = nil
    child.triggers.removeAll { $0.parent != nil }
    for id in child.indexes {
      guard var index = session.catalog.index(id), index.parent != nil else { continue }
      index.parent = nil
      session.catalogEditor.put(.index(index))
    }
    session.catalogEditor.put(.relation(child))
  }

  func inherit(_ name: QualifiedName) throws(EngineError) {
    let parent = try session.names.relation(named: name)
    if builder.relation.isPartition {
      throw .sql(.wrongObjectType, "cannot change inheritance of a partition")
    }
    if builder.relation.isPartitioned {
      throw .sql(.wrongObjectType, "cannot change inheritance of partitioned table")
    }
    guard parent.kind == .table else {
      throw .sql(
        .wrongObjectType, "ALTER action INHERIT cannot be performed on relation \"\(parent.name)\"")
    }
    if parent.isPartition { throw .sql(.wrongObjectType, "cannot inherit from a partition") }
    if parent.isPartitioned {
      throw .sql(.wrongObjectType, "cannot inherit from partitioned table \"\(parent.name)\"")
    }
    if builder.relation.parents.contains(parent.id) {
      throw .sql(
        .duplicateTable, "relation \"\(parent.name)\" would be inherited from more than once")
    }
    if session.catalog.hierarchy(of: before.id).contains(where: { $0.id == parent.id }) {
      throw .sql(
        .duplicateTable, "circular inheritance not allowed",
        detail: "\"\(parent.name)\" is already a child of \"\(self.name)\".")
    }
    try checkCompatibility(of: builder.relation, against: parent)
    session.catalog.markLocalDefinitions(of: &builder.relation)
    builder.relation.parents.append(parent.id)
  }

  func noInherit(_ name: QualifiedName) throws(EngineError) {
    let parent = try session.names.relation(named: name)
    if builder.relation.isPartition {
      throw .sql(.wrongObjectType, "cannot change inheritance of a partition")
    }
    guard builder.relation.parents.contains(parent.id) else {
      throw .sql(
        .undefinedTable, "relation \"\(parent.name)\" is not a parent of relation \"\(self.name)\"")
    }
    builder.relation.parents.removeAll { $0 == parent.id }
  }
}
