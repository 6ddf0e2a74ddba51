import Core

/// Statements that drivers have sent, by their texts: a prepared one comes again and again.
struct ParsedStatements {
  /// Beyond so many all are forgotten.
  private static let countMax = 1000

  private var statements: [[UInt8]: ParsedStatement] = [:]

  mutating func statement(_ text: [UInt8]) throws(EngineError) -> ParsedStatement {
    if let known = statements[text] { return known }
    let statement = try CQLParser.parse(text)
    // One without markers is not likely to come again.
    guard !statement.markers.isEmpty else { return statement }
    if statements.count >= Self.countMax { statements.removeAll() }
    statements[text] = statement
    return statement
  }
}
