import EngineAPI
import JavaScript

/// A shell session: its variables and its current database.
///
///     use shop ─► ShellCommand ─┐
///     db.a.find() ─► Realm.run ─┴─► value ─► Outcome: documents, value, or lines
final class DocumentSession: Session, IndexSearchSupport {
  let name: String
  let engine: DocumentEngine
  let shell: Shell
  /// The client that ran the last command of the last statement.
  private var explainedClient: ClientSession?
  /// The running statement; nil for a script and between statements.
  var running: RunningStatement? { didSet { if running == nil { replacedPages = [] } } }
  /// The pages that others replaced while that statement was paused.
  var replacedPages: [RecordPage] = []
  /// The driver command that is currently running.
  var runningRequest: DocumentRequest?
  /// The command of a ``SteppedScript``, which runs instead of the next statement.
  var steppedCommand: (() -> Void)?

  init(name: String, engine: DocumentEngine) {
    self.name = name
    self.engine = engine
    shell = Shell(engine, engine.openClient(named: name))
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    // A paused statement still uses the shell's reader.
    let reader = engine.isPaused(self) ? StatementReader() : shell.statement
    return text.withUnsafeBufferPointer { text in
      reader.extent(of: text, isAtEnd: isAtEnd)
        ?? ScriptExtent.extent(of: text, isAtEnd: isAtEnd)
    }
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    defer { engine.resumeWaits() }
    guard let suspendable = SuspendableStatement(in: self) else {
      return try perform(statement, parameters)
    }
    let text = statement.withUnsafeBufferPointer { Array($0) }
    return try suspendable.start { [self] () throws(EngineError) in
      shell.suspendable = suspendable
      defer { shell.suspendable = nil }
      return try perform(text.span, parameters)
    }
  }

  private func perform(_ statement: Span<UInt8>, _ parameters: Parameters) throws(EngineError)
    -> Outcome
  {
    let state = stateForRetry(statement)
    let client = shell.connection.client
    client.lastCommand = .script
    engine.lastClient = nil
    shell.hasBypassedTransaction = false
    if !shell.notices.isEmpty { shell.notices = [] }
    defer { engine.elapsedMilliseconds = 0 }
    do throws(EngineError) {
      let outcome = try run(statement, parameters)
      explainedClient = engine.lastClient
      return outcome
    } catch {
      client.lastCommand = .failed(error)
      explainedClient = nil
      rollBack(to: state)
      throw error
    }
  }

  private func run(_ statement: Span<UInt8>, _ parameters: Parameters) throws(EngineError)
    -> Outcome
  {
    if let command = steppedCommand.take() {
      command()
      return .value(.null)
    }
    let reader = shell.statement
    if statement.withUnsafeBufferPointer({ reader.hasScanned($0) }) {
      running = .call
      defer {
        running = nil
        reader.reset()
      }
      if case .none = parameters, let outcome = try shell.calls.run(reader) {
        shell.hasBypassedTransaction = true
        return outcome
      }
      return try evaluate(reader.text, parameters)
    }
    let bytes = statement.withUnsafeBufferPointer { Array($0) }
    let (text, files) = AttachedFiles.split(bytes)
    for file in files.reversed() { shell.files[file.name] = file.content }
    defer { if !files.isEmpty { shell.files = [:] } }
    if let command = ShellCommand(text) {
      do throws(EngineError) { return withOutput(try run(command)) } catch {
        throw withOutput(error)
      }
    }
    return try evaluate(text, parameters)
  }

  func evaluate(_ text: [UInt8], _ parameters: Parameters) throws(EngineError) -> Outcome {
    do throws(EngineError) {
      try bind(parameters)
      return withOutput(try outcome(of: try shell.realm.run(text)))
    } catch {
      throw withOutput(error)
    }
  }

  /// Prepends the script's printed output to its result.
  private func withOutput(_ outcome: Outcome) -> Outcome {
    let written = shell.realm.takeOutput()
    return written.isEmpty ? outcome : .printed(written, then: outcome.isNothing ? nil : outcome)
  }

  /// Attaches the output that a script printed before failing to its error.
  private func withOutput(_ error: EngineError) -> EngineError {
    let written = shell.realm.takeOutput()
    guard !written.isEmpty else { return error }
    var error = error
    error.notices = written.split(separator: "\n").map { Notice(String($0)) }
    return error
  }

  /// Binds named parameters as global variables.
  private func bind(_ parameters: Parameters) throws(EngineError) {
    guard case .named(let members) = parameters else { return }
    shell.calls.invalidate()
    for member in members {
      let value = try ExtendedJSONReader.value(member.value.serialized())
      do throws(ScriptError) { shell.realm.setGlobal(member.name, try shell.script(value)) } catch {
        throw shell.realm.uncaught(error)
      }
    }
  }

  /// Converts a statement's value to the outcome that is displayed.
  private func outcome(of value: ScriptValue) throws(EngineError) -> Outcome {
    do throws(ScriptError) {
      if case .undefined = value { return .tag("", notices: []) }
      if case .object(let object) = value, let held = object.host as? CursorObject {
        let cursor = held.printable(heldBy: object)
        shell.lastCursor = cursor
        return .documents(try CursorDocuments(cursor))
      }
      if let rows = value.object?.host as? DocumentRows { return .rows(rows) }
      if let result = try shell.result(value) { return .value(result) }
      return .printed(try shell.realm.inspected(value) + "\n", then: nil)
    } catch {
      throw shell.realm.uncaught(error)
    }
  }

  var transactionStatus: TransactionStatus {
    var status = TransactionStatus(
      isOpen: shell.isInTransaction, abort: shell.hasCommitted ? nil : .rollback)
    status.isBypassed = status.isOpen && shell.hasBypassedTransaction
    return status
  }

  func takeNotices() -> [String] { exchange(&shell.notices, with: []) }

  func cancelWait() {
    for wait in engine.waits where wait.session === self { wait.statement.fiber.unwind() }
  }

  func close() {
    cancelWait()
    defer { engine.resumeWaits() }
    engine.detachLogicalSessions(from: name)
    for connection in shell.sessions { shell.abortRemoteTransaction(of: connection) }
    shell.close()
  }

  func why() -> (any ViewModel)? { engine.why(explainedClient ?? shell.connection.client) }

  func indexSearch() -> IndexSearch? {
    DocumentIndexTrial.search(for: explainedClient ?? shell.connection.client, engine)
  }
}

extension Outcome {
  fileprivate var isNothing: Bool { if case .tag("", _) = self { true } else { false } }
}
