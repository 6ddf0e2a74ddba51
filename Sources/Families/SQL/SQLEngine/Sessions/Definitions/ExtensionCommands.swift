import EngineAPI
import SQLSyntax

/// Runs CREATE EXTENSION, and finds the functions, operators and types that installed extensions
/// make visible.
struct ExtensionCommands {
  let session: SQLSession

  func createExtension(_ statement: CreateExtensionStatement) throws(EngineError) -> Outcome {
    let name = statement.name.text
    guard
      session.roles.isSuperuser
        || session.privileges.hasPrivilege(
          .create, session.databaseID, as: session.roles.current.id)
    else {
      throw .sql(
        .insufficientPrivilege, "permission denied to create extension \"\(name)\"",
        at: statement.name.span,
        hint: "Must have CREATE privilege on current database to create this extension.")
    }
    guard session.installedExtensions.findExtension(name) == nil else {
      guard statement.ifNotExists else {
        throw .sql(
          .duplicateObject, "extension \"\(name)\" already exists", at: statement.name.span)
      }
      session.notice("extension \"\(name)\" already exists, skipping", code: .duplicateObject)
      return session.tag("CREATE EXTENSION")
    }
    guard let bundle = ExtensionLibrary.named(name) else {
      throw .sql(
        .featureNotSupported, "extension \"\(name)\" is not available", at: statement.name.span,
        hint: "Loupe does not implement it. " + ExtensionLibrary.hint(for: name))
    }
    guard bundle.isTrusted || session.roles.isSuperuser else {
      throw .sql(
        .insufficientPrivilege, "permission denied to create extension \"\(name)\"",
        at: statement.name.span,
        hint: "Must be superuser to create this extension.")
    }
    let schema = try extensionSchema(statement)
    let id = session.database.newObjectID()
    session.catalogEditor.put(
      .extension(
        ExtensionDefinition(
          id: id, schema: schema, name: name, version: bundle.version,
          comment: bundle.comment, database: session.databaseID)))
    if name == LargeObjectExtension.bundle.name {
      try LargeObjectExtension.createFunctions(of: id, in: schema, session)
    }
    for view in bundle.views { try createView(view.name, from: view.call, of: id, in: schema) }
    if let remark = bundle.notice { session.notice(remark) }
    return session.tag("CREATE EXTENSION")
  }

  private func createView(
    _ name: String, from call: String, of owner: ObjectID, in schema: ObjectID
  )
    throws(EngineError)
  {
    let prefix = Deparser.quoted(session.catalog.schemaName(schema)) + "."
    let script = """
      CREATE VIEW \(prefix)\(name) AS SELECT * FROM \(prefix)\(call);
      GRANT SELECT ON \(prefix)\(name) TO PUBLIC
      """
    for parsed in try SQLText.statements(script, for: session) {
      do throws(EngineError) { _ = try session.perform(parsed.statement, []) } catch {
        throw error.withoutPosition
      }
    }
    guard case .relation(var view)? = session.catalog.find(.relation, name, in: schema) else {
      return
    }
    view.view?.names.objects.insert(owner)
    session.catalogEditor.put(.relation(view))
  }

  private func extensionSchema(_ statement: CreateExtensionStatement) throws(EngineError)
    -> ObjectID
  {
    for option in statement.options where option.name.text == "schema" {
      let name = option.value?.text ?? ""
      guard let id = session.names.schema(named: name) else { throw .undefinedSchema(name) }
      return id
    }
    guard let first = session.names.listedSchemas.first else {
      throw .sql(.invalidSchemaName, "no schema has been selected to create in")
    }
    return first
  }

  /// Resolves the target of DROP EXTENSION. Columns of its types block the drop without CASCADE.
  func resolveDropTarget(_ name: Identifier, _ statement: DropStatement) throws(EngineError)
    -> CatalogPart?
  {
    guard let found = session.installedExtensions.findExtension(name.text) else {
      let message = "extension \"\(name.text)\" does not exist"
      guard statement.ifExists else { throw .sql(.undefinedObject, message, at: name.span) }
      session.notice(message + ", skipping")
      return nil
    }
    guard found.id != Catalog.proceduralLanguage else {
      throw .unsupported("DROP EXTENSION plpgsql", at: name.span)
    }
    return .object(found.id)
  }
}
