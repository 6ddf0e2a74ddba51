import EngineAPI

extension CQLParser {
  mutating func tableDefinition() throws(EngineError) -> TableDefinition {
    let toleratesExisting = try ifNotExists()
    var definition = TableDefinition(
      name: try qualifiedName(), toleratesExisting: toleratesExisting, columns: [],
      primaryKeys: [], options: TableOptions())
    try expect(symbol: "(")
    try columnOrKey(of: &definition)
    while accept(symbol: ",") {
      if !isAt(symbol: ")"), !isAt(symbol: ",") { try columnOrKey(of: &definition) }
    }
    try expect(symbol: ")")
    if accept("WITH") { definition.options = try tableOptions() }
    return definition
  }

  private mutating func columnOrKey(of definition: inout TableDefinition) throws(EngineError) {
    if accept("PRIMARY") {
      try expect("KEY")
      definition.primaryKeys.append(try primaryKey())
      return
    }
    let column = try columnDefinition()
    definition.columns.append(column)
    if accept("PRIMARY") {
      try expect("KEY")
      definition.primaryKeys.append(
        PrimaryKeyDefinition(partition: [column.name], clustering: []))
    }
  }

  private mutating func columnDefinition() throws(EngineError) -> TableDefinition.Column {
    TableDefinition.Column(
      name: try identifier(), type: try typeName(), isStatic: accept("STATIC"))
  }

  /// Parses the `((a, b), c, d)` that follows `PRIMARY KEY`.
  mutating func primaryKey() throws(EngineError) -> PrimaryKeyDefinition {
    try expect(symbol: "(")
    let partition =
      isAt(symbol: "(")
      ? try parenthesized { (parser) throws(EngineError) in try parser.identifier() }
      : [try identifier()]
    var clustering: [Identifier] = []
    while accept(symbol: ",") { clustering.append(try identifier()) }
    try expect(symbol: ")")
    return PrimaryKeyDefinition(partition: partition, clustering: clustering)
  }

  /// Parses the WITH options of a table or a materialized view.
  mutating func tableOptions() throws(EngineError) -> TableOptions {
    var options = TableOptions()
    repeat {
      if isAt("COMPACT"), isAt("STORAGE", ahead: 1) {
        position += 2
        options.isCompactStorage = true
      } else if isAt("CLUSTERING"), isAt("ORDER", ahead: 1) {
        position += 2
        try expect("BY")
        options.clusteringOrder += try parenthesized { (parser) throws(EngineError) in
          try parser.ordering()
        }
      } else {
        options.properties.append(try property(after: options.properties))
      }
    } while accept("AND")
    return options
  }

  mutating func properties() throws(EngineError) -> [Property] {
    var properties: [Property] = []
    repeat { properties.append(try property(after: properties)) } while accept("AND")
    return properties
  }

  private mutating func property(after others: [Property]) throws(EngineError) -> Property {
    let name = try identifier()
    if others.contains(where: { $0.name.text == name.text }) {
      throw .syntax("Multiple definition for property '\(name.text)'", at: name.span)
    }
    try expect(symbol: "=")
    if accept(symbol: "{") { return Property(name: name, value: .map(try propertyEntries())) }
    return Property(name: name, value: .text(try propertyText()))
  }

  private mutating func propertyEntries() throws(EngineError) -> [Property.Entry] {
    if accept(symbol: "}") { return [] }
    var keys: Set<String> = []
    let entries = try list { (parser) throws(EngineError) in
      let start = parser.token.start
      let key = try parser.propertyConstant()
      guard keys.insert(key).inserted else {
        throw .syntax("Multiple definition for property \(key)", at: parser.span(from: start))
      }
      try parser.expect(symbol: ":")
      return Property.Entry(key: key, value: try parser.propertyConstant())
    }
    try expect(symbol: "}")
    return entries
  }

  private mutating func propertyConstant() throws(EngineError) -> String {
    let term = try term()
    guard case .constant(let constant) = term.kind else {
      throw .syntax("Invalid property name or value: \(term.text)", at: term.span)
    }
    return constant.text
  }

  /// Parses a constant or an unreserved word.
  private mutating func propertyText() throws(EngineError) -> String {
    if let term = constant(), case .constant(let constant) = term.kind { return constant.text }
    return try identifier().text
  }

  mutating func tableAlteration() throws(EngineError) -> TableAlteration {
    let toleratesAbsence = try ifExists()
    let name = try qualifiedName()
    var isTolerant = false
    let change = try tableChange(isTolerant: &isTolerant)
    return TableAlteration(
      name: name, toleratesAbsence: toleratesAbsence, isChangeTolerant: isTolerant, change: change)
  }

  private mutating func tableChange(isTolerant: inout Bool) throws(EngineError)
    -> TableAlteration.Change
  {
    switch keyword {
    case "ALTER":
      position += 1
      let column = try identifier()
      try expect("TYPE")
      return .alterType(column, try typeName())
    case "ADD":
      position += 1
      isTolerant = try ifNotExists()
      return .add(
        isAt(symbol: "(")
          ? try parenthesized { (parser) throws(EngineError) in try parser.columnDefinition() }
          : [try columnDefinition()])
    case "DROP":
      position += 1
      isTolerant = try ifExists()
      return try columnDrop()
    case "RENAME":
      position += 1
      isTolerant = try ifExists()
      return .rename(try renamings())
    case "WITH":
      position += 1
      // ALTER TABLE cannot change the clustering order or COMPACT STORAGE.
      return .options(TableOptions(properties: try properties()))
    default: throw noViableAlternative(among: ["ADD", "ALTER", "DROP", "RENAME", "WITH"])
    }
  }

  private mutating func columnDrop() throws(EngineError) -> TableAlteration.Change {
    if isAt("COMPACT"), isAt("STORAGE", ahead: 1) {
      position += 2
      return .dropCompactStorage
    }
    let columns =
      isAt(symbol: "(")
      ? try parenthesized { (parser) throws(EngineError) in try parser.identifier() }
      : [try identifier()]
    guard accept("USING") else { return .drop(columns, timestamp: nil) }
    try expect("TIMESTAMP")
    return .drop(columns, timestamp: try number())
  }

  /// Parses the remainder of a statement after `CREATE MATERIALIZED`.
  mutating func viewDefinition() throws(EngineError) -> ViewDefinition {
    try expect("VIEW")
    let toleratesExisting = try ifNotExists()
    let name = try qualifiedName()
    try expect("AS")
    try expect("SELECT")
    let selection = try selection()
    try expect("FROM")
    let base = try qualifiedName()
    let relations = accept("WHERE") ? try relations() : []
    try expect("PRIMARY")
    try expect("KEY")
    let key = try primaryKey()
    return ViewDefinition(
      name: name, toleratesExisting: toleratesExisting, selection: selection, base: base,
      relations: relations, primaryKey: key,
      options: accept("WITH") ? try tableOptions() : TableOptions())
  }
}
