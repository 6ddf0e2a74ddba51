import EngineAPI
import SQLSyntax

/// The engine's side of the protocol's portals, which share their names with cursors.
///
/// Within a transaction block, a named portal of a SELECT is a cursor. It
/// therefore takes its snapshot and locks at Bind, and FETCH, MOVE, CLOSE and `pg_cursors` see it.
/// The protocol handler keeps all other portals itself.
package protocol PortalHost: AnyObject {
  /// The statement that opens a portal as a cursor; nil if the portal cannot be one.
  func declaration(ofPortal name: String, _ query: Span<UInt8>, parameterTypes: [UInt32])
    throws(EngineError) -> [UInt8]?
  /// Returns a test of whether the current transaction or savepoint is still in effect.
  func watchTransaction() -> () -> Bool
  /// Whether a statement must keep the result type that it had when it was prepared. FETCH and
  /// EXECUTE need not, because they return whatever their name refers to.
  func hasFixedResult(_ statement: Span<UInt8>, parameterTypes: [UInt32]) -> Bool
}

/// The statements that operate a portal as a cursor.
package enum PortalText {
  fileprivate static func declaration(_ name: String) -> String {
    "DECLARE \(Deparser.quoted(name)) NO SCROLL CURSOR FOR /* portal */ "
  }

  /// - Parameter rowCountMax: 0 for all remaining rows.
  package static func fetch(_ name: String, rowCountMax: Int) -> [UInt8] {
    Array("FETCH \(rowCountMax > 0 ? "\(rowCountMax)" : "ALL") FROM \(Deparser.quoted(name))".utf8)
  }

  /// The text that `pg_cursors` shows: a portal's query, or a cursor's whole DECLARE.
  static func shown(_ source: String, of name: String) -> String {
    let prefix = declaration(name).utf8
    guard source.utf8.starts(with: prefix) else { return source }
    return String(decoding: source.utf8.dropFirst(prefix.count), as: UTF8.self)
  }
}

extension SQLSession: PortalHost {
  func declaration(ofPortal name: String, _ query: Span<UInt8>, parameterTypes: [UInt32])
    throws(EngineError) -> [UInt8]?
  {
    // The parser would truncate a longer name.
    guard transactionState == .open, name.utf8.count < 64 else { return nil }
    let known = try driver.describe(query, parameterTypes)
    guard case .query(let parsed)? = known.statement, parsed.intoClause == nil,
      parsed.with?.items.allSatisfy(\.statement.isQuery) ?? true
    else { return nil }
    return Array(PortalText.declaration(name).utf8) + query.withUnsafeBufferPointer { Array($0) }
  }

  func watchTransaction() -> () -> Bool {
    guard let transaction else { return { true } }
    let part = transaction.writerID
    return { [weak self] in self?.transaction === transaction && transaction.liveIDs.contains(part)
    }
  }

  func hasFixedResult(_ statement: Span<UInt8>, parameterTypes: [UInt32]) -> Bool {
    switch try? driver.describe(statement, parameterTypes).statement {
    case .fetch?, .execute?: false
    default: true
    }
  }
}
