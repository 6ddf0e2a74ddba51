import EngineAPI

extension CypherParser {
  /// Parses one or more clause sequences joined by UNION.
  mutating func query() throws(EngineError) -> Query {
    try checkDepth()
    var query = Query(parts: [try part()])
    while take("UNION") {
      let keepsDuplicates = take("ALL")
      if !keepsDuplicates { _ = take("DISTINCT") }
      if query.parts.count > 1, keepsDuplicates != query.keepsDuplicates {
        throw .syntax("Invalid combination of UNION and UNION ALL", at: token.span)
      }
      query.keepsDuplicates = keepsDuplicates
      query.parts.append(try part())
    }
    return query
  }

  private mutating func part() throws(EngineError) -> Query.Part {
    let start = index
    var clauses: [Clause] = []
    let hasUseClause = take("USE")
    if hasUseClause { try checkGraphName() }
    while let clause = try clause() { clauses.append(clause) }
    guard !clauses.isEmpty else { throw unexpected("a clause, such as MATCH or RETURN") }
    return Query.Part(clauses: clauses, span: span(from: start), hasUseClause: hasUseClause)
  }

  /// `USE neo4j` selects the only graph.
  private mutating func checkGraphName() throws(EngineError) {
    let start = index
    _ = take("GRAPH")
    var name = try expectName()
    while takeSymbol(".") { name += "." + (try expectName()) }
    guard name.lowercased() == "neo4j" else {
      throw .unsupported("USE of a graph other than `neo4j`", at: span(from: start))
    }
  }

  /// - Returns: nil if no clause starts at the current token.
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
      let span = token.span
      return .unwind(list, variable: try expectVariable(), span)
    }
    if take("WITH") { return .project(try projection(from: start, isReturn: false)) }
    if take("RETURN") { return .project(try projection(from: start, isReturn: true)) }
    if isAt("ORDER", "BY") || isAt("SKIP") || isAt("OFFSET") || isAt("LIMIT") {
      var projection = Projection(
        isReturn: false, isImplicit: true, includesStar: true, span: token.span)
      try orderAndBounds(of: &projection)
      return .project(projection)
    }
    if take("FINISH") {
      return .project(Projection(isReturn: true, limit: nil, span: span(from: start)))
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
      if !isDetaching { _ = take("NODETACH") }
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
    var match = Match(isOptional: isOptional, patterns: try patterns(), span: span(from: start))
    while isAt("USING") { match.hints += try hints() }
    if take("WHERE") { match.condition = try expression() }
    match.span = span(from: start)
    return .match(match)
  }

  /// Parses one USING hint. A join hint may name several variables.
  private mutating func hints() throws(EngineError) -> [PlannerHint] {
    let start = index
    index += 1
    if take("JOIN") {
      try expect("ON")
      return try names().map { PlannerHint(variable: $0, access: .join, span: span(from: start)) }
    }
    let isScan = take("SCAN")
    var kind: IndexDefinition.Kind?
    if !isScan {
      kind = take("RANGE") ? .range : take("TEXT") ? .text : take("POINT") ? .point : nil
      guard take("INDEX") else { throw unexpected("INDEX, SCAN or JOIN") }
      // Loupe uses an index only for seeks.
      if !isAtSymbol(":", ahead: 1) { try expect("SEEK") }
    }
    let variable = try expectVariable()
    try expectSymbol(":")
    let label = try expectName()
    var access = PlannerHint.Access.scan(label: label)
    if !isScan {
      try expectSymbol("(")
      access = .index(kind, label: label, keys: try names())
      try expectSymbol(")")
    }
    return [PlannerHint(variable: variable, access: access, span: span(from: start))]
  }

  private mutating func names() throws(EngineError) -> [String] {
    try list { (parser) throws(EngineError) in try parser.expectName() }
  }

  private mutating func merge(from start: Int) throws(EngineError) -> Merge {
    var merge = Merge(pattern: try pathPattern(), span: span(from: start))
    while take("ON") {
      let isCreated = take("CREATE")
      if !isCreated { try expect("MATCH") }
      try expect("SET")
      let items = try list { (parser) throws(EngineError) in try parser.setItem() }
      if isCreated { merge.onCreate += items } else { merge.onMatch += items }
    }
    merge.span = span(from: start)
    return merge
  }

  private mutating func forEach() throws(EngineError) -> Clause {
    try checkDepth()
    try expectSymbol("(")
    let variable = try expectVariable()
    try expect("IN")
    let list = try beforeBar()
    try expectSymbol("|")
    var clauses: [Clause] = []
    while let clause = try writingClause() { clauses.append(clause) }
    guard !clauses.isEmpty else { throw unexpected("a clause that writes") }
    try expectSymbol(")")
    return .forEach(variable: variable, in: list, clauses)
  }

  // SET and REMOVE items.

  private mutating func setItem() throws(EngineError) -> SetItem {
    let start = index
    if token.kind == .name || token.kind == .quotedName {
      if isAtSymbol(":", ahead: 1) || isWord(token(ahead: 1), "IS") {
        let variable = try expectVariable()
        return .labels(variable, try labelNames(), span(from: start))
      }
      let keepsOthers = isAtSymbol("+=", ahead: 1)
      if keepsOthers || isAtSymbol("=", ahead: 1) {
        let variable = try expectVariable()
        index += 1
        return .properties(
          variable, try expression(), keepsOthers: keepsOthers, span(from: start))
      }
    }
    let target = try postfixExpression()
    try expectSymbol("=")
    switch target.kind {
    case .property(let owner, let name): return .property(owner, name, try expression())
    case .index(let owner, let name): return .dynamicProperty(owner, name, try expression())
    default:
      throw .syntax("SET requires a property, a map of properties or labels", at: target.span)
    }
  }

  /// Parses the labels of a SET or REMOVE item: `:A:B`, `IS A`, `:$(name)`.
  private mutating func labelNames() throws(EngineError) -> [Expression] {
    var names: [Expression] = []
    if take("IS") { names.append(try labelName()) }
    while takeSymbol(":") || (!names.isEmpty && takeSymbol("&")) { names.append(try labelName()) }
    return names
  }

  private mutating func labelName() throws(EngineError) -> Expression {
    let span = token.span
    guard isAtDynamicLabel else {
      return Expression(.text(Array(try expectName().utf8)), at: span)
    }
    index += 2
    let name = try inBrackets()
    try expectSymbol(")")
    return name
  }

  /// Whether a dynamic label, which starts with `$(`, is next.
  var isAtDynamicLabel: Bool {
    token.kind == .parameter && text(of: token).count == 1 && isAtSymbol("(", ahead: 1)
  }

  private mutating func removeItem() throws(EngineError) -> RemoveItem {
    let start = index
    if isAtSymbol(":", ahead: 1) || isWord(token(ahead: 1), "IS") {
      let variable = try expectVariable()
      return .labels(variable, try labelNames(), span(from: start))
    }
    let target = try postfixExpression()
    switch target.kind {
    case .property(let owner, let name): return .property(owner, name)
    case .index(let owner, let name): return .dynamicProperty(owner, name)
    default: throw .syntax("REMOVE requires a property or labels", at: target.span)
    }
  }

  // WITH and RETURN clauses.

  mutating func projection(from start: Int, isReturn: Bool) throws(EngineError)
    -> Projection
  {
    var projection = Projection(isReturn: isReturn, span: span(from: start))
    projection.isDistinct = take("DISTINCT")
    if takeSymbol("*") {
      projection.includesStar = true
      if takeSymbol(",") { projection.items = try projectionItems() }
    } else {
      projection.items = try projectionItems()
    }
    try orderAndBounds(of: &projection)
    if !isReturn, take("WHERE") { projection.condition = try expression() }
    projection.span = span(from: start)
    return projection
  }

  private mutating func orderAndBounds(of projection: inout Projection) throws(EngineError) {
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
  }

  private mutating func projectionItems() throws(EngineError) -> [Projection.Item] {
    try list { (parser) throws(EngineError) in
      let start = parser.index
      let expression = try parser.expression()
      let span = parser.span(from: start)
      if parser.take("AS") {
        return .init(expression: expression, name: try parser.expectVariable(), isAliased: true)
      }
      switch expression.kind {
      case .variable(let name): return .init(expression: expression, name: name, isAliased: false)
      case .mapProjection(let owner, _):
        // `n {.name}` is short for `n {.name} AS n`.
        guard case .variable(let name) = owner.kind else { fallthrough }
        return .init(expression: expression, name: name, isAliased: true)
      default:
        let name = String(decoding: parser.text[span.start..<span.end], as: UTF8.self)
        return .init(expression: expression, name: name, isAliased: false)
      }
    }
  }

  // CALL clauses.

  private mutating func call(from start: Int, isOptional: Bool) throws(EngineError) -> Clause {
    if isAtSymbol("{") || isAtSymbol("(") {
      var call = try subqueryCall(from: start)
      call.isOptional = isOptional
      return .subquery(call)
    }
    var name = try expectName()
    while takeSymbol(".") { name += "." + (try expectName()) }
    var call = ProcedureCall(name: name, isOptional: isOptional, span: span(from: start))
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
          let span = parser.token.span
          let column = try parser.expectName()
          return .init(
            column: column, variable: parser.take("AS") ? try parser.expectVariable() : column,
            span: span)
        }
      }
      if take("WHERE") { call.condition = try expression() }
    }
    call.span = span(from: start)
    return .call(call)
  }

  private mutating func subqueryCall(from start: Int) throws(EngineError) -> SubqueryCall {
    var imports: [String]?
    if takeSymbol("(") {
      imports = []
      if takeSymbol("*") {
        imports = ["*"]
      } else if !isAtSymbol(")") {
        imports = try list { (parser) throws(EngineError) in try parser.expectVariable() }
      }
      try expectSymbol(")")
    }
    try expectSymbol("{")
    let query = try query()
    try expectSymbol("}")
    var call = SubqueryCall(query: query, imports: imports, span: span(from: start))
    if take("IN") { call.transactions = try transactionBatching() }
    return call
  }

  /// Parses the options after `CALL { … } IN`. They may come in any order, each at most once.
  private mutating func transactionBatching() throws(EngineError) -> TransactionBatching {
    var parts = TransactionBatching()
    if !isAt("TRANSACTIONS") { ineffectiveSettings.append("CONCURRENT") }
    if !isAt("TRANSACTIONS"), !take("CONCURRENT") {
      parts.concurrency = try expression()
      try expect("CONCURRENT")
    }
    try expect("TRANSACTIONS")
    let start = index
    var failure: TransactionBatching.ErrorBehavior?
    while true {
      if parts.rowCount == nil, take("OF") {
        parts.rowCount = try expression()
        guard take("ROWS") || take("ROW") else { throw unexpected("ROWS") }
      } else if failure == nil, isAt("ON", "ERROR") {
        index += 2
        failure =
          take("CONTINUE")
          ? .skipBatch : take("BREAK") ? .skipRemainingBatches : take("FAIL") ? .failQuery : nil
        guard failure != nil else { throw unexpected("CONTINUE, BREAK or FAIL") }
      } else if parts.statusVariable == nil, isAt("REPORT", "STATUS") {
        index += 2
        try expect("AS")
        parts.statusVariable = try expectVariable()
      } else {
        break
      }
    }
    parts.onError = failure ?? .failQuery
    guard parts.statusVariable == nil || parts.onError != .failQuery else {
      throw .syntax(
        "REPORT STATUS can only be used when specifying ON ERROR CONTINUE or ON ERROR BREAK",
        at: span(from: start))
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
      hasHeaders: hasHeaders, address: address, variable: try expectVariable(),
      separator: UInt8(ascii: ","), span: span(from: start))
    if take("FIELDTERMINATOR") {
      guard case .text(let separator) = try expression().kind, separator.count == 1 else {
        throw unexpected("one character in quotes")
      }
      clause.separator = separator[0]
    }
    return clause
  }
}
