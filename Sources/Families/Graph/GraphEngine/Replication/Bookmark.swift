import EngineAPI

/// Names a committed transaction, as in `loupe:7`. A server that is given a bookmark waits until it
/// has applied that transaction, which gives clients causal consistency.
///
/// **Differs:** Neo4j's bookmarks are opaque Base64 strings.
package struct Bookmark: CustomStringConvertible {
  /// The words for `Session.peek(words:)` that return a cluster session's transaction ID.
  package static let request = [Array(":bookmark".utf8)]
  private static let prefix = "loupe:"

  /// 0 before the first transaction.
  package var transactionID: Int

  package init(transactionID: Int) { self.transactionID = transactionID }

  package init(parsing text: String) throws(EngineError) {
    guard text.hasPrefix(Self.prefix), let id = Int(text.dropFirst(Self.prefix.count)), id >= 0
    else {
      throw EngineError(
        "Neo.ClientError.Transaction.InvalidBookmark", .usage,
        "Supplied bookmark [\(text.prefix(100))] cannot be interpreted",
        hint: "A bookmark looks like \(Self.prefix)7.")
    }
    transactionID = id
  }

  package var description: String { "\(Self.prefix)\(transactionID)" }
}
