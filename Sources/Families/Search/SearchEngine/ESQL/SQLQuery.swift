import EngineAPI

/// A SQL `SELECT` over one index, translated into ES|QL commands.
///
///     SELECT kind, COUNT(*) n FROM shop WHERE price > 5 GROUP BY kind ORDER BY n DESC
///     FROM shop | WHERE price > 5 | STATS n = COUNT(*) BY kind | SORT n DESC | columns kind, n
///
/// **Source:** Elasticsearch, SQL Limitations. Elasticsearch also lacks joins and subqueries.
struct SQLQuery {
  private struct Item {
    var name: String
    var node: ESQLNode
  }

  private(set) var commands: [ESQLCommand] = []
  let lexer: ESQLLexer
  private var items: [Item] = []
  private var keys: [Item] = []
  /// Extra columns that conditions and sort keys need but that are not returned.
  private var hidden: [ESQLCommand.Definition] = []
  private var isGrouped = false

  init(_ source: String, _ parameters: [JSON]) throws(SearchError) {
    lexer = ESQLLexer(source, isSQL: true)
    var parser = try ESQLParser(source, parameters, isSQL: true)
    try parser.advance()
    guard try parser.skip(word: "SELECT") else {
      throw .unsupported("[_sql] for statements that don't begin with SELECT")
    }
    let isDistinct = try parser.skip(word: "DISTINCT")
    let showsAll = try parser.skip("*")
    if !showsAll {
      repeat { items.append(try Self.item(&parser)) } while try parser.skip(",")
    }
    guard parser.isWord("FROM") else { throw parser.syntaxError(expecting: "'from'") }
    let name = try parser.source()
    for word in ["JOIN", "INNER", "LEFT", "RIGHT", "CROSS", "UNION"] where parser.isWord(word) {
      throw .unsupported("[\(word)] in [_sql]")
    }
    let metadata = items.contains { $0.node.uses("score") } ? ["_score"] : []
    commands = [.from([name], metadata: metadata)]
    if try parser.skip(word: "WHERE") { commands.append(.filter(try parser.expression())) }
    if try parser.skip(word: "GROUP") {
      guard try parser.skip(word: "BY") else { throw parser.syntaxError(expecting: "'by'") }
      repeat { keys.append(try key(&parser)) } while try parser.skip(",")
    }
    isGrouped = !keys.isEmpty || items.contains { $0.node.hasAggregate }
    let having = try parser.skip(word: "HAVING") ? column(for: try parser.expression()) : nil
    let orders = try self.orders(&parser)
    var limit: Int?
    if try parser.skip(word: "LIMIT") {
      guard case .integer(let digits) = parser.token.kind, let count = Int(digits) else {
        throw parser.syntaxError(expecting: "a number")
      }
      limit = count
      try parser.advance()
    }
    _ = try parser.skip(";")
    guard parser.token.kind == .end else { throw parser.syntaxError(expecting: "the end") }
    let shown = items.map { ESQLCommand.Definition(name: $0.name, node: $0.node) }
    if isGrouped {
      try checkGrouped()
      commands.append(
        .aggregate(
          shown.filter { $0.node.hasAggregate } + hidden,
          by: keys.map { .init(name: $0.name, node: $0.node) }))
    } else {
      commands.append(.evaluate(shown.filter { !$0.node.isColumn(named: $0.name) } + hidden))
    }
    if let having { commands.append(.filter(having)) }
    if !orders.isEmpty { commands.append(.sort(orders)) }
    if isDistinct {
      let names = items.map { ESQLNode(kind: .column($0.name), range: $0.node.range) }
      commands.append(.aggregate([], by: zip(items, names).map { .init(name: $0.name, node: $1) }))
    }
    if let limit { commands.append(.limit(limit)) }
    if !showsAll { commands.append(.select(items.map(\.name))) }
  }

  /// Parses a select item, such as `price * 2 AS twice`.
  private static func item(_ parser: inout ESQLParser) throws(SearchError) -> Item {
    let node = try parser.expression()
    let isNamed = try parser.skip(word: "AS")
    if case .name(let name) = parser.token.kind, isNamed || !parser.isWord("FROM") {
      try parser.advance()
      return Item(name: name, node: node)
    }
    return Item(name: parser.lexer.string(node.range), node: node)
  }

  /// Parses a key, which may refer to a select item by name or by position.
  private func key(_ parser: inout ESQLParser) throws(SearchError) -> Item {
    let node = try parser.expression()
    let text = parser.lexer.string(node.range)
    if let number = Int(text), items.indices.contains(number - 1) { return items[number - 1] }
    return items.first { $0.name == text || parser.lexer.string($0.node.range) == text }
      ?? Item(name: text, node: node)
  }

  /// Resolves an expression to a column, adding a hidden one if the query is grouped.
  private mutating func column(for node: ESQLNode) -> ESQLNode {
    if case .column(let name) = node.kind, isGrouped || items.contains(where: { $0.name == name }) {
      return node
    }
    if !isGrouped { return node }
    hidden.append(.init(name: "\u{1}\(hidden.count)", node: node))
    return ESQLNode(kind: .column("\u{1}\(hidden.count - 1)"), range: node.range)
  }

  private mutating func orders(_ parser: inout ESQLParser) throws(SearchError)
    -> [ESQLCommand.Order]
  {
    guard try parser.skip(word: "ORDER") else { return [] }
    guard parser.isWord("BY") else { throw parser.syntaxError(expecting: "'by'") }
    guard case .sort(var orders) = try parser.sort() else { return [] }
    for index in orders.indices {
      let text = parser.lexer.string(orders[index].node.range)
      let shown =
        Int(text).flatMap { items.indices.contains($0 - 1) ? items[$0 - 1] : nil }
        ?? items.first { $0.name == text || parser.lexer.string($0.node.range) == text }
      orders[index].node =
        shown.map { ESQLNode(kind: .column($0.name), range: $0.node.range) }
        ?? column(for: orders[index].node)
    }
    return orders
  }

  private func checkGrouped() throws(SearchError) {
    for item in items where !item.node.hasAggregate {
      guard keys.contains(where: { $0.name == item.name }) else {
        throw SearchError(
          "verification_exception",
          "Found 1 problem\n\(lexer.position(of: item.node.range.lowerBound)): Cannot use "
            + "non-grouped column [\(item.name)], expected "
            + "[\(keys.map(\.name).joined(separator: ", "))]")
      }
    }
  }
}

extension ESQLNode {
  fileprivate func uses(_ function: String) -> Bool {
    guard case .call(let name, let arguments) = kind else { return false }
    return name == function || arguments.contains { $0.uses(function) }
  }

  fileprivate var hasAggregate: Bool {
    guard case .call(let name, let arguments) = kind else { return false }
    return ESQLAggregate.names.contains(name) || arguments.contains(where: \.hasAggregate)
  }

  fileprivate func isColumn(named name: String) -> Bool {
    if case .column(name) = kind { true } else { false }
  }
}

extension ESQLParser {
  /// The ES|QL names of SQL functions. Date part functions are in `parts`.
  private static let names = [
    "ucase": "to_upper", "lcase": "to_lower", "upper": "to_upper", "lower": "to_lower",
    "char_length": "length", "ceiling": "ceil", "power": "pow", "truncate": "floor",
    "ifnull": "coalesce", "nvl": "coalesce", "isnull": "coalesce", "query": "qstr",
    "stddev_pop": "std_dev", "mad": "median_absolute_deviation",
  ]

  private static let parts = [
    "year": "year", "month": "month_of_year", "month_of_year": "month_of_year",
    "day": "day_of_month", "day_of_month": "day_of_month", "dom": "day_of_month",
    "day_of_year": "day_of_year", "doy": "day_of_year", "hour": "hour_of_day",
    "hour_of_day": "hour_of_day", "minute": "minute_of_hour", "second": "second_of_minute",
  ]

  /// Translates a SQL function call into its ES|QL equivalent.
  func translated(_ name: String, _ arguments: [ESQLNode], _ range: Range<Int>) -> ESQLNode.Kind {
    if let part = Self.parts[name], arguments.count == 1 {
      let text = ESQLNode(kind: .literal(.text(part), .keyword), range: range)
      return .call("date_extract", [text] + arguments)
    }
    if name == "score", arguments.isEmpty { return .column("_score") }
    return .call(Self.names[name] ?? name, arguments)
  }

  /// Translates the `LIKE` wildcards `%` and `_` into `*` and `?`.
  static func pattern(_ node: ESQLNode) -> ESQLNode {
    guard case .literal(.text(let text), let type) = node.kind else { return node }
    let pattern = String(
      text.flatMap { letter -> String in
        switch letter {
        case "%": "*"
        case "_": "?"
        case "*", "?": "\\" + String(letter)
        default: String(letter)
        }
      })
    return ESQLNode(kind: .literal(.text(pattern), type), range: node.range)
  }

  /// Parses the index name after `FROM`, which may be quoted.
  mutating func source() throws(SearchError) -> String {
    guard case .from(let names, _) = try from(), let name = names.first, names.count == 1 else {
      throw .unsupported("several sources in [_sql]")
    }
    return name
  }
}
