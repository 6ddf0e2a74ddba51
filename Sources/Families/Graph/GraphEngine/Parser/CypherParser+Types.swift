import EngineAPI

extension CypherParser {
  /// Type names, split into words. Each name precedes any name that is a prefix of it.
  private static let typeNames: [(words: [String], type: CypherType)] = {
    let synonyms: [(String, CypherType.Kind)] = [
      ("BOOL", .boolean), ("VARCHAR", .string), ("INT", .integer), ("SIGNED INTEGER", .integer),
      ("TIME WITHOUT TIMEZONE", .localTime), ("TIME WITHOUT TIME ZONE", .localTime),
      ("TIME WITH TIMEZONE", .zonedTime), ("TIME WITH TIME ZONE", .zonedTime),
      ("TIMESTAMP WITHOUT TIMEZONE", .localDateTime),
      ("TIMESTAMP WITHOUT TIME ZONE", .localDateTime), ("TIMESTAMP WITH TIMEZONE", .zonedDateTime),
      ("TIMESTAMP WITH TIME ZONE", .zonedDateTime), ("ANY NODE", .node), ("ANY VERTEX", .node),
      ("VERTEX", .node), ("ANY RELATIONSHIP", .relationship), ("ANY EDGE", .relationship),
      ("EDGE", .relationship), ("ANY MAP", .map), ("ARRAY", .list), ("PATHS", .path),
      ("ANY VALUE", .any),
    ]
    let special: [(String, CypherType)] = [
      ("NOTHING", .nothing), ("NULL", .null), ("PROPERTY VALUE", .propertyValue),
      ("ANY PROPERTY VALUE", .propertyValue),
    ]
    let kinds = synonyms + CypherType.Kind.allCases.map { ($0.rawValue, $0) }
    return (special + kinds.map { ($0, CypherType($1)) }).map {
      ($0.split(separator: " ").map(String.init), $1)
    }
  }()

  /// Bounds the work of normalizing a type.
  private static let typeTokenCountMax = 500

  /// Parses a type such as `INTEGER`, `LIST<STRING NOT NULL>` or `INTEGER! | FLOAT!`.
  mutating func cypherType() throws(EngineError) -> CypherType { try unionType(from: index) }

  private mutating func unionType(from start: Int, isEnclosed: Bool = false) throws(EngineError)
    -> CypherType
  {
    var types = [try singleType(from: start)]
    while isAtSymbol("|") {
      var probe = self
      probe.index += 1
      // In `[x IN list WHERE x IS :: INTEGER | x]`, the bar belongs to the comprehension.
      if barEndsExpression, !isEnclosed, !probe.isAtUnionMember(from: start) { break }
      index += 1
      types.append(try singleType(from: start))
    }
    let declared = types.filter { !$0.members.isEmpty }
    guard declared.allSatisfy({ $0.isNullable == declared[0].isNullable }) else {
      throw .syntax(
        "All types in a Closed Dynamic Union must be nullable, or be appended with `NOT NULL`",
        at: span(from: start))
    }
    return CypherType(unionOf: types)
  }

  private mutating func isAtUnionMember(from start: Int) -> Bool {
    (try? singleType(from: start)) != nil && !isAtSymbol("(") && !isAtSymbol(".")
  }

  private mutating func singleType(from start: Int) throws(EngineError) -> CypherType {
    try checkDepth()
    var type = try namedType()
    if type == CypherType(.list) || type == CypherType(.any), takeSymbol("<") {
      let inner = try unionType(from: start, isEnclosed: true)
      try expectSymbol(">")
      type = type == CypherType(.list) ? CypherType(listOf: inner) : inner
    }
    while index - start < Self.typeTokenCountMax {
      if isAt("NOT", "NULL") || isAtSymbol("!") {
        index += isAtSymbol("!") ? 1 : 2
        type.isNullable = false
      }
      guard take("LIST") || take("ARRAY") else { return type }
      type = CypherType(listOf: type)
    }
    throw .tooDeep()
  }

  private mutating func namedType() throws(EngineError) -> CypherType {
    let words = (0..<4).map { String(decoding: text(of: token(ahead: $0)), as: UTF8.self) }
      .map { $0.uppercased() }
    guard let found = Self.typeNames.first(where: { words.starts(with: $0.words) }) else {
      throw unexpected("a type, such as INTEGER or LIST<STRING>")
    }
    index += found.words.count
    return found.type
  }
}

extension CypherType {
  /// Reads the type of a stored constraint; nil if `name` is not a type.
  init?(named name: String) {
    // Earlier releases accepted `VALUE` after any type name, and stored it.
    let words = name.split(separator: " ")
    let kept = words.indices.filter {
      words[$0] != "VALUE" || $0 > 0 && words[$0 - 1] == "PROPERTY"
    }
    let text = Array(kept.map { words[$0] }.joined(separator: " ").utf8)
    guard var parser = try? CypherParser(text, StackMeter(sizeBytes: 1 << 18)),
      let type = try? parser.cypherType(), parser.isAtEnd
    else { return nil }
    self = type
  }
}
