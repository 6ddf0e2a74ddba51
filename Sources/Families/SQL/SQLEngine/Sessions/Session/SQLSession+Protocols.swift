import EngineAPI
import SQLSyntax

/// Protocol requirements that the session delegates to other types.
extension SQLSession: IndexSearchSupport, MigrationSupport {
  /// Serves login lookups, and the `catalog version` query for change data capture.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? {
    guard words.elementsEqual(["catalog", "version"], by: { $0.elementsEqual($1.utf8) }) else {
      return try login.peek(words: words)
    }
    return .value(.int64(Int64(catalogVersion)))
  }

  var restoreStatements: [String]? { SavedSession(session: self).restoreStatements }

  var savedState: [UInt8] { SavedSession(session: self).encoded }

  func restore(_ savedState: [UInt8]) throws(EngineError) {
    try SavedSession(session: self).restore(savedState)
    scheduleIdleCheck()
  }

  func completions(in text: String, at offset: Int) -> CompletionList {
    Completer(session: self).completions(in: text, at: offset)
  }

  func hint(after text: String) -> String? { Completer(session: self).hint(after: text) }

  func tokens(in text: String) -> [Token] { SQLHighlighter.tokens(in: text) }

  func why() -> (any ViewModel)? { engine.inspector.why(self) }

  func whyRefused() -> (any ViewModel)? { engine.inspector.whyRefused(self) }

  func indexSearch() -> IndexSearch? { engine.inspector.indexSearch(self) }

  func beginRehearsal() -> any MigrationRehearsal { engine.inspector.beginRehearsal(self) }

  func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError) -> Outcome? {
    try engine.inspector.listing(name, pattern: pattern, isLong: isLong, self)
  }

  func listing(
    _ name: String, pattern: String?, isLong: Bool,
    querying query: @escaping (String) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Outcome? {
    try engine.inspector.listing(name, pattern: pattern, isLong: isLong, querying: query)
  }

  func fileTransfer(_ text: String) throws(EngineError) -> FileTransfer? {
    try ClientCopy.transfer(text)
  }

  func bulkLoader(for table: TableShape) throws(EngineError) -> (any BulkLoader)? {
    try SQLLoader(table, in: self)
  }

  func exportSource(_ text: String) throws(EngineError) -> ExportedRows? {
    .statement(exportedTable(named: text).map { "SELECT * FROM \($0)" } ?? text)
  }
}
