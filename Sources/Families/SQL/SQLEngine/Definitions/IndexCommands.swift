import EngineAPI
import SQLSyntax

/// Runs CREATE INDEX and ALTER INDEX, including ATTACH PARTITION, which dumps use to assemble the
/// indexes of a partitioned table.
///
/// **Source:** PostgreSQL 15, tablecmds.c (ATExecAttachPartitionIdx).
struct IndexCommands {
  let session: SQLSession

  func createIndex(_ statement: CreateIndexStatement) throws(EngineError) -> Outcome {
    if statement.isConcurrent { try session.refuseBlock("CREATE INDEX CONCURRENTLY") }
    var relation = try session.names.relation(named: statement.table)
    guard relation.kind == .table || relation.kind == .materializedView else {
      throw .sql(
        "42809", "cannot create index on relation \"\(relation.name)\"", at: statement.table.span)
    }
    try session.names.refuseSystem(relation)
    let builder = RelationBuilder(session: session, relation: relation)
    let keys = try keys(of: statement, on: relation, builder)
    let names = keys.map { $0.attribute.map { relation.columns[$0].name } ?? "expr" }
    let name =
      statement.name?.text
      ?? session.names.freeName([relation.name] + names + ["idx"], in: relation.schema)
    if session.catalog.find(.relation, name, in: relation.schema) != nil {
      guard statement.ifNotExists else { throw .duplicateRelation(name) }
      session.notices.append("relation \"\(name)\" already exists, skipping")
      return session.tag("CREATE INDEX")
    }
    var index = IndexDefinition(
      id: session.database.newObjectID(), schema: relation.schema, name: name,
      relation: relation.id, keys: keys, isUnique: statement.isUnique)
    index.isNullsDistinct = !statement.nullsNotDistinct
    index.method = statement.method?.text ?? "btree"
    if let filter = statement.filter {
      let binder = Binder(session: session)
      index.predicate = (
        filter,
        try binder.asBoolean(try builder.bindOwn(filter, .index), of: "WHERE", at: filter.span)
      )
    }
    session.database.makeIndex(&index)
    try session.indexBuilder.fill(index, relation)
    session.catalogEditor.put(.index(index))
    relation.indexes.append(index.id)
    session.catalogEditor.put(.relation(relation))
    let heirs =
      relation.isPartitioned && !statement.isOnly ? session.catalog.children(of: relation.id) : []
    for child in heirs { try session.partitions.equip(child, withIndex: index.id, of: relation) }
    return session.tag("CREATE INDEX")
  }

  private func keys(
    of statement: CreateIndexStatement, on relation: Relation, _ builder: RelationBuilder
  ) throws(EngineError) -> [IndexDefinition.Key] {
    var keys: [IndexDefinition.Key] = []
    for element in statement.elements {
      var attribute: Int?
      if case .column(let reference) = element.expression.kind, reference.table == nil {
        guard let index = relation.attribute(named: reference.column.text) else {
          throw .undefinedColumn(reference.column.text, at: reference.span)
        }
        attribute = index
      }
      let bound = try builder.bindOwn(element.expression, .index)
      if bound.isVolatile {
        throw .sql("42P17", "functions in index expression must be marked IMMUTABLE")
      }
      let isDescending = element.direction == .descending
      keys.append(
        IndexDefinition.Key(
          attribute: attribute, syntax: element.expression, bound: bound,
          isDescending: isDescending,
          nullsFirst: element.nulls == .unspecified ? isDescending : element.nulls == .first,
          operatorClass: element.unusualClass))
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
            "42703",
            "column number \(number) of relation \"\(index.name)\" does not exist")
        }
        guard index.keys[number - 1].attribute == nil else {
          throw .sql(
            "0A000",
            "cannot alter statistics on non-expression column \"\(keyName(index, number))\" of "
              + "index \"\(index.name)\"", hint: "Alter statistics on table column instead.")
        }
        changed.statisticsTargets[number] = Int(min(value, 10_000))
      case .setOptions(let options):
        for option in options {
          guard StorageOptions.isKnownOfIndex(option) else {
            throw .sql(
              "22023", "unrecognized parameter \"\(option.name.text)\"", at: option.name.span)
          }
          changed.options.removeAll { $0.hasPrefix(option.name.text + "=") }
          changed.options.append("\(option.name.text)=\(option.value?.text ?? "true")")
        }
      case .resetOptions(let options):
        for option in options {
          changed.options.removeAll { $0.hasPrefix(option.name.text + "=") }
        }
      // An index is whose its table is.
      case .setOwner(let role): _ = try session.owners.ownerID(role)
      case .attachPartition(let name, _): try attach(name, to: index)
      case .setTablespace(let name):
        guard name.text == "pg_default" else {
          throw .sql("42704", "tablespace \"\(name.text)\" does not exist", at: name.span)
        }
      default:
        throw .sql(
          "42809", "ALTER action \(action.words) cannot be performed on relation \"\(index.name)\"",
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
        : .sql("42809", "\"\(name.name.text)\" is not an index", at: name.span)
    }
    if part.parent == index.id { return }
    let refusal = "cannot attach index \"\(part.name)\" as a partition of index \"\(index.name)\""
    guard part.parent == nil else {
      throw .sql(
        "55000", refusal, at: name.span,
        detail: "Index \"\(part.name)\" is already attached to another index.")
    }
    guard let table = session.catalog.relation(index.relation),
      let partition = session.catalog.relation(part.relation), partition.isPartition,
      partition.parents.first == table.id
    else {
      throw .sql(
        "55000", refusal, at: name.span,
        detail: "Index \"\(part.name)\" is not an index on any partition of table "
          + "\"\(session.catalog.relation(index.relation)?.name ?? "")\".")
    }
    guard part.isUnique == index.isUnique, keyTexts(part, partition) == keyTexts(index, table)
    else {
      throw .sql("42P17", refusal, at: name.span, detail: "The index definitions do not match.")
    }
    part.parent = index.id
    session.catalogEditor.put(.index(part))
  }

  /// The keys and the predicate as they are written: names mean the same in both tables.
  private func keyTexts(_ index: IndexDefinition, _ relation: Relation) -> [String] {
    index.keys.map { key in
      key.attribute.map { relation.columns[$0].name } ?? key.syntax.map { Deparser.text($0) } ?? ""
    } + (index.predicate.map { ["WHERE " + Deparser.text($0.syntax)] } ?? [])
  }
}
