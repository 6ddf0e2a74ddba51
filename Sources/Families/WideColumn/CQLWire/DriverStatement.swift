import Server
import WideColumnEngine

/// A driver's statement, whose keyspace names may select a copy of the data:
/// `SELECT * FROM "shop@test-17".users`.
///
/// Only a keyspace's name selects a copy. In any other quoted name, `@` is an ordinary character.
struct DriverStatement {
  /// Without the copy names: `SELECT * FROM "shop".users`.
  let statement: CQLStatement
  /// The copies that it names, in order. It can run in only one.
  let copies: [String]

  init(_ text: [UInt8]) {
    var copies: [String] = []
    statement = CQLStatement(text).renamingKeyspaces { quoted in
      let name = DatabaseName(quoted)
      guard let copy = name.copy else { return nil }
      copies.append(copy)
      return name.name
    }
    self.copies = copies
  }
}

/// A connection's parsed statements by their text, so that EXECUTE does not parse again.
struct StatementCache {
  /// The cache is emptied when it reaches this size.
  private static let countMax = 1000

  private var statements: [[UInt8]: DriverStatement] = [:]

  mutating func statement(_ text: [UInt8]) -> DriverStatement {
    if let known = statements[text] { return known }
    let parsed = DriverStatement(text)
    // A statement without markers is unlikely to be sent again.
    guard parsed.statement.hasMarkers else { return parsed }
    if statements.count >= Self.countMax { statements.removeAll() }
    statements[text] = parsed
    return parsed
  }
}
