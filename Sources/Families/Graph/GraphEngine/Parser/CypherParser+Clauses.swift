import EngineAPI

extension CypherParser {
  /// Clauses, joined by UNION.
  mutating func query() throws(EngineError) -> Query {
    try checkDepth()
    var query = Query(parts: [try part()])
    while take("UNION") {
      let keepsDuplicates = take("ALL")
      if !keepsDuplicates { _ = take("DISTINCT") }
      if query.parts.count > 1, keepsDuplicates != query.keepsDuplicates {
        throw .syntax("Invalid combination of UNION and UNION ALL", at: token.place)
      }
      query.keepsDuplicates = keepsDuplicates
      query.parts.append(try part())
    }
    return query
  }

  private mutating func part() throws(EngineError) -> Query.Part {
    let start = index
    var clauses: [Clause] = []
    while let clause = try clause() { clauses.append(clause) }
    guard !clauses.isEmpty else { throw unexpected("a clause, such as MATCH or RETURN") }
    return Query.Part(clauses: clauses, place: place(from: start))
  }

  /// - Returns: nil where no clause begins.
  private mutating func clause() throws(EngineError) -> Clause? {
    let start = index
    if take("MATCH") { return try match(from: start, isOptional: false) }
    if isAt("OPTIONAL", "MATCH") {
      index += 2
      return try match(from: start, isOptional: true)
    }
    if isAt("OPTIONAL", "CALL") {
      index += 2
      return try call(from: start, isOptional: true)
    }
    if take("UNWIND") {
      let list = try expression()
      try expect("AS")
      let place = token.place
      return .unwind(list, variable: try expectName(), place)
    }
    if take("WITH") { return .project(try projection(from: start, isReturn: false)) }
    if take("RETURN") { return .project(try projection(from: start, isReturn: true)) }
    if take("FINISH") {
      return .project(Projection(isReturn: true, limit: nil, place: place(from: start)))
    }
    if take("CALL") { return try call(from: start, isOptional: false) }
    if isAt("LOAD", "CSV") { return .loadCSV(try loadCSV()) }
    return try writingClause()
  }

  private mutating func writingClause() throws(EngineError) -> Clause? {
    let start = index
    if take("CREATE") { return .create(try patterns()) }
    if take("INSERT") { return .create(try patterns()) }
    if take("MERGE") { return .merge(try merge(from: start)) }
    if take("SET") {
      return .set(try list { (parser) throws(EngineError) in try parser.setItem() })
    }
    if take("REMOVE") {
      return .remove(try list { (parser) throws(EngineError) in try parser.removeItem() })
    }
    if isAt("DETACH") || isAt("DELETE") || isAt("NODETACH") {
      let isDetaching = take("DETACH")
      _ = take("NODETACH")
      try expect("DELETE")
      return .delete(
        try list { (parser) throws(EngineError) in try parser.expression() },
        isDetaching: isDetaching)
    }
    if take("FOREACH") { return try forEach() }
    return nil
  }

  mutating func patterns() throws(EngineError) -> [PathPattern] {
    try list { (parser) throws(EngineError) in try parser.pathPattern() }
  }

  private mutating func match(from start: Int, isOptional: Bool) throws(EngineError) -> Clause {
    var match = Match(isOptional: isOptional, patterns: try patterns(), place: place(from: start))
    while take("USING") {
      guard take("INDEX") || take("SCAN") || take("JOIN") || take("TEXT") || take("RANGE") else {
        throw unexpected("INDEX, SCAN or JOIN")
      }
      _ = take("INDEX")
      _ = take("SEEK")
      _ = take("ON")
      match.firstVariables.append(try expectName())
      if takeSymbol(":") { _ = try expectName() }
      if takeSymbol("(") {
        _ = try list { (parser) throws(EngineError) in try parser.expectName() }
        try expectSymbol(")")
      }
    }
    if take("WHERE") { match.condition = try expression() }
    match.place = place(from: start)
    return .match(match)
  }

  private mutating func merge(from start: Int) throws(EngineError) -> Merge {
    var merge = Merge(pattern: try pathPattern(), place: place(from: start))
    while take("ON") {
      let isCreated = take("CREATE")
      if !isCreated { try expect("MATCH") }
      try expect("SET")
      let items = try list { (parser) throws(EngineError) in try parser.setItem() }
      if isCreated { merge.onCreate += items } else { merge.onMatch += items }
    }
    merge.place = place(from: start)
    return merge
  }

  private mutating func forEach() throws(EngineError) -> Clause {
    try checkDepth()
    try expectSymbol("(")
    let variable = try expectName()
    try expect("IN")
    let list = try expression()
    try expectSymbol("|")
    var clauses: [Clause] = []
    while let clause = try writingClause() { clauses.append(clause) }
    guard !clauses.isEmpty else { throw unexpected("a clause that writes") }
    try expectSymbol(")")
    return .forEach(variable: variable, in: list, clauses)
  }

  // SET and REMOVE.

  private mutating func setItem() throws(EngineError) -> SetItem {
    let start = index
    if token.kind == .name || token.kind == .quotedName {
      if isAtSymbol(":", ahead: 1) || isWord(token(ahead: 1), "IS") {
        let variable = try expectName()
        return .labels(variable, try labelNames(), place(from: start))
      }
      let keepsOthers = isAtSymbol("+=", ahead: 1)
      if keepsOthers || isAtSymbol("=", ahead: 1) {
        let variable = try expectName()
        index += 1
        return .properties(
          variable, try expression(), keepsOthers: keepsOthers, place(from: start))
      }
    }
    let target = try postfixExpression()
    try expectSymbol("=")
    switch target.kind {
    case .property(let owner, let name): return .property(owner, name, try expression())
    case .index(let owner, let name): return .dynamicProperty(owner, name, try expression())
    default:
      throw .syntax("SET requires a property, a map of properties or labels", at: target.place)
    }
  }

  /// `:A:B`, `IS A`
  private mutating func labelNames() throws(EngineError) -> [String] {
    var names: [String] = []
    if take("IS") { names.append(try expectName()) }
    while takeSymbol(":") || (!names.isEmpty && takeSymbol("&")) { names.append(try expectName()) }
    return names
  }

  private mutating func removeItem() throws(EngineError) -> RemoveItem {
    let start = index
    if isAtSymbol(":", ahead: 1) || isWord(token(ahead: 1), "IS") {
      let variable = try expectName()
      return .labels(variable, try labelNames(), place(from: start))
    }
    let target = try postfixExpression()
    guard case .property(let owner, let name) = target.kind else {
      throw .syntax("REMOVE requires a property or labels", at: target.place)
    }
    return .property(owner, name)
  }

  // WITH and RETURN.

  mutating func projection(from start: Int, isReturn: Bool) throws(EngineError)
    -> Projection
  {
    var projection = Projection(isReturn: isReturn, place: place(from: start))
    projection.isDistinct = take("DISTINCT")
    if takeSymbol("*") {
      projection.takesAll = true
      if takeSymbol(",") { projection.items = try projectionItems() }
    } else {
      projection.items = try projectionItems()
    }
    if isAt("ORDER", "BY") {
      index += 2
      projection.order = try list { (parser) throws(EngineError) in
        let expression = try parser.expression()
        let isDescending = parser.take("DESC") || parser.take("DESCENDING")
        if !isDescending { _ = parser.take("ASC") || parser.take("ASCENDING") }
        return .init(expression: expression, isDescending: isDescending)
      }
    }
    if take("SKIP") || take("OFFSET") { projection.skip = try expression() }
    if take("LIMIT") { projection.limit = try expression() }
    if !isReturn, take("WHERE") { projection.condition = try expression() }
    projection.place = place(from: start)
    return projection
  }

  private mutating func projectionItems() throws(EngineError) -> [Projection.Item] {
    try list { (parser) throws(EngineError) in
      let start = parser.index
      let expression = try parser.expression()
      let place = parser.place(from: start)
      let isAliased = parser.take("AS")
      let name =
        if isAliased {
          try parser.expectName()
        } else if case .variable(let name) = expression.kind {
          name
        } else {
          String(decoding: parser.text[place.start..<place.end], as: UTF8.self)
        }
      return .init(expression: expression, name: name, isAliased: isAliased)
    }
  }

  // CALL.

  private mutating func call(from start: Int, isOptional: Bool) throws(EngineError) -> Clause {
    if isAtSymbol("{") || isAtSymbol("(") { return .subquery(try subqueryCall(from: start)) }
    var name = try expectName()
    while takeSymbol(".") { name += "." + (try expectName()) }
    var call = ProcedureCall(name: name, isOptional: isOptional, place: place(from: start))
    if takeSymbol("(") {
      call.arguments = []
      if !takeSymbol(")") {
        call.arguments = try list { (parser) throws(EngineError) in try parser.expression() }
        try expectSymbol(")")
      }
    }
    if take("YIELD") {
      if takeSymbol("*") {
        call.yields = nil
      } else if takeSymbol("-") {
        call.yields = []
      } else {
        call.yields = try list { (parser) throws(EngineError) in
          let place = parser.token.place
          let column = try parser.expectName()
          return .init(
            column: column, variable: parser.take("AS") ? try parser.expectName() : column,
            place: place)
        }
      }
      if take("WHERE") { call.condition = try expression() }
    }
    call.place = place(from: start)
    return .call(call)
  }

  private mutating func subqueryCall(from start: Int) throws(EngineError) -> SubqueryCall {
    var imports: [String]?
    if takeSymbol("(") {
      imports = []
      if takeSymbol("*") {
        imports = ["*"]
      } else if !isAtSymbol(")") {
        imports = try list { (parser) throws(EngineError) in try parser.expectName() }
      }
      try expectSymbol(")")
    }
    try expectSymbol("{")
    let query = try query()
    try expectSymbol("}")
    var call = SubqueryCall(query: query, imports: imports, place: place(from: start))
    if take("IN") {
      _ = token.kind == .integer && isWord(token(ahead: 1), "CONCURRENT")
      _ = take("CONCURRENT")
      try expect("TRANSACTIONS")
      call.transactions = try transactionParts()
    }
    return call
  }

  private mutating func transactionParts() throws(EngineError) -> TransactionParts {
    var parts = TransactionParts()
    if take("OF") {
      guard case .integer(let count) = try expression().kind, count > 0 else {
        throw unexpected("a positive number of rows")
      }
      parts.rowCount = Int(clamping: count)
      guard take("ROWS") || take("ROW") else { throw unexpected("ROWS") }
    }
    if isAt("ON", "ERROR") {
      index += 2
      if take("CONTINUE") {
        parts.failure = .isSkipped
      } else if take("BREAK") {
        parts.failure = .stopsParts
      } else {
        try expect("FAIL")
      }
    }
    if isAt("REPORT", "STATUS") {
      index += 2
      try expect("AS")
      parts.statusVariable = try expectName()
    }
    return parts
  }

  private mutating func loadCSV() throws(EngineError) -> LoadCSV {
    let start = index
    index += 2
    let hasHeaders = take("WITH")
    if hasHeaders { try expect("HEADERS") }
    try expect("FROM")
    let address = try expression()
    try expect("AS")
    var clause = LoadCSV(
      hasHeaders: hasHeaders, address: address, variable: try expectName(),
      separator: UInt8(ascii: ","), place: place(from: start))
    if take("FIELDTERMINATOR") {
      guard case .text(let separator) = try expression().kind, separator.count == 1 else {
        throw unexpected("one character in quotes")
      }
      clause.separator = separator[0]
    }
    return clause
  }
}
