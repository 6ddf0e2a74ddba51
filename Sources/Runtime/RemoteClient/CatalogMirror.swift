import EngineAPI

/// An engine of the family with the names that a real server has, and none of its data. The family
/// completes from it as from any other.
final class CatalogMirror {
  /// Of each question, so many rows are looked at.
  private static let rowCountMax = 2000

  /// Sessions don't keep their engines.
  private let engine: any Engine
  let session: any Session
  /// A statement has run since it was made.
  var isStale = false

  init(of remote: ServerSession) throws(EngineError) {
    engine = try remote.engine.emptyEngine()
    session = try engine.openSession(named: remote.name)
    for question in remote.engine.system.catalog {
      let text = Array(question.statement.utf8)
      let answer = try remote.relay.relay(text.span, parameters: .none, to: remote)
      let rows = try Self.rows(of: answer, field: question.field)
      for statement in question.remake(Array(rows.prefix(Self.rowCountMax))) {
        // What the family has no counterpart for is not completed.
        _ = try? session.execute(statement)
      }
    }
    if let statement = remote.engine.system.mirrorSetup(remote.dialer.address.path) {
      _ = try? session.execute(statement)
    }
  }

  private static func rows(of outcome: Outcome, field: String) throws(EngineError) -> [[String]] {
    switch outcome {
    case .rows(let source): try source.texts()
    case .records(let records):
      records.map { [text(of: $0.fields.first { $0.name == field }?.value)] }
    case .value(.array(let names)): names.map { [text(of: $0)] }
    case .response(let response) where response.status == 200:
      response.body.text.split(whereSeparator: \.isWhitespace).map { [String($0)] }
    case .reply(.array(let parts)):
      parts.last?.elements.map { [QuotedBytes.text(of: $0.bytes)] } ?? []
    default: []
    }
  }

  private static func text(of value: Value?) -> String {
    if case .text(let text)? = value { text } else { "" }
  }
}

extension RowSource {
  /// All rows; NULL is an empty text.
  package func texts() throws(EngineError) -> [[String]] {
    try cellTexts().map { $0.map { $0 ?? "" } }
  }
}

/// A statement that lists names of a server, and the statements that make the same names here.
package struct CatalogQuery: Sendable {
  var statement: String
  /// The field that holds the name, if the result consists of records.
  var field = ""
  var remake: @Sendable ([[String]]) -> [String]

  package init(_ statement: String, all remake: @escaping @Sendable ([[String]]) -> [String]) {
    (self.statement, self.remake) = (statement, remake)
  }

  /// - Parameter remake: of the first cell of a row.
  package init(
    _ statement: String, field: String = "", each remake: @escaping @Sendable (String) -> String
  ) {
    self.init(statement, all: { $0.compactMap(\.first).map(remake) })
    self.field = field
  }
}
