import EngineAPI

/// `USING CONSISTENCY level`, which sets the level of one statement.
///
/// **Differs:** CQL 3 has no such clause, and drivers send the level with each request. Loupe
/// accepts it only at the prompt.
struct ConsistencyClause: Equatable, Sendable {
  var level: Consistency
  /// The clause's byte range. Without these bytes, the statement is plain CQL.
  var range: Range<Int>
}

extension CQLParser {
  /// Parses the whole text as one statement, which may have a ``ConsistencyClause``.
  func parsedAtPrompt() throws(EngineError) -> ParsedStatement {
    var parser = self
    parser.isAtPrompt = true
    return try parser.parsed()
  }

  /// Reads `CONSISTENCY level` after `USING` or `AND`, if it is next.
  mutating func acceptConsistency() throws(EngineError) -> Bool {
    guard isAtPrompt, isAt("CONSISTENCY") else { return false }
    let (previous, first) = (tokens[position - 1], token)
    guard consistency == nil else {
      throw .syntax("the statement sets its consistency level twice", at: span(of: first))
    }
    position += 1
    guard let level = Consistency(rawValue: keyword) else {
      let names = Consistency.allCases.map(\.rawValue)
      throw .syntax(
        "USING CONSISTENCY needs a consistency level", at: span(of: token),
        hint: NearestName.hint(keyword, among: keyword.isEmpty ? [] : names)
          ?? "The levels are \(names.joined(separator: ", ")).")
    }
    position += 1
    let range = isAt("AND") ? first.start..<token.end : previous.start..<tokens[position - 1].end
    consistency = ConsistencyClause(level: level, range: range)
    return true
  }

  /// Reads `USING CONSISTENCY level` where CQL has no `USING`, if it is next.
  mutating func acceptConsistencyClause() throws(EngineError) {
    guard isAtPrompt, isAt("USING"), isAt("CONSISTENCY", ahead: 1) else { return }
    position += 1
    _ = try acceptConsistency()
  }
}
