/// The registry of bundled extensions and their functions, operators, and types.
enum ExtensionLibrary {
  static func named(_ name: String) -> BundledExtension? { byName[name] }

  /// All bundled extensions, sorted by name.
  static var all: [BundledExtension] { byName.keys.sorted().compactMap { byName[$0] } }

  static func functions(named name: String) -> [ExtensionMember<FunctionDefinition>] {
    functionsByName[name] ?? []
  }

  static func operators(named name: String) -> [ExtensionMember<OperatorDefinition>] {
    operatorsByName[name] ?? []
  }

  /// Returns the extension that provides a type, or nil for a built-in type.
  static func owner(of type: TypeID) -> String? { typeOwners[type] }

  /// Returns the error hint for an extension that is not available.
  static func hint(for name: String) -> String {
    switch name {
    case "postgis", "postgis_topology", "earthdistance", "cube":
      "Columns of type point, box, circle and polygon work without it."
    case "pg_partman", "timescaledb":
      "PARTITION BY works; the partitions have to be created by hand."
    case "postgres_fdw", "dblink", "file_fdw":
      "Use \\import or \\copy to load rows from files."
    case "pg_uuidv7": "The function uuidv7() is built in."
    case "pg_cron": "\\watch repeats a statement while a session is open."
    default: "The rest of a script still works unless it uses the extension's objects."
    }
  }

  private static let byName: [String: BundledExtension] = Dictionary(
    uniqueKeysWithValues: list.map { ($0.name, $0) })

  private static let functionsByName: [String: [ExtensionMember<FunctionDefinition>]] = Dictionary(
    grouping: list.flatMap { bundle in
      bundle.functions.map { ExtensionMember(owner: bundle.name, definition: $0) }
    }, by: \.definition.name)

  private static let operatorsByName: [String: [ExtensionMember<OperatorDefinition>]] = Dictionary(
    grouping: list.flatMap { bundle in
      bundle.operators.map { ExtensionMember(owner: bundle.name, definition: $0) }
    }, by: \.definition.name)

  private static let typeOwners: [TypeID: String] = {
    var result: [TypeID: String] = [:]
    for bundle in list {
      for type in bundle.types {
        result[type] = bundle.name
        if let array = BuiltinTypes.byID[type]?.arrayID { result[array] = bundle.name }
      }
    }
    return result
  }()

  private static let list: [BundledExtension] = declared.map { bundle in
    var bundle = bundle
    let names = Set(bundle.functions.map(\.name))
    bundle.functions += TypeFunctions.functions(of: bundle.types).filter {
      !names.contains($0.name)
    }
    return bundle
  }

  private static let declared: [BundledExtension] =
    [
      UUIDExtension.bundle, CryptographyExtension.bundle, TrigramExtension.bundle,
      CaseInsensitiveText.bundle, FuzzyExtension.bundle, UnaccentExtension.bundle,
      HstoreExtension.bundle, LabelTreeExtension.bundle, IntegerArrayExtension.bundle,
      TableFunctions.bundle, LargeObjectExtension.bundle, StandardNumber.bundle,
      VectorExtension.bundle,
      StatementStatisticsExtension.bundle, DistanceExtension.bundle, PageInspectExtension.bundle,
    ] + PageStatisticsExtensions.bundles + withoutFunctions

  /// Extensions that need no implementation: operator classes, and a server tool that does not
  /// apply to Loupe.
  private static let withoutFunctions: [BundledExtension] = [
    BundledExtension(
      name: "bloom", version: "1.0", comment: "bloom access method - signature file based index"),
    BundledExtension(
      name: "btree_gin", version: "1.3",
      comment: "support for indexing common datatypes in GIN"),
    BundledExtension(
      name: "amcheck", version: "1.3", comment: "functions for verifying relation integrity",
      notice: "extension \"amcheck\" has no functions or views here: there is no B-tree on disk"),
  ]
}
