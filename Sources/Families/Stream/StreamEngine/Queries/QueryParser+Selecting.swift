import EngineAPI

extension QueryParser {
  mutating func select() throws(EngineError) -> QuerySelect {
    try expect("SELECT")
    var items: [QuerySelect.Item] = []
    repeat { items.append(try item()) } while take(symbol: ",")
    try expect("FROM")
    var select = QuerySelect(items: items, source: try source())
    while let join = try join() { select.joins.append(join) }
    if take("WINDOW") { try window(&select) }
    if take("WHERE") { select.condition = try expression() }
    if take("GROUP") {
      try expect("BY")
      let isList = take(symbol: "(")
      repeat { select.groupBy.append(try expression()) } while take(symbol: ",")
      if isList { try expect(symbol: ")") }
    }
    if take("PARTITION") {
      try expect("BY")
      select.partitionBy = try expression()
    }
    if take("HAVING") { select.having = try expression() }
    if take("EMIT") {
      select.emitsFinal = take("FINAL")
      if !select.emitsFinal { try expect("CHANGES") }
      select.emitsChanges = true
    }
    if take("LIMIT") { select.limit = try count() }
    return select
  }

  private mutating func item() throws(EngineError) -> QuerySelect.Item {
    if take(symbol: "*") { return .init(expression: nil, alias: nil) }
    let expression = try expression()
    if take("AS") { return .init(expression: expression, alias: try name()) }
    return .init(expression: expression, alias: nil)
  }

  private mutating func source() throws(EngineError) -> QuerySelect.Source {
    let name = try name()
    if take("AS") { return .init(name: name, alias: try self.name()) }
    let next = [
      "JOIN", "LEFT", "INNER", "RIGHT", "FULL", "OUTER", "WINDOW", "WHERE", "GROUP", "PARTITION",
      "HAVING", "EMIT", "LIMIT", "ON", "WITHIN",
    ]
    if case .word(let word) = current.kind, !next.contains(word.uppercased()) {
      return .init(name: name, alias: try self.name())
    }
    return .init(name: name, alias: name)
  }

  private mutating func join() throws(EngineError) -> QuerySelect.Join? {
    let side = ["LEFT", "RIGHT", "FULL", "INNER"].first { isAt($0) }
    if side != nil { advance() }
    if side != "INNER" { _ = take("OUTER") }
    guard take("JOIN") else {
      if side != nil { throw unexpected("JOIN") }
      return nil
    }
    let source = try source()
    let within = take("WITHIN") ? try span() : nil
    try expect("ON")
    return .init(
      source: source, keepsLeft: side == "LEFT" || side == "FULL",
      keepsRight: side == "RIGHT" || side == "FULL", within: within,
      condition: try expression())
  }

  /// Parses a join window: `7 DAYS`, or `(1 HOUR, 2 HOURS)` for the time before and after the left
  /// record.
  private mutating func span() throws(EngineError) -> QuerySelect.Span {
    let isPair = take(symbol: "(")
    let before = try duration(allowsZero: true)
    var after = before
    if isPair {
      try expect(symbol: ",")
      after = try duration(allowsZero: true)
      try expect(symbol: ")")
    }
    var span = QuerySelect.Span(beforeMilliseconds: before, afterMilliseconds: after)
    if take("GRACE") {
      try expect("PERIOD")
      span.graceMilliseconds = try duration(allowsZero: true)
    }
    return span
  }

  private mutating func window(_ select: inout QuerySelect) throws(EngineError) {
    let kind = try name()
    try expect(symbol: "(")
    switch kind {
    case "TUMBLING":
      try expect("SIZE")
      select.window = .tumbling(sizeMilliseconds: try duration())
    case "HOPPING":
      try expect("SIZE")
      let size = try duration()
      try expect(symbol: ",")
      try expect("ADVANCE")
      try expect("BY")
      let advance = try duration()
      guard advance <= size else { throw .query("a window cannot advance by more than its size") }
      guard size / advance <= 1000 else {
        throw .query("a record can belong to at most 1000 windows")
      }
      select.window = .hopping(sizeMilliseconds: size, advanceMilliseconds: advance)
    case "SESSION": select.window = .session(gapMilliseconds: try duration())
    default: throw .query("a window is TUMBLING, HOPPING or SESSION, not \(kind)")
    }
    while take(symbol: ",") {
      if take("GRACE") {
        try expect("PERIOD")
        select.graceMilliseconds = try duration(allowsZero: true)
      } else {
        try expect("RETENTION")
        _ = try duration()
      }
    }
    try expect(symbol: ")")
  }

  /// Parses a duration such as `30 SECONDS` into milliseconds.
  mutating func duration(allowsZero: Bool = false) throws(EngineError) -> Int64 {
    let number = Int64(try count())
    let units: [String: Int64] = [
      "MILLISECOND": 1, "SECOND": 1000, "MINUTE": 60_000, "HOUR": 3_600_000, "DAY": 86_400_000,
    ]
    let unit = try name().replacingSuffix("S", with: "")
    guard let size = units[unit] else {
      throw .query("a duration must be in SECONDS, MINUTES, HOURS or DAYS")
    }
    let (product, isBeyond) = number.multipliedReportingOverflow(by: size)
    guard !isBeyond, product > 0 || allowsZero && product == 0, product < 1 << 50 else {
      throw .query("the duration must be positive, and at most a few thousand years")
    }
    return product
  }

  // MARK: - Expressions

  private static let levels: [[String]] = [
    ["=", "<>", "!=", "<", "<=", ">", ">="], ["+", "-", "||"], ["*", "/", "%"],
  ]

  mutating func expression() throws(EngineError) -> QueryExpression {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.depthMax else {
      throw .query("expressions can be nested at most \(Self.depthMax) levels deep")
    }
    var left = try conjunction()
    while take("OR") { left = try binaryExpression("OR", left, try conjunction()) }
    return left
  }

  private mutating func conjunction() throws(EngineError) -> QueryExpression {
    var left = try negation()
    while take("AND") { left = try binaryExpression("AND", left, try negation()) }
    return left
  }

  private mutating func negation() throws(EngineError) -> QueryExpression {
    var count = 0
    while take("NOT") { count += 1 }
    let inner = try comparison()
    return count % 2 == 0 ? inner : .unary("NOT", inner)
  }

  private mutating func comparison() throws(EngineError) -> QueryExpression {
    let left = try operation(0)
    if take("IS") {
      let isNegated = take("NOT")
      try expect("NULL")
      return .isNull(left, isNegated: isNegated)
    }
    let isNegated = take("NOT")
    if take("LIKE") {
      let like = QueryExpression.binary("LIKE", left, try operation(1))
      return isNegated ? .unary("NOT", like) : like
    }
    if take("BETWEEN") {
      let low = try operation(1)
      try expect("AND")
      return .between(left, low, try operation(1), isNegated: isNegated)
    }
    if take("IN") {
      try expect(symbol: "(")
      var list: [QueryExpression] = []
      repeat { list.append(try expression()) } while take(symbol: ",")
      try expect(symbol: ")")
      return .isIn(left, list, isNegated: isNegated)
    }
    if isNegated { throw unexpected("LIKE, BETWEEN or IN") }
    return left
  }

  /// Parses the binary operators of one precedence level, with operands from the next level.
  private mutating func operation(_ level: Int) throws(EngineError) -> QueryExpression {
    guard level < Self.levels.count else { return try access() }
    var left = try operation(level + 1)
    while case .symbol(let sign) = current.kind, Self.levels[level].contains(sign) {
      advance()
      left = try binaryExpression(sign == "!=" ? "<>" : sign, left, try operation(level + 1))
    }
    return left
  }

  /// Builds a binary expression. Operators are counted because each one in a chain deepens the
  /// tree.
  private mutating func binaryExpression(
    _ sign: String, _ left: QueryExpression, _ right: QueryExpression
  ) throws(EngineError) -> QueryExpression {
    try countOperator()
    return .binary(sign, left, right)
  }

  private mutating func access() throws(EngineError) -> QueryExpression {
    var isNegative = false
    while take(symbol: "-") { isNegative.toggle() }
    var value = try primary()
    while true {
      if take(symbol: "->") {
        value = .field(value, try name())
        try countOperator()
      } else if take(symbol: "[") {
        value = .element(value, try expression())
        try expect(symbol: "]")
        try countOperator()
      } else {
        return isNegative ? .unary("-", value) : value
      }
    }
  }

  private mutating func countOperator() throws(EngineError) {
    operatorCount += 1
    if operatorCount > Self.operatorCountMax {
      throw .query("a statement can have at most \(Self.operatorCountMax) operators")
    }
  }

  private mutating func primary() throws(EngineError) -> QueryExpression {
    switch current.kind {
    case .number(let digits):
      advance()
      if Int64(digits) == nil, !digits.contains(where: \.isLetter) {
        return .decimal(Double(digits) ?? 0, digits: digits)
      }
      return .literal(Int64(digits).map { .integer($0) } ?? .double(Double(digits) ?? 0))
    case .text(let text):
      advance()
      return .literal(.text(text))
    case .symbol("("):
      advance()
      let inner = try expression()
      try expect(symbol: ")")
      return inner
    case .word, .quoted: return try named()
    default: throw unexpected("an expression")
    }
  }

  private mutating func named() throws(EngineError) -> QueryExpression {
    if take("TRUE") { return .literal(.boolean(true)) }
    if take("FALSE") { return .literal(.boolean(false)) }
    if take("NULL") { return .literal(.null) }
    if take("CASE") { return try caseExpression() }
    if take("CAST") {
      try expect(symbol: "(")
      let value = try expression()
      try expect("AS")
      let type = try type()
      try expect(symbol: ")")
      return .cast(value, type)
    }
    let name = try name()
    if name == "ARRAY", take(symbol: "[") { return .call(name, try list(until: "]")) }
    if name == "MAP" || name == "STRUCT", take(symbol: "(") { return try members(name) }
    if take(symbol: "(") {
      var arguments: [QueryExpression] = []
      if take(symbol: "*") {
        arguments = []
      } else if current.kind != .symbol(")") {
        repeat { arguments.append(try expression()) } while take(symbol: ",")
      }
      try expect(symbol: ")")
      return .call(name, arguments)
    }
    if take(symbol: ".") { return .column(source: name, name: try self.name()) }
    return .column(source: nil, name: name)
  }

  private mutating func list(until end: String) throws(EngineError) -> [QueryExpression] {
    var items: [QueryExpression] = []
    if take(symbol: end) { return items }
    repeat { items.append(try expression()) } while take(symbol: ",")
    try expect(symbol: end)
    return items
  }

  /// Parses the arguments of `MAP('a' := 1)` or `STRUCT(A := 1)`.
  private mutating func members(_ kind: String) throws(EngineError) -> QueryExpression {
    var parts: [QueryExpression] = []
    if take(symbol: ")") { return .call(kind, parts) }
    repeat {
      parts.append(kind == "MAP" ? try expression() : .literal(.text(try name())))
      try expect(symbol: ":=")
      parts.append(try expression())
    } while take(symbol: ",")
    try expect(symbol: ")")
    return .call(kind, parts)
  }

  private mutating func caseExpression() throws(EngineError) -> QueryExpression {
    let subject = isAt("WHEN") ? nil : try expression()
    var cases: [(condition: QueryExpression, value: QueryExpression)] = []
    while take("WHEN") {
      let condition = try expression()
      try expect("THEN")
      cases.append((subject.map { .binary("=", $0, condition) } ?? condition, try expression()))
    }
    let otherwise = take("ELSE") ? try expression() : nil
    try expect("END")
    return .choice(cases, otherwise: otherwise)
  }
}
