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
    guard findExtension(name) == nil else {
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
    guard let found = findExtension(name.text) else {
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

  /// The schema of the types, functions and operators that an extension provides.
  /// - Parameter owner: nil for built-in objects, which are in pg_catalog.
  /// - Returns: nil if the extension is not installed in this database.
  func schema(ofMembersOf owner: String?) -> ObjectID? {
    guard let owner else { return Catalog.systemSchema }
    if case .extension(let found)? = findExtension(owner) { return found.schema }
    return nil
  }

  /// Whether the search path finds the objects that an extension provides.
  func areMembersVisible(of owner: String?) -> Bool {
    owner == nil || schema(ofMembersOf: owner).map(session.names.searchPath.contains) == true
  }

  /// The name of an extension's member, with its schema if the search path does not find it.
  func displayName(_ name: String, ofMemberOf owner: String?) -> String {
    guard !areMembersVisible(of: owner), let schema = schema(ofMembersOf: owner) else {
      return name
    }
    return Deparser.quoted(session.catalog.schemaName(schema)) + "." + name
  }

  /// Finds an extension in the session's database, or the built-in `plpgsql`.
  func findExtension(_ name: String) -> CatalogObject? {
    session.catalog.find(.extension, name, in: session.databaseID)
      ?? (name == "plpgsql" ? session.catalog.find(.extension, name, in: 0) : nil)
  }

  /// The functions of installed extensions that have the given name.
  /// - Parameter schema: nil for any schema on the search path.
  func bundledFunctions(named name: String, in schema: ObjectID?) -> [FunctionDefinition] {
    let parts = ExtensionLibrary.functions(named: name)
    guard !parts.isEmpty else { return [] }
    let path = schema.map { [$0] } ?? session.names.searchPath
    return parts.compactMap { part in
      self.schema(ofMembersOf: part.owner).flatMap {
        path.contains($0) ? part.definition : nil
      }
    }
  }

  /// The named functions of installed extensions, in any schema.
  func bundledFunctions(named name: String) -> [FunctionDefinition] {
    ExtensionLibrary.functions(named: name).compactMap { part in
      schema(ofMembersOf: part.owner) == nil ? nil : part.definition
    }
  }

  /// The named operators of installed extensions, in any schema. Dumps write `OPERATOR(public.%)`.
  func bundledOperators(named name: String) -> [OperatorDefinition] {
    ExtensionLibrary.operators(named: name).compactMap { part in
      schema(ofMembersOf: part.owner) == nil ? nil : part.definition
    }
  }

  /// Resolves the name of a built-in type or of an installed extension's type.
  func builtinType(named name: String, schema: String?) -> TypeID? {
    guard let id = BuiltinTypes.byName[name] else { return nil }
    guard let owner = ExtensionLibrary.owner(of: id) else {
      return schema == nil || schema == "pg_catalog" ? id : nil
    }
    guard let home = self.schema(ofMembersOf: owner) else { return nil }
    let isVisible =
      schema.map { session.names.schema(named: $0) == home }
      ?? session.names.searchPath.contains(home)
    return isVisible ? id : nil
  }
}

extension Catalog {
  /// The extension that has created a view; nil for any other relation.
  func extensionID(of relation: Relation) -> ObjectID? {
    relation.view?.names.objects.first { if case .extension? = objects[$0] { true } else { false } }
  }
}
