import EngineAPI

/// An empty local engine that mirrors a real server's object names, so that the family's normal
/// completion works for remote sessions.
final class CatalogMirror {
  /// The maximum number of rows used from each catalog query.
  private static let rowCountMax = 2000

  /// Retains the engine, because its sessions do not.
  private let engine: any Engine
  let session: any Session
  /// Whether a statement has run since the mirror was built.
  var isStale = false

  init(of remote: ServerSession) throws(EngineError) {
    engine = try remote.engine.emptyEngine()
    session = try engine.openSession(named: remote.name)
    for query in remote.engine.system.catalog {
      let text = Array(query.statement.utf8)
      let outcome = try remote.relay.relay(text.span, parameters: .none, to: remote)
      let rows = try Self.rows(of: outcome, field: query.field)
      for statement in query.recreate(Array(rows.prefix(Self.rowCountMax))) {
        // Objects that the local engine does not support are left out of completion.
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
  /// Reads all rows as text, with an empty string for NULL.
  package func texts() throws(EngineError) -> [[String]] {
    try cellTexts().map { $0.map { $0 ?? "" } }
  }
}

/// A query that lists a server's object names, and a function that builds statements to recreate
/// them locally.
package struct CatalogQuery: Sendable {
  var statement: String
  /// The field that holds the name, if the result consists of records.
  var field = ""
  var recreate: @Sendable ([[String]]) -> [String]

  package init(_ statement: String, all recreate: @escaping @Sendable ([[String]]) -> [String]) {
    (self.statement, self.recreate) = (statement, recreate)
  }

  /// Creates a query with one local statement per row.
  /// - Parameter recreate: builds the statement from the row's first cell.
  package init(
    _ statement: String, field: String = "", each recreate: @escaping @Sendable (String) -> String
  ) {
    self.init(statement, all: { $0.compactMap(\.first).map(recreate) })
    self.field = field
  }
}
