import Collations
import EngineAPI
import SQLSyntax

/// Looks up collations, and prints their names as the search path requires.
struct CollationNames {
  let session: any BindingContext

  /// The built-in collations, and those of the session's database.
  var all: [CollationDefinition] {
    CollationDefinition.builtins
      + session.catalog.entries(of: .collation).map(CollationDefinition.init).filter { found in
        guard case .schema(let schema)? = session.catalog.objects[found.schema] else {
          return false
        }
        return schema.database == session.databaseID
      }
  }

  func definition(_ id: ObjectID) -> CollationDefinition? {
    if case .entry(let entry)? = session.catalog.objects[id], entry.kind == .collation {
      return CollationDefinition(entry)
    }
    return CollationDefinition.builtins.first { $0.id == id }
  }

  func find(_ name: String, schema: String? = nil) -> CollationDefinition? {
    if schema == nil || schema == "pg_catalog",
      let builtin = CollationDefinition.builtin(named: name)
    {
      return builtin
    }
    let schemas =
      schema.map { session.names.schema(named: $0).map { [$0] } ?? [] } ?? session.names.searchPath
    for schema in schemas {
      if case .entry(let entry)? = session.catalog.find(.entry(.collation), name, in: schema) {
        return CollationDefinition(entry)
      }
    }
    return nil
  }

  func find(_ name: QualifiedName) -> CollationDefinition? {
    find(name.name.text, schema: name.schema?.text)
  }

  func require(_ name: QualifiedName) throws(EngineError) -> CollationDefinition {
    if let found = find(name) { return found }
    if let schema = name.schema, session.names.schema(named: schema.text) == nil {
      throw .undefinedSchema(schema.text, at: name.span)
    }
    let text = name.name.text
    let isLocale = text.hasSuffix("-x-icu") || text.dropFirst(2).hasPrefix("_")
    throw .sql(
      .undefinedObject, "collation \"\(NameTable.key(name))\" for encoding \"UTF8\" does not exist",
      at: name.span, hint: isLocale ? Self.localeHint : nil)
  }

  static let localeHint =
    "Loupe has the ICU rules of some languages, such as \"en-x-icu\", and no libc locales except "
    + "C. The table pg_collation lists them."

  func isVisible(_ id: ObjectID) -> Bool? { definition(id).map { find($0.name)?.id == id } }

  /// The name without quotes or schema, for messages.
  func plainName(_ id: ObjectID) -> String { definition(id)?.name ?? String(id) }

  /// The name as written in a COLLATE clause.
  func qualifiedName(_ id: ObjectID) -> String {
    guard let found = definition(id) else { return String(id) }
    let name = Deparser.quoted(found.name)
    guard find(found.name)?.id != id else { return name }
    return Deparser.quoted(session.catalog.schemaName(found.schema)) + "." + name
  }

  /// The type that supplies the default collation: a domain's base type or an array's element type.
  private func underlying(_ type: SQLType) -> SQLType {
    guard type.collation == nil, !type.isText else { return type }
    switch session.typeCatalog.typeInfo(type.id)?.kind {
    case .domain(let base)?: return underlying(base)
    case .array(let element)?: return underlying(SQLType(element))
    default: return type
    }
  }

  func isCollatable(_ type: SQLType) -> Bool {
    let base = underlying(type.collated(nil))
    return base.isText || base.collation != nil
  }

  /// The collation that a domain gives its values.
  func inherent(in type: SQLType) -> Collation? {
    let found = underlying(type.collated(nil)).collation
    return found == databaseDefault ? nil : found
  }

  /// The default collation of the session's database; nil if it compares bytes.
  var databaseDefault: Collation? {
    let all = session.catalog.defaultCollations
    return all.isEmpty ? nil : all[session.databaseID]
  }

  /// In a database with a locale, gives text without a collation the one that its type implies.
  func defaulted(_ type: SQLType) -> SQLType {
    guard type.collation == nil, let standard = databaseDefault, type.id != .unknown else {
      return type
    }
    let base = underlying(type)
    guard base.isText else { return type.collated(base.collation) }
    let names = Collation(id: Collation.cID, rules: .bytes)
    return type.collated(base.collation ?? (base.id == .name ? names : standard))
  }

  func collation(_ definition: CollationDefinition) -> Collation {
    (definition.id == Collation.defaultID ? databaseDefault : nil) ?? definition.collation
  }

  /// The value of pg_attribute.attcollation: 0 for a type without collations.
  func id(of type: SQLType) -> ObjectID {
    let base = underlying(type)
    if let collation = base.collation { return collation.isConflict ? 0 : collation.id }
    return base.id == .name ? Collation.cID : base.isText ? Collation.defaultID : 0
  }

  /// ` COLLATE name` if a collation differs from the one that is implied, and otherwise nothing.
  /// - Parameter implied: by default, the type without the collation.
  func clause(of type: SQLType, implied: SQLType? = nil) -> String {
    let own = id(of: type)
    return own == 0 || own == id(of: implied ?? type.collated(nil))
      ? "" : " COLLATE " + qualifiedName(own)
  }

  /// The type of a column, a domain or a variable that is declared with an optional COLLATE clause.
  func declared(_ type: SQLType, _ name: QualifiedName?) throws(EngineError) -> SQLType {
    guard let name else { return defaulted(type.collated(type.collation ?? inherent(in: type))) }
    let collation = collation(try require(name))
    try requireCollatable(type, at: name.span)
    let isImplied = collation.id == Collation.defaultID && inherent(in: type) == nil
    return type.collated(isImplied ? databaseDefault : collation)
  }

  /// The type of a routine's parameter or variable, which takes the collation of the call.
  func inRoutine(_ type: SQLType, calledWith collation: Collation?) -> SQLType {
    guard let collation else {
      return defaulted(type.collated(type.collation ?? inherent(in: type)))
    }
    return isCollatable(type) ? type.collated(collation) : type
  }

  /// The type of a column of a view, or of a table that is created from a query.
  func stored(_ column: PlanColumn, of word: String = "column") throws(EngineError) -> SQLType {
    guard column.type.collation?.isConflict == true else { return defaulted(column.type.asColumn) }
    guard word == "column" else {
      throw .indeterminateCollation(for: "\(word) \"\(column.name)\"")
    }
    throw .sql(
      .indeterminateCollation,
      "no collation was derived for column \"\(column.name)\" with collatable type "
        + session.typeCatalog.displayName(of: column.type), hint: EngineError.collationHint)
  }

  func requireCollatable(_ type: SQLType, at span: SyntaxSpan) throws(EngineError) {
    guard !isCollatable(type) else { return }
    throw .sql(
      .datatypeMismatch,
      "collations are not supported by type \(session.typeCatalog.displayName(of: type))",
      at: span)
  }
}

extension BindingContext {
  var collations: CollationNames { CollationNames(session: self) }
}
