import EngineAPI

extension CQLParser {
  mutating func insert() throws(EngineError) -> InsertStatement {
    let start = position
    try expect("INSERT")
    try expect("INTO")
    let table = try qualifiedName()
    let source: InsertStatement.Source
    if accept("JSON") {
      source = try jsonSource()
    } else {
      guard isAt(symbol: "(") else { throw noViableAlternative(among: ["JSON", "VALUES"]) }
      let columns = try parenthesized { (parser) throws(EngineError) in try parser.identifier() }
      try expect("VALUES")
      let terms = try parenthesized { (parser) throws(EngineError) in try parser.term() }
      source = .values(columns: columns, terms: terms)
    }
    let isConditional = accept("IF")
    if isConditional {
      try expect("NOT")
      try expect("EXISTS")
    }
    var statement = InsertStatement(
      table: table, source: source, isConditional: isConditional, attributes: try attributes())
    statement.table.quotedNames = quotedNames(in: start..<position)
    return statement
  }

  private mutating func jsonSource() throws(EngineError) -> InsertStatement.Source {
    let text: Term
    if let marker = try marker() {
      text = marker
    } else if token.kind == .string, let constant = constant() {
      text = constant
    } else {
      throw noViableAlternative(among: [])
    }
    guard accept("DEFAULT") else { return .json(text, defaultsToUnset: false) }
    if accept("UNSET") { return .json(text, defaultsToUnset: true) }
    try expect("NULL")
    return .json(text, defaultsToUnset: false)
  }

  /// Parses an optional `USING TIMESTAMP … AND TTL …`.
  mutating func attributes() throws(EngineError) -> Attributes {
    var attributes = Attributes()
    guard accept("USING") else { return attributes }
    repeat {
      if accept("TIMESTAMP") {
        attributes.timestamp = try number()
      } else if accept("TTL") {
        attributes.timeToLive = try number()
      } else if try !acceptConsistency() {
        throw noViableAlternative(among: ["TIMESTAMP", "TTL"])
      }
    } while accept("AND")
    return attributes
  }

  /// Parses the optional `USING TIMESTAMP …` of a DELETE or a batch.
  private mutating func timestampAttribute() throws(EngineError) -> Attributes {
    guard accept("USING") else { return Attributes() }
    if try acceptConsistency(), !accept("AND") { return Attributes() }
    try expect("TIMESTAMP")
    let attributes = Attributes(timestamp: try number())
    if isAtPrompt, isAt("CONSISTENCY", ahead: 1), accept("AND") { _ = try acceptConsistency() }
    return attributes
  }

  mutating func update() throws(EngineError) -> UpdateStatement {
    let start = position
    try expect("UPDATE")
    let table = try qualifiedName()
    let attributes = try attributes()
    try expect("SET")
    var assignments = [try assignment()]
    while accept(symbol: ",") {
      let next = try assignment()
      if assignments.contains(where: { !$0.isCompatible(with: next) }) {
        throw .syntax(
          "Multiple incompatible setting of column \(next.column.text)", at: next.column.span)
      }
      assignments.append(next)
    }
    try expect("WHERE")
    var statement = UpdateStatement(
      table: table, attributes: attributes, assignments: assignments,
      relations: try relations(), condition: try modificationCondition())
    statement.table.quotedNames = quotedNames(in: start..<position)
    return statement
  }

  private mutating func assignment() throws(EngineError) -> UpdateStatement.Assignment {
    let column = try identifier()
    let change: UpdateStatement.Assignment.Change
    if accept(symbol: "+=") {
      change = .add(try term())
    } else if accept(symbol: "-=") {
      change = .subtract(try term())
    } else if accept(symbol: "[") {
      let key = try term()
      try expect(symbol: "]")
      try expect(symbol: "=")
      change = .setElement(key: key, try term())
    } else if accept(symbol: ".") {
      let field = try identifier()
      try expect(symbol: "=")
      change = .setField(field, try term())
    } else {
      guard accept(symbol: "=") else { throw noViableAlternative(among: []) }
      change = try assignedValue(to: column)
    }
    return UpdateStatement.Assignment(column: column, change: change)
  }

  /// Parses the right side of `column =`: a term, or a sum with the column on one side.
  private mutating func assignedValue(
    to column: Identifier
  ) throws(EngineError) -> UpdateStatement.Assignment.Change {
    let isSum = isAt(symbol: "+", ahead: 1) || isAt(symbol: "-", ahead: 1)
    if isAtIdentifier(), isSum {
      let other = try identifier()
      guard other.text == column.text else {
        throw .syntax(
          "Only expressions of the form X = X \(string(of: token)) <value> are supported.",
          at: other.span)
      }
      let isAddition = isAt(symbol: "+")
      position += 1
      return isAddition ? .add(try term()) : .subtract(try term())
    }
    let value = try term()
    guard accept(symbol: "+") else { return .set(value) }
    let other = try identifier()
    guard other.text == column.text else {
      throw .syntax(
        "Only expressions of the form X = <value> + X are supported.", at: other.span)
    }
    return .prepend(value)
  }

  mutating func delete() throws(EngineError) -> DeleteStatement {
    let start = position
    try expect("DELETE")
    let targets =
      isAt("FROM")
      ? [] : try list { (parser) throws(EngineError) in try parser.deletionTarget() }
    try expect("FROM")
    let table = try qualifiedName()
    let attributes = try timestampAttribute()
    try expect("WHERE")
    var statement = DeleteStatement(
      targets: targets, table: table, attributes: attributes, relations: try relations(),
      condition: try modificationCondition())
    statement.table.quotedNames = quotedNames(in: start..<position)
    return statement
  }

  private mutating func deletionTarget() throws(EngineError) -> DeleteStatement.Target {
    let column = try identifier()
    if accept(symbol: "[") {
      let key = try term()
      try expect(symbol: "]")
      return .element(column, key)
    }
    if accept(symbol: ".") { return .field(column, try identifier()) }
    return .column(column)
  }

  mutating func batch() throws(EngineError) -> BatchStatement {
    try expect("BEGIN")
    let kind: BatchStatement.Kind =
      accept("UNLOGGED") ? .unlogged : accept("COUNTER") ? .counter : .logged
    try expect("BATCH")
    var batch = BatchStatement(kind: kind, attributes: try attributes(), modifications: [])
    let own = consistency
    while !isAt("APPLY") {
      consistency = nil
      switch keyword {
      case "INSERT": batch.modifications.append(.insert(try insert()))
      case "UPDATE": batch.modifications.append(.update(try update()))
      case "DELETE": batch.modifications.append(.delete(try delete()))
      default: throw mismatch(expecting: "K_APPLY", word: "APPLY")
      }
      try acceptConsistencyClause()
      if let consistency {
        throw .syntax(
          "a statement in a batch cannot have its own consistency level",
          at: SourceSpan(consistency.range), hint: "Write BEGIN BATCH USING CONSISTENCY level.")
      }
      accept(symbol: ";")
    }
    consistency = own
    position += 1
    try expect("BATCH")
    return batch
  }
}
