import EngineAPI
import SQLSyntax

/// Runs CREATE PUBLICATION and ALTER PUBLICATION.
struct PublicationCommands {
  let session: SQLSession

  var all: [Publication] { session.names.entries(of: .publication).map { Publication($0) } }

  func run(_ statement: PublicationStatement) throws(EngineError) -> Outcome {
    var publication = statement.action == .create ? try create(statement) : try existing(statement)
    try apply(statement.options, to: &publication)
    session.catalogEditor.put(.entry(publication.entry))
    if statement.action == .set, !statement.objects.isEmpty {
      for member in publication.members(in: session.catalog) {
        session.catalogEditor.remove(member.id)
      }
    }
    for object in statement.objects {
      for member in try members(for: object, of: publication) {
        try change(member, of: publication, statement.action)
      }
    }
    return session.tag(statement.action == .create ? "CREATE PUBLICATION" : "ALTER PUBLICATION")
  }

  private func create(_ statement: PublicationStatement) throws(EngineError) -> Publication {
    let database = try session.databases.databaseObject(named: Identifier(session.databaseName))
    try session.privileges.require(.create, on: database)
    if statement.isForAllTables, !session.roles.isSuperuser {
      throw .sql(.insufficientPrivilege, "must be superuser to create FOR ALL TABLES publication")
    }
    guard session.namedEntries.find(QualifiedName(statement.name), .publication) == nil else {
      throw .sql(.duplicateObject, "publication \"\(statement.name.text)\" already exists")
    }
    var publication = Publication(
      CatalogEntry(
        id: session.database.newObjectID(), kind: .publication, container: session.databaseID,
        name: statement.name.text))
    publication.isForAllTables = statement.isForAllTables
    publication.operations = Publication.operationNames
    return publication
  }

  private func existing(_ statement: PublicationStatement) throws(EngineError) -> Publication {
    let entry = try session.namedEntries.require(QualifiedName(statement.name), .publication)
    try session.privileges.requireOwner(of: .entry(entry))
    if Publication(entry).isForAllTables, !statement.objects.isEmpty {
      throw .sql(
        .objectNotInPrerequisiteState, "publication \"\(entry.name)\" is defined as FOR ALL TABLES",
        detail: "Tables cannot be added to or dropped from FOR ALL TABLES publications.")
    }
    return Publication(entry)
  }

  private func apply(_ options: [OptionSetting], to publication: inout Publication)
    throws(EngineError)
  {
    for option in options {
      switch option.name.text {
      case "publish_via_partition_root": publication.isViaRoot = try option.flag()
      case "publish":
        let words = IdentifierList.names(inList: option.value?.text ?? "").filter { !$0.isEmpty }
        if let wrong = words.first(where: { !Publication.operationNames.contains($0) }) {
          throw .syntax("unrecognized value for publication option \"publish\": \"\(wrong)\"")
        }
        publication.operations = words
      default: throw .syntax("unrecognized publication parameter: \"\(option.name.text)\"")
      }
    }
  }

  /// The entries for an item of the list: one for a schema, or one for a table and each table that
  /// inherits from it.
  private func members(for object: PublicationStatement.Object, of publication: Publication)
    throws(EngineError) -> [CatalogEntry]
  {
    func member(_ kind: CatalogEntry.Kind, _ home: ObjectID) -> CatalogEntry {
      let id = session.database.newObjectID()
      var entry = CatalogEntry(id: id, kind: kind, container: home, name: String(id))
      entry.requiredObjects = [publication.entry.id]
      return entry
    }
    switch object {
    case .schema(let name):
      guard session.roles.isSuperuser else {
        throw .sql(
          .insufficientPrivilege, "must be superuser to create FOR TABLES IN SCHEMA publication")
      }
      if let name { return [member(.publishedSchema, try session.names.existingSchema(name))] }
      guard let current = session.names.listedSchemas.first else {
        throw .sql(.invalidSchemaName, "no schema has been selected for CURRENT_SCHEMA")
      }
      return [member(.publishedSchema, current)]
    case .table(let reference, let columns, let filter):
      let named = try session.names.relation(named: reference.name)
      let isAlone = reference.isOnly || named.isPartitioned
      var result: [CatalogEntry] = []
      for table in isAlone ? [named] : session.catalog.hierarchy(of: named.id) {
        var entry = member(.publishedTable, table.id)
        try restrict(&entry, to: columns, filter, of: table)
        result.append(entry)
      }
      return result
    }
  }

  private func restrict(
    _ entry: inout CatalogEntry, to columns: [Identifier], _ filter: Expression?, of table: Relation
  ) throws(EngineError) {
    try session.privileges.requireOwner(of: .relation(table))
    guard table.isPublishable else {
      throw .sql(.invalidParameterValue, "cannot add relation \"\(table.name)\" to publication")
    }
    try session.lock(table.id, .shareUpdateExclusive)
    for column in columns {
      let index = try table.existingAttribute(column)
      if entry.listedColumns.contains(index) {
        throw .sql(
          .duplicateObject, "duplicate column \"\(column.text)\" in publication column list")
      }
      entry.listedColumns.append(index)
      entry.requiredColumns.insert(ColumnAddress(relation: table.id, attribute: index))
    }
    guard let filter else { return }
    let bound = try entry.add(filter, over: table, in: "publication WHERE expressions", session)
    _ = try Binder(session: session).asBoolean(bound, of: "PUBLICATION WHERE", at: filter.span)
    if bound.isVolatile || bound.isStable || !bound.namedObjects().isEmpty {
      throw .sql(
        .featureNotSupported, "invalid publication WHERE expression", at: filter.span,
        detail: "User-defined or built-in mutable functions are not allowed.")
    }
  }

  private func change(
    _ member: CatalogEntry, of publication: Publication, _ action: PublicationStatement.Action
  ) throws(EngineError) {
    let word = member.kind == .publishedTable ? "relation" : "schema"
    let title = "\(word) \"\(session.catalog.objects[member.container]?.name ?? "")\""
    let existing = publication.members(in: session.catalog).first {
      $0.container == member.container
    }
    switch (action, existing) {
    case (.drop, let existing?): session.catalogEditor.remove(existing.id)
    case (.drop, nil): throw .sql(.undefinedObject, "\(title) is not part of the publication")
    case (_, nil): session.catalogEditor.put(.entry(member))
    case (.add, _?):
      throw .sql(
        .duplicateObject, "\(title) is already member of publication \"\(publication.entry.name)\"")
    // The list names the same object twice.
    case (_, _?): break
    }
  }
}
