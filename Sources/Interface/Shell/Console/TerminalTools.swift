import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

/// The consumers and subscribers that run until Ctrl-C, as the real programs do.
///
/// Engines see only statements: a consumer polls after each change. A poll belongs to the step
/// before it, and is not logged, because a replay polls too.
final class TerminalTools {
  struct Listener {
    let label: String
    let poll: String?
    let stop: String
    /// The engine's change count, the cluster's time and the step after the last poll.
    var seen: [Int?] = []
    var failure: EngineError?
  }

  private let workbench: Workbench
  /// The oldest first.
  var listeners: [Listener] = []
  /// Those that Ctrl-C has ended last, which going back before that step revives.
  private var stopped: (listeners: [Listener], step: UInt64) = ([], 0)

  init(_ workbench: Workbench) { self.workbench = workbench }

  /// Replaces the listeners, after the data has been replaced.
  func restore(_ listeners: [Listener]) {
    self.listeners = listeners
    stopped = ([], 0)
  }

  private func isTyped(at console: Console) -> Bool {
    console.script.typedEntry != nil && console.runsTools && console.script.runDepth == 0
  }

  /// The statement and the session that replace a typed console consumer. It gets a session of its
  /// own, unless the user has named one, so that the prompt stays free for a producer.
  func listener(replacing statement: Span<UInt8>, in session: HostedSession, at console: Console)
    -> (text: [UInt8], session: HostedSession)?
  {
    guard isTyped(at: console), let recognize = session.host.family.shellSupport.terminalTool,
      case .consumer(let text)? = recognize(statement.statementText),
      !workbench.servers.isAtServer(session)
    else { return nil }
    guard session.name == Workbench.mainSession else { return (Array(text.utf8), session) }
    let name = (1...).lazy.map { "consumer\($0 == 1 ? "" : "\($0)")" }.first { name in
      !self.listeners.contains { $0.label == "\(session.label)/\(name)" }
    }
    return hostedSession(labelled: "\(session.label)/\(name ?? "")").map { (Array(text.utf8), $0) }
  }

  /// Starts or ends a tool, after its statement has succeeded.
  func note(
    _ statement: Span<UInt8>, in session: HostedSession, _ supports: FamilySupports,
    at console: Console
  ) {
    let isTyped = isTyped(at: console)
    guard isTyped || supports.hasPolledTools || !listeners.isEmpty, console.modes.router == nil,
      let recognize = supports.shell.terminalTool
    else { return }
    let (text, label) = (statement.statementText, session.label)
    listeners.removeAll { $0.label == label && $0.stop.lowercased() == text.lowercased() }
    guard let tool = recognize(text) else { return }
    let others = "BCDEFGH".map { "\(session.host.family.name)/\($0)" }
    let other = others.first { !(listeners.map(\.label) + [label]).contains($0) } ?? others[0]
    switch tool {
    case .producer(let line) where isTyped:
      let lines = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
      guard !lines.hasSuffix("\n\n") else { return }
      if let earlier: ProducerMode = console.modes.first() { console.modes.remove(earlier) }
      console.modes.push(ProducerMode(label: label, commandLine: line))
      console.printer.showHint(
        "Each line is a record, until Ctrl-C or an empty line. Second terminal: \(other) COMMAND")
    case .listener(let poll, let stop) where isTyped || poll != nil:
      listeners.removeAll { $0.label == label && $0.stop == stop }
      listeners.append(.init(label: label, poll: poll, stop: stop))
      guard isTyped else { return }
      console.printer.showHint(
        "\(label) prints what arrives, until Ctrl-C. Second terminal: \(other) COMMAND")
    default: break
    }
  }

  func hostedSession(labelled label: String) -> HostedSession? {
    workbench.address(labelled: label).flatMap {
      try? workbench.hostedSession(family: $0, session: $1)
    }
  }

  /// Ctrl-C: ends the current session's listener, or else the newest one.
  func endListener(at console: Console) {
    guard console.runsTools, workbench.currentSessionIfOpen?.isWaiting != true,
      let label = (listeners.last { $0.label == workbench.current.label } ?? listeners.last)?.label
    else { return }
    let ended = listeners.filter { $0.label == label }
    listeners.removeAll { $0.label == label }
    guard let session = hostedSession(labelled: label) else { return }
    console.sittingLog.appendPlayedTime()
    for listener in ended {
      _ = console.run(Array(listener.stop.utf8).span, StatementOrigin(session: session))
    }
    stopped = (ended, workbench.newestUndoStep)
  }

  /// Prints what has arrived for the consumers.
  /// - Parameter isIdle: time that plays is no reason to poll, unless something has changed.
  func poll(isIdle: Bool = false, at console: Console, to output: any TextOutput) {
    if listeners.isEmpty, stopped.listeners.isEmpty { return }
    if !stopped.listeners.isEmpty, workbench.newestUndoStep < stopped.step {
      listeners += exchange(&stopped.listeners, with: [])
    }
    // After going back, a poll would discard the later steps.
    guard listeners.contains(where: { $0.poll != nil }), console.modes.runner == nil,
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
    listeners = listeners.compactMap { listener in
      guard listener.poll != nil else { return listener }
      guard let session = hostedSession(labelled: listener.label) else { return nil }
      let now = state(of: session)
      let isCurrent = isIdle ? now.first == listener.seen.first : now == listener.seen
      return isCurrent || session.host.isBusy ? listener : poll(listener, in: session, to: output)
    }
    for index in listeners.indices where listeners[index].poll != nil {
      listeners[index].seen =
        hostedSession(labelled: listeners[index].label).map(state) ?? []
    }
  }

  /// - Returns: nil if the listener has ended.
  private func poll(
    _ listener: Listener, in session: HostedSession, to output: any TextOutput
  )
    -> Listener?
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
