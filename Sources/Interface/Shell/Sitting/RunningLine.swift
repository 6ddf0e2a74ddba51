import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// A statement or command that is running. It enters the log once it is known how it has ended.
private struct RunningLine {
  let console: Console
  /// Nil if no reader wants it.
  var line: SittingLine?
  let stepBefore: UInt64
  let label: String
  private let clusterTime: Tick?
  private let movedMilliseconds: Int64
  /// A reader that begins inside a command has only the rest of it.
  private let readers: [any SittingReader]
  /// Set if the clock stands still meanwhile, so that a replay can give it the same time.
  private var earlierPin: Int64??

  var workbench: Workbench { console.workbench }
  var log: SittingLog { console.sittingLog }

  init(_ line: SittingLine?, pinsClock: Bool, at console: Console) {
    let workbench = console.workbench
    self.console = console
    self.line = line
    stepBefore = workbench.steps.last
    label = console.addressedLabel
    clusterTime = workbench.clusters.time?.now
    movedMilliseconds = workbench.clock.movedMilliseconds
    readers = console.sittingLog.readers
    guard let line else { return }
    log.lastError = nil
    log.recorder?.willRun(isSecret: line.kind == .secret, at: log.depth, of: console)
    if pinsClock, workbench.servers.connected.isEmpty, !workbench.options.servesClients {
      earlierPin = .some(workbench.clock.pin())
    }
    // The sides of a comparison have clocks of their own.
    if console.modes.runner == nil, !line.session.isEmpty {
      self.line?.milliseconds = workbench.clock.passedMilliseconds
    }
  }

  /// Releases the clock.
  /// - Returns: the line, marked if it has failed.
  func end(hasFailed: Bool) -> SittingLine? {
    if let earlierPin { workbench.clock.unpin(to: earlierPin) }
    guard var line else { return nil }
    if hasFailed, line.kind != .secret { line.noteFailure(console.script.lastFailure) }
    return line
  }

  var hasNoEffect: Bool {
    workbench.clusters.time?.now == clusterTime
      && workbench.timeline.laterSteps(after: stepBefore).allSatisfy(\.isIdle)
  }

  /// The time that has passed since it began.
  var passedTime: Tick {
    let moved = Tick(workbench.clock.movedMilliseconds - movedMilliseconds) * Ticks.millisecond
    return workbench.clusters.time.map { $0.now - (clusterTime ?? $0.now) } ?? moved
  }

  func append(_ line: SittingLine) {
    var line = line
    let last = workbench.steps.last
    line.steps = min(stepBefore, last) + 1..<last + 1
    log.append(line, for: readers)
    // The step of a line with a password stays, because a later `\undo` may revert it.
    guard line.kind == .secret,
      let change = workbench.timeline.laterSteps(after: stepBefore).last(where: { !$0.isIdle })
    else { return }
    var placeholder = SittingLine(.directive, Directive.step(family: change.family).text)
    placeholder.steps = last..<last + 1
    log.append(placeholder, for: readers)
  }
}

/// A statement on its way into the log.
struct RunningStatement {
  private let running: RunningLine
  private let session: HostedSession
  private let wasInTransaction: Bool

  init(_ text: String, _ origin: StatementOrigin, copy: FileTransfer?, at console: Console) {
    session = origin.session
    wasInTransaction = session.isInTransaction
    var line = SittingLine(
      statement: text, in: console.modes.runner == nil ? session.label : console.addressedLabel,
      sentBy: origin.sendingCommand, session.session)
    if console.workbench.servers.isAtServer(session) {
      line.dependency = .server(of: session.host.family, in: console.workbench)
    } else if line.kind == .statement {
      let read = session.session.importExport?.filesRead(by: Array(text.utf8).span).first
      line.dependency = (copy?.direction == .intoSession ? copy?.path : read).map { .file($0) }
    }
    running = RunningLine(line, pinsClock: true, at: console)
  }

  func end(hasFailed: Bool) {
    guard let line = running.end(hasFailed: hasFailed) else { return }
    guard line.hasFailed, let error = running.log.lastError else { return running.append(line) }
    let isInTransaction = wasInTransaction || session.isOpen && session.isInTransaction
    if error.category == .interrupted, running.workbench.interrupt.isSet {
      running.append(SittingLine(.stopped, ""))
      guard isInTransaction else { return }
      running.log.append(SittingLine(.directive, Directive.cancel(session: line.session).text))
    } else if running.console.modes.runner != nil
      || error.isTypo && !isInTransaction && running.hasNoEffect
        && !running.console.script.expectsFailure
    {
      running.append(SittingLine(.typo, ""))
    } else {
      running.append(line)
    }
  }
}

/// A command on its way into the log.
struct RunningCommand {
  private let action: Action
  /// Nil for a command that has no line, and hides none of those that it runs.
  private let running: RunningLine?
  private let console: Console

  init(_ command: ParsedCommand, typed: String, at console: Console) {
    self.console = console
    action = command.action
    let log = console.sittingLog
    let showsPlayback = console.player.playback != nil
    if action.recording == .omitted || action.recording == .lineUnlessPlayback && showsPlayback {
      log.recorder?.willRun(isSecret: false, at: .max, of: console)
      running = nil
      return
    }
    let line = log.wantsLines ? command.line(typed, at: console) : nil
    running = RunningLine(line, pinsClock: action.effect.pinsClock, at: console)
    log.depth += 1
  }

  func end(status: ExitStatus, hasThrown: Bool) {
    let log = console.sittingLog
    if running != nil { log.depth -= 1 }
    let ended = running?.end(hasFailed: status != .ok)
    if var lines = log.replacement.take() {
      if status != .ok { lines[lines.count - 1].noteFailure(console.script.lastFailure) }
      for line in hasThrown ? [SittingLine(.typo, "")] : lines { log.append(line) }
      return
    }
    guard let running, var line = ended else { return }
    line.leavesSession = console.addressedLabel != running.label
    line.dependency =
      line.dependency ?? .server(of: console.workbench.current.family, in: console.workbench)
    if status == .interrupted, action.effect == .time(.clock), running.passedTime > 0 {
      line.text = "\\advance \(Ticks.argumentText(running.passedTime))"
      line.hasFailed = false
    } else if line.hasFailed, hasThrown, running.hasNoEffect {
      line = SittingLine(.typo, "")
    } else if line.hasFailed, status == .interrupted {
      line = SittingLine(.stopped, "")
    } else if case .directive(let directive) = action.recording, line.kind == .command {
      line = SittingLine(.directive, directive.text, at: line.milliseconds)
    }
    running.append(line)
  }
}

extension ParsedCommand {
  fileprivate func line(_ typed: String, at console: Console) -> SittingLine {
    guard let text = PasswordText.removed(fromCommand: typed) else {
      return SittingLine(.secret, "")
    }
    let readings = [true, false].map {
      PsqlArguments(Array(typed.utf8), isPsql: $0, console.script.variables)?.words
    }
    let needsSession = action.needs != .noEngine || readings[0] != readings[1]
    var line = SittingLine(
      .command, text.split(whereSeparator: \.isNewline).joined().trimmed,
      in: needsSession ? console.addressedLabel : "")
    let input = action.inputs.first { input in
      if case .file(let path) = input { console.files.hasContent(path) } else { true }
    }
    line.dependency = .server(of: console.workbench.current.family, in: console.workbench) ?? input
    if console.modes.runner == nil { line.move = move(in: console.workbench) }
    return line
  }

  private func move(in workbench: Workbench) -> SittingLine.Move? {
    let passed: [TimelineStep]
    switch action.effect {
    case .time(.back(.steps(let count))):
      passed = workbench.timeline.pastSteps(countMax: count).steps
    case .time(.forward(.steps(let count))):
      passed = workbench.timeline.futureSteps(countMax: count).steps
    default: return nil
    }
    let (name, rest) = (command.name, arguments.words.dropFirst())
    return SittingLine.Move(passedSteps: passed.map(\.number)) { count in
      (["\\\(name) \(count)"] + rest).joined(separator: " ")
    }
  }
}

extension SittingLine.Dependency {
  /// The real server that a family's statements go to, if any.
  fileprivate static func server(of family: Family?, in workbench: Workbench) -> Self? {
    let index = workbench.familyNames.firstIndex(of: family?.name ?? "")
    return index.flatMap(workbench.servers.chosen).map {
      .server("\($0.engine.connection.endpoint)")
    }
  }
}

extension EngineError {
  /// Whether the error says that something is misspelled, and nothing about the data.
  fileprivate var isTypo: Bool {
    let suggestion = (hint ?? "").lowercased() + message.lowercased()
    return [.syntax, .usage, .unsupported].contains(category)
      || category == .reference
        && ["did you mean", "you meant", "unknown command"].contains { suggestion.contains($0) }
  }
}
