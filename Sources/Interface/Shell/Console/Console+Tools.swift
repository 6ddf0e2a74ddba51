import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

/// The producer, consumers and subscribers that run until Ctrl-C, as the real programs do.
///
/// Engines see only statements: one for each line of a producer, and a consumer's poll after each
/// change. A poll belongs to the step before it, and is not logged, because a replay polls too.
struct TerminalTools {
  struct Listener {
    let label: String
    let poll: String?
    let stop: String
    /// The engine's change count, the cluster's time and the step after the last poll.
    var seen: [Int?] = []
    var failure: EngineError?
  }

  var producer: (label: String, commandLine: String)?
  /// The oldest first.
  var listeners: [Listener] = []
  /// Those that Ctrl-C has ended last, which going back before that step revives.
  var stopped: (listeners: [Listener], step: UInt64) = ([], 0)
}

extension Console {
  /// Whether this is the console of the user's own prompt, and not of a lesson or a script.
  var isOwnPrompt: Bool { hooks.edit != nil }

  /// Whether typed statements can start tools.
  var runsTools: Bool { isOwnPrompt && comparison == nil && script.race == nil }

  private var isTyped: Bool { runsTools && script.typedEntry != nil && script.runDepth == 0 }

  /// The statement and the session that replace a typed console consumer. It gets a session of its
  /// own, unless the user has named one, so that the prompt stays free for a producer.
  func listener(replacing statement: Span<UInt8>, in session: HostedSession)
    -> (text: [UInt8], session: HostedSession)?
  {
    guard isTyped, let recognize = session.host.family.shellSupport.terminalTool,
      case .consumer(let text)? = recognize(text(statement)), !workbench.servers.isAtServer(session)
    else { return nil }
    guard session.name == Workbench.mainSession else { return (Array(text.utf8), session) }
    let name = (1...).lazy.map { "consumer\($0 == 1 ? "" : "\($0)")" }.first { name in
      !self.tools.listeners.contains { $0.label == "\(session.label)/\(name)" }
    }
    return hostedSession(labelled: "\(session.label)/\(name ?? "")").map { (Array(text.utf8), $0) }
  }

  /// Called after a statement has succeeded.
  func noteTool(_ statement: Span<UInt8>, in session: HostedSession) {
    guard comparison == nil, let recognize = session.host.family.shellSupport.terminalTool else {
      return
    }
    let (text, label) = (text(statement), session.label)
    tools.listeners.removeAll { $0.label == label && $0.stop.lowercased() == text.lowercased() }
    guard let tool = recognize(text) else { return }
    let others = "BCDEFGH".map { "\(session.host.family.name)/\($0)" }
    let other = others.first { !(tools.listeners.map(\.label) + [label]).contains($0) } ?? others[0]
    switch tool {
    case .producer(let line) where isTyped:
      let lines = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
      guard !lines.hasSuffix("\n\n") else { return }
      tools.producer = (label, line)
      hint(
        "Each line is a record, until Ctrl-C or an empty line. Second terminal: \(other) COMMAND")
    case .listener(let poll, let stop) where isTyped || poll != nil:
      tools.listeners.removeAll { $0.label == label && $0.stop == stop }
      tools.listeners.append(.init(label: label, poll: poll, stop: stop))
      guard isTyped else { return }
      hint("\(label) prints what arrives, until Ctrl-C. Second terminal: \(other) COMMAND")
    default: break
    }
  }

  private func hint(_ text: String) {
    printer.output.write(printer.presentation.palette.painted(text, as: .dim) + "\n")
  }

  private func hostedSession(labelled label: String) -> HostedSession? {
    session(labelled: label).flatMap { try? workbench.hostedSession(family: $0, session: $1) }
  }

  // The producer.

  /// Whether typed text is for the running producer. Commands and other sessions' lines are not.
  public func isRecord(_ text: String) -> Bool {
    guard tools.producer != nil else { return false }
    let word = String(text.prefix { !$0.isWhitespace })
    if word.hasPrefix("\\") { return !Self.hasCommand(named: String(word.dropFirst())) }
    // A record can begin with a path, such as `doc/readme.md`.
    guard word.contains("/"), word.count < text.trimmed.count,
      let (family, name) = session(labelled: word)
    else { return true }
    let host = workbench.engines.isOpen(family) ? try? workbench.engines.localHost(family) : nil
    return name.count != 1 && host?.existingSession(named: name) == nil
  }

  /// Sends typed lines. An empty one ends the producer.
  public func send(records text: String) {
    guard let (label, commandLine) = tools.producer else { return }
    guard !text.isEmpty, let session = hostedSession(labelled: label) else {
      return tools.producer = nil
    }
    sittingLog.appendPlayedTime()
    let lines = text.split(separator: "\n").joined(separator: "\n")
    _ = run(Array("\(commandLine)\n\(lines)\n\n".utf8).span, in: session, at: nil, isVerbatim: true)
  }

  // Listeners.

  /// Ctrl-C: ends the producer, or else the current session's listener, or else the newest one.
  public func endTool() {
    guard runsTools, tools.producer.take() == nil,
      workbench.currentSessionIfOpen?.isWaiting != true,
      let label =
        (tools.listeners.last { $0.label == workbench.current.label } ?? tools.listeners.last)?
        .label
    else { return }
    let ended = tools.listeners.filter { $0.label == label }
    tools.listeners.removeAll { $0.label == label }
    guard let session = hostedSession(labelled: label) else { return }
    sittingLog.appendPlayedTime()
    for listener in ended { _ = run(Array(listener.stop.utf8).span, in: session, at: nil) }
    tools.stopped = (ended, workbench.newestUndoStep)
  }

  /// Prints what has arrived for the consumers.
  /// - Parameter isIdle: time that plays is no reason to poll, unless something has changed.
  func pollListeners(isIdle: Bool = false, to output: any TextOutput) {
    if !tools.stopped.listeners.isEmpty, workbench.newestUndoStep < tools.stopped.step {
      tools.listeners += exchange(&tools.stopped.listeners, with: [])
    }
    // After going back, a poll would discard the later steps.
    guard tools.listeners.contains(where: { $0.poll != nil }), comparison == nil,
      workbench.steps.last == workbench.newestUndoStep,
      workbench.timeline.futureSteps(countMax: 1).steps.isEmpty, !workbench.interrupt.isSet
    else { return }
    workbench.steps.holdLast()
    defer { workbench.steps.release() }
    func state(of session: HostedSession) -> [Int?] {
      let engine = session.host.engine
      return [
        engine.changeCount, (engine as? ClusterEngine)?.cluster.network.now,
        Int(workbench.steps.last),
      ]
    }
    tools.listeners = tools.listeners.compactMap { listener in
      guard listener.poll != nil else { return listener }
      guard let session = hostedSession(labelled: listener.label) else { return nil }
      let now = state(of: session)
      let isCurrent = isIdle ? now.first == listener.seen.first : now == listener.seen
      return isCurrent || session.host.isBusy ? listener : poll(listener, in: session, to: output)
    }
    for index in tools.listeners.indices where tools.listeners[index].poll != nil {
      tools.listeners[index].seen =
        hostedSession(labelled: tools.listeners[index].label).map(state) ?? []
    }
  }

  /// - Returns: nil if the listener has ended.
  private func poll(
    _ listener: TerminalTools.Listener, in session: HostedSession, to output: any TextOutput
  )
    -> TerminalTools.Listener?
  {
    var listener = listener
    let statement = Array((listener.poll ?? "").utf8)
    func show(_ line: String) {
      output.write(TerminalText.escaped("\(listener.label)> \(line)\n", keepsColors: false))
    }
    do throws(EngineError) {
      var hasRows = true
      while hasRows {
        let outcome = try session.host.execute(statement.span, in: session)
        guard case .rows(let rows) = outcome else {
          if case .tag(let text, _) = outcome, !text.isEmpty { show(text) }
          return nil
        }
        hasRows = false
        while let batch = try rows.nextBatch() {
          for row in 0..<batch.rowCount {
            show(String(decoding: batch.cell(row: row, column: 0) ?? [], as: UTF8.self))
            hasRows = true
          }
        }
      }
      listener.failure = nil
    } catch {
      if exchange(&listener.failure, with: error) != error { show(error.message) }
    }
    return listener
  }
}
