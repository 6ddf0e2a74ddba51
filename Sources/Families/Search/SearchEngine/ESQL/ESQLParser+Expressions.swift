import EngineAPI

/// Expression parsing, from lowest to highest precedence.
extension ESQLParser {
  mutating func expression() throws(SearchError) -> ESQLNode {
    try enter()
    defer { leave() }
    var parts = [try conjunction()]
    while try skip(word: "OR") { parts.append(try conjunction()) }
    return parts.count == 1 ? parts[0] : try call("or", parts)
  }

  /// - Throws: if the expression nests too deeply, because compiling and evaluating it are
  ///   recursive.
  private func call(_ name: String, _ arguments: [ESQLNode], _ range: Range<Int>? = nil)
    throws(SearchError) -> ESQLNode
  {
    let start = arguments.first?.range.lowerBound ?? 0
    let end = arguments.last?.range.upperBound ?? start
    let node = ESQLNode(kind: .call(name, arguments), range: range ?? start..<max(start, end))
    guard node.depth <= Self.depthMax else { throw nestingError() }
    return node
  }

  private mutating func conjunction() throws(SearchError) -> ESQLNode {
    var parts = [try negation()]
    while try skip(word: "AND") { parts.append(try negation()) }
    return parts.count == 1 ? parts[0] : try call("and", parts)
  }

  private mutating func negation() throws(SearchError) -> ESQLNode {
    guard try skip(word: "NOT") else { return try comparison() }
    try enter()
    defer { leave() }
    return try call("not", [try negation()])
  }

  private mutating func comparison() throws(SearchError) -> ESQLNode {
    let left = try sum()
    for sign in ["==", "!=", "<=", ">=", "<", ">", "=~"] where try skip(sign) {
      return try call(sign, [left, try sum()])
    }
    if try skip(":") { return try call("match", [left, try sum()]) }
    if try skip(word: "IS") {
      let isNegated = try skip(word: "NOT")
      guard try skip(word: "NULL") else { throw syntaxError(expecting: "'null'") }
      return try call(isNegated ? "is not null" : "is null", [left])
    }
    let isNegated = try skip(word: "NOT")
    let found: ESQLNode
    if try skip(word: "IN") {
      try expect("(")
      found = try call("in", [left] + (try arguments()))
    } else if try skip(word: "LIKE") {
      let pattern = try sum()
      found = try call("like", [left, lexer.isSQL ? Self.pattern(pattern) : pattern])
    } else if lexer.isSQL, try skip(word: "BETWEEN") {
      let low = try sum()
      guard try skip(word: "AND") else { throw syntaxError(expecting: "'and'") }
      found = try call("and", [try call(">=", [left, low]), try call("<=", [left, try sum()])])
    } else if try skip(word: "RLIKE") {
      found = try call("rlike", [left, try sum()])
    } else if isNegated {
      throw syntaxError(expecting: "{'in', 'like', 'rlike'}")
    } else {
      return left
    }
    return isNegated ? try call("not", [found]) : found
  }

  private mutating func sum() throws(SearchError) -> ESQLNode {
    var left = try product()
    while case .symbol(let sign) = token.kind, sign == "+" || sign == "-" {
      try advance()
      left = try call(sign, [left, try product()])
    }
    return left
  }

  private mutating func product() throws(SearchError) -> ESQLNode {
    var left = try unary()
    while case .symbol(let sign) = token.kind, ["*", "/", "%"].contains(sign) {
      try advance()
      left = try call(sign, [left, try unary()])
    }
    return left
  }

  private mutating func unary() throws(SearchError) -> ESQLNode {
    while try skip("+") {}
    if try skip("-") {
      try enter()
      defer { leave() }
      return try call("negative", [try unary()])
    }
    var node = try primary()
    while try skip("::") {
      guard case .name(let type) = token.kind else { throw syntaxError(expecting: "a type") }
      let casts = [
        "string": "to_string", "keyword": "to_string", "int": "to_integer",
        "integer": "to_integer", "long": "to_long", "double": "to_double",
        "boolean": "to_boolean", "bool": "to_boolean", "datetime": "to_datetime",
        "date": "to_datetime", "ip": "to_ip",
      ]
      guard let cast = casts[type.lowercased()] else {
        throw lexer.syntaxError(
          "Unknown data type named [\(type)]", at: token.range.lowerBound)
      }
      let end = token.range.upperBound
      try advance()
      node = try call(cast, [node], node.range.lowerBound..<end)
    }
    return node
  }

  /// Parses an argument list after its opening parenthesis, through the closing one.
  private mutating func arguments() throws(SearchError) -> [ESQLNode] {
    var nodes: [ESQLNode] = []
    if try skip(")") { return nodes }
    repeat { nodes.append(try expression()) } while try skip(",")
    try expect(")")
    return nodes
  }

  mutating func primary() throws(SearchError) -> ESQLNode {
    let start = token
    switch start.kind {
    case .text(let text):
      try advance()
      return ESQLNode(kind: .literal(.text(text), .keyword), range: start.range)
    case .decimal(let digits):
      try advance()
      return ESQLNode(kind: .literal(.double(Double(digits) ?? 0), .double), range: start.range)
    case .integer(let digits): return try integer(digits)
    case .parameter(let name):
      let value = try parameter(name)
      try advance()
      return ESQLNode(kind: Self.literal(value), range: start.range)
    case .symbol("("):
      try advance()
      let inner = try expression()
      let end = token.range.upperBound
      try expect(")")
      return ESQLNode(kind: inner.kind, range: start.range.lowerBound..<end)
    case .symbol("["): return try list()
    case .symbol("*"):
      try advance()
      return ESQLNode(kind: .all, range: start.range)
    case .name(let name): return try named(name)
    default: throw syntaxError(expecting: "an expression")
    }
  }

  private static func literal(_ json: JSON) -> ESQLNode.Kind {
    switch json {
    case .null: return .literal(.null, .null)
    case .bool(let value): return .literal(.bool(value), .boolean)
    case .number(let digits):
      if let value = Int64(digits) { return .literal(.int(value), .long) }
      return .literal(.double(Double(digits) ?? 0), .double)
    default: return .literal(.text(json.text ?? json.serialized()), .keyword)
    }
  }

  private static let units: [String: CalendarUnit] = [
    "second": .second, "sec": .second, "s": .second, "minute": .minute, "min": .minute,
    "m": .minute, "hour": .hour, "h": .hour, "day": .day, "d": .day, "week": .week, "w": .week,
    "month": .month, "mo": .month, "quarter": .quarter, "q": .quarter, "year": .year, "yr": .year,
    "y": .year,
  ]

  /// Parses an integer, or a time span such as `7 days`.
  private mutating func integer(_ digits: String) throws(SearchError) -> ESQLNode {
    let range = token.range
    try advance()
    if case .name(let name) = token.kind, !token.isQuoted {
      let word = name.lowercased()
      let unit =
        Self.units[word] ?? (word.hasSuffix("s") ? Self.units[String(word.dropLast())] : nil)
      if let unit, let count = Int(digits) {
        let end = token.range.upperBound
        try advance()
        return ESQLNode(
          kind: .literal(.span(count, unit), .span), range: range.lowerBound..<end)
      }
    }
    guard let value = Int64(digits) else {
      return ESQLNode(kind: .literal(.double(Double(digits) ?? 0), .double), range: range)
    }
    return ESQLNode(
      kind: .literal(.int(value), Int32(exactly: value) == nil ? .long : .integer), range: range)
  }

  private mutating func list() throws(SearchError) -> ESQLNode {
    let start = token.range.lowerBound
    try enter()
    defer { leave() }
    try advance()
    var (values, type): ([ESQLValue], ESQLType) = ([], .null)
    repeat {
      let node = try unary()
      guard case .literal(let value, let own) = node.kind else {
        throw lexer.syntaxError("a list can contain only literals", at: node.range.lowerBound)
      }
      values += value.values
      type = own == .null ? type : own
    } while try skip(",")
    let end = token.range.upperBound
    try expect("]")
    return ESQLNode(kind: .literal(.multivalue(values), type), range: start..<end)
  }

  /// Parses a column name, a function call, or `true`, `false` or `null`.
  private mutating func named(_ name: String) throws(SearchError) -> ESQLNode {
    let start = token
    try advance()
    if !start.isQuoted {
      switch name.lowercased() {
      case "true": return ESQLNode(kind: .literal(.bool(true), .boolean), range: start.range)
      case "false": return ESQLNode(kind: .literal(.bool(false), .boolean), range: start.range)
      case "null": return ESQLNode(kind: .literal(.null, .null), range: start.range)
      default: break
      }
      if token.kind == .symbol("(") {
        try advance()
        var nodes: [ESQLNode] = []
        var end = token.range.upperBound
        let isDistinct = lexer.isSQL ? try skip(word: "DISTINCT") : false
        if !(try skip(")")) {
          repeat { nodes.append(try expression()) } while try skip(",")
          end = token.range.upperBound
          try expect(")")
        }
        let range = start.range.lowerBound..<end
        let own = isDistinct && name.lowercased() == "count" ? "count_distinct" : name.lowercased()
        let node = try call(own, nodes, range)
        return lexer.isSQL ? ESQLNode(kind: translated(own, nodes, range), range: range) : node
      }
    }
    return ESQLNode(kind: .column(name), range: start.range)
  }
}
