import EngineAPI

/// SHOW PROCEDURES, SHOW FUNCTIONS and SHOW SETTINGS.
extension Listing {
  /// Loupe has no roles, and nothing in it is deprecated.
  private static func accessColumns<Item>() -> [Column<Item>] {
    [
      Column("rolesExecution", isDefault: false) { _ in .null },
      Column("rolesBoostedExecution", isDefault: false) { _ in .null },
      Column("isDeprecated", isDefault: false) { _ in .boolean(false) },
      Column("deprecatedBy", isDefault: false) { _ in .null },
    ]
  }

  private static func field(_ name: String, _ type: ValueType, or fallback: GraphValue? = nil)
    -> GraphValue
  {
    var map: GraphMap = ["name": .text(name), "type": .text(type.signatureName)]
    if let fallback { map.set("default", .text(ValueText.text(of: fallback))) }
    return .map(map)
  }

  private static let procedureColumns: [Column<GraphProcedure>] = [
    Column("name") { .text($0.name) },
    Column("description") { .text($0.summary) },
    Column("mode") { .text($0.isWriting ? "WRITE" : $0.name.hasPrefix("dbms.") ? "DBMS" : "READ") },
    Column("worksOnSystem") { .boolean(GraphProcedure.worksOnSystem($0.name)) },
    Column("signature", isDefault: false) { .text($0.signature) },
    Column("argumentDescription", isDefault: false) {
      .list($0.parameters.map { field($0.name, $0.type, or: $0.defaultValue) })
    },
    Column("returnDescription", isDefault: false) {
      .list($0.columns.map { field($0.name, $0.type) })
    },
    Column("admin", isDefault: false) { _ in .boolean(false) },
  ]

  static let procedures = Listing(
    "SHOW PROCEDURES", .executable, columns: procedureColumns + accessColumns()
  ) { (_, context) throws(EngineError) in
    let routing =
      context.session?.database.replication == nil ? [] : GraphProcedure.routingProcedures
    return (GraphProcedure.all.values + routing).sorted { $0.name < $1.name }
  }

  private typealias Function = (name: String, category: String, result: ValueType)

  private static func isBuiltIn(_ name: String) -> Bool {
    !name.hasPrefix("apoc.") && !name.hasPrefix("gds.")
  }

  private static let functionColumns: [Column<Function>] = [
    Column("name") { .text($0.name) },
    Column("category") { .text($0.category) },
    Column("description") { _ in .null },
    Column("isBuiltIn", isDefault: false) { .boolean(isBuiltIn($0.name)) },
    Column("returnDescription", isDefault: false) { .text($0.result.signatureName) },
    Column("aggregating", isDefault: false) { .boolean($0.category == "Aggregating") },
  ]

  /// Neo4j's category of each function that is not scalar.
  private static let categories: [String: String] = {
    func names(_ text: String) -> [String] { text.split(separator: " ").map(String.init) }
    let groups: [(String, [String])] = [
      ("Predicate", names("all any none single exists isEmpty")),
      ("Logarithmic", names("e exp log log10 sqrt")),
      ("Trigonometric", names("acos asin atan atan2 cos cot degrees haversin pi radians sin tan")),
      ("List", names("keys labels nodes range reduce relationships reverse tail")),
      ("List", names("toBooleanList toFloatList toIntegerList toStringList")),
      ("String", names("toString toStringOrNull") + GraphFunction.textFunctions.map(\.name)),
      ("Numeric", GraphFunction.numberFunctions.map(\.name)),
      ("Temporal", GraphFunction.temporalFunctions.map(\.name)),
      ("Spatial", GraphFunction.spatialFunctions.map(\.name)),
      ("Vector", GraphFunction.vectorFunctions.map(\.name)),
    ]
    return Dictionary(groups.flatMap { group, names in names.map { ($0, group) } }) { first, _ in
      first
    }
  }()

  static let functions = Listing(
    "SHOW FUNCTIONS", .executable, filters: ["BUILT IN", "USER DEFINED"],
    columns: functionColumns + accessColumns()
  ) { (filter, _) throws(EngineError) in
    // These functions have special syntax, and so are not in the function table.
    let special = ["all", "any", "none", "single", "exists", "reduce"]
      .map { ($0, $0 == "reduce" ? ValueType.any : .boolean) }
    let spellings = ["stDev", "stDevP", "percentileCont", "percentileDisc"]
    var all: [Function] = (GraphFunction.all.values.map { ($0.name, $0.result) } + special).map {
      ($0, isBuiltIn($0) ? categories[$0] ?? "Scalar" : "", $1)
    }
    for name in Aggregation.names {
      all.append((spellings.first { $0.lowercased() == name } ?? name, "Aggregating", .any))
    }
    let words = ValueText.plain(filter)
    return all.filter { words.isEmpty || isBuiltIn($0.name) == (words == "BUILT IN") }
      .sorted { $0.name < $1.name }
  }

  private typealias Setting = (name: String, value: String, summary: String)

  /// The settings of Neo4j whose counterpart in Loupe has a fixed value.
  private static let fixedSettings: [Setting] = [
    (
      "db.lock.acquisition.timeout", "\(CypherRequest.lockTimeoutSeconds)s",
      "How long a driver's write waits for another write transaction."
    ),
    ("db.temporal.timezone", "Z", "The time zone of temporal values that do not name one."),
    ("db.transaction.timeout", "0s", "The default transaction timeout; 0 means none."),
    ("dbms.security.auth_enabled", "false", "Whether user names and passwords are checked."),
    ("initial.dbms.default_database", "neo4j", "The name of the default database."),
  ]

  static let settings = Listing(
    "SHOW SETTINGS", .names,
    columns: [
      Column<Setting>("name") { .text($0.name) },
      Column("value") { .text($0.value) },
      Column("isDynamic") { _ in .boolean(false) },
      Column("defaultValue") { .text($0.value) },
      Column("description") { .text($0.summary) },
      Column("startupValue", isDefault: false) { .text($0.value) },
      Column("isExplicitlySet", isDefault: false) { _ in .boolean(false) },
      Column("isDeprecated", isDefault: false) { _ in .boolean(false) },
    ]
  ) { (argument, _) throws(EngineError) in
    let names = try names(in: argument)
    return fixedSettings.filter { names?.contains($0.name) ?? true }
  }
}
