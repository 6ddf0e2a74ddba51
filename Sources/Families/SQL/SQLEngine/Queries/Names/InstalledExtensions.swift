import EngineAPI
import SQLSyntax

/// Finds the types, functions and operators of the extensions that a database has installed.
struct InstalledExtensions {
  let session: any BindingContext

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
    let parts = session.catalog.system.extensionFunctions(named: name)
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
    session.catalog.system.extensionFunctions(named: name).compactMap { part in
      schema(ofMembersOf: part.owner) == nil ? nil : part.definition
    }
  }

  /// The named operators of installed extensions, in any schema. Dumps write `OPERATOR(public.%)`.
  func bundledOperators(named name: String) -> [OperatorDefinition] {
    session.catalog.system.extensionOperators(named: name).compactMap { part in
      schema(ofMembersOf: part.owner) == nil ? nil : part.definition
    }
  }

  /// Resolves the name of a built-in type or of an installed extension's type.
  func builtinType(named name: String, schema: String?) -> TypeID? {
    guard let id = BuiltinTypes.byName[name] else { return nil }
    guard let owner = session.catalog.system.extensionName(providing: id) else {
      return schema == nil || schema == "pg_catalog" ? id : nil
    }
    guard let home = self.schema(ofMembersOf: owner) else { return nil }
    let isVisible =
      schema.map { session.names.schema(named: $0) == home }
      ?? session.names.searchPath.contains(home)
    return isVisible ? id : nil
  }
}
