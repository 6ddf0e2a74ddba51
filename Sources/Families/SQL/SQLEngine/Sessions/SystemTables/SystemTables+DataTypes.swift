import SQLSyntax

/// The pg_type catalog.
extension SystemTables {
  static let typeTable = SystemTable(
    1247, "pg_type",
    """
    oid oid, typname name, typnamespace oid, typowner oid, typlen int2, typbyval bool, \
    typtype char, typcategory char, typispreferred bool, typisdefined bool=t, typdelim char, \
    typrelid oid, typsubscript regproc, typelem oid, typarray oid, typinput regproc, \
    typoutput regproc, typreceive regproc, typsend regproc, typmodin regproc, typmodout regproc, \
    typanalyze regproc, typalign char, typstorage char, typnotnull bool, typbasetype oid, \
    typtypmod int4, typndims int4, typcollation oid, typdefaultbin pg_node_tree, typdefault text, \
    typacl _aclitem
    """
  ) { reader in
    reader.builtinTypes.map { typeRow(reader, $0, nil) }
      + reader.types.map { typeRow(reader, $0.info, $0) }
  }

  private static func typeRow(_ reader: CatalogReader, _ info: TypeInfo, _ user: UserType?)
    -> [SQLValue]
  {
    let layout = reader.layout(of: info)
    let base: SQLType? = if case .domain(let type) = info.kind { type } else { nil }
    let baseIsArray = base.flatMap { reader.session.access.typeInfo($0.id) }?.isArray == true
    let relation = user?.relation ?? (info.isComposite ? user?.id ?? 0 : 0)
    let defaultText = user.flatMap { reader.session.printer.defaultText(of: $0) }
    let element = info.elementID.flatMap(reader.session.access.typeInfo) ?? info
    let modifier = reader.layout(of: element).takesModifier ? element.name + "typmod" : nil
    let functions =
      TypeLayout.Conversion.allCases.map(layout.function)
      + [modifier.map { $0 + "in" }, modifier.map { $0 + "out" }, layout.analyzeFunction]
    let owned = user == nil ? nil : reader.session.access.userType(element.id) ?? user
    return joinedRow(
      [
        CatalogReader.id(info.id.rawValue), .text(info.name),
        CatalogReader.id(reader.schema(of: info.id)),
        owned.map { reader.owner(of: $0.relation ?? $0.id) } ?? CatalogReader.ownerID,
        .int(layout.length), .bool(layout.isPassedByValue), .text(info.kindLetter),
        .text(String(info.category.rawValue)), .bool(info.isPreferred), .text(layout.delimiter),
        CatalogReader.id(relation), builtinFunction(named: layout.subscriptFunction),
        CatalogReader.id(layout.element.rawValue), CatalogReader.id(info.arrayID.rawValue),
      ], functions.map(builtinFunction),
      [
        .text(layout.alignment), .text(layout.storage), .bool(user?.domain?.isNotNull ?? false),
        CatalogReader.id(base?.id.rawValue ?? 0), .int(Int64(base?.modifier ?? -1)),
        .int(baseIsArray ? 1 : 0),
        CatalogReader.id(reader.session.collations.id(of: SQLType(info.id))),
        StoredExpression.value(.domainDefault, of: info.id.rawValue, if: defaultText != nil),
        CatalogReader.optional(defaultText), user.map { reader.accessList($0.id) } ?? .null,
      ])
  }

  static func builtinFunction(named name: String?) -> SQLValue {
    guard let name else { return .int(0) }
    let id =
      builtinFunctionIDs[name]?.first
      ?? ExtensionFunction.all.first { $0.definition.name == name }?.id
    return CatalogReader.id(id ?? 0)
  }

  static let builtinFunctionIDs: [String: [ObjectID]] = Dictionary(
    grouping: builtinFunctions.indices.map { firstBuiltinFunctionID + ObjectID($0) }
  ) { builtinFunction($0)?.name ?? "" }

  /// Starts above the fixed PostgreSQL OIDs that the large object functions keep.
  static let firstBuiltinFunctionID: ObjectID = 6500

  static func builtinFunction(_ id: ObjectID) -> FunctionDefinition? {
    let index = Int(id) - Int(firstBuiltinFunctionID)
    return builtinFunctions.indices.contains(index) ? builtinFunctions[index] : nil
  }
}

extension CatalogReader {
  func layout(of info: TypeInfo) -> TypeLayout {
    TypeLayout(info, lookUp: session.access.typeInfo)
  }

  /// The built-in types in scope, except those of extensions that are not installed.
  var builtinTypes: [TypeInfo] {
    let ids = scope?.map { TypeID($0) } ?? Array(BuiltinTypes.byID.keys)
    return ids.sorted().compactMap { BuiltinTypes.byID[$0] }.filter {
      ExtensionLibrary.owner(of: $0.id) == nil || createdExtension(of: $0.id) != nil
    }
  }

  /// Filters rows with consecutive OIDs down to those in scope.
  func inScope<Row>(_ rows: [Row], numberedFrom first: ObjectID) -> [Row] {
    scope?.sorted().map { Int($0) - Int(first) }.filter(rows.indices.contains).map { rows[$0] }
      ?? rows
  }

  func schema(of type: TypeID) -> ObjectID {
    createdExtension(of: type)?.schema ?? session.access.userType(type)?.schema
      ?? Catalog.systemSchema
  }

  private func createdExtension(of type: TypeID) -> ExtensionDefinition? {
    guard let name = ExtensionLibrary.owner(of: type),
      case .extension(let found)? = catalog.find(.extension, name, in: session.databaseID)
    else { return nil }
    return found
  }
}

extension TypeInfo {
  /// The type's code in pg_type.typtype.
  fileprivate var kindLetter: String {
    switch kind {
    case .base: "b"
    case .array(let element): element == .record ? "p" : "b"
    case .pseudo: "p"
    case .domain: "d"
    case .enumeration: "e"
    case .composite: "c"
    case .range: "r"
    case .multirange: "m"
    }
  }
}

extension CollationDefinition {
  /// The collation's row in pg_collation.
  func row(_ reader: CatalogReader) -> [SQLValue] {
    let isLibc = provider == .libc
    let encoding = isLibc && id > 951 ? 6 : -1
    let letter = isLibc ? "c" : provider == .icu ? "i" : "d"
    let collate: SQLValue = isLibc ? .text(locale) : .null
    let ctype: SQLValue = isLibc ? .text(characterLocale ?? locale) : .null
    let icuLocale: SQLValue = provider == .icu ? .text(locale) : .null
    return [
      CatalogReader.id(id), .text(name), CatalogReader.id(schema), reader.owner(of: id),
      .text(letter), .bool(isDeterministic), .int(encoding), collate, ctype, icuLocale,
    ]
  }
}
