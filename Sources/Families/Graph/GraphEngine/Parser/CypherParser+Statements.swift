import EngineAPI

extension CypherParser {
  /// A whole statement, with or without a `;` behind it.
  mutating func statement() throws(EngineError) -> GraphStatement {
    while takeSymbol(";") {}
    let statement = try anyStatement()
    _ = takeSymbol(";")
    guard isAtEnd else { throw unexpected("the end of the statement") }
    return statement
  }

  private mutating func anyStatement() throws(EngineError) -> GraphStatement {
    let mode = try queryPrefix()
    if mode != .run { return .query(try query(), mode) }
    if isAt("BEGIN") || isAt("START", "TRANSACTION") {
      index = tokens.count - 1
      return .begin
    }
    for (word, statement) in [
      ("COMMIT", GraphStatement.commit), ("ROLLBACK", .rollBack),
    ] as [(StaticString, GraphStatement)] where take(word) { return statement }
    if isAt("SHOW") { return try show() }
    if isAt("CREATE") || isAt("DROP"), let schema = try schemaStatement() { return schema }
    return .query(try query(), .run)
  }

  private mutating func show() throws(EngineError) -> GraphStatement {
    index += 1
    while take("ALL") || take("RANGE") || take("BUILT") || take("IN") || take("HOME")
      || take("DEFAULT")
    {}
    if isInCluster, let query = try clusterListing() { return .query(query, .run) }
    for listing in GraphStatement.Listing.allCases {
      let name = String(decoding: text(of: token), as: UTF8.self).lowercased()
      guard
        name == listing.rawValue || name + "s" == listing.rawValue
          || name + "es" == listing.rawValue
      else { continue }
      index += 1
      if take("YIELD") { while !isAtEnd, !isAtSymbol(";") { index += 1 } }
      return .show(listing)
    }
    throw unexpected(
      GraphStatement.Listing.allCases.map { $0.rawValue.uppercased() }.joined(separator: ", "))
  }

  /// - Returns: nil for a CREATE of nodes.
  private mutating func schemaStatement() throws(EngineError) -> GraphStatement? {
    let start = index
    let isCreation = take("CREATE")
    if !isCreation { index += 1 }
    var kind = IndexDefinition.Kind.range
    for (word, other) in [
      ("RANGE", .range), ("BTREE", .range), ("TEXT", .text), ("POINT", .point),
      ("FULLTEXT", .fulltext), ("VECTOR", .vector), ("LOOKUP", .lookup),
    ] as [(StaticString, IndexDefinition.Kind)] where isAt(word) && isWord(token(ahead: 1), "INDEX")
    {
      index += 1
      kind = other
    }
    if take("INDEX") { return isCreation ? try index(kind) : try dropIndex() }
    if take("CONSTRAINT") { return isCreation ? try constraint() : try dropConstraint() }
    index = start
    return nil
  }

  private mutating func toleratesExisting() -> Bool {
    guard isAt("IF", "NOT") else { return false }
    index += 3
    return true
  }

  private mutating func dropIndex() throws(EngineError) -> GraphStatement {
    if takeSymbol(":") || isAt("ON") {
      _ = take("ON")
      _ = takeSymbol(":")
      let label = try expectName()
      return .dropIndex(Self.indexName([label], try keyNames()), toleratesMissing: false)
    }
    let name = try expectName()
    return .dropIndex(name, toleratesMissing: try toleratesMissing())
  }

  private mutating func dropConstraint() throws(EngineError) -> GraphStatement {
    if isAt("ON"), case .createConstraint(let definition, _) = try constraint() {
      return .dropConstraintLike(definition)
    }
    let name = try expectName()
    return .dropConstraint(name, toleratesMissing: try toleratesMissing())
  }

  private mutating func toleratesMissing() throws(EngineError) -> Bool {
    guard take("IF") else { return false }
    try expect("EXISTS")
    return true
  }

  private static func indexName(_ labels: [String], _ keys: [String]) -> String {
    "index_" + (labels + keys).joined(separator: "_").lowercased()
  }

  /// `(name, born)`
  private mutating func keyNames() throws(EngineError) -> [String] {
    try expectSymbol("(")
    let names = try list { (parser) throws(EngineError) in try parser.expectName() }
    try expectSymbol(")")
    return names
  }

  /// `(n:Person)`, `()-[r:KNOWS]-()`
  private mutating func owner() throws(EngineError) -> (
    variable: String, labels: [String], isLink: Bool
  ) {
    let start = token
    let pattern = try pathPattern()
    if let link = pattern.hops.first?.link {
      guard let types = link.types?.alternatives else {
        throw .syntax("a type is needed", at: start.place)
      }
      return (link.variable ?? "", types, true)
    }
    guard let labels = pattern.start.labels?.alternatives else {
      throw .syntax("a label is needed", at: start.place)
    }
    return (pattern.start.variable ?? "", labels, false)
  }

  /// `n.name`, `(n.name, n.born)`, `[n.name, n.bio]`
  private mutating func ownedKeys(of variable: String) throws(EngineError) -> [String] {
    let isInBrackets = takeSymbol("(") || takeSymbol("[")
    let keys = try list { (parser) throws(EngineError) in
      let place = parser.token.place
      guard try parser.expectName() == variable else {
        throw .syntax("Expected the variable `\(variable)`", at: place)
      }
      try parser.expectSymbol(".")
      return try parser.expectName()
    }
    if isInBrackets, !takeSymbol(")") { try expectSymbol("]") }
    return keys
  }

  private mutating func index(_ kind: IndexDefinition.Kind) throws(EngineError) -> GraphStatement {
    if take("ON"), takeSymbol(":") {
      let label = try expectName()
      let keys = try keyNames()
      return .createIndex(
        IndexDefinition(name: Self.indexName([label], keys), labels: [label], keys: keys),
        toleratesExisting: false)
    }
    var name: String?
    if !isAt("FOR"), !isAt("IF") { name = try expectName() }
    let toleratesExisting = toleratesExisting()
    try expect("FOR")
    let (variable, labels, isLink) = try owner()
    try expect("ON")
    if take("EACH"), isAt("LABELS") || isAt("TYPE") {
      throw .unsupported(
        "creating a lookup index (labels and types always have one)", at: token.place)
    }
    let keys = try ownedKeys(of: variable)
    var definition = IndexDefinition(
      name: name ?? Self.indexName(labels, keys), kind: kind, isForRelationships: isLink,
      labels: labels, keys: keys)
    if take("OPTIONS") { definition.options = Self.options(try atom()) }
    return .createIndex(definition, toleratesExisting: toleratesExisting)
  }

  /// A map of options, flat: `indexConfig.vector.dimensions` as `vector.dimensions`.
  private static func options(_ expression: Expression) -> [String: String] {
    guard case .map(let items) = expression.kind else { return [:] }
    var options: [String: String] = [:]
    for item in items {
      switch item.value.kind {
      case .map: options.merge(Self.options(item.value)) { $1 }
      case .integer(let value): options[item.name] = "\(value)"
      case .text(let value): options[item.name] = String(decoding: value, as: UTF8.self)
      default: break
      }
    }
    return options
  }

  private mutating func constraint() throws(EngineError) -> GraphStatement {
    var name: String?
    if !isAt("FOR"), !isAt("IF"), !isAt("ON") { name = try expectName() }
    let toleratesExisting = toleratesExisting()
    guard take("FOR") || take("ON") else { throw unexpected("FOR") }
    let (variable, labels, isLink) = try owner()
    guard take("REQUIRE") || take("ASSERT") else { throw unexpected("REQUIRE") }
    let isExistence = isAt("EXISTS") && isAtSymbol("(", ahead: 1)
    if isExistence { index += 1 }
    let keys = try ownedKeys(of: variable)
    var kind = ConstraintDefinition.Kind.exists
    if !isExistence {
      try expect("IS")
      if take("NOT") {
        try expect("NULL")
      } else if takeSymbol("::") || take("TYPED") {
        kind = .hasType(try cypherType().name)
      } else {
        _ = take("NODE") || take("RELATIONSHIP") || take("REL")
        if take("KEY") {
          kind = .isKey
        } else {
          try expect("UNIQUE")
          kind = .isUnique
        }
      }
    }
    let definition = ConstraintDefinition(
      name: name ?? "constraint_" + (labels + keys).joined(separator: "_").lowercased(), kind: kind,
      isForRelationships: isLink, label: labels[0], keys: keys)
    return .createConstraint(definition, toleratesExisting: toleratesExisting)
  }
}
