import EngineAPI

extension CQLParser {
  /// Parses a type: `int`, `frozen<list<text>>`, `ks.address`, `'org.example.Type'`.
  mutating func typeName() throws(EngineError) -> TypeName {
    let start = token.start
    let kind = try nested { (parser) throws(EngineError) in try parser.typeKind() }
    return TypeName(kind: kind, span: span(from: start))
  }

  private mutating func typeKind() throws(EngineError) -> TypeName.Kind {
    if token.kind == .string {
      position += 1
      return .custom(content(ofString: tokens[position - 1]))
    }
    let isGeneric = isAt(symbol: "<", ahead: 1)
    switch keyword {
    case "LIST" where isGeneric: return .list(try typeArguments(1)[0])
    case "SET" where isGeneric: return .set(try typeArguments(1)[0])
    case "FROZEN" where isGeneric: return .frozen(try typeArguments(1)[0])
    case "TUPLE" where isGeneric: return .tuple(try typeArguments(nil))
    case "VECTOR" where isGeneric: return try vectorType()
    case "MAP" where isGeneric:
      let arguments = try typeArguments(2)
      return .map(key: arguments[0], value: arguments[1])
    default: break
    }
    if let native = Self.nativeTypes[keyword], !isAt(symbol: ".", ahead: 1) {
      position += 1
      return .native(native)
    }
    return .user(try userTypeName())
  }

  /// Reserved names that a user type cannot have.
  private static let reservedTypeNames = [
    "bitstring", "byte", "complex", "enum", "interval", "macaddr",
  ]

  /// Keywords that are valid as identifiers but not as type names.
  private static let nonTypeKeywords: Set<String> = [
    "CAST", "COUNT", "DISTINCT", "JSON", "TTL", "WRITETIME",
  ]

  static func isReserved(typeName name: String) -> Bool {
    let keyword = name.uppercased()
    return nativeTypes[keyword] != nil || nonTypeKeywords.contains(keyword)
      || reservedTypeNames.contains(name)
  }

  /// Parses a user type's name: `name` or `keyspace.name`.
  mutating func userTypeName() throws(EngineError) -> QualifiedName {
    let isQualified = isAt(symbol: ".", ahead: 1)
    let last = keyword(ahead: isQualified ? 2 : 0)
    let start = position
    if Self.nativeTypes[last] != nil || Self.nonTypeKeywords.contains(last) {
      position += isQualified ? 2 : 0
      throw noViableAlternative(among: [])
    }
    let name = try qualifiedName()
    if Self.reservedTypeNames.contains(name.name), tokens[position - 1].kind == .word {
      let location = TextPosition(of: tokens[start].start, in: text)
      throw .syntax(
        "line \(location.line):\(location.column) Invalid (reserved) user type name \(name.name)",
        at: name.span)
    }
    return name
  }

  /// Parses type arguments: `<a, b>`.
  /// - Parameter count: the required number of arguments; nil for one or more.
  private mutating func typeArguments(_ count: Int?) throws(EngineError) -> [TypeName] {
    position += 1
    try expect(symbol: "<")
    var arguments = [try typeName()]
    while arguments.count < count ?? .max {
      if count == nil, !isAt(symbol: ",") { break }
      try expect(symbol: ",")
      arguments.append(try typeName())
    }
    try closeAngle()
    return arguments
  }

  /// Parses `vector<float, 3>`.
  private mutating func vectorType() throws(EngineError) -> TypeName.Kind {
    position += 2
    let element = try typeName()
    try expect(symbol: ",")
    let sign = accept(symbol: "-") ? "-" : ""
    guard token.kind == .integer, let dimension = Int32(sign + string(of: token)) else {
      throw mismatch(expecting: "INTEGER")
    }
    position += 1
    try closeAngle()
    return .vector(element, dimension: Int(dimension))
  }

  private mutating func closeAngle() throws(EngineError) { try expect(symbol: ">") }

  static let nativeTypes: [String: CQLType] = [
    "ASCII": .ascii, "BIGINT": .bigint, "BLOB": .blob, "BOOLEAN": .boolean, "COUNTER": .counter,
    "DATE": .date, "DECIMAL": .decimal, "DOUBLE": .double, "DURATION": .duration,
    "EMPTY": .empty, "FLOAT": .float, "INET": .inet, "INT": .int, "SMALLINT": .smallint,
    "TEXT": .text, "TIME": .time, "TIMESTAMP": .timestamp, "TIMEUUID": .timeuuid,
    "TINYINT": .tinyint, "UUID": .uuid, "VARCHAR": .text, "VARINT": .varint,
  ]
}
