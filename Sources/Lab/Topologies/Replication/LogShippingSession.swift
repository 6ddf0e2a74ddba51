import EngineAPI

/// A client of one node (`kv@n2`, `kv/B@n2`), or of the current leader.
final class LogShippingSession: Session {
  let name: String
  private let engine: LogShippingCluster
  private let node: Int?
  /// The session that ran the last statement, used to find statement boundaries and for `\why`. Its
  /// node may have discarded its engine.
  private var last: ReplicaMachine.BoundSession

  init(_ name: String, of engine: LogShippingCluster) throws(EngineError) {
    (self.name, self.engine) = (name, engine)
    let parts = name.split(separator: "@", omittingEmptySubsequences: false)
    node = parts.count == 2 ? try engine.node(named: parts[1]) : nil
    last = try engine.bindSession(of: name, at: try engine.firstNode(for: node))
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    last.session.extent(of: text, isAtEnd: isAtEnd)
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    let bytes = statement.withUnsafeBufferPointer { Array($0) }
    return try run(ClientStatement(bytes, parameters))
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    try run(ClientStatement(words: words))
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    try run(ClientStatement(request: request))
  }

  /// Serves a wire protocol's lookups, such as a password check, from the session's last node.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? {
    try last.session.peek(words: words)
  }

  private func run(_ statement: ClientStatement) throws(EngineError) -> Outcome {
    try engine.execute(statement, at: node, as: name) { last = $0 }
  }

  func cancelWait() {
    last.running.waiting.remove(name)
    last.session.cancelWait()
    engine.replicateFinishedWaits()
  }

  func close() {
    engine.close(name)
    engine.clients.forget(name)
    engine.replicateFinishedWaits()
  }

  var restoreStatements: [String]? { last.session.restoreStatements }
  var savedState: [UInt8] { last.session.savedState }
  func restore(_ savedState: [UInt8]) throws(EngineError) { try last.session.restore(savedState) }
  func why() -> (any ViewModel)? {
    guard let why = last.session.why() else { return nil }
    return ReplicatedExplanation(why, hasQuorum: NodesViewModel(engine).spareCount >= 0) ?? why
  }
  func takeNotices() -> [String] { last.session.takeNotices() }
  func whyRefused() -> (any ViewModel)? { last.session.whyRefused() }
  var promptSupport: (any PromptSupport)? { last.session.promptSupport }
  /// Import and export only generate statements, which this session then runs like any others.
  var importExport: (any ImportExportSupport)? { last.session.importExport }
  var statementPreparer: (any StatementPreparer)? { last.session.statementPreparer }
}
