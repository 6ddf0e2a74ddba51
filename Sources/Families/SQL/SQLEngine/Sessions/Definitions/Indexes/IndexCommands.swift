import EngineAPI
import SQLSyntax

/// Runs CREATE INDEX and ALTER INDEX, including ATTACH PARTITION, which dumps use to assemble the
/// indexes of a partitioned table.
///
/// **Source:** PostgreSQL 15, tablecmds.c (ATExecAttachPartitionIdx).
struct IndexCommands {
  let session: SQLSession

  func createIndex(_ statement: CreateIndexStatement) throws(EngineError) -> Outcome {
    if statement.isConcurrent { try session.preventInTransactionBlock("CREATE INDEX CONCURRENTLY") }
    var relation = try session.names.relation(named: statement.table)
    guard relation.kind == .table || relation.kind == .materializedView else {
      throw .sql(
        .wrongObjectType, "cannot create index on relation \"\(relation.name)\"",
        at: statement.table.span)
    }
    try session.names.rejectSystemRelation(relation)
    let builder = RelationBuilder(session: session, relation: relation)
    var index = try definition(statement, builder)
    let name =
      statement.name?.text
      ?? session.names.unusedName(
        [relation.name] + index.attributeNames(of: relation) + ["idx"], in: relation.schema)
    if session.catalog.find(.relation, name, in: relation.schema) != nil {
      guard statement.ifNotExists else { throw .duplicateRelation(name) }
      session.notice("relation \"\(name)\" already exists, skipping", code: .duplicateTable)
      return session.tag("CREATE INDEX")
    }
    index.name = name
    if statement.isConcurrent, !relation.isPartitioned {
      index.state = .unbuilt
      session.indexBuilder.makeStorage(for: &index)
      ConcurrentIndexChange.schedule(.create, index, session)
    } else {
      try session.indexBuilder.rebuild(&index, relation)
    }
    session.catalogEditor.put(.index(index))
    relation.indexes.append(index.id)
    session.catalogEditor.put(.relation(relation))
    let heirs =
      relation.isPartitioned && !statement.isOnly ? session.catalog.children(of: relation.id) : []
    for child in heirs {
      try session.partitions.cloneIndex(child, withIndex: index.id, of: relation)
    }
    return session.tag("CREATE INDEX")
  }

  /// The index that a statement describes, still without a name.
  private func definition(_ statement: CreateIndexStatement, _ builder: RelationBuilder)
    throws(EngineError) -> IndexDefinition
  {
    let relation = builder.relation
    let method = try IndexMethod.named(statement.method, session)
    if statement.isUnique { try method.require(.unique) }
    if !statement.include.isEmpty { try method.require(.include) }
    if statement.elements.count > 1 { try method.require(.multicolumn) }
    var index = IndexDefinition(
      id: session.database.newObjectID(), schema: relation.schema, name: "",
      relation: relation.id, keys: try keys(of: statement, method, builder),
      isUnique: statement.isUnique)
    index.isNullsDistinct = !statement.nullsNotDistinct
    index.method = method.name
    index.options = try StorageOptions.setting(statement.options, known: method.options)
    try VectorIndexRules.check(index)
    if index.isUnique { try builder.checkPartitionKey(index.keys, isPrimary: false) }
    for element in statement.include {
      index.included.append(try includedAttribute(element, of: relation))
    }
    if let filter = statement.filter {
      let binder = Binder(session: session)
      index.predicate = (
        filter,
        try binder.asBoolean(
          try builder.bindOverColumns(filter, .index), of: "WHERE", at: filter.span)
      )
    }
    return index
  }

  private func includedAttribute(_ element: IndexElement, of relation: Relation)
    throws(EngineError) -> Int
  {
    guard case .column(let reference) = element.expression.kind, reference.table == nil else {
      throw .sql(.featureNotSupported, "expressions are not supported in included columns")
    }
    let refused: String? =
      element.collation != nil
      ? "a collation"
      : element.operatorClass != nil
        ? "an operator class"
        : element.direction != .unspecified
          ? "ASC/DESC options" : element.nulls != .unspecified ? "NULLS FIRST/LAST options" : nil
    if let refused {
      throw .sql(.invalidObjectDefinition, "including column does not support \(refused)")
    }
    guard let attribute = relation.attribute(named: reference.column.text) else {
      throw .undefinedColumn(reference.column.text, at: reference.span)
    }
    return attribute
  }

  private func keys(
    of statement: CreateIndexStatement, _ method: IndexMethod, _ builder: RelationBuilder
  ) throws(EngineError) -> [IndexDefinition.Key] {
    let relation = builder.relation
    var keys: [IndexDefinition.Key] = []
    for element in statement.elements.map(\.hoistingCollation) {
      var attribute: Int?
      if case .column(let reference) = element.expression.kind, reference.table == nil {
        guard let index = relation.attribute(named: reference.column.text) else {
          throw .undefinedColumn(reference.column.text, at: reference.span)
        }
        attribute = index
      }
      let bound = try builder.keyBinder.bindKey(element)
      if InlinedVolatility(session: session).isVolatile(bound) {
        throw .sql(
          .invalidObjectDefinition, "functions in index expression must be marked IMMUTABLE")
      }
      let isDescending = element.direction == .descending
      var key = IndexDefinition.Key(
        attribute: attribute, syntax: element.expression, bound: bound, isDescending: isDescending,
        nullsFirst: element.nulls == .unspecified ? isDescending : element.nulls == .first)
      try session.operatorClasses.setClass(of: &key, element, method)
      if element.direction != .unspecified || element.nulls != .unspecified {
        try method.require(.order)
      }
      keys.append(key)
    }
    return keys
  }

  func alter(_ index: IndexDefinition, _ actions: [AlterTableAction])
    throws(EngineError)
  {
    var changed = index
    for action in actions {
      switch action {
      case .setStatistics(.number(let number), let value):
        guard number >= 1, number <= index.keys.count else {
          throw .sql(
            .undefinedColumn,
            "column number \(number) of relation \"\(index.name)\" does not exist")
        }
        guard index.keys[number - 1].attribute == nil else {
          throw .sql(
            .featureNotSupported,
            "cannot alter statistics on non-expression column \"\(keyName(index, number))\" of "
              + "index \"\(index.name)\"", hint: "Alter statistics on table column instead.")
        }
        changed.statisticsTargets[number] = Int(min(value, 10_000))
      case .setOptions(let options):
        changed.options = try StorageOptions.setting(
          options, known: IndexMethod.of(index).options, in: changed.options)
      case .resetOptions(let options): StorageOptions.reset(options, in: &changed.options)
      // An index is always owned by its table's owner, so only validate the role.
      case .setOwner(let role): _ = try session.owners.ownerID(role)
      case .attachPartition(let name, _): try attach(name, to: index)
      case .setTablespace(let name):
        guard name.text == "pg_default" else {
          throw .sql(.undefinedObject, "tablespace \"\(name.text)\" does not exist", at: name.span)
        }
      default:
        throw .sql(
          .wrongObjectType,
          "ALTER action \(action.displayName) cannot be performed on relation \"\(index.name)\"",
          detail: "This operation is not supported for indexes.")
      }
    }
    session.catalogEditor.put(.index(changed))
  }

  private func keyName(_ index: IndexDefinition, _ number: Int) -> String {
    guard let attribute = index.keys[number - 1].attribute else { return "expr" }
    return session.catalog.relation(index.relation)?.columns[attribute].name ?? "expr"
  }

  private func attach(_ name: QualifiedName, to index: IndexDefinition) throws(EngineError) {
    guard case .index(var part)? = session.names.findRelation(name) else {
      throw session.names.findRelation(name) == nil
        ? .undefinedTable(NameTable.key(name), at: name.span, hint: nil)
        : .sql(.wrongObjectType, "\"\(name.name.text)\" is not an index", at: name.span)
    }
    if part.parent == index.id { return }
    let refusal = "cannot attach index \"\(part.name)\" as a partition of index \"\(index.name)\""
    guard part.parent == nil else {
      throw .sql(
        .objectNotInPrerequisiteState, refusal, at: name.span,
        detail: "Index \"\(part.name)\" is already attached to another index.")
    }
    guard let table = session.catalog.relation(index.relation),
      let partition = session.catalog.relation(part.relation), partition.isPartition,
      partition.parents.first == table.id
    else {
      throw .sql(
        .objectNotInPrerequisiteState, refusal, at: name.span,
        detail: "Index \"\(part.name)\" is not an index on any partition of table "
          + "\"\(session.catalog.relation(index.relation)?.name ?? "")\".")
    }
    if session.catalog.partitions(of: index).contains(where: { $0.relation == partition.id }) {
      throw .sql(
        .objectNotInPrerequisiteState, refusal, at: name.span,
        detail: "Another index is already attached for partition \"\(partition.name)\".")
    }
    guard part.shape(on: partition, session) == index.shape(on: table, session)
    else {
      throw .sql(
        .invalidObjectDefinition, refusal, at: name.span,
        detail: "The index definitions do not match.")
    }
    part.parent = index.id
    session.catalogEditor.put(.index(part))
  }
}

extension IndexDefinition {
  /// Equal for indexes of a partition and of its table that can be attached to each other.
  func shape(on relation: Relation, _ session: SQLSession) -> [String] {
    let keyTexts = keys.map { key in
      key.attribute.map { relation.columns[$0].name } ?? key.syntax.map {
        session.keyText($0, key.bound, in: relation)
      } ?? ""
    }
    let collations = keys.map { String($0.bound.type.collation?.id ?? Collation.defaultID) }
    return collations + [
      method, "\(isUnique) \(isNullsDistinct)",
      session.printer.predicateText(of: self, style: .catalog) ?? "",
    ]
      + keyTexts + keys.map { $0.operatorClass ?? "" } + included.map { relation.columns[$0].name }
  }
}
