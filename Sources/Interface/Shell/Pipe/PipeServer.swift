import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Implements `loupe pipe`: reads one JSON request per line, and writes one response per line in
/// the same order.
///
/// Between requests it sleeps until input arrives or an engine's deadline passes, so blocked
/// statements time out on schedule. Their results are reported in the next response.
public final class PipeServer {
  private let workbench: Workbench
  private lazy var commandChecks = workbench.families.map(\.shellSupport.isCommand)
  private let output: any TextOutput
  private let files: any FileStore
  private var reader: LineReader
  private var waits = PipeWaits()
  /// The requests that completed since the last response.
  private var completed: [[UInt8]] = []
  private var response: [UInt8] = []

  public init(
    _ workbench: Workbench, input: any InputSource, output: any TextOutput,
    files: any FileStore = NoFiles()
  ) {
    self.workbench = workbench
    self.files = files
    self.output = output
    reader = LineReader(input)
  }

  /// Serves requests until the input ends, the output is closed, or the process is asked to exit.
  /// - Returns: the read error that ended the input, if any.
  @discardableResult
  public func run() -> EngineError? {
    while !output.isClosed, !workbench.interrupt.isFinal {
      waitForRequest()
      guard let end = reader.nextLineEnd() else { break }
      let line = reader.buffer[reader.start..<end]
      if !line.allSatisfy(Whitespace.contains) { serve(line) }
      reader.consume(to: end)
    }
    output.flush()
    return reader.source.failure
  }

  /// If no request is buffered, flushes the output and runs timers until one arrives.
  private func waitForRequest() {
    // Check only the buffer: polling for more input would cost as much as the write it saves.
    guard reader.bufferedLineEnd == nil else { return }
    // No response depends on this or on the timers below. The next write reports a failing disk.
    try? workbench.engines.flushBuffers()
    output.flush()
    while let milliseconds = workbench.time.hasIdleWork
      ? 0 : workbench.timekeeper.millisecondsToDeadline
    {
      if reader.source.waitForInput(milliseconds: milliseconds) { return }
      workbench.time.doIdleWork()
      try? workbench.timekeeper.advanceDue()
      collectFinished()
    }
  }

  private func serve(_ line: ArraySlice<UInt8>) {
    response.removeAll(keepingCapacity: true)
    do throws(PipeRequest.InvalidRequest) {
      let request = try PipeRequest(parsing: line)
      workbench.interrupt.clear()
      if request.family == "workbench" {
        serveCommands(request)
      } else {
        serveStatements(request)
      }
    } catch {
      let refusal = EngineError("request", .usage, error.message)
      write(PipeResult(error: PipeResponse.json(of: refusal, in: "")), id: error.id)
    }
    // An interrupt that has canceled this request must not also end the wait for the next one.
    workbench.interrupt.clear()
    output.write(response)
  }

  // Statement requests.

  private func serveStatements(_ request: PipeRequest) {
    var result = PipeResult()
    do throws(EngineError) {
      let family = try workbench.families.requireIndex(named: request.family)
      let hostedSession = try workbench.hostedSession(family: family, session: request.session)
      if case .words(let words) = request.body, commandChecks[family]?(words) == false {
        throw .usage(
          "'args' is not a command of this family", hint: "Send the statement as 'text'.")
      }
      run(request, in: hostedSession, &result)
      collectFinished()
      addPushes(of: hostedSession, isRequested: request.body == .text([]), &result)
    } catch {
      result.error = PipeResponse.json(of: error, in: "")
    }
    write(result, id: request.id)
  }

  private func run(
    _ request: PipeRequest, in hostedSession: HostedSession, _ result: inout PipeResult
  ) {
    switch request.body {
    case .words(let words):
      do throws(EngineError) {
        let outcome = try workbench.execute(.words(words), in: hostedSession)
        if try !add(outcome, to: &result) {
          waits.add(PipeWaits.Wait(id: request.id), of: hostedSession)
        }
      } catch {
        result.error = PipeResponse.json(of: error, in: "")
      }
    case .text(let text):
      let statements = PipeStatements(text: text, parameters: request.parameters)
      if let rest = runStatements(statements, in: hostedSession, &result) {
        waits.add(PipeWaits.Wait(id: request.id, rest: rest), of: hostedSession)
      }
    }
  }

  /// Runs statements until all are done, one fails or one blocks.
  /// - Returns: the statements to run after a blocked one completes; nil if none blocked.
  private func runStatements(
    _ statements: PipeStatements, in hostedSession: HostedSession, _ result: inout PipeResult
  ) -> PipeStatements? {
    var statements = statements
    do throws(EngineError) {
      while let range = try statements.next(in: hostedSession) {
        let outcome = try StatementFiles(files, workbench).execute(
          statements.text.span.extracting(range), in: hostedSession,
          parameters: statements.parameters)
        if try !add(outcome, to: &result) { return statements }
      }
    } catch {
      result.error = PipeResponse.json(
        of: error, in: String(decoding: statements.text, as: UTF8.self), at: statements.lastStart)
    }
    return nil
  }

  /// - Returns: false if the statement is blocked.
  private func add(_ outcome: Outcome, to result: inout PipeResult) throws(EngineError) -> Bool {
    if case .blocked(let session) = outcome {
      result.isBlocked = true
      result.waitsFor = session
      return false
    }
    try flushChanges()
    try result.add(outcome, workbench.budget)
    return true
  }

  /// A request fails if its changes cannot be written to the log.
  private func flushChanges() throws(EngineError) {
    if !workbench.store.isInMemory { try workbench.engines.flushChanges() }
  }

  /// Adds the session's pushed messages to the last outcome, or to a new one.
  private func addPushes(
    of hostedSession: HostedSession, isRequested: Bool, _ result: inout PipeResult
  ) {
    let pushes = hostedSession.host.takePushes(of: hostedSession).compactMap(Self.push)
    guard isRequested || !pushes.isEmpty else { return }
    result.add(PipeResponse.pushes(pushes))
  }

  private static func push(_ event: HostEvent) -> Push? {
    switch event {
    case .finished: nil
    case .pushed(_, let push): push
    }
  }

  // Blocked statements.

  /// Matches finished waits with their requests, and runs the statements that they blocked.
  private func collectFinished() {
    for host in workbench.engines.openHosts {
      while true {
        let finished = host.takeFinishedWaits()
        guard !finished.isEmpty else { break }
        for case .finished(let hostedSession, let outcome) in finished {
          complete(outcome, of: hostedSession)
        }
      }
    }
  }

  private func complete(_ outcome: Result<Outcome, EngineError>, of hostedSession: HostedSession) {
    guard let wait = waits.removeFirst(of: hostedSession) else { return }
    var result = PipeResult(outcomes: wait.outcomes)
    do throws(EngineError) {
      _ = try add(try outcome.get(), to: &result)
      if let rest = wait.rest, let later = runStatements(rest, in: hostedSession, &result) {
        let next = PipeWaits.Wait(id: wait.id, outcomes: result.outcomes, rest: later)
        return waits.add(next, of: hostedSession)
      }
    } catch {
      let text = wait.rest.map { String(decoding: $0.text, as: UTF8.self) } ?? ""
      result.error = PipeResponse.json(of: error, in: text, at: wait.rest?.lastStart ?? 0)
    }
    completed.append(result.completed(id: wait.id))
  }

  // Backslash command requests.

  private lazy var log = SittingLog(workbench)

  private func serveCommands(_ request: PipeRequest) {
    var result = PipeResult()
    guard case .text(let text) = request.body else {
      result.error = PipeResponse.json(
        of: .usage("workbench commands are sent as 'text', not as 'args'"), in: "")
      return write(result, id: request.id)
    }
    for line in String(decoding: text, as: UTF8.self).split(whereSeparator: \.isNewline) {
      do throws(EngineError) {
        let arguments = try CommandArguments(parsing: String(line), in: workbench, files: files)
        let outcome = try ParsedCommand(arguments).run(into: log, at: nil, files: files)
        try flushChanges()
        if let outcome { try result.add(outcome, workbench.budget) }
      } catch {
        result.error = PipeResponse.json(of: error, in: "")
        break
      }
    }
    collectFinished()
    waits.removeClosed(workbench)
    write(result, id: request.id)
  }

  // Responses.

  private func write(_ result: PipeResult, id: [UInt8]) {
    result.write(id: id, completed: completed, to: &response)
    completed.removeAll(keepingCapacity: true)
  }
}
