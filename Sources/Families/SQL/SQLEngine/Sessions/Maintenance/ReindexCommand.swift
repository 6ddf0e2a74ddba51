import EngineAPI
import SQLSyntax

/// Runs REINDEX, which rebuilds indexes from the rows and rechecks uniqueness.
///
/// **Source:** PostgreSQL 15, indexcmds.c (ExecReindex, ReindexMultipleTables).
struct ReindexCommand {
  let session: SQLSession

  func reindex(_ statement: ReindexStatement) throws(EngineError) -> Outcome {
    let options = try ReindexOptions(statement)
    if options.isConcurrent { try session.preventInTransactionBlock("REINDEX CONCURRENTLY") }
    switch statement.target {
    case .index(let name):
      guard let found = try session.names.target(name, ifExists: false) else { break }
      guard case .index(let index) = found else {
        throw .sql(.wrongObjectType, "\"\(found.name)\" is not an index", at: name.span)
      }
      if session.catalog.relation(index.relation)?.isPartitioned == true {
        try session.preventInTransactionBlock("REINDEX INDEX")
      }
      try rebuild(session.catalog.indexTree(of: index.id), options)
    case .table(let name):
      let relation = try maintenanceTarget(name)
      if relation.isPartitioned { try session.preventInTransactionBlock("REINDEX TABLE") }
      let members = relation.isPartitioned ? session.catalog.hierarchy(of: relation.id) : [relation]
      let indexes = members.flatMap(\.indexes).compactMap { session.catalog.index($0) }
      if indexes.isEmpty {
        session.notice(
          "table \"\(relation.name)\" has no indexes "
            + (options.isConcurrent ? "that can be reindexed concurrently" : "to reindex"))
      }
      try rebuild(skippingInvalid(indexes, options), options)
    case .schema(let name):
      try session.preventInTransactionBlock("REINDEX SCHEMA")
      let schema = try session.names.existingSchema(name)
      try reindexTables(options) { $0.schema == schema }
    case .database(let name), .system(let name):
      var isSystem = false
      if case .system = statement.target { isSystem = true }
      try session.preventInTransactionBlock("REINDEX \(isSystem ? "SYSTEM" : "DATABASE")")
      if let name, name.text != session.databaseName {
        throw .sql(
          .featureNotSupported, "can only reindex the currently open database", at: name.span)
      }
      if isSystem, options.isConcurrent {
        throw .sql(.featureNotSupported, "cannot reindex system catalogs concurrently")
      }
      // System tables are computed on demand and have no indexes to rebuild.
      if !isSystem { try reindexTables(options) { session.names.isInCurrentDatabase($0.id) } }
    }
    return session.tag("REINDEX")
  }

  private func reindexTables(_ options: ReindexOptions, _ isIncluded: (Relation) -> Bool)
    throws(EngineError)
  {
    for relation in session.names.relations
    where isIncluded(relation) && !relation.indexes.isEmpty
      && session.privileges.owns(.relation(relation))
    {
      try rebuild(
        skippingInvalid(relation.indexes.compactMap(session.catalog.index), options), options)
      if options.isVerbose {
        session.inform("table \"\(qualified(relation))\" was reindexed")
      }
    }
  }

  /// With CONCURRENTLY, an invalid index is rebuilt only if the statement names it.
  private func skippingInvalid(_ indexes: [IndexDefinition], _ options: ReindexOptions)
    -> [IndexDefinition]
  {
    indexes.filter { index in
      guard options.isConcurrent, index.state != .valid else { return true }
      session.warn(
        "cannot reindex invalid index \"\(session.catalog.schemaName(index.schema))."
          + "\(index.name)\" concurrently, skipping", code: .featureNotSupported)
      return false
    }
  }

  private func qualified(_ relation: Relation) -> String {
    "\(session.catalog.schemaName(relation.schema)).\(relation.name)"
  }

  private func rebuild(_ indexes: [IndexDefinition], _ options: ReindexOptions)
    throws(EngineError)
  {
    for index in indexes {
      try session.lock(index.relation, options.isConcurrent ? .shareUpdateExclusive : .share)
      if options.isConcurrent { try session.lock(index.id, .shareUpdateExclusive) }
    }
    if !options.isConcurrent { try IndexLocks(session: session).lockExclusively(indexes) }
    for var index in indexes {
      guard let relation = session.catalog.relation(index.relation), !relation.isPartitioned else {
        continue
      }
      if options.isConcurrent, !index.exclusion.isEmpty {
        session.warn(
          "cannot reindex exclusion constraint index "
            + "\"\(session.catalog.schemaName(index.schema)).\(index.name)\" concurrently, skipping"
        )
        continue
      }
      if options.isConcurrent {
        ConcurrentIndexChange.schedule(.rebuild, index, session)
      } else {
        try session.indexBuilder.rebuild(&index, relation)
        session.catalogEditor.put(.index(index))
      }
      if options.isVerbose {
        session.inform("index \"\(index.name)\" was reindexed")
      }
    }
  }

  /// Resolves the table or materialized view named by REINDEX or CLUSTER.
  func maintenanceTarget(_ name: QualifiedName) throws(EngineError) -> Relation {
    guard case .relation(let relation)? = try session.names.target(name, ifExists: false),
      relation.kind == .table || relation.kind == .materializedView
    else {
      throw .wrongObject(name.name.text, isNot: "table or materialized view", at: name.span)
    }
    try session.names.rejectSystemRelation(relation)
    return relation
  }
}

/// The parenthesized options of REINDEX.
private struct ReindexOptions {
  var isConcurrent: Bool
  var isVerbose = false

  init(_ statement: ReindexStatement) throws(EngineError) {
    isConcurrent = statement.isConcurrent
    for option in statement.options {
      switch option.name.text {
      case "concurrently": isConcurrent = try option.flag()
      case "verbose": isVerbose = try option.flag()
      case "tablespace":
        let name = option.value?.text ?? ""
        guard name == "pg_default" else {
          throw .sql(
            .undefinedObject, "tablespace \"\(name)\" does not exist", at: option.name.span)
        }
      default:
        throw .syntax("unrecognized REINDEX option \"\(option.name.text)\"", at: option.name.span)
      }
    }
  }
}

extension Catalog {
  /// An index and, recursively, its child indexes on partitions.
  func indexTree(of id: ObjectID) -> [IndexDefinition] {
    guard let index = index(id) else { return [] }
    return [index]
      + children(of: index.relation).flatMap { child in
        (relation(child)?.indexes ?? []).filter { self.index($0)?.parent == id }
          .flatMap { indexTree(of: $0) }
      }
  }
}
