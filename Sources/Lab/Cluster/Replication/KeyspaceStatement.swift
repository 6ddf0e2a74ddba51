import Core

/// A statement of cql that says on how many nodes a keyspace is to be kept.
///
///     CREATE KEYSPACE k
///       WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 2}
struct KeyspaceStatement: Equatable, Sendable {
  /// In all data centres together.
  let copyCount: Int

  /// - Returns: nil for any other statement, and for one that does not say it.
  init?(_ statement: ClientStatement) {
    guard let text = statement.leadingText else { return nil }
    let words = CQLWord.all(in: text).prefix(2).map(\.text)
    guard words == ["CREATE", "KEYSPACE"] || words == ["ALTER", "KEYSPACE"],
      let start = text.firstIndex(of: UInt8(ascii: "{")),
      let end = text[start...].firstIndex(of: UInt8(ascii: "}"))
    else { return nil }
    // Behind each colon stands a value, in quotes or not.
    let counts = text[start..<end].split(separator: UInt8(ascii: ":")).dropFirst().compactMap {
      part in
      let digits = part.drop { ASCII.isSpace($0) || $0 == UInt8(ascii: "'") }
        .prefix(while: ASCII.isDigit)
      return Int(String(decoding: digits, as: UTF8.self))
    }
    guard !counts.isEmpty else { return nil }
    copyCount = counts.reduce(0) { $0 &+ $1 }
  }
}
