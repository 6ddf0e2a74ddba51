import EngineAPI

/// Runs a query one command at a time.
///
///     FROM ─► rows ─► WHERE ─► fewer rows ─► STATS ─► one row per group ─► …
struct ESQLRunner {
  static let defaultRowLimit = 1000
  static let countMax = 10_000

  private let call: Call
  private let lexer: ESQLLexer
  private let context: ESQLContext
  private var table = ESQLTable(columns: [], rows: [])

  private init(_ call: Call, _ lexer: ESQLLexer) {
    self.call = call
    self.lexer = lexer
    context = ESQLContext(now: call.now, budget: call.context.budget)
  }

  static func run(_ query: String, _ parameters: [JSON], _ call: Call, filter: JSON?)
    throws(SearchError) -> ESQLTable
  {
    var parser = try ESQLParser(query, parameters)
    let commands = try parser.commands()
    var table = try run(commands, parser.lexer, call, filter: filter)
    let hasLimit = commands.contains { if case .limit = $0 { true } else { false } }
    table.rows = Array(table.rows.prefix(hasLimit ? countMax : defaultRowLimit))
    return table
  }

  static func run(_ commands: [ESQLCommand], _ lexer: ESQLLexer, _ call: Call, filter: JSON?)
    throws(SearchError) -> ESQLTable
  {
    var runner = ESQLRunner(call, lexer)
    var rest = commands[...]
    if case .from(let names, let metadata)? = rest.first {
      rest = rest.dropFirst()
      try runner.read(names, metadata, &rest, filter)
    }
    for command in rest {
      try PlanRunner.poll(call.context.budget)
      try runner.run(command)
    }
    for (index, column) in runner.table.columns.enumerated() where column.type == .unsupported {
      for row in runner.table.rows.indices { runner.table.rows[row][index] = .null }
    }
    return runner.table
  }

  private func compiler() -> ESQLCompiler {
    ESQLCompiler(columns: table.columns, context: context, lexer: lexer)
  }

  // The source command.

  private mutating func read(
    _ names: [String], _ metadata: [String], _ rest: inout ArraySlice<ESQLCommand>, _ filter: JSON?
  ) throws(SearchError) {
    let source = try ESQLSource(
      names, metadata: metadata, needed: ESQLColumnPruning.columns(of: rest), call)
    var queries = filter.map { [$0] } ?? []
    // Push the full-text predicates of the leading `WHERE` commands down to the index.
    while case .filter(let node)? = rest.first {
      rest = rest.dropFirst()
      guard let left = try pushDown(node, &queries) else { continue }
      rest = [.filter(left)] + rest
      break
    }
    var countMax = Int.max
    // Push a limit down to the source, unless a command before it needs all rows.
    search: for command in rest {
      switch command {
      case .limit(let count):
        countMax = count
        break search
      case .evaluate, .keep, .drop, .rename, .grok, .dissect: continue
      default: break search
      }
    }
    if rest.isEmpty { countMax = Self.defaultRowLimit }
    table = ESQLTable(
      columns: source.columns,
      rows: try source.rows(
        queries.isEmpty ? nil : ["bool": ["must": .array(queries)]], countMax: countMax))
  }

  /// - Returns: the rest of the condition after its full-text predicates have moved to `queries`.
  private func pushDown(_ node: ESQLNode, _ queries: inout [JSON]) throws(SearchError) -> ESQLNode?
  {
    guard case .call(let name, let arguments) = node.kind else { return node }
    func text(_ index: Int) throws(SearchError) -> String {
      guard index < arguments.count, case .literal(let value, _) = arguments[index].kind else {
        throw ESQLCompiler.verificationError(
          "argument of [\(name.uppercased())] must be a constant", at: node.range.lowerBound, lexer)
      }
      return value.text
    }
    switch name {
    case "and":
      let sides = try arguments.typedCompactMap { (side) throws(SearchError) in
        try pushDown(side, &queries)
      }
      if sides.count < 2 { return sides.first }
      return ESQLNode(kind: .call("and", sides), range: node.range)
    case "match", "match_phrase":
      guard case .column(let field)? = arguments.first?.kind else { return node }
      queries.append(.object([.init(name, .object([.init(field, .string(try text(1)))]))]))
      return nil
    case "qstr", "kql":
      let query = try name == "kql" ? Self.queryString(ofKQL: text(0)) : text(0)
      queries.append(["query_string": ["query": .string(query)]])
      return nil
    default: return node
    }
  }

  /// Translates KQL to a query string. There, AND has no precedence over OR, so each operand of OR
  /// gets parentheses.
  private static func queryString(ofKQL text: String) throws(SearchError) -> String {
    var (result, word, operands) = ("", "", [String]())
    var outer: [(result: String, operands: [String])] = []
    func group() -> String {
      operands.isEmpty
        ? result : (operands + [result]).map { "(\($0.trimmed))" }.joined(separator: " OR ")
    }
    var (isQuoted, isEscaped) = (false, false)
    for character in text + " " {
      defer { isEscaped = !isEscaped && character == "\\" }
      if character == "\"", !isEscaped { isQuoted.toggle() }
      guard !isQuoted, !isEscaped, character.isWhitespace || "()<>{".contains(character) else {
        word.append(character)
        continue
      }
      if character == "{" || "<>".contains(character) && !word.hasSuffix(":") {
        throw .unsupported("[\(character)] in [KQL]")
      }
      let followsOperand = (result.last { !$0.isWhitespace } ?? ":") != ":"
      switch word.uppercased() {
      case "OR" where followsOperand:
        operands.append(result)
        result = ""
      case "AND" where followsOperand, "NOT": result += word.uppercased()
      default: result += word
      }
      word = ""
      if character == "(" {
        outer.append((result, operands))
        (result, operands) = ("", [])
      } else if character == ")", let parent = outer.popLast() {
        (result, operands) = (parent.result + "(\(group()))", parent.operands)
      } else {
        result.append(character)
      }
    }
    guard outer.isEmpty else { throw .parsing("missing [)] in [KQL]") }
    return (group() + word).trimmed
  }

  // Commands.

  private mutating func run(_ command: ESQLCommand) throws(SearchError) {
    switch command {
    case .from: throw .parsing("FROM must be the first command")
    case .row(let definitions):
      table = ESQLTable(columns: [], rows: [[]])
      try evaluate(definitions)
    case .show:
      table = ESQLTable(
        columns: ["version", "date", "hash"].map { .init(name: $0, type: .keyword) },
        rows: [[.text("7.10.2"), .null, .null]])
    case .filter(let node):
      let condition = try compiler().compile(node)
      guard condition.type == .boolean || condition.type == .null else {
        throw compiler().verificationError(
          "Condition expression needs to be boolean, found [\(condition.type.rawValue)]",
          at: node.range.lowerBound)
      }
      let isKept = try mapRows { (row) throws(SearchError) in
        try condition.value(row) == .bool(true)
      }
      table.rows = zip(table.rows, isKept).filter(\.1).map(\.0)
    case .evaluate(let definitions): try evaluate(definitions)
    case .aggregate(let aggregates, let keys):
      table = try ESQLGrouping(aggregates, by: keys, compiler()).table(of: table.rows)
    case .sort(let orders): try sort(orders)
    case .limit(let count): table.rows = Array(table.rows.prefix(count))
    default: try project(command)
    }
  }

  /// Maps each row to a value, checking periodically for an interrupt.
  private func mapRows<Value>(_ body: ([ESQLValue]) throws(SearchError) -> Value)
    throws(SearchError) -> [Value]
  {
    var values: [Value] = []
    values.reserveCapacity(table.rows.count)
    for (rowIndex, row) in table.rows.enumerated() {
      if rowIndex % 1024 == 0 { try PlanRunner.poll(context.budget) }
      values.append(try body(row))
    }
    return values
  }

  private mutating func evaluate(_ definitions: [ESQLCommand.Definition]) throws(SearchError) {
    for definition in definitions {
      let expression = try compiler().compile(definition.node)
      let values = try mapRows(expression.value)
      table.set(definition.name, expression.type, values)
    }
  }

  private mutating func sort(_ orders: [ESQLCommand.Order]) throws(SearchError) {
    let compiler = compiler()
    let keys = try orders.map { (order) throws(SearchError) in try compiler.compile(order.node) }
    let rows = table.rows
    let values = try mapRows { (row) throws(SearchError) in
      try keys.indices.map { (index) throws(SearchError) in
        try keys[index].value(row).extreme(isGreatest: orders[index].isDescending)
      }
    }
    let sortedIndexes = rows.indices.sorted { a, b in
      for (index, order) in orders.enumerated() {
        let (x, y) = (values[a][index], values[b][index])
        if x.isNull != y.isNull { return x.isNull == order.isNullFirst }
        if let isBefore = x.precedes(y) { return isBefore != order.isDescending }
      }
      return a < b
    }
    table.rows = sortedIndexes.map { rows[$0] }
  }

  /// A column takes the position of the most specific pattern that matches it, or of the last such.
  private mutating func keep(_ patterns: [(String, Int)]) throws(SearchError) {
    var (kept, ranks) = ([Int](), [Int: Int]())
    for (pattern, offset) in patterns {
      let rank = pattern == "*" ? 0 : pattern.contains("*") ? 1 : 2
      for index in try compiler().indexes(matching: pattern, at: offset)
      where rank >= ranks[index] ?? 0 {
        if ranks.updateValue(rank, forKey: index) != nil { kept.removeAll { $0 == index } }
        kept.append(index)
      }
    }
    table.keep(kept)
  }

  /// Runs a command that selects, drops or renames columns.
  private mutating func project(_ command: ESQLCommand) throws(SearchError) {
    let compiler = compiler()
    switch command {
    case .keep(let patterns): try keep(patterns)
    case .select(let names):
      table.keep(
        try names.map { (name) throws(SearchError) in try compiler.index(of: name, at: 0) })
    case .drop(let patterns):
      var dropped: Set<Int> = []
      for (pattern, offset) in patterns {
        dropped.formUnion(try compiler.indexes(matching: pattern, at: offset))
      }
      table.remove(dropped)
    case .rename(let renames):
      for (old, new, offset) in renames {
        let index = try self.compiler().index(of: old, at: offset)
        table.columns[index].name = new
        if let other = table.columns.indices.first(where: {
          $0 != index && table.columns[$0].name == new
        }) {
          table.remove([other])
        }
      }
    case .dissect(let node, let pattern):
      try extract(node, pattern.names.map { ($0, .keyword) }) { text in
        pattern.match(text)?.map { ($0.name, .text($0.value)) }
      }
    case .grok(let node, let pattern):
      let budget = context.budget
      try extract(node, pattern.columns) { (text) throws(SearchError) in
        try pattern.match(text, budget)?.map { name, value in
          (name, ESQLValue(value))
        }
      }
    case .expand(let name, let offset):
      let index = try compiler.index(of: name, at: offset)
      var rows: [[ESQLValue]] = []
      for row in table.rows {
        let values = row[index].isNull ? [.null] : row[index].values
        if values.count > 1 || rows.count % 1024 == 0 {
          try PlanRunner.poll(context.budget, taking: values.count * row.count * 32)
        }
        for value in values {
          rows.append(row)
          rows[rows.count - 1][index] = value
        }
      }
      table.rows = rows
    default: break
    }
  }

  /// Adds the fields extracted from a string as columns, which are null if it does not match.
  private mutating func extract(
    _ node: ESQLNode, _ columns: [(name: String, type: ESQLType)],
    _ parts: (String) throws(SearchError) -> [(String, ESQLValue)]?
  ) throws(SearchError) {
    let expression = try compiler().compile(node)
    let found = try mapRows { (row) throws(SearchError) -> [(String, ESQLValue)] in
      let value = try expression.value(row)
      return value.isNull ? [] : try parts(value.text) ?? []
    }
    for (name, type) in columns {
      table.set(name, type, found.map { row in row.first { $0.0 == name }?.1 ?? .null })
    }
  }
}
