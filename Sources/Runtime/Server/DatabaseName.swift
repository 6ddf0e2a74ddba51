import EngineAPI
import Workbench

/// A database name from a client's address: `shop`, or `shop@test-17` for a copy of the family's
/// data. A copy is shared by the clients that name it, and is discarded when the last one leaves.
package struct DatabaseName: Equatable {
  package var name: String
  package var copy: String?

  package init(_ text: String) {
    guard let at = text.lastIndex(of: "@"), at < text.index(before: text.endIndex) else {
      (name, copy) = (text, nil)
      return
    }
    name = String(text[..<at])
    copy = String(text[text.index(after: at)...])
  }

  /// For a family whose database names may contain `@`: a database that exists is not a copy.
  package init(_ text: String, for client: Client) throws(EngineError) {
    self.init(text)
    if copy != nil, try client.hasDatabase(named: text) { (name, copy) = (text, nil) }
  }

  /// The name as written in an address, including any `@copy` suffix.
  package var text: String { name + (copy.map { "@\($0)" } ?? "") }
}
