import EngineAPI

extension CQLParser {
  mutating func create() throws(EngineError) -> Statement {
    position += 1
    switch keyword {
    case "KEYSPACE":
      position += 1
      return .createKeyspace(try keyspace(isTolerant: try ifNotExists()))
    case "TABLE", "COLUMNFAMILY":
      position += 1
      return .createTable(try tableDefinition())
    case "TYPE":
      position += 1
      return .createType(try userTypeDefinition())
    case "INDEX", "CUSTOM": return .createIndex(try indexDefinition())
    case "MATERIALIZED":
      position += 1
      return .createView(try viewDefinition())
    case "OR", "FUNCTION", "AGGREGATE": return .createFunction(try functionDefinition())
    case "TRIGGER":
      position += 1
      return .trigger(try triggerDefinition())
    case "ROLE", "USER": return authorization("CREATE \(keyword)")
    default: throw noViableAlternative(among: Self.schemaWords)
    }
  }

  private static let schemaWords = [
    "AGGREGATE", "COLUMNFAMILY", "CUSTOM", "FUNCTION", "INDEX", "KEYSPACE", "MATERIALIZED",
    "ROLE", "TABLE", "TRIGGER", "TYPE", "USER",
  ]

  mutating func ifNotExists() throws(EngineError) -> Bool {
    guard accept("IF") else { return false }
    try expect("NOT")
    try expect("EXISTS")
    return true
  }

  mutating func ifExists() throws(EngineError) -> Bool {
    guard accept("IF") else { return false }
    try expect("EXISTS")
    return true
  }

  /// Parses `[IF NOT EXISTS] name ON table USING 'class'`.
  private mutating func triggerDefinition() throws(EngineError) -> TriggerStatement {
    let isTolerant = try ifNotExists()
    let name = try identifier()
    try expect("ON")
    let table = try qualifiedName()
    try expect("USING")
    guard token.kind == .string else { throw mismatch(expecting: "STRING_LITERAL") }
    position += 1
    return TriggerStatement(
      name: name, table: table, isTolerant: isTolerant,
      className: content(ofString: tokens[position - 1]))
  }

  private mutating func keyspace(isTolerant: Bool) throws(EngineError) -> KeyspaceDefinition {
    let name = try keyspaceName()
    try expect("WITH")
    return KeyspaceDefinition(name: name, isTolerant: isTolerant, properties: try properties())
  }

  private mutating func userTypeDefinition() throws(EngineError) -> UserTypeDefinition {
    let toleratesExisting = try ifNotExists()
    let name = try userTypeName()
    try expect(symbol: "(")
    var fields = [try userTypeField()]
    while accept(symbol: ",") {
      if !isAt(symbol: ")"), !isAt(symbol: ",") { fields.append(try userTypeField()) }
    }
    try expect(symbol: ")")
    return UserTypeDefinition(name: name, toleratesExisting: toleratesExisting, fields: fields)
  }

  private mutating func userTypeField() throws(EngineError) -> UserTypeDefinition.Field {
    UserTypeDefinition.Field(name: try identifier(), type: try typeName())
  }

  private mutating func indexDefinition() throws(EngineError) -> IndexDefinition {
    let isCustom = accept("CUSTOM")
    try expect("INDEX")
    let toleratesExisting = try ifNotExists()
    let name = isAt("ON") ? nil : try qualifiedName()
    try expect("ON")
    let table = try qualifiedName()
    try expect(symbol: "(")
    let targets =
      isAt(symbol: ")") ? [] : try list { (parser) throws(EngineError) in try parser.indexTarget() }
    try expect(symbol: ")")
    var customClass: String?
    if accept("USING") {
      guard token.kind == .string else { throw mismatch(expecting: "STRING_LITERAL") }
      customClass = content(ofString: token)
      position += 1
    }
    return IndexDefinition(
      name: name, toleratesExisting: toleratesExisting, table: table, targets: targets,
      customClass: customClass, isCustom: isCustom,
      properties: accept("WITH") ? try properties() : [])
  }

  private mutating func indexTarget() throws(EngineError) -> IndexDefinition.Target {
    let written = keyword
    guard isAt(symbol: "(", ahead: 1),
      let kind = IndexDefinition.Target.Kind(rawValue: written.lowercased()), kind != .simple
    else { return IndexDefinition.Target(kind: .simple, column: try identifier()) }
    position += 2
    let column = try identifier()
    try expect(symbol: ")")
    return IndexDefinition.Target(kind: kind, column: column)
  }

  private mutating func functionDefinition() throws(EngineError) -> FunctionDefinition {
    let replaces = accept("OR")
    if replaces { try expect("REPLACE") }
    let isFunction = accept("FUNCTION")
    if !isFunction { try expect("AGGREGATE") }
    let toleratesExisting = try ifNotExists()
    var definition = FunctionDefinition(
      name: try qualifiedName(), replaces: replaces, toleratesExisting: toleratesExisting)
    if !isFunction { definition.aggregate = try aggregate() }
    // The function will be rejected anyway, so skip the rest of the statement.
    position = tokens.count - 1
    return definition
  }

  /// Parses an aggregate's signature: `(int, text) SFUNC f STYPE int`.
  private mutating func aggregate() throws(EngineError) -> FunctionDefinition.Aggregate {
    try expect(symbol: "(")
    let arguments =
      isAt(symbol: ")") ? [] : try list { (parser) throws(EngineError) in try parser.typeName() }
    try expect(symbol: ")")
    try expect("SFUNC")
    let function = try identifier()
    try expect("STYPE")
    return FunctionDefinition.Aggregate(
      arguments: arguments, stateFunction: function, stateType: try typeName())
  }

  mutating func alter() throws(EngineError) -> Statement {
    position += 1
    switch keyword {
    case "KEYSPACE":
      position += 1
      return .alterKeyspace(try keyspace(isTolerant: try ifExists()))
    case "TABLE", "COLUMNFAMILY":
      position += 1
      return .alterTable(try tableAlteration())
    case "TYPE":
      position += 1
      return .alterType(try userTypeAlteration())
    case "MATERIALIZED":
      position += 1
      try expect("VIEW")
      let toleratesAbsence = try ifExists()
      let name = try qualifiedName()
      try expect("WITH")
      return .alterView(
        name, TableOptions(properties: try properties()), toleratesAbsence: toleratesAbsence)
    case "ROLE", "USER": return authorization("ALTER \(keyword)")
    default: throw noViableAlternative(among: Self.schemaWords)
    }
  }

  private mutating func userTypeAlteration() throws(EngineError) -> UserTypeAlteration {
    let toleratesAbsence = try ifExists()
    let name = try userTypeName()
    var isTolerant = false
    let change: UserTypeAlteration.Change
    if accept("ADD") {
      isTolerant = try ifNotExists()
      change = .add(try userTypeField())
    } else if accept("RENAME") {
      isTolerant = try ifExists()
      change = .rename(try renamings())
    } else {
      guard accept("ALTER") else { throw noViableAlternative(among: ["ADD", "ALTER", "RENAME"]) }
      let field = try identifier()
      try expect("TYPE")
      change = .alterType(field, try typeName())
    }
    return UserTypeAlteration(
      name: name, toleratesAbsence: toleratesAbsence, isChangeTolerant: isTolerant, change: change)
  }

  /// Parses `a TO b AND c TO d`.
  mutating func renamings() throws(EngineError) -> [Renaming] {
    var renamings: [Renaming] = []
    repeat {
      let old = try identifier()
      try expect("TO")
      renamings.append(Renaming(old: old, new: try identifier()))
    } while accept("AND")
    return renamings
  }

  mutating func drop() throws(EngineError) -> Statement {
    position += 1
    let kind: DroppedKind
    switch keyword {
    case "KEYSPACE": kind = .keyspace
    case "TABLE", "COLUMNFAMILY": kind = .table
    case "TYPE": kind = .type
    case "INDEX": kind = .index
    case "FUNCTION": kind = .function
    case "AGGREGATE": kind = .aggregate
    case "MATERIALIZED" where isAt("VIEW", ahead: 1):
      kind = .view
      position += 1
    case "TRIGGER":
      position += 1
      let toleratesAbsence = try ifExists()
      let name = try identifier()
      try expect("ON")
      return .trigger(
        TriggerStatement(name: name, table: try qualifiedName(), isTolerant: toleratesAbsence))
    case "ROLE", "USER": return authorization("DROP \(keyword)")
    default: throw noViableAlternative(among: Self.schemaWords)
    }
    position += 1
    let toleratesAbsence = try ifExists()
    let name =
      switch kind {
      case .type: try userTypeName()
      case .keyspace: try keyspaceOrQualifiedName()
      default: try qualifiedName()
      }
    var argumentTypes: [TypeName]?
    if kind == .function || kind == .aggregate, accept(symbol: "(") {
      argumentTypes =
        isAt(symbol: ")") ? [] : try list { (parser) throws(EngineError) in try parser.typeName() }
      try expect(symbol: ")")
    }
    return .drop(
      DropStatement(
        kind: kind, name: name, toleratesAbsence: toleratesAbsence, argumentTypes: argumentTypes))
  }
}
