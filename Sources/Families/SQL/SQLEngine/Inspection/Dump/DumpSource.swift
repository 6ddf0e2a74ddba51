import EngineAPI
import SQLSyntax

/// `\dump`: exports a database as SQL statements that recreate it in Loupe or PostgreSQL.
///
///     settings · roles · schemas · extensions · types, functions, tables, views · rows · keys,
///     indexes, triggers · sequence values · privileges
///
/// Table rows are read on demand, so a large database is not held in memory twice. All rows reflect
/// the state at the start of the dump.
final class DumpSource: RowSource {
  /// A section of the dump script.
  enum Part {
    case text(String)
    /// The rows of a table.
    case rows(ObjectID)
    /// A query whose result rows become lines of the script.
    case query(String)
  }

  let columns = [Column("dump", type: "text", kind: .line)]
  var tag: String? { nil }
  var isStreaming: Bool { true }

  private let session: SQLSession
  private var parts: ArraySlice<Part>
  /// The row source of the table currently being dumped.
  private var rows: (any RowSource)?
  /// The text to emit after the current table's rows.
  private var trailer = ""
  /// True if the dump started its own transaction and must end it.
  private let endsTransaction: Bool

  init(_ session: SQLSession) throws(EngineError) {
    self.session = session
    try session.gateway?.fetchSequences()
    try session.gateway?.fetchLargeObjectOwners()
    endsTransaction = session.transaction == nil
    if endsTransaction {
      _ = try session.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
    }
    parts = try DumpScript(session).parts[...]
  }

  func nextBatch() throws(EngineError) -> RowBatch? {
    do throws(EngineError) {
      if let batch = try read() { return batch }
    } catch {
      if endsTransaction { _ = try? session.execute("ROLLBACK") }
      throw error
    }
    if endsTransaction, session.transaction != nil { _ = try session.execute("COMMIT") }
    return nil
  }

  private func read() throws(EngineError) -> RowBatch? {
    if let rows {
      if let batch = try rows.nextBatch() { return batch }
      self.rows = nil
      return lines(trailer)
    }
    guard let part = parts.popFirst() else { return nil }
    switch part {
    case .text(let text): return lines(text)
    case .query(let text):
      if case .rows(let source) = try session.execute(text) { (rows, trailer) = (source, "") }
      return try read()
    case .rows(let id):
      guard let relation = session.catalog.relation(id) else { return lines("") }
      let names = relation.liveColumns.filter { !$0.column.isGenerated }.map {
        Deparser.quoted($0.column.name)
      }
      let list = names.isEmpty ? "" : " (\(names.joined(separator: ", ")))"
      let target = session.printer.qualifiedName(.relation(relation)) + list
      guard case .rows(let source) = try session.execute("COPY \(target) TO STDOUT") else {
        throw .internalError("COPY without rows")
      }
      (rows, trailer) = (source, "\\.\n")
      return lines("COPY \(target) FROM stdin;")
    }
  }

  private func lines(_ text: String) -> RowBatch {
    var batch = RowBatch(columnCount: 1)
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      batch.append(String(line))
    }
    return batch
  }
}
