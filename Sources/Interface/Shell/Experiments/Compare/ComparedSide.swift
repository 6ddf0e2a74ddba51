import Experiments
import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

/// One side of a comparison: a copy of the workbench under a setting, with its history.
final class ComparedSide {
  let setting: String
  let console: Console
  /// The output that commands write to the side's console.
  let written = TextBuffer()
  private(set) var history: SideHistory
  /// The results of `\gset` on this side.
  var variables = Variables()
  /// The kinds of anomaly that the transcript has announced, with the step of their witness.
  var shownAnomalies: [(name: String, step: Int?)] = []
  let family: Int
  private let check: HistoryCheck
  /// The newest step of the undo history when the comparison began.
  private(set) var firstUndoStep: UInt64 = 0
  /// The setting's statements that each session needs.
  private(set) var sessionSetup: [SideSetting.Statement] = []
  /// What the database has said about those statements, such as a refusal.
  private(set) var settingNotices: [String] = []
  private var checkedRevision = -1
  private var lostWrites = LostWrites()
  /// The side began with waiting requests of an earlier load.
  private let inheritsLoad: Bool
  private var transactions: [RecordedTransaction] = []

  var workbench: Workbench { console.workbench }
  var isCluster: Bool { workbench.engines.isReplicated(family) }

  init(_ parsed: SideSetting, of original: Console) throws(EngineError) {
    setting = parsed.text
    family = parsed.family
    console = try original.copied(output: written, errors: written)
    history = SideHistory(console.sittingLog)
    console.printer.presentation = Presentation(format: .aligned)
    console.watch = Watch()
    console.player.isDriven = original.printer.presentation.hasPrompt
    console.player.isInLockstep = true
    if family != console.workbench.current.familyIndex {
      console.workbench.current.switchTo(family: family)
    }
    // The clients of an earlier load would not have this side's setting.
    inheritsLoad = try LoadExperiment(console.workbench).forget() && parsed.topology == nil
    if parsed.topology != nil { _ = try console.workbench.leaveCluster(family) }
    var origin = try Self.reference(for: console)
    if let topology = parsed.topology, topology != "standalone" {
      try console.workbench.replicate(
        family, on: try Topology(parsing: CommandArguments.words(of: topology)))
      // One node would refuse a schema that names the data centers of a ring.
      let hasDataCenters = CommandArguments.words(of: topology.lowercased()).contains {
        $0.hasPrefix("dcs=") || $0.hasPrefix("regions=")
      }
      if hasDataCenters, console.workbench.families[family].shellSupport.namedSettings["all"] != nil
      {
        origin = try Self.reference(for: console)
      }
    }
    check = HistoryCheck(
      origin: origin, isSharded: console.workbench.engines.forks(of: family).current == "@sharded")
    for statement in try classify(parsed.statements) { _ = execute(statement, step: 0) }
    firstUndoStep = workbench.newestUndoStep
  }

  static func all(_ settings: [SideSetting], of console: Console) throws(EngineError)
    -> [ComparedSide]
  {
    var sides: [ComparedSide] = []
    for setting in settings {
      do throws(EngineError) { sides.append(try ComparedSide(setting, of: console)) } catch {
        let names = console.workbench.families[setting.family].shellSupport.namedSettings.keys
        throw .usage(
          "cannot apply the setting '\(setting.text)': \(error.message)",
          hint: error.hint
            ?? "A setting is a topology, a statement, or one of: "
            + (["default"] + names.sorted()).joined(separator: ", ") + ".")
      }
    }
    return sides
  }

  /// A copy without faults. If the data is in a cluster, all of its replicas take part in reads.
  private static func reference(for console: Console) throws(EngineError) -> ReferenceEngine.Origin
  {
    let nodes = console.workbench.engines.nodeNames(of: console.workbench.current.familyIndex)
    guard !nodes.isEmpty else { return try .init(console, isIdeal: true) }
    let origin = try console.copied(output: TextBuffer(), errors: TextBuffer())
    let strongest = origin.workbench.current.family?.shellSupport.namedSettings["all"]
    for line in ["\\heal"] + nodes.map({ "\\start \($0)" }) + ["\\advance 10s", strongest ?? ""] {
      _ = origin.runText(line)
    }
    return try .init(origin, isIdeal: true)
  }

  /// Tries the statements on a copy, to learn which of them affect only their session.
  /// - Returns: the remaining statements, which change data.
  private func classify(_ statements: [SideSetting.Statement]) throws(EngineError) -> [SideSetting
    .Statement]
  {
    guard !statements.isEmpty else { return [] }
    // A named setting that works without data does not depend on it, and a copy can take seconds.
    if statements.allSatisfy(\.isNamed), !workbench.engines.isReplicated(family),
      workbench.currentSessionIfOpen?.isInTransaction != true
    {
      let empty = workbench.blank()
      empty.current.switchTo(family: family)
      if let setup = try? classify(statements, on: empty), settingNotices.isEmpty { return setup }
      sessionSetup = []
      settingNotices = []
    }
    return try classify(statements, on: try workbench.copied())
  }

  private func classify(_ statements: [SideSetting.Statement], on trial: Workbench)
    throws(EngineError) -> [SideSetting.Statement]
  {
    var setup: [SideSetting.Statement] = []
    let session = try trial.currentSession()
    for statement in statements {
      let before = session.host.engine.changeCount
      let result = HostedClient(session, on: trial, files: console.files).submit(statement.text)
      if let error = result?.thrownError { throw error }
      if let error = result?.failure {
        settingNotices.append("Cannot apply the setting '\(setting)': \(error.message)")
      }
      for notice in result?.makeOutcome?().notices ?? [] {
        settingNotices.append("\(setting): \(notice.body)")
      }
      let isShared = session.host.engine.changeCount != before && !session.isInTransaction
      if isShared { setup.append(statement) } else { sessionSetup.append(statement) }
    }
    return setup
  }

  /// The verdict so far. The checker runs once for each change of the history.
  /// - Parameter finalRead: nil for none, because it is too slow for every step.
  func verdict(finalRead: FinalRead.Target?) -> ComparisonVerdict {
    inOwnFamily {
      var findings = typedFindings()
      let hasLoad = inheritsLoad || history.commands.values.contains { $0.loadSharesData != nil }
      var load = hasLoad ? workbench.loads.viewModel() : nil
      if let finalRead {
        load = load.map { FinalRead.completing($0, of: workbench, on: finalRead) }
        if findings.needsFinalRead, let read = try? FinalRead(after: workbench, on: finalRead) {
          var final = FinalDataCheck(history, check, family: family, without: findings.lostTimes)
          final.run(on: read, hasLoad: hasLoad)
          findings.final = final
        }
      }
      var verdict = ComparisonVerdict(history, findings, isCluster: isCluster, load: load)
      if finalRead != nil || check.anomaly != nil { verdict.graph = check.graph(of: transactions) }
      return verdict
    }
  }

  /// Empty while a load is running.
  var verdictsOfEndedLoads: [GuaranteeVerdict] {
    inOwnFamily {
      guard !workbench.loads.isRunning, let view = workbench.loads.viewModel() else { return [] }
      return FinalRead.completing(view, of: workbench, on: .copy).verdicts
    }
  }

  private func typedFindings() -> TypedFindings {
    let operations = history.operations
    // The reference runs no load, so it cannot predict results that a load may have changed.
    let sharing = operations.first { history.commands[$0.time]?.loadSharesData == true }
    let end = inheritsLoad ? 0 : sharing?.time ?? .max
    if checkedRevision != history.revision {
      checkedRevision = history.revision
      transactions = RecordedTransaction.all(in: operations)
      check.update(transactions.filter { $0.end < end })
    }
    lostWrites.follow(workbench.newestUndoStep, at: history.time)
    let writes = operations.filter {
      lostWrites.receipts[$0.time]?.hasWrites ?? ($0.completion?.status.hasWritten == true)
    }
    let merges = (workbench.engines.currentEngine as? ClusterEngine)?.resolvesConflicts == true
    return TypedFindings(
      transactions: transactions, check: check, lostTimes: lostWrites.times(in: history, workbench),
      writeTimes: Set(writes.map(\.time)),
      isLedgerExact: !merges && !lostWrites.mayMissLosses(in: history, workbench),
      hasMessages: workbench.current.family?.sendsMessages == true,
      obstacle: end < .max ? "a load may have changed the same data" : nil)
  }

  private func inOwnFamily<Value>(_ read: () -> Value) -> Value {
    let (current, session) = (workbench.current.familyIndex, workbench.current.sessionName)
    guard current != family else { return read() }
    workbench.current.switchTo(family: family)
    defer { workbench.current.switchTo(family: current, session: session) }
    return read()
  }

  /// Makes a session the current one. A single node also serves the clients of other nodes.
  func select(family: Int, session: String) {
    let isServed = !session.contains("@") || workbench.engines.isReplicated(family)
    workbench.current.switchTo(
      family: family, session: isServed ? session : ClientIdentity(parsing: session).owner)
  }

  /// Synchronizes the history with the undo history after time travel.
  func syncAfterTimeTravel() {
    lostWrites.follow(workbench.newestUndoStep, at: history.time)
    if history.followTimeline() { check.reset() }
  }

  // Running.

  /// Runs a statement in the current session.
  func run(_ text: String, step: Int) -> RecordedResult {
    withSessionSetup(for: text) { execute(.init(text: text, isNamed: false), step: step) }
  }

  /// Applies the side's setting to the current session if that is new, and then runs `work`.
  func withSessionSetup(for line: String, _ work: () -> RecordedResult) -> RecordedResult {
    let (family, session) = (workbench.current.familyIndex, workbench.current.sessionName)
    guard family == self.family, !sessionSetup.isEmpty, !history.hasUsed(session, of: family) else {
      return work()
    }
    // Going back undoes the setting together with the statement.
    workbench.steps.hold(as: stepName(line))
    defer { workbench.steps.release() }
    for statement in sessionSetup { _ = execute(statement, step: 0) }
    return work()
  }

  /// Extends the newest step by the time for which it waited on another side.
  func runLoad(for duration: Tick) {
    guard duration >= Ticks.millisecond, workbench.loads.isRunning,
      workbench.steps.last == workbench.newestUndoStep
    else { return }
    workbench.steps.holdLast()
    defer { workbench.steps.release() }
    _ = try? workbench.timekeeper.advance(by: duration, stopsAtEvent: false)
  }

  /// Takes an empty step while the sides of another family run a line.
  func skip(_ line: String, step: Int) {
    addEmptyUndoStep(named: line)
    record(.event, "", step: step)
  }

  private func execute(_ statement: SideSetting.Statement, step: Int) -> RecordedResult {
    if let session = workbench.currentSessionIfOpen, session.isWaiting {
      addEmptyUndoStep(named: statement.text)
      record(.event, statement.text, step: step)
      return RecordedResult { () throws(EngineError) in throw .stillWaiting(session.label) }
    }
    let undoStep = workbench.newestUndoStep
    let receipt =
      workbench.current.familyIndex == family ? LostWrites.nextReceipt(in: workbench) : nil
    var (operation, result) = submit(statement.text)
    if workbench.currentSessionIfOpen == nil, workbench.newestUndoStep == undoStep {
      addEmptyUndoStep(named: statement.text)
    }
    // The reference must not get a weaker consistency level.
    if statement.isNamed { operation.kind = .event }
    let completion = operation.completion.take()
    append(operation, step: step)
    lostWrites.receipts[history.time] = receipt
    if let completion { complete(completion, in: workbench.currentSessionIfOpen, step: step) }
    return result
  }

  /// A client lasts for one statement, because going back replaces the sessions.
  private func submit(_ text: String) -> (RecordedOperation, RecordedResult) {
    do throws(EngineError) {
      let own = HostedClient(try workbench.currentSession(), on: workbench, files: console.files)
      guard let result = own.submit(text) else { throw .abandoned }
      return (own.client.operation, result)
    } catch {
      var operation = RecordedOperation(.statement, text)
      let result = RecordedResult { () throws(EngineError) in throw error }
      operation.completion = .init(result)
      return (operation, result)
    }
  }

  /// Records the end of a session's blocked statement.
  @discardableResult
  func receive(_ outcome: Result<Outcome, EngineError>, in session: HostedSession, step: Int)
    -> RecordedResult
  {
    let client = HostedClient(session, on: workbench).client
    let result = client.receive(outcome)
    if let completion = client.operation.completion {
      complete(completion, in: session, step: step)
    }
    return result
  }

  /// Adds a placeholder for a step that only other sides could run, so that all sides undo in
  /// lockstep.
  func addEmptyUndoStep(named name: String) {
    guard let host = try? workbench.engines.host(workbench.current.familyIndex),
      let session = try? host.hostedSession(named: ClusterCommand.sessionName)
    else { return }
    workbench.steps.hold(as: stepName(name))
    _ = try? host.execute([UInt8]().span, in: session)
    workbench.steps.release()
    if !workbench.engines.isReplicated(workbench.current.familyIndex) { host.close(session) }
  }

  private func stepName(_ text: String) -> String {
    Excerpt.line(of: ArraySlice(workbench.passwords.hiding(text).utf8), lengthMax: 60)
  }

  /// Records a command.
  /// - Parameter command: nil if it has failed or was skipped.
  func record(
    _ kind: RecordedOperation.Kind, _ line: String, step: Int, as command: CommandFacts? = nil
  ) {
    append(RecordedOperation(kind, line), step: step, as: command)
    complete(.init(RecordedResult { .message("") }), in: nil, step: step)
  }

  private func append(_ operation: RecordedOperation, step: Int, as command: CommandFacts? = nil) {
    var own = operation
    (own.family, own.session) = (workbench.current.familyIndex, workbench.current.sessionName)
    own.step = step
    own.clockMilliseconds = workbench.clock.nowMilliseconds
    own.hasPassword = workbench.passwords.isIn(own.text)
    history.begin(own, as: command)
  }

  /// Completes the newest operation, or the blocked one of a session.
  private func complete(
    _ completion: RecordedOperation.Completion, in session: HostedSession?, step: Int
  ) {
    let single = workbench.engines.isReplicated(family) ? nil : try? workbench.engines.host(family)
    var own = completion
    own.step = step
    own.unsyncedCount = single?.engine.unsyncedWrites.recordCount ?? 0
    own.latencyNanoseconds = session.flatMap { StatementTime($0.session)?.duration }
    history.complete(
      own, in: session?.name, clusterMilliseconds: console.player.clusterTimeMilliseconds ?? 0)
  }
}

extension Workbench {
  /// The number of the step that going back would undo; 0 if there is none.
  var newestUndoStep: UInt64 { timeline.pastSteps(countMax: 1).steps.first?.number ?? 0 }
}
