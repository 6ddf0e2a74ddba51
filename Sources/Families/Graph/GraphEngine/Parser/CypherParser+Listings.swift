import EngineAPI

/// SHOW and TERMINATE. Each becomes a query that calls the procedure of a ``Listing``:
///
///     SHOW TEXT INDEXES YIELD name WHERE … RETURN …
///     CALL `SHOW INDEXES`('TEXT') YIELD name WITH name WHERE … RETURN …
extension CypherParser {
  /// One command, or several transaction commands in a row.
  mutating func listings() throws(EngineError) -> Query {
    let start = index
    var clauses: [Clause] = []
    var names: [String] = []
    var mayContinue = true
    while mayContinue {
      let first = index
      let (listing, arguments) = try listingHead()
      guard clauses.isEmpty || listing.isChainable && isAt("YIELD") else {
        throw .syntax(
          "Only transaction commands can be combined, and each needs YIELD", at: span(from: first))
      }
      let hasYield = isAt("YIELD")
      let (yields, selection) = try selection(from: listing, keeping: names)
      clauses.append(
        .call(
          ProcedureCall(
            name: listing.procedure.name, arguments: arguments, yields: yields,
            span: span(from: first))))
      clauses.append(.project(selection))
      names = selection.items.map(\.name)
      guard hasYield || !isAt("RETURN") else {
        throw .syntax("RETURN after SHOW needs a YIELD clause before it", at: token.span)
      }
      mayContinue = hasYield && listing.isChainable && (isAt("SHOW") || isAt("TERMINATE"))
    }
    var result = Projection(isReturn: true, includesStar: true, span: span(from: start))
    if take("RETURN") { result = try projection(from: index - 1, isReturn: true) }
    // The columns keep the order of YIELD, while `*` would sort them.
    if result.includesStar {
      (result.includesStar, result.items) = (false, Self.items(names, result.span) + result.items)
    }
    return Query(parts: [Query.Part(clauses: clauses + [.project(result)], span: result.span)])
  }

  private static func items(_ names: [String], _ span: CypherSpan) -> [Projection.Item] {
    names.map {
      .init(expression: Expression(.variable($0), at: span), name: $0, isAliased: false)
    }
  }

  /// Reads `YIELD … ORDER BY … SKIP … LIMIT … WHERE …`, a WHERE, or nothing.
  /// - Parameter earlier: the columns of the preceding commands.
  private mutating func selection(from listing: Listing, keeping earlier: [String])
    throws(EngineError) -> ([ProcedureCall.Yield], Projection)
  {
    var selection = Projection(isReturn: false, span: token.span)
    if take("YIELD") {
      selection = try projection(from: index - 1, isReturn: false)
      if selection.includesStar {
        selection.items = Self.items(listing.procedure.columns.map(\.name), selection.span)
      }
    } else {
      selection.items = Self.items(listing.defaultColumns, selection.span)
      if listing.acceptsWhere, take("WHERE") { selection.condition = try expression() }
    }
    var yields: [ProcedureCall.Yield] = []
    for item in selection.items {
      guard case .variable(let column) = item.expression.kind else {
        throw .syntax(
          "YIELD takes column names; use RETURN for expressions", at: item.expression.span)
      }
      yields.append(.init(column: column, variable: item.name, span: item.expression.span))
    }
    let names = earlier + yields.map(\.variable)
    // ORDER BY and WHERE may also refer to columns by their original names.
    for column in listing.procedure.columns where !names.contains(column.name) {
      yields.append(.init(column: column.name, variable: column.name, span: selection.span))
    }
    (selection.includesStar, selection.items) = (false, Self.items(names, selection.span))
    return (yields, selection)
  }

  private mutating func listingHead() throws(EngineError) -> (Listing, [Expression]) {
    let start = index
    if take("TERMINATE") {
      guard take("TRANSACTIONS") || take("TRANSACTION") else { throw unexpected("TRANSACTIONS") }
      return (.termination, try nameList(isRequired: true))
    }
    index += 1
    var words: [String] = []
    while words.count < 4, token.kind == .name {
      let word = upperCaseWord()
      index += 1
      guard let listing = Listing.shown(by: word) else {
        words.append(word)
        continue
      }
      let filter = words == ["ALL"] ? "" : words.joined(separator: " ")
      guard filter.isEmpty || listing.filters.contains(filter) else {
        throw .syntax(
          "Invalid filter '\(filter)' for \(listing.procedure.name)", at: span(from: start))
      }
      return (listing, try arguments(of: listing, filter: filter))
    }
    let hint =
      "SHOW lists " + Listing.all.flatMap { $0.nouns.prefix(1) }.joined(separator: ", ") + "."
    if let word = words.first(where: ["USER", "USERS", "ROLES", "PRIVILEGES", "ALIASES"].contains) {
      throw EngineError("unsupported", .unsupported, "SHOW \(word) is not supported", hint: hint)
    }
    index = start + 1
    throw .syntax(unexpected("what to show").message, at: token.span, hint: hint)
  }

  private mutating func arguments(of listing: Listing, filter: String) throws(EngineError)
    -> [Expression]
  {
    switch listing.selector {
    case .none: return []
    case .names: return try nameList(isRequired: false)
    case .name: return filter.isEmpty && !isAtEndOfHead ? [try symbolicName()] : []
    case .filter: break
    case .executable:
      // There is no access control, so every user may execute everything.
      if take("EXECUTABLE"), take("BY") {
        if isAt("CURRENT", "USER") { index += 2 } else { _ = try expectName() }
      }
    }
    return [Expression(.text(Array(filter.utf8)), at: token.span)]
  }

  private var isAtEndOfHead: Bool {
    isAtEnd || isAtSymbol(";")
      || ["YIELD", "WHERE", "RETURN", "SHOW", "TERMINATE"].contains(upperCaseWord())
  }

  /// `'a', 'b'`, or an expression for a string or a list of strings.
  private mutating func nameList(isRequired: Bool) throws(EngineError) -> [Expression] {
    guard isRequired || !isAtEndOfHead else { return [] }
    let start = index
    let names = try list { (parser) throws(EngineError) in try parser.expression() }
    return [Expression(.list(names), at: span(from: start))]
  }
}
