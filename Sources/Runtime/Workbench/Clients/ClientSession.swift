import EngineAPI
import EngineHost

/// An engine session of an external client, and the statement that it is blocked on, if any.
///
/// Each result is delivered through a callback, either immediately or when the statement stops
/// waiting. A protocol handler therefore needs only one code path for both cases.
public final class ClientSession {
  /// The result of a statement.
  public typealias StatementResult = Result<Outcome, EngineError>

  public let name: String
  /// Distinguishes the sessions of one client.
  let suffix: String
  /// The name of the data copy that the session uses; nil for the original data.
  let copyName: String?
  let client: Client
  let host: EngineHost
  private(set) var hosted: HostedSession
  var pendingCompletion: ((StatementResult) -> Void)?
  /// The first word of the current request, while faults are configured.
  var operation = ""
  /// The result whose rows the protocol is reading, while requests are logged.
  var loggedRows: (source: any RowSource, entry: RequestLog.Entry)?
  /// Nil unless requests are monitored.
  let tracker: RequestTracker?

  init(_ identity: ClientIdentity, _ suffix: String, of client: Client, at host: EngineHost)
    throws(EngineError)
  {
    name = identity.name
    self.suffix = suffix
    copyName = client.copyName
    self.client = client
    self.host = host
    tracker = client.hub.monitor.map { RequestTracker($0, of: client) }
    hosted = try client.hub.engines.hostedSession(for: identity, at: host)
    listen()
  }

  deinit { hosted.listener = nil }

  var hub: ClientHub { client.hub }
  private var engines: Engines { client.hub.engines }

  /// Whether one of the session's statements is blocked.
  public var isWaiting: Bool { pendingCompletion != nil }

  var isRunning: Bool { hosted.pausedMilliseconds != nil }

  var isQueued: Bool { host.queue.statement(of: hosted.session) != nil }

  var isIdleInTransaction: Bool {
    guard let tracker, case .idle = tracker.state, tracker.transactionStart != nil else {
      return false
    }
    return tracker.isInTransaction(hosted) == true
  }

  /// The `\why` of the blocked statement, if the engine is free. In a cluster, that statement may
  /// not have reached a node yet.
  var explanationOfWait: (any ViewModel)? {
    isWaiting && hosted.isOpen && !host.isBusy && client.node == nil ? hosted.session.why() : nil
  }

  /// Interrupts the session's running statement. It can be used from any thread.
  public var interrupt: InterruptFlag.Holder { hosted.interrupt }

  /// The engine's session, for information that needs no execution.
  public var session: any Session {
    waitForSessions()
    _ = try? currentSession()
    return hosted.session
  }

  private func waitForSessions() { if !host.areSessionsReadable { waitUntilFree() } }

  func waitUntilFree() {
    engines.scheduler?.admitUninterrupted(.exclusive, in: hosted)
    // The wait above returns early if the session has been closed.
    engines.scheduler?.waitUninterrupted { !host.isBusy }
  }

  /// Runs a driver's request.
  /// - Parameter form: evaluated only while `\record` is on.
  public func run(
    _ submission: Submission, recordedAs form: @autoclosure () -> RecordedForm = .words,
    then take: @escaping (StatementResult) -> Void
  ) {
    note(submission)
    if hub.recordClient != nil { record(submission, as: form()) }
    if isIntercepted { intercept(submission, take) } else { perform(submission, take) }
  }

  /// Submits a statement as typed.
  public func run(
    _ statement: Span<UInt8>, parameters: Parameters = .none,
    then take: @escaping (StatementResult) -> Void
  ) {
    statement.withUnsafeBufferPointer { run(.text($0, parameters), then: take) }
  }

  /// Submits a request that the protocol has decoded.
  public func run(
    request: any Request, recordedAs form: @autoclosure () -> RecordedForm = .words,
    then take: @escaping (StatementResult) -> Void
  ) {
    run(.request(request), recordedAs: form(), then: take)
  }

  /// Shows a request to `\clients` and the request monitor.
  private func note(_ submission: Submission) {
    switch submission {
    case .text(let text, _):
      client.note(text.span)
      tracker?.begin(text.span)
    case .words(let words):
      client.note(text: Excerpt.text(ofWords: words))
      let text = client.lastStatement
      tracker?.begin(text.span)
    case .request(let request):
      client.note(text: request.summary.line.utf8)
      tracker?.begin(request)
    }
  }

  /// Runs the leading statements of a client's input in one call, if the engine supports that and
  /// nothing needs to see each statement first. Otherwise `results` stays empty.
  public func run(pipeline input: Span<UInt8>, into results: inout PipelineResults) {
    guard hosted.isOpen, !mustQueue, hub.flows.running.isEmpty, !isIntercepted,
      hub.recordClient == nil
    else { return }
    engines.budget.interrupt.clear()
    let startNanoseconds = tracker?.now ?? 0
    host.execute(pipeline: input, in: hosted, into: &results)
    let count = results.statements.count
    guard count > 0 else { return }
    input.withUnsafeBufferPointer {
      tracker?.record(results, of: $0, start: startNanoseconds, in: hosted)
      guard hub.samples.mayHaveAny else { return }
      var offset = 0
      for statement in results.statements {
        let range = exchange(&offset, with: statement.end)..<statement.end
        guard statement.hasChangedData else { continue }
        let text = UnsafeBufferPointer(rebasing: $0[range])
        hub.samples.forget(removedBy: .text(text, .none), in: hosted)
      }
    }
    if results.statements.contains(where: \.hasChangedData) { client.noteReportedChange(at: host) }
    let start = count > 1 ? results.statements[count - 2].end : 0
    client.note(input.extracting(start..<results.statements[count - 1].end), count: count)
  }

  /// How `\record` records a command that is already split into words.
  public enum RecordedForm {
    case words
    /// Recorded as this text, which is what a user would type.
    case text([UInt8])
    /// Not recorded, because the command has no effect by itself.
    case omitted
  }

  /// Reports to the request monitor a statement that the protocol refused without running it.
  package func noteRefusal(of statement: [UInt8], _ error: EngineError) {
    tracker?.begin(statement.span)
    tracker?.take(.failure(error), in: hosted)
  }

  /// Reports to the request monitor a result that the protocol read directly from the engine.
  package func noteResult(of request: any Request, _ outcome: Outcome) {
    tracker?.begin(request)
    tracker?.take(.success(outcome), in: hosted)
    logResult(of: request, outcome)
  }

  private func record(_ submission: Submission, as form: RecordedForm) {
    if case .text(let text, _) = submission {
      return record { ClientRecording.line(of: Array(text)) }
    }
    switch form {
    case .words: record { ClientRecording.line(of: submission.storedWords ?? []) }
    case .text(let text): record { ClientRecording.line(of: text) }
    case .omitted: break
    }
  }

  /// Runs a request that the client did not send and that never waits, without any fault.
  package func runUnlisted(_ submission: Submission) throws(EngineError) -> Outcome {
    var result = StatementResult.failure(.interrupted())
    perform(submission) { result = $0 }
    cancelWait()
    return try result.get()
  }

  /// Runs a command that the protocol needs and the client did not send, and that never waits.
  /// It is not counted, recorded, or subject to `\fault`.
  public func runUnlisted(words: [String]) throws(EngineError) -> Outcome {
    let words = words.map { Array($0.utf8) }
    engines.budget.interrupt.clear()
    if mustQueue, let outcome = try admit({ .words(words, $0) }) { return outcome }
    let hosted = try currentSession()
    defer { hosted.interrupt.end() }
    return try host.execute(.words(words), in: hosted)
  }

  private var mustQueue: Bool { host.isContended }

  /// Waits until the busy engine admits some work of this session.
  /// - Returns: the result that the engine supplies instead of running it, if any.
  private func admit(_ work: (any Session) -> PendingWork) throws(EngineError) -> Outcome? {
    // A cancel request is for a statement, not for a request that ends or fails its transaction.
    var canceling: Client? = client
    if case .request = work(hosted.session), !client.isCanceledByDisconnect() { canceling = nil }
    return try engines.scheduler?.admit(
      { () throws(EngineError) in work(try currentSession().session) }, to: host, in: hosted,
      for: canceling)
  }

  /// Records a request if `\record` is on.
  private func record(_ line: () -> String?) {
    guard let record = hub.recordClient else { return }
    waitForSessions()
    let label = host.family.name + HostedSession.suffix(of: name)
    record(label, line().map(terminated))
  }

  /// Appends the terminator that a script needs and that drivers omit.
  private func terminated(_ text: String) -> String {
    // A newline may be enough. After a trailing comment, the semicolon needs its own line.
    let endings = ["", ";", "\n;"]
    let ending = endings.first { ending in
      let line = Array("\(text)\(ending)\n".utf8)
      return hosted.session.extent(of: line.span, isAtEnd: false) != .incomplete
    }
    return text + (ending ?? "")
  }

  func perform(
    _ submission: Submission, fault: ClientFault.Action? = nil,
    _ take: @escaping (StatementResult) -> Void
  ) {
    do throws(EngineError) {
      engines.budget.interrupt.clear()
      if mustQueue, let outcome = try admit(submission.makePendingWork()) {
        tracker?.take(.success(outcome), in: hosted)
        return take(.success(outcome))
      }
      if client.isCancelRequested, case .text = submission {
        client.isCancelRequested = false
        throw .interrupted()
      }
      let hosted = try currentSession()
      if let fault, try !apply(fault, in: hosted) { return }
      if !hub.flows.running.isEmpty { hub.flows.advance(before: host) }
      defer { hosted.interrupt.end() }
      tracker?.hasReachedEngine = true
      let outcome = try engines.pausable(hosted, for: client) { () throws(EngineError) in
        try host.execute(submission, in: hosted)
      }
      if hosted.hasChangedData { client.noteReportedChange(at: host) }
      if hub.samples.mayHaveAny, hosted.hasChangedData {
        hub.samples.forget(removedBy: submission, in: hosted)
      }
      guard case .blocked = outcome else { return deliver(.success(outcome), to: take) }
      tracker?.take(.success(outcome), in: hosted)
      pendingCompletion = take
    } catch {
      deliver(.failure(error), to: take)
    }
  }

  /// A node that has died sends no error. Its client sees only the closed connection.
  func deliver(_ result: StatementResult, to take: (StatementResult) -> Void) {
    if case .failure(let error) = result { client.lastError = error }
    if case .failure = result, client.hasLostNode { return client.isLost = true }
    tracker?.take(result, in: hosted)
    take(result)
  }

  /// Returns the current hosted session, which an undo may have replaced.
  private func currentSession() throws(EngineError) -> HostedSession {
    if hosted.isOpen { return hosted }
    guard let other = host.existingSession(named: name) else {
      client.isLost = true
      throw EngineError("connection", .device, "the server was restarted")
    }
    move(to: other)
    return other
  }

  /// The family's change counter, for detecting new changes; nil if it has none.
  public var changeCount: Int? {
    waitForSessions()
    return host.engine.changeCount
  }

  /// Reattaches the session after time travel, so that pushed messages and the end of any remaining
  /// wait arrive here.
  func reattach() {
    guard !hosted.isOpen else { return }
    guard let take = pendingCompletion else {
      // If the session no longer exists, the next statement reports that.
      guard let other = host.existingSession(named: name) else { return }
      move(to: other)
      // The undo left a statement blocked again whose result the client already has, so cancel it.
      if other.isWaiting, !host.isBusy { host.cancelWait(of: other) }
      return
    }
    do throws(EngineError) {
      if try currentSession().isWaiting { return }
      throw .interrupted()
    } catch {
      pendingCompletion = nil
      deliver(.failure(error), to: take)
      client.resume()
    }
  }

  private func move(to other: HostedSession) {
    hosted.listener = nil
    hosted = other
    listen()
  }

  private func listen() {
    // A weak reference would slow down every retain and release of this session.
    hosted.listener = { [unowned self] event in receive(event) }
  }

  private func receive(_ event: HostEvent) {
    switch event {
    case .finished(_, let result):
      guard let take = pendingCompletion else { return }
      pendingCompletion = nil
      if case .success = result { client.noteReportedChange(at: host) }
      deliver(result, to: take)
      client.resume()
    case .pushed(_, let push): client.takePush(push, self)
    }
  }

  /// Delivers the messages pushed to this engine's sessions now, when they must precede a response.
  public func takePushes() { host.notifyListeners() }

  /// The next rows of a result. They may be computed on demand, so this can be interrupted like the
  /// statement.
  public func next(of rows: any RowSource) throws(EngineError) -> RowBatch? {
    guard rows.isStreaming else { return logging(try rows.nextBatch(), of: rows) }
    let batch = Result { () throws(EngineError) in try computeNext(of: rows) }
    tracker?.take(batch, of: rows, in: hosted)
    return logging(try batch.get(), of: rows)
  }

  private func computeNext(of rows: any RowSource) throws(EngineError) -> RowBatch? {
    engines.budget.interrupt.clear()
    if client.hasLeft { throw .interrupted() }
    if mustQueue { _ = try admit { .read($0) } }
    hosted.interrupt.begin()
    defer { hosted.interrupt.end() }
    return try engines.pausable(hosted, for: client, rows.nextBatch)
  }

  /// Cancels the wait and responds with an error, unless the statement has finished meanwhile.
  public func endWait(_ error: EngineError) {
    guard isWaiting else { return }
    engines.prepareToCancelWait(of: hosted)
    host.notifyListeners()
    guard let take = pendingCompletion else { return }
    tracker?.hasReachedEngine = false
    tracker?.take(.failure(error), in: hosted)
    cancelWait()
    take(.failure(error))
    client.resume()
  }

  /// Cancels the wait without a response.
  public func cancelWait() {
    guard pendingCompletion != nil else { return }
    pendingCompletion = nil
    tracker?.abandon()
    if hosted.isOpen { engines.cancelWait(of: hosted) }
  }

  /// Closes the session, which rolls back its transaction, unsubscribes it and frees its name.
  public func close() {
    tracker?.abandon()
    cancelWait()
    if hosted.isOpen { engines.closeHostedSession(hosted) }
  }
}
