import EngineAPI
import EngineHost
import Simulation
import Topologies
import Workbench

/// Makes the log's line of each statement and command, once it is known how that has ended.
extension Console {
  /// A line that is running.
  struct OpenLine {
    fileprivate var line: SittingLine?
    fileprivate let step: UInt64
    fileprivate let clusterTime: Tick?
    fileprivate let movedMilliseconds: Int64
    fileprivate let label: String
    fileprivate let recorder: Recorder?
    fileprivate var wasInTransaction = false
    /// Set if the clock stands still meanwhile, so that a replay can give it the same time.
    fileprivate var earlierPin: Int64??
  }

  /// Commands that behave the same in every family and session, and at any time.
  private static let sessionFreeCommands: Set = [
    "timing", "format", "x", "pset", "o", "echo", "qecho", "warn", "unset",
  ]
  /// Commands for the person at the prompt. What they run is logged as if it had been typed.
  private static let unloggedCommands: Set = [
    "record", "e", "!", "help", "history", "learn", "recover", "quit",
  ]
  private static let readingCommands: Set = [
    "import", "run", "ir", "copy", "compare", "race", "judge", "shake", "replay",
  ]

  /// The session that a line without a prefix goes to.
  var addressedLabel: String {
    guard let (family, session) = comparison?.address else { return workbench.current.label }
    return workbench.familyNames[family] + HostedSession.suffix(of: session)
  }

  private func open(_ line: SittingLine?, pinsClock: Bool) -> OpenLine {
    var open = OpenLine(
      line: line, step: workbench.steps.last, clusterTime: workbench.clusters.time?.now,
      movedMilliseconds: workbench.clock.movedMilliseconds,
      label: addressedLabel, recorder: sittingLog.recorder)
    guard line != nil else { return open }
    sittingLog.lastError = nil
    sittingLog.recorder?.willRun(isSecret: line?.kind == .secret, at: sittingLog.depth, of: self)
    if pinsClock, workbench.servers.connected.isEmpty, !workbench.options.servesClients {
      open.earlierPin = .some(workbench.clock.pin())
    }
    // The sides of a comparison have clocks of their own.
    if comparison == nil, line?.session.isEmpty == false {
      open.line?.milliseconds = workbench.clock.passedMilliseconds
    }
    return open
  }

  // Statements.

  func beginLine(_ statement: String, in session: HostedSession, copy: FileTransfer?) -> OpenLine {
    var line = line(
      of: statement, in: comparison == nil ? session.label : addressedLabel,
      sentBy: sittingLog.sendingCommand.take(), session.session)
    if workbench.servers.isAtServer(session) {
      line.dependency = serverDependency(of: session.host.family.name)
    } else if line.kind == .statement {
      let read = session.session.importExport?.filesRead(by: Array(statement.utf8).span).first
      line.dependency = (copy?.direction == .intoSession ? copy?.path : read).map { .file($0) }
    }
    var open = open(line, pinsClock: true)
    open.wasInTransaction = session.isInTransaction
    return open
  }

  func endLine(_ open: OpenLine, in session: HostedSession, hasFailed: Bool) {
    if let pin = open.earlierPin { workbench.clock.unpin(to: pin) }
    guard var line = open.line else { return }
    line.hasFailed = hasFailed && line.kind == .statement
    if line.hasFailed { line.failureCode = script.lastFailure?.requiredCode }
    let isInTransaction = open.wasInTransaction || session.isOpen && session.isInTransaction
    if line.hasFailed, let error = sittingLog.lastError {
      if error.category == .interrupted, workbench.interrupt.isSet {
        let text = Directive.cancel(session: line.session).text
        sittingLog.append(leavingOut(open, as: .stopped))
        guard isInTransaction else { return }
        line = SittingLine(.directive, text)
      } else if comparison != nil || error.isTypo && !isInTransaction && hasNoEffect(open) {
        line = leavingOut(open)
      }
    }
    append(line, of: open)
  }

  /// The step of a line with a password stays, because a later `\undo` may revert it.
  private func append(_ line: SittingLine, of open: OpenLine) {
    sittingLog.append(line)
    guard line.kind == .secret else { return }
    _ = leavingOut(open)
    guard let change = workbench.timeline.laterSteps(after: open.step).last(where: { !$0.isIdle })
    else {
      return
    }
    sittingLog.stepWeights[workbench.steps.last] = nil
    sittingLog.append(SittingLine(.directive, Directive.step(family: change.family).text))
  }

  /// - Parameter command: the `\gset` or `\gx` after the statement.
  func line(of statement: String, in label: String, sentBy command: String?, _ session: any Session)
    -> SittingLine
  {
    let text = statement.trimmed
    guard !session.hasPassword(in: text) else { return SittingLine(.secret, "") }
    if let command {
      let hasComment = text.split(separator: "\n").last?.contains("--") == true
      return SittingLine(.statement, text + (hasComment ? "\n" : " ") + command, in: label)
    }
    // A statement of `-c`, or one before `\g`, needs no semicolon. In a script it does.
    let ending = ["", ";", "\n;", "\n"].first { ending in
      session.extent(of: Array((text + ending + "\n").utf8).span, isAtEnd: false) != .incomplete
    }
    return SittingLine(.statement, text + (ending ?? ""), in: label)
  }

  // Commands.

  /// - Returns: nil for a command that has no line, and hides none.
  func beginLine(_ typed: String, of call: MetaCall) -> OpenLine? {
    let name = call.command.name
    let repeats = name == "watch" && call.arguments.first.flatMap(Double.init) != nil
    let controls = (comparison?.sides[0].console ?? self).player.isControl(call)
    guard !Self.unloggedCommands.contains(name), !controls, !player.isControl(call), !repeats,
      name != "race" || racePath(in: call.arguments) != nil
    else {
      sittingLog.recorder?.willRun(isSecret: false, at: .max, of: self)
      return nil
    }
    let acts =
      [.time, .engine, .faults, .data].contains(call.command.group)
      || ["topology", "load", "compare"].contains(name)
    let open = open(sittingLog.wantsLines ? line(typed, of: call) : nil, pinsClock: acts)
    sittingLog.depth += 1
    return open
  }

  func endLine(_ open: OpenLine, of call: MetaCall, status: ExitStatus, hasThrown: Bool) {
    sittingLog.depth -= 1
    if let pin = open.earlierPin { workbench.clock.unpin(to: pin) }
    guard var line = open.line, experiments.unloggedLines == nil else { return }
    line.hasFailed = status != .ok && line.kind == .command
    if line.hasFailed { line.failureCode = script.lastFailure?.requiredCode }
    line.leavesSession = addressedLabel != open.label
    if status == .interrupted, call.command.name == "advance", let text = advance(since: open) {
      (line.text, line.hasFailed) = (text, false)
    } else if line.hasFailed, hasThrown && hasNoEffect(open) {
      line = leavingOut(open)
    } else if line.hasFailed, status == .interrupted {
      line = leavingOut(open, as: .stopped)
    } else if call.command.name == "save", line.kind == .command {
      line = SittingLine(.directive, Directive.save.text, at: line.milliseconds)
    } else if call.command.name == "connect", line.dependency == nil {
      line.dependency = serverDependency(of: workbench.current.family?.name ?? "")
    }
    guard line.kind != .command || !line.text.isEmpty else { return }
    // A recording that has begun inside the command has only the rest of it.
    let recorder = sittingLog.recorder
    if recorder !== open.recorder { sittingLog.recorder = nil }
    // The line that opens a comparison is not one of its steps.
    let experiment = call.command.name == "compare" ? sittingLog.experiment.take() : nil
    append(line, of: open)
    (sittingLog.recorder, sittingLog.experiment) = (recorder, experiment ?? sittingLog.experiment)
  }

  /// The `\advance` for the time that has passed since a line began; nil if none has.
  private func advance(since open: OpenLine) -> String? {
    let moved = Tick(workbench.clock.movedMilliseconds - open.movedMilliseconds) * Ticks.millisecond
    let passed = workbench.clusters.time.map { $0.now - (open.clusterTime ?? $0.now) } ?? moved
    return passed > 0 ? "\\advance \(Ticks.argumentText(passed))" : nil
  }

  private func line(_ typed: String, of call: MetaCall) -> SittingLine {
    guard let text = PasswordText.removed(fromCommand: typed) else {
      return SittingLine(.secret, "")
    }
    let name = call.command.name
    let readings = [true, false].map {
      PsqlArguments(Array(typed.utf8), isPsql: $0, script.variables)?.words
    }
    var needsSession = !Self.sessionFreeCommands.contains(name)
    if name == "connect" { needsSession = AddressSecret.start(in: call.rest[...]) == nil }
    if name == "set" { needsSession = call.arguments.first == "AUTOCOMMIT" }
    var line = SittingLine(
      .command, recounted(call) ?? text.split(whereSeparator: \.isNewline).joined().trimmed,
      in: needsSession || readings[0] != readings[1] ? addressedLabel : "")
    if name == "open" {
      line.dependency = .folder(call.arguments.first ?? "")
    } else if Self.readingCommands.contains(name), !call.arguments.contains("to") {
      let words = call.arguments.map { String($0.filter { $0 != "'" }) }
      line.dependency = words.first(where: files.hasContent).map { .file($0) }
    }
    if let server = serverDependency(of: workbench.current.family?.name ?? "") {
      line.dependency = server
    }
    return line
  }

  /// A command that counts steps, with the count that a script needs, which lacks the typos.
  /// - Returns: nil if that is the same, and an empty text if it is 0.
  private func recounted(_ call: MetaCall) -> String? {
    let (name, weights) = (call.command.name, sittingLog.stepWeights)
    guard ["back", "forward", "rewind"].contains(name), !weights.isEmpty, comparison == nil,
      let count = Int(call.arguments.first ?? "1"), count > 0
    else { return nil }
    let window =
      name == "forward"
      ? workbench.timeline.futureSteps(countMax: count)
      : workbench.timeline.pastSteps(countMax: count)
    let own = window.steps.reduce(0) { $0 + (weights[$1.number] ?? 1) }
    guard own != window.steps.count else { return nil }
    return own == 0
      ? "" : (["\\\(name) \(own)"] + call.arguments.dropFirst()).joined(separator: " ")
  }

  // Both.

  private func serverDependency(of family: String) -> SittingLine.Dependency? {
    let server = workbench.familyNames.firstIndex(of: family).flatMap(workbench.servers.chosen)
    return server.map { .server("\($0.engine.connection.endpoint)") }
  }

  private func hasNoEffect(_ open: OpenLine) -> Bool {
    workbench.clusters.time?.now == open.clusterTime
      && workbench.timeline.laterSteps(after: open.step).allSatisfy(\.isIdle)
  }

  private func leavingOut(_ open: OpenLine, as kind: SittingLine.Kind = .typo) -> SittingLine {
    for step in stride(from: open.step + 1, through: workbench.steps.last, by: 1) {
      sittingLog.stepWeights[step] = 0
    }
    return SittingLine(kind, "")
  }

  /// - Parameter line: any text between statements.
  func note(comment line: String) {
    guard observer != nil || sittingLog.wantsLines,
      let mark = ["#", "--", "//"].first(where: line.hasPrefix), !line.hasPrefix("#!"),
      case let text = String(line.drop { $0 == mark.first }).trimmed, !text.isEmpty,
      !workbench.passwords.isIn(text)
    else { return }
    if script.runDepth <= 1 { observer?(.comment(text)) }
    sittingLog.append(SittingLine(.comment, text))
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
