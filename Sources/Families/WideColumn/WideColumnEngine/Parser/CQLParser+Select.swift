import EngineAPI

extension CQLParser {
  mutating func select() throws(EngineError) -> SelectStatement {
    let start = position
    try expect("SELECT")
    let isJSON = isAt("JSON") && isAtSelectorStart(ahead: 1)
    if isJSON { position += 1 }
    let isDistinct = isAt("DISTINCT") && isAtSelectorStart(ahead: 1)
    if isDistinct { position += 1 }
    let selection = try selection()
    try expect("FROM")
    let table = try qualifiedName()
    try acceptConsistencyClause()
    var statement = SelectStatement(
      isJSON: isJSON, isDistinct: isDistinct, selection: selection, table: table,
      relations: accept("WHERE") ? try relations() : [], groupBy: [], orderBy: [],
      allowsFiltering: false)
    try acceptConsistencyClause()
    try selectTail(of: &statement)
    statement.table.quotedNames = quotedNames(in: start..<position)
    return statement
  }

  /// Whether a selector starts at this token, which makes the preceding word a modifier instead of
  /// a column.
  private func isAtSelectorStart(ahead distance: Int) -> Bool {
    switch token(ahead: distance).kind {
    case .word: !isAt("FROM", ahead: distance) && !isAt("AS", ahead: distance)
    case .symbol:
      isAt(symbol: "*", ahead: distance) && isAt("FROM", ahead: distance + 1)
        || isAt(symbol: "{", ahead: distance)
    case .end, .unclosed, .unknown: false
    default: true
    }
  }

  private mutating func selectTail(of statement: inout SelectStatement) throws(EngineError) {
    if isAt("GROUP"), isAt("BY", ahead: 1) {
      position += 2
      statement.groupBy = try list { (parser) throws(EngineError) in try parser.identifier() }
    }
    if accept("ORDER") {
      try expect("BY")
      statement.orderBy = try list { (parser) throws(EngineError) in
        try parser.ordering(allowsANN: true)
      }
    }
    if isAt("PER"), isAt("PARTITION", ahead: 1) {
      position += 2
      try expect("LIMIT")
      statement.perPartitionLimit = try number()
    }
    if accept("LIMIT") { statement.limit = try number() }
    if accept("ALLOW") {
      try expect("FILTERING")
      statement.allowsFiltering = true
    }
  }

  mutating func ordering(allowsANN: Bool = false) throws(EngineError) -> SelectStatement.Ordering {
    let column = try identifier()
    var vector: Term?
    if allowsANN, accept("ANN") {
      try expect("OF")
      vector = try term()
    }
    let isDescending = accept("DESC")
    if !isDescending { accept("ASC") }
    return SelectStatement.Ordering(column: column, isDescending: isDescending, nearestTo: vector)
  }

  /// Parses an integer or a bind marker for a limit, timestamp or TTL.
  mutating func number() throws(EngineError) -> Term {
    if let marker = try marker() { return marker }
    let isNumber = token(ahead: isAt(symbol: "-") ? 1 : 0).kind == .integer
    guard isNumber, let constant = constant() else { throw noViableAlternative(among: []) }
    return constant
  }
}
