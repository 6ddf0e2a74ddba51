/// One client's state in an engine: its transaction, selected database and subscriptions.
/// A session has one owner, and is therefore not `Sendable`.
///
/// This protocol has what every client needs. A session can add optional features by conforming to
/// ``Prompting`` (completion and hints), ``ImportExportSupport`` (files) and ``Preparing``
/// (prepared statements for drivers).
public protocol Session: AnyObject {
  var name: String { get }

  // MARK: - Running statements

  /// Finds the first statement in a text.
  /// - Parameter isAtEnd: no more text will follow, so what is there must do.
  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent
  /// Runs one statement as typed.
  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome
  /// Runs one command whose words are already split (kv, stream, queue).
  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome
  /// Runs a request that the family's wire protocol or shard router has already decoded.
  func execute(request: any Request) throws(EngineError) -> Outcome
  /// Like ``peek(words:)``, for a decoded request.
  func peek(request: any Request) throws(EngineError) -> Outcome?
  /// Answers a command of words that changes nothing, so that no journal need have it: consumers of
  /// stream ask for records all the time.
  /// - Returns: nil for all others; they are to be executed.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome?
  /// Runs complete statements from the start of a client's input, after one ``Engine/advance()``.
  /// It stops after an error, and before a statement that could wait or pause, so it may run none.
  /// - Throws: only if advancing the engine fails.
  func execute(pipeline input: Span<UInt8>, into results: inout PipelineResults)
    throws(EngineError)
  /// Hears of statements that are to be run next, and may fetch what they need into the processor's
  /// caches. Nothing changes.
  /// - Returns: how many bytes it has looked at, or need not hear of again.
  func prefetch(_ text: Span<UInt8>) -> Int

  // MARK: - Ending

  /// Gives up the wait that the last statement is in (Ctrl-C, a closed connection).
  func cancelWait()
  /// Ends the session: rolls back, unsubscribes, unblocks.
  func close()

  // MARK: - Restoring a session after `\undo`

  /// Statements that bring a new session to this one's state (database, protocol, subscriptions);
  /// nil while there is state that neither they nor ``savedState`` can bring back (an open
  /// transaction).
  var preamble: [String]? { get }
  /// What no statement brings back (`currval`, cursors that outlive their transaction), in a form
  /// that the family alone reads; empty if there is nothing of the kind.
  var savedState: [UInt8] { get }
  /// Takes up what ``savedState`` gave; called on a new session, behind its preamble.
  func restore(_ savedState: [UInt8]) throws(EngineError)

  // MARK: - Explaining statements

  /// The path that the last statement took; nil before the first, and in a family that has none.
  func why() -> (any Snapshot)?
  /// Why the last statement was refused; nil where the family has no more to say than the error.
  func whyRefused() -> (any Snapshot)?

  // MARK: - Optional features

  /// What serves the prompt; nil if nothing does.
  var prompting: (any Prompting)? { get }
  /// What moves data in and out; nil if nothing does.
  var importExport: (any ImportExportSupport)? { get }
  /// What serves drivers that prepare statements; nil if nothing does.
  var preparing: (any Preparing)? { get }
}

extension Session {
  public func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? { nil }

  public func execute(request: any Request) throws(EngineError) -> Outcome {
    try execute(words: request.storedWords)
  }

  public func peek(request: any Request) throws(EngineError) -> Outcome? { nil }

  public func execute(pipeline input: Span<UInt8>, into results: inout PipelineResults) {}

  public func prefetch(_ text: Span<UInt8>) -> Int { text.count }

  /// Waits are given up where there are any.
  public func cancelWait() {}

  public func close() {}

  public var preamble: [String]? { [] }

  public var savedState: [UInt8] { [] }

  public func restore(_ savedState: [UInt8]) throws(EngineError) {}

  public func why() -> (any Snapshot)? { nil }

  public func whyRefused() -> (any Snapshot)? { nil }

  public var prompting: (any Prompting)? { nil }

  public var importExport: (any ImportExportSupport)? { nil }

  public var preparing: (any Preparing)? { nil }

  public func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    throw EngineError("usage", .usage, "this family takes statements as text, not as words")
  }

  public func execute(_ statement: String) throws(EngineError) -> Outcome {
    let bytes = Array(statement.utf8)
    return try execute(bytes.span, parameters: .none)
  }
}

extension Session where Self: Prompting {
  public var prompting: (any Prompting)? { self }
}

extension Session where Self: ImportExportSupport {
  public var importExport: (any ImportExportSupport)? { self }
}

extension Session where Self: Preparing {
  public var preparing: (any Preparing)? { self }
}

/// Bound parameters, as JSON.
public enum Parameters: Equatable, Sendable {
  case none
  case positional([JSON])
  case named([JSON.Member])
}

/// Where the first statement of a text ends.
public enum StatementExtent: Equatable, Sendable {
  /// A statement of so many bytes, with its terminator and the blanks before it.
  case statement(byteCount: Int)
  /// The same, unless the next line goes on with it, as a line that begins with `.` does. Asked for
  /// where more text may follow; a person who presses Enter has ended it.
  case statementUnlessContinued(byteCount: Int)
  /// Nothing but blanks and comments.
  case blank
  /// The statement goes on: show the continuation prompt, read on.
  case incomplete
}

extension StatementExtent {
  /// Of a family whose statements end with their line.
  public static func line(of text: Span<UInt8>, _ isAtEnd: Bool) -> StatementExtent {
    var index = 0
    while index < text.count, ASCII.isSpace(text[index]) { index += 1 }
    if index == text.count { return .blank }
    while index < text.count, text[index] != 0x0A { index += 1 }
    if index < text.count { return .statement(byteCount: index + 1) }
    return isAtEnd ? .statement(byteCount: index) : .incomplete
  }
}
