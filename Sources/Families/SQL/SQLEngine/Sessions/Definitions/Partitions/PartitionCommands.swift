import EngineAPI
import SQLSyntax

/// Validates partition bounds, and gives a new or attached partition its parent's indexes and
/// triggers.
struct PartitionCommands {
  let session: SQLSession

  /// The parent tables of a new table.
  func parents(of statement: CreateTableStatement) throws(EngineError) -> [Relation] {
    if let name = statement.partitionOf {
      let parent = try session.names.relation(named: name)
      guard parent.isPartitioned else {
        throw .sql(.wrongObjectType, "\"\(parent.name)\" is not partitioned", at: name.span)
      }
      try session.privileges.requireOwner(of: .relation(parent))
      try session.lock(parent.id, .accessExclusive)
      return [parent]
    }
    if statement.partitionBy != nil, !statement.inherits.isEmpty {
      throw .sql(.invalidObjectDefinition, "cannot create partitioned table as inheritance child")
    }
    var result: [Relation] = []
    for name in statement.inherits {
      let parent = try session.names.relation(named: name)
      guard parent.kind == .table else {
        throw .sql(
          .wrongObjectType, "inherited relation \"\(parent.name)\" is not a table or foreign table",
          at: name.span)
      }
      if parent.isPartitioned {
        throw .sql(
          .wrongObjectType, "cannot inherit from partitioned table \"\(parent.name)\"",
          at: name.span)
      }
      try session.privileges.requireOwner(of: .relation(parent))
      if parent.isPartition {
        throw .sql(
          .wrongObjectType, "cannot inherit from partition \"\(parent.name)\"", at: name.span)
      }
      if result.contains(where: { $0.id == parent.id }) {
        throw .sql(
          .duplicateTable, "relation \"\(parent.name)\" would be inherited from more than once",
          at: name.span)
      }
      try session.lock(parent.id, .shareUpdateExclusive)
      result.append(parent)
    }
    return result
  }

  /// Evaluates and validates the bound of a new partition.
  func partitionBound(
    _ syntax: PartitionBound, of name: String, in parent: Relation
  ) throws(EngineError) -> Partitioning.Bound {
    guard let partitioning = parent.partitioning else {
      throw .sql(.wrongObjectType, "\"\(parent.name)\" is not partitioned")
    }
    let bound = try values(of: syntax, partitioning)
    if case .range(let from, let to) = bound, partitioning.compare(from, to) >= 0 {
      throw .sql(
        .invalidObjectDefinition, "empty range bound specified for partition \"\(name)\"",
        detail:
          "Specified lower bound \(try formatted(from, partitioning)) is greater than or equal "
          + "to upper bound \(try formatted(to, partitioning)).")
    }
    let partitions = session.writePlans.partitionIndex(of: parent, partitioning, session)
    if case .hash(let modulus, _) = bound, !partitions.allows(modulus: modulus) {
      throw .sql(
        .invalidObjectDefinition,
        "every hash partition modulus must be a factor of the next larger modulus")
    }
    if let other = partitions.partition(overlapping: bound).flatMap(session.catalog.relation) {
      if bound.isDefault {
        throw .sql(
          .invalidObjectDefinition,
          "partition \"\(name)\" conflicts with existing default partition \"\(other.name)\"")
      }
      throw .sql(
        .invalidObjectDefinition, "partition \"\(name)\" would overlap partition \"\(other.name)\"")
    }
    return bound
  }

  private func values(of syntax: PartitionBound, _ partitioning: Partitioning)
    throws(EngineError) -> Partitioning.Bound
  {
    let mismatch = EngineError.sql(
      .invalidTableDefinition,
      "invalid bound specification for a \(partitioning.strategy.rawValue) partition")
    switch (syntax, partitioning.strategy) {
    case (.isDefault, .hash):
      throw .sql(
        .invalidTableDefinition, "a hash-partitioned table may not have a default partition")
    case (.isDefault, _): return .isDefault
    case (.values(let expressions), .list):
      var values: [SQLValue] = []
      for expression in expressions { values.append(try constant(expression, 0, partitioning)) }
      return .list(values)
    case (.range(let from, let to), .range):
      guard from.count == partitioning.keys.count else {
        throw .sql(
          .invalidTableDefinition, "FROM must specify exactly one value per partitioning column")
      }
      guard to.count == partitioning.keys.count else {
        throw .sql(
          .invalidTableDefinition, "TO must specify exactly one value per partitioning column")
      }
      return .range(from: try limits(from, partitioning), to: try limits(to, partitioning))
    case (.hash(let modulus, let remainder), .hash):
      guard modulus > 0 else {
        throw .sql(
          .invalidTableDefinition,
          "modulus for hash partition must be an integer value greater than zero")
      }
      guard remainder >= 0, remainder < modulus else {
        throw .sql(
          .invalidTableDefinition, "remainder for hash partition must be less than modulus")
      }
      return .hash(modulus: modulus, remainder: remainder)
    default: throw mismatch
    }
  }

  private func limits(_ expressions: [Expression], _ partitioning: Partitioning)
    throws(EngineError) -> [Partitioning.Limit]
  {
    var result: [Partitioning.Limit] = []
    for (index, expression) in expressions.enumerated() {
      if case .column(let reference) = expression.kind, reference.table == nil {
        if reference.column.text == "minvalue" {
          result.append(.minimum)
          continue
        }
        if reference.column.text == "maxvalue" {
          result.append(.maximum)
          continue
        }
      }
      let value = try constant(expression, index, partitioning)
      if value.isNull { throw .sql(.invalidTableDefinition, "cannot specify NULL in range bound") }
      result.append(.value(value))
    }
    for pair in zip(result, result.dropFirst()) {
      switch pair {
      case (.value, _), (.minimum, .minimum), (.maximum, .maximum): continue
      case (.minimum, _): throw .mismatch("every bound following MINVALUE must also be MINVALUE")
      case (.maximum, _): throw .mismatch("every bound following MAXVALUE must also be MAXVALUE")
      }
    }
    return result
  }

  private func constant(_ expression: Expression, _ index: Int, _ partitioning: Partitioning)
    throws(EngineError) -> SQLValue
  {
    let type = partitioning.keys[index].bound.type
    let binder = Binder(session: session)
    binder.level.clause = Clause(name: "partition bound")
    if let span = expression.firstColumn {
      throw .sql(
        .featureNotSupported, "cannot use column reference in partition bound expression", at: span)
    }
    let bound = try binder.bind(expression)
    guard let value = try binder.coercion.coerced(bound, to: type, in: .assignment) else {
      throw .mismatch(
        "specified value cannot be cast to type \(session.access.displayName(of: type)) for column "
          + "\"\(Deparser.text(partitioning.keys[index].syntax))\"", at: expression.span)
    }
    return try session.evaluate(value)
  }

  private func formatted(_ limits: [Partitioning.Limit], _ partitioning: Partitioning)
    throws(EngineError) -> String
  {
    var parts: [String] = []
    for (limit, key) in zip(limits, partitioning.keys) {
      switch limit {
      case .minimum: parts.append("MINVALUE")
      case .maximum: parts.append("MAXVALUE")
      case .value(let value):
        let text = String(
          decoding: try TextForm.printed(value, as: key.bound.type, &session.evaluation),
          as: UTF8.self)
        let isNumber = session.columnDescriber.kind(of: key.bound.type) == .number
        parts.append(isNumber ? text : "'\(text)'")
      }
    }
    return "(\(parts.joined(separator: ", ")))"
  }

  /// Clones the parent's indexes, keys, foreign keys and triggers to a partition.
  /// - Parameter indexes: the indexes to create; nil for all. An index created ON ONLY the parent
  ///   stays incomplete until its child indexes are attached.
  /// - Parameter newKeys: the names of the foreign keys that are new to the partition; nil for all.
  ///   The caller must check its rows against them.
  func cloneDefinitions(
    _ id: ObjectID, from parentID: ObjectID, indexes: [ObjectID]? = nil, newKeys: [String]? = nil
  ) throws(EngineError) {
    guard let parent = session.catalog.relation(parentID) else { return }
    for index in indexes ?? parent.indexes { try cloneIndex(id, withIndex: index, of: parent) }
    guard var partition = session.catalog.relation(id) else { return }
    var hasChanged = false
    let attributeMap = partition.attributes(matching: parent)
    let adopted = partition.adoptedKeys(under: parent).map(\.original.id)
    for constraint in parent.constraints where !adopted.contains(constraint.id) {
      guard case .foreignKey(var key) = constraint.kind else { continue }
      key.setColumns = key.setColumns.compactMap { attributeMap[$0] }
      var copy = Constraint(
        id: constraint.id, name: constraint.name, kind: .foreignKey(key),
        columns: constraint.columns.compactMap { attributeMap[$0] })
      copy.isDeferrable = constraint.isDeferrable
      copy.isInitiallyDeferred = constraint.isInitiallyDeferred
      if let own = partition.constraints.firstIndex(where: { $0.name == constraint.name }) {
        guard newKeys?.contains(constraint.name) ?? true else { continue }
        try requireSame(partition.constraints[own], as: copy, partition)
        guard constraint.isValidated, !partition.constraints[own].isValidated else { continue }
        partition.constraints[own].isValidated = true
      } else {
        copy.id = session.database.newObjectID()
        partition.constraints.append(copy)
      }
      hasChanged = true
    }
    for trigger in parent.triggers where trigger.isForEachRow && trigger.rule == nil {
      guard !partition.triggers.contains(where: { $0.parent == trigger.id }) else { continue }
      try partition.requireUnusedName(trigger.name, for: .trigger)
      partition.triggers.append(copy(of: trigger, attributeMap))
      hasChanged = true
    }
    if hasChanged {
      try session.lock(id, .shareRowExclusive)
      session.catalogEditor.put(.relation(partition))
    }
    for child in session.catalog.children(of: id) {
      try cloneDefinitions(child, from: id, indexes: [], newKeys: newKeys)
    }
  }

  private func copy(of trigger: Trigger, _ attributeMap: [Int?]) -> Trigger {
    var copy = Trigger(
      id: session.database.newObjectID(), name: trigger.name, timing: trigger.timing,
      operations: trigger.operations, columns: trigger.columns.compactMap { attributeMap[$0] },
      isForEachRow: true, condition: trigger.condition, routine: trigger.routine)
    copy.arguments = trigger.arguments
    copy.dependencies = trigger.dependencies
    copy.state = trigger.state
    copy.isConstraint = trigger.isConstraint
    copy.referencedTable = trigger.referencedTable
    copy.isDeferrable = trigger.isDeferrable
    copy.isInitiallyDeferred = trigger.isInitiallyDeferred
    copy.parent = trigger.id
    return copy
  }

  /// Attaches a partition's matching index to the parent's index, or creates one if there is none.
  func cloneIndex(_ id: ObjectID, withIndex indexID: ObjectID, of parent: Relation)
    throws(EngineError)
  {
    guard let model = session.catalog.index(indexID), var partition = session.catalog.relation(id),
      !partition.indexes.contains(where: { session.catalog.index($0)?.parent == indexID })
    else { return }
    try session.lock(id, .share)
    let attributes = partition.attributes(matching: parent)
    var attributeMap: [Int: Int] = [:]
    for (index, attribute) in attributes.enumerated() { attributeMap[index] = attribute }
    let carried = parent.constraints.first { $0.index == indexID }
    if attachMatch(of: model, on: parent, in: partition) { return }
    let isPrimary = if case .primaryKey? = carried?.kind { true } else { false }
    if isPrimary, partition.constraints.contains(where: { $0.sqlName == "PRIMARY KEY" }) {
      throw .sql(
        .invalidTableDefinition,
        "multiple primary keys for table \"\(partition.name)\" are not allowed")
    }
    let parts =
      isPrimary
      ? ["pkey"] : model.attributeNames(of: parent) + [carried == nil ? "idx" : "key"]
    var index = IndexDefinition(
      id: session.database.newObjectID(), schema: partition.schema,
      name: session.names.unusedName([partition.name] + parts, in: partition.schema), relation: id,
      keys: model.keys,
      isUnique: model.isUnique)
    for key in index.keys.indices {
      index.keys[key].attribute = index.keys[key].attribute.flatMap { attributeMap[$0] }
      index.keys[key].bound = index.keys[key].bound.renumbering(attributeMap)
    }
    index.isNullsDistinct = model.isNullsDistinct
    index.predicate = model.predicate.map { ($0.syntax, $0.bound.renumbering(attributeMap)) }
    index.included = model.included.compactMap { attributeMap[$0] }
    (index.method, index.buildSettings) = (model.method, model.buildSettings)
    (index.options, index.isConstraint, index.parent) = (model.options, carried != nil, indexID)
    session.indexBuilder.makeStorage(for: &index)
    session.notePass(over: partition.id, .index(index.id))
    if !partition.isPartitioned { try session.indexBuilder.fill(index, partition) }
    if index.isUnique {
      try RelationBuilder(session: session, relation: partition).checkPartitionKey(
        index.keys, isPrimary: isPrimary)
    }
    session.catalogEditor.put(.index(index))
    partition.indexes.append(index.id)
    if let carried {
      let columns = carried.columns.compactMap { attributeMap[$0] }
      for column in columns where isPrimary { partition.columns[column].isNotNull = true }
      partition.constraints.append(
        Constraint(
          id: session.database.newObjectID(), name: index.name,
          kind: isPrimary ? .primaryKey(index: index.id) : .unique(index: index.id),
          columns: columns,
          isDeferrable: carried.isDeferrable, isInitiallyDeferred: carried.isInitiallyDeferred))
    }
    session.catalogEditor.put(.relation(partition))
    for child in session.catalog.children(of: id) {
      try cloneIndex(child, withIndex: index.id, of: partition)
    }
  }

  /// - Returns: whether the partition has an unattached index like the parent's.
  private func attachMatch(of model: IndexDefinition, on parent: Relation, in partition: Relation)
    -> Bool
  {
    for own in partition.indexes {
      guard var index = session.catalog.index(own), index.parent == nil, session.isValid(index),
        index.shape(on: partition, session) == model.shape(on: parent, session),
        index.isConstraint || !model.isConstraint
      else { continue }
      index.parent = model.id
      session.catalogEditor.put(.index(index))
      return true
    }
    return false
  }

  /// A partition inherits a foreign key by name, so its own constraint of that name must agree.
  private func requireSame(_ own: Constraint, as inherited: Constraint, _ table: Relation)
    throws(EngineError)
  {
    if case .foreignKey(let other) = own.kind, case .foreignKey(let key) = inherited.kind,
      own.columns == inherited.columns, other.target == key.target,
      other.targetColumns == key.targetColumns, other.onDelete == key.onDelete,
      other.onUpdate == key.onUpdate, other.isFull == key.isFull,
      other.setColumns == key.setColumns, own.isDeferrable == inherited.isDeferrable,
      own.isInitiallyDeferred == inherited.isInitiallyDeferred
    {
      return
    }
    throw .sql(
      .duplicateObject, "constraint \"\(own.name)\" for relation \"\(table.name)\" already exists",
      hint: "It differs from the partitioned table's foreign key. Rename or drop it.")
  }

  /// Checks that all rows of a table and its descendants satisfy their partition constraints.
  /// - Parameter message: builds the error message for a violation.
  func checkRows(of id: ObjectID, _ message: (Relation) -> String) throws(EngineError) {
    try session.lockHierarchy(of: id, .accessExclusive)
    let context = session.latestContext()
    for member in session.catalog.hierarchy(of: id) where !member.isPartitioned {
      guard session.database.heaps[member.heap] != nil,
        let partition = PartitionGuard(member, context)
      else { continue }
      if session.recordsPasses, !PartitionConstraint.isImplied(byChecksOf: member, session) {
        session.notePass(over: member.id, .partitionBound)
      }
      for store in try session.stores(of: member) {
        try store.forEachBatch(of: member) { (rows, _) throws(EngineError) in
          for row in 0..<rows.count where try !partition.accepts(rows.row(row)) {
            throw EngineError.sql(.checkViolation, message(member)).about(member, in: session)
          }
        }
      }
    }
  }

  /// Checks that the default partition has no rows that belong in the new partition.
  func checkDefault(of parent: Relation, except id: ObjectID) throws(EngineError) {
    for child in session.catalog.objects(with: .defaultPartition(parent.id)) where child != id {
      try checkRows(of: child) { member in
        "updated partition constraint for default partition \"\(member.name)\" would be violated "
          + "by some row"
      }
    }
  }
}
