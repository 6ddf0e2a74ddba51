import EngineAPI

/// The column names that an expression can use, each with its slot in the row.
struct QueryScope {
  struct Entry {
    var source: String
    var name: String
    var type: QueryType
    /// Whether this is a pseudo column, which `*` omits.
    var isPseudo = false
  }

  private(set) var entries: [Entry] = []
  /// The value of `UNIX_TIMESTAMP()`; nil where the function is not allowed.
  var now: Int64?

  mutating func add(_ source: QuerySource, as alias: String) {
    entries += source.columns.map { Entry(source: alias, name: $0.name, type: $0.type) }
    entries += source.pseudoColumns.map {
      Entry(source: alias, name: $0, type: .bigint, isPseudo: true)
    }
  }

  mutating func add(_ entry: Entry) { entries.append(entry) }

  func slot(_ source: String?, _ name: String) throws(EngineError) -> Int {
    let found = entries.indices.filter {
      entries[$0].name == name && (source == nil || entries[$0].source == source)
    }
    if found.count == 1 || found.count > 1 && entries[found[0]].isPseudo { return found[0] }
    guard let first = found.first else {
      let names = entries.map(\.name)
      throw .query(
        "Column '\(source.map { "\($0)." } ?? "")\(name)' cannot be resolved.",
        hint: NearestName.hint(name, among: names))
    }
    let candidates = found.map { "\(entries[$0].source).\(entries[first].name)" }
    throw .query("Column '\(name)' is ambiguous. Could be \(candidates.joined(separator: " or ")).")
  }

  /// Binds an expression by replacing its column names with slots.
  func bind(_ expression: QueryExpression) throws(EngineError) -> QueryExpression {
    switch expression {
    case .column(let source, let name): return .slot(try slot(source, name))
    case .call(let name, let arguments):
      if name == "UNIX_TIMESTAMP", arguments.isEmpty {
        guard let now else {
          throw .query(
            "UNIX_TIMESTAMP() is allowed only in INSERT", hint: "ROWTIME is the time of a record")
        }
        return .literal(.integer(now))
      }
      try Self.check(name, arguments.count)
    default: break
    }
    return try expression.mapped { (part) throws(EngineError) in try bind(part) }
      .withConversions(of: expression, type)
  }

  /// - Throws: `KsqlStatementException` for an unknown scalar function or a wrong argument count.
  static func check(_ name: String, _ count: Int) throws(EngineError) {
    guard let function = QueryFunction.all[name] else {
      if Aggregate.names.contains(name) {
        throw .query("\(name) requires GROUP BY and is allowed only in SELECT or HAVING")
      }
      throw .query(
        "Can't find any functions with the name '\(name)'",
        hint: NearestName.hint(name, among: QueryFunction.all.keys.sorted()))
    }
    guard function.arguments.contains(count) else {
      throw .query(
        "\(name) takes \(counted(function.arguments.lowerBound, "argument")), not \(count)")
    }
  }

  /// The type of a bound expression.
  func type(of expression: QueryExpression) -> QueryType {
    expression.type { $0 < entries.count ? entries[$0].type : .text }
  }
}

extension QueryExpression {
  /// The type of a bound expression.
  /// - Parameter slot: returns the type of each slot in the row.
  func type(_ slot: (Int) -> QueryType) -> QueryType {
    switch self {
    case .slot(let index): return slot(index)
    case .literal(.integer(let number)): return Int32(exactly: number) == nil ? .bigint : .integer
    case .unary("-", .literal(.integer(0x8000_0000))): return .integer
    case .literal(.double), .decimal: return .double
    case .literal(.boolean), .isNull, .isIn, .between, .unary("NOT", _): return .boolean
    case .literal, .column: return .text
    case .field(let inner, let name): return inner.type(slot).componentType(name)
    case .element(let inner, let index):
      if case .literal(.text(let name)) = index { return inner.type(slot).componentType(name) }
      return inner.type(slot).componentType()
    case .call("STRUCT", let parts):
      return .structure(
        stride(from: 0, to: parts.count - 1, by: 2).map { index in
          guard case .literal(.text(let name)) = parts[index] else {
            return .init(name: "", type: .text)
          }
          return .init(name: name, type: parts[index + 1].type(slot))
        })
    case .call(let name, let arguments):
      return QueryFunction.all[name]?.type(arguments.map { $0.type(slot) }) ?? .text
    case .unary(_, let inner): return inner.type(slot)
    case .cast(_, let type, _): return type
    case .choice(let cases, let otherwise):
      return (cases.first?.value ?? otherwise)?.type(slot) ?? .text
    case .binary(let sign, let a, let b):
      switch sign {
      case "+", "-", "*", "/", "%":
        let (first, second) = (a.type(slot), b.type(slot))
        if first == .text { return .text }
        return first == .double || second == .double
          ? .double : first == .integer && second == .integer ? .integer : .bigint
      case "||": return .text
      default: return .boolean
      }
    }
  }
}
