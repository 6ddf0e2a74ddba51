/// One client's state in an engine: its transaction, selected database and subscriptions.
/// A session has one owner, and is therefore not `Sendable`.
///
/// This protocol has what every client needs. A session can add optional features by conforming to
/// ``PromptSupport`` (completion and hints), ``ImportExportSupport`` (files) and
/// ``StatementPreparer`` (prepared statements for drivers).
public protocol Session: AnyObject {
  var name: String { get }

  // MARK: - Running statements

  /// Finds the first statement in a text.
  /// - Parameter isAtEnd: whether the input has ended, so that no more text can complete the
  ///   statement.
  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent
  /// Runs one statement as typed.
  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome
  /// Runs one command whose words are already split (kv, stream, queue).
  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome
  /// Runs a request that the family's wire protocol or shard router has already decoded.
  func execute(request: any Request) throws(EngineError) -> Outcome
  /// Like ``peek(words:)``, for a decoded request.
  func peek(request: any Request) throws(EngineError) -> Outcome?
  /// Runs a read-only command without journaling it. Stream consumers, for example, poll for
  /// records constantly.
  /// - Returns: nil for any other command, which the caller must execute normally.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome?
  /// Runs complete statements from the start of a client's input, after one ``Engine/advance()``.
  /// It stops after an error, and before a statement that could wait or pause, so it may run none.
  /// - Throws: only if advancing the engine fails.
  func execute(pipeline input: Span<UInt8>, into results: inout PipelineResults)
    throws(EngineError)
  /// Lets the session prefetch the data for upcoming statements into the CPU cache. It has no other
  /// effect.
  /// - Returns: the number of bytes examined or skipped, which need not be passed again.
  func prefetch(_ text: Span<UInt8>) -> Int

  /// The notices of the last statement whose outcome, a reply or records, has no room for them.
  /// A second call returns none.
  func takeNotices() -> [String]

  // MARK: - State

  /// The state of the session's explicit transaction. No other code infers it.
  var transactionStatus: TransactionStatus { get }
  /// Statements that give another session this one's settings. Unlike ``restoreStatements``, they
  /// leave out the state that cannot be shared, and so always exist.
  var settingStatements: [String] { get }

  // MARK: - Canceling and closing

  /// Cancels the session's blocked statement, after Ctrl-C or a closed connection.
  func cancelWait()
  /// Ends the session: rolls back, unsubscribes, unblocks.
  func close()

  // MARK: - Restoring a session after `\undo`

  /// Statements that recreate this session's state (database, protocol, subscriptions) in a new
  /// session; nil while it has state that neither they nor ``savedState`` can restore, such as an
  /// open transaction.
  var restoreStatements: [String]? { get }
  /// Session state that no statement can recreate (`currval`, holdable cursors), in a
  /// family-specific encoding; empty if there is none.
  var savedState: [UInt8] { get }
  /// Restores ``savedState``. Called on a new session after its ``restoreStatements`` have run.
  func restore(_ savedState: [UInt8]) throws(EngineError)

  // MARK: - Explaining statements

  /// What a statement would do, without running it; nil if it does not parse. This may parse the
  /// statement, so callers ask only when they need the answer.
  func facts(of submission: Submission) -> StatementFacts?
  /// A quick test that is true for every text whose ``facts(of:)`` have a credential.
  func mayHoldCredential(_ text: String) -> Bool
  /// The last statement's execution path, for `\why`; nil before the first statement, or if the
  /// family does not record it.
  func why() -> (any ViewModel)?
  /// Explains why the last statement failed; nil if the family has nothing to add to the error.
  func whyRefused() -> (any ViewModel)?

  // MARK: - Optional features

  /// Completion, hints and highlighting; nil if the session does not support them.
  var promptSupport: (any PromptSupport)? { get }
  /// Import and export support; nil if the session has none.
  var importExport: (any ImportExportSupport)? { get }
  /// Prepared statement support for drivers; nil if the session has none.
  var statementPreparer: (any StatementPreparer)? { get }
}

extension Session {
  public func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? { nil }

  public func execute(request: any Request) throws(EngineError) -> Outcome {
    try execute(words: request.storedWords)
  }

  public func peek(request: any Request) throws(EngineError) -> Outcome? { nil }

  public func execute(pipeline input: Span<UInt8>, into results: inout PipelineResults) {}

  public func prefetch(_ text: Span<UInt8>) -> Int { text.count }

  public func takeNotices() -> [String] { [] }

  public var transactionStatus: TransactionStatus { TransactionStatus() }

  public var settingStatements: [String] { restoreStatements ?? [] }

  /// Does nothing by default, for families whose statements never block.
  public func cancelWait() {}

  public func close() {}

  public var restoreStatements: [String]? { [] }

  public var savedState: [UInt8] { [] }

  public func restore(_ savedState: [UInt8]) throws(EngineError) {}

  public func facts(of submission: Submission) -> StatementFacts? { nil }

  public func facts(ofText text: String) -> StatementFacts? {
    Array(text.utf8).withUnsafeBufferPointer { facts(of: .text($0, .none)) }
  }

  public func mayHoldCredential(_ text: String) -> Bool { SecretWords.isIn(text) }

  public func why() -> (any ViewModel)? { nil }

  public func whyRefused() -> (any ViewModel)? { nil }

  public var promptSupport: (any PromptSupport)? { nil }

  public var importExport: (any ImportExportSupport)? { nil }

  public var statementPreparer: (any StatementPreparer)? { nil }

  public func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    throw EngineError("usage", .usage, "this family takes statements as text, not as words")
  }

  public func execute(_ statement: String) throws(EngineError) -> Outcome {
    let bytes = Array(statement.utf8)
    return try execute(bytes.span, parameters: .none)
  }
}

extension Session where Self: PromptSupport {
  public var promptSupport: (any PromptSupport)? { self }
}

extension Session where Self: ImportExportSupport {
  public var importExport: (any ImportExportSupport)? { self }
}

extension Session where Self: StatementPreparer {
  public var statementPreparer: (any StatementPreparer)? { self }
}

/// A statement's bound parameter values, as JSON.
public enum Parameters: Equatable, Sendable {
  case none
  case positional([JSON])
  case named([JSON.Member])
}

/// Where the first statement of a text ends.
public enum StatementExtent: Equatable, Sendable {
  /// A complete statement of `byteCount` bytes, including leading whitespace and the terminator.
  case statement(byteCount: Int)
  /// A complete statement, unless the next line continues it, such as by starting with `.`.
  /// Returned only if more text may follow. At an interactive prompt, Enter ends the statement.
  case statementUnlessContinued(byteCount: Int)
  /// The text contains only whitespace and comments.
  case blank
  /// The statement is incomplete: show the continuation prompt and read more input.
  case incomplete
}

extension StatementExtent {
  /// Finds the first statement for a family with one statement per line.
  public static func line(of text: Span<UInt8>, _ isAtEnd: Bool) -> StatementExtent {
    var index = 0
    while index < text.count, ASCII.isSpace(text[index]) { index += 1 }
    if index == text.count { return .blank }
    while index < text.count, text[index] != 0x0A { index += 1 }
    if index < text.count { return .statement(byteCount: index + 1) }
    return isAtEnd ? .statement(byteCount: index) : .incomplete
  }
}
