import EngineAPI

/// Commands that create and drop indexes and constraints.
extension CypherParser {
  /// - Returns: nil if the statement is something else, such as a CREATE of nodes.
  mutating func schemaCommand() throws(EngineError) -> SchemaCommand? {
    let start = index
    let isCreation = take("CREATE")
    guard isCreation || take("DROP") else { return nil }
    let word = upperCaseWord()
    if isAt("BTREE", "INDEX") {
      index += 1
      throw RemovedSyntax.btree.error(at: span(from: start))
    }
    var kind = IndexDefinition.Kind(rawValue: word.lowercased())
    if kind != nil, isWord(token(ahead: 1), "INDEX") { index += 1 } else { kind = nil }
    // `CREATE index = (a)-[:R]->(b)` names a path.
    if !isAtSymbol("=", ahead: 1) {
      if take("INDEX") { return isCreation ? try createIndex(kind ?? .range) : try dropIndex() }
      if take("CONSTRAINT") { return isCreation ? try createConstraint() : try dropConstraint() }
      if ["DATABASE", "COMPOSITE", "ALIAS", "USER", "ROLE"].contains(word) {
        throw .unsupported("\(isCreation ? "CREATE" : "DROP") \(word)", at: token.span)
      }
    }
    index = start
    return nil
  }

  /// The current token in upper case; empty unless it is a word.
  func upperCaseWord() -> String {
    token.kind == .name ? String(decoding: text(of: token), as: UTF8.self).uppercased() : ""
  }

  /// Parses a schema name, given as an identifier or a parameter.
  mutating func symbolicName() throws(EngineError) -> Expression {
    if text(of: token).first == UInt8(ascii: "$") { return try atom() }
    let span = token.span
    return Expression(.text(Array(try expectName().utf8)), at: span)
  }

  private mutating func takeIf(not isNegated: Bool) throws(EngineError) -> Bool {
    guard take("IF") else { return false }
    if isNegated { try expect("NOT") }
    try expect("EXISTS")
    return true
  }

  private mutating func dropIndex() throws(EngineError) -> SchemaCommand {
    if take("ON") || isAtSymbol(":") { throw RemovedSyntax.dropIndexOn.error(at: token.span) }
    return SchemaCommand(
      action: .dropIndex, name: try symbolicName(), isIdempotent: try takeIf(not: false))
  }

  private mutating func dropConstraint() throws(EngineError) -> SchemaCommand {
    if take("ON") { throw RemovedSyntax.dropConstraintOn.error(at: token.span) }
    return SchemaCommand(
      action: .dropConstraint, name: try symbolicName(), isIdempotent: try takeIf(not: false))
  }

  /// Parses the target of an index or constraint: `(n:Person)` or `()-[r:KNOWS|LIKES]-()`.
  private mutating func owner() throws(EngineError) -> (
    variable: String, labels: [String], isLink: Bool
  ) {
    try expectSymbol("(")
    let isLink = takeSymbol(")")
    if isLink {
      while takeSymbol("<") || takeSymbol("-") {}
      try expectSymbol("[")
    }
    let variable = try expectVariable()
    var labels: [String] = []
    if takeSymbol(":") {
      repeat { labels.append(try expectName()) } while takeSymbol("|")
    }
    if isLink {
      try expectSymbol("]")
      while takeSymbol(">") || takeSymbol("-") {}
      try expectSymbol("(")
    }
    try expectSymbol(")")
    return (variable, labels, isLink)
  }

  /// Parses the properties of `variable`: `n.name`, `(n.name, n.born)` or `[n.name, n.bio]`.
  private mutating func propertyKeys(of variable: String) throws(EngineError) -> [String] {
    let start = index
    let closing: StaticString? = takeSymbol("(") ? ")" : takeSymbol("[") ? "]" : nil
    let keys = try list { (parser) throws(EngineError) in
      let span = parser.token.span
      let name = try parser.expectVariable()
      guard name == variable else { throw .undefined(name, at: span, nearest: variable) }
      try parser.expectSymbol(".")
      return try parser.expectName()
    }
    if let closing { try expectSymbol(closing) }
    guard Set(keys).count == keys.count else {
      throw .syntax("A property is listed more than once", at: span(from: start))
    }
    return keys
  }

  private mutating func createIndex(_ kind: IndexDefinition.Kind) throws(EngineError)
    -> SchemaCommand
  {
    if kind == .range, take("ON") { throw RemovedSyntax.createIndexOn.error(at: token.span) }
    let name = isAt("FOR") || isAt("IF") ? nil : try symbolicName()
    let isIdempotent = try takeIf(not: true)
    try expect("FOR")
    let start = index
    let (variable, labels, isLink) = try owner()
    try expect("ON")
    _ = take("EACH")
    var keys: [String] = []
    if kind == .lookup {
      try expect(isLink ? "TYPE" : "LABELS")
      try expectSymbol("(")
      _ = try expectName()
      try expectSymbol(")")
    } else {
      keys = try propertyKeys(of: variable)
      guard labels.count == 1 || kind == .fulltext && !labels.isEmpty else {
        throw .syntax(
          "A \(kind.rawValue) index needs exactly one label or type", at: span(from: start))
      }
      guard keys.count == 1 || kind == .range || kind == .fulltext else {
        throw .syntax(
          "Only single property \(kind.rawValue) indexes are supported", at: span(from: start))
      }
    }
    let definition = IndexDefinition(
      name: "", kind: kind, isForRelationships: isLink, labels: labels, keys: keys)
    return SchemaCommand(
      action: .createIndex(definition), name: name, options: take("OPTIONS") ? try atom() : nil,
      isIdempotent: isIdempotent)
  }

  private mutating func createConstraint() throws(EngineError) -> SchemaCommand {
    let name = isAt("FOR") || isAt("IF") || isAt("ON") ? nil : try symbolicName()
    let isIdempotent = try takeIf(not: true)
    if isAt("ON") { throw RemovedSyntax.assertion.error(at: token.span) }
    try expect("FOR")
    return SchemaCommand(
      action: .createConstraint(try constraintDefinition()), name: name,
      options: take("OPTIONS") ? try atom() : nil, isIdempotent: isIdempotent)
  }

  private mutating func constraintDefinition() throws(EngineError) -> ConstraintDefinition {
    let start = index
    let (variable, labels, isLink) = try owner()
    guard labels.count == 1 else {
      throw .syntax("A constraint needs exactly one label or type", at: span(from: start))
    }
    if isAt("ASSERT") { throw RemovedSyntax.assertion.error(at: token.span) }
    try expect("REQUIRE")
    if isAt("EXISTS"), isAtSymbol("(", ahead: 1) {
      throw RemovedSyntax.propertyExists.error(at: token.span)
    }
    let keys = try propertyKeys(of: variable)
    let kind = try constraintKind(isLink: isLink)
    guard keys.count == 1 || kind.needsIndex else {
      throw .syntax(
        "Only a uniqueness or key constraint can have several properties", at: span(from: start))
    }
    return ConstraintDefinition(
      name: "", kind: kind, isForRelationships: isLink, label: labels[0], keys: keys)
  }

  private mutating func constraintKind(isLink: Bool) throws(EngineError)
    -> ConstraintDefinition.Kind
  {
    if !isAtSymbol("::") { try expect("IS") }
    if take("NOT") {
      try expect("NULL")
      return .exists
    }
    if takeSymbol("::") || take("TYPED") {
      let start = index
      let type = try cypherType()
      guard type.isConstraintType else {
        throw .syntax(
          "Failed to create \(isLink ? "relationship" : "node") property type constraint: Invalid "
            + "property type `\(type.name)`.", at: span(from: start))
      }
      return .hasType(type.name)
    }
    _ = isLink ? take("RELATIONSHIP") || take("REL") : take("NODE")
    if take("KEY") { return .isKey }
    guard take("UNIQUE") else { throw unexpected("UNIQUE, KEY, NOT NULL or ::") }
    return .isUnique
  }
}

extension CypherType {
  /// Whether a constraint can require this type: a union of storable types and of lists that hold
  /// one such type without nulls.
  fileprivate var isConstraintType: Bool {
    isNullable && !members.isEmpty
      && members.allSatisfy { member in
        guard let element = member.element else { return member.kind.isStorable }
        return !element.isNullable && element.members.map(\.kind.isStorable) == [true]
      }
  }
}
