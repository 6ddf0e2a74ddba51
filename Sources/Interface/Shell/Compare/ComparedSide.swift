import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// One side of a comparison: a copy of the workbench under a setting, with its history.
final class ComparedSide {
  let setting: String
  let console: Console
  /// The output that commands write to the side's console.
  let written = TextBuffer()
  var history = SideHistory()
  /// The anomaly that the transcript has already announced.
  var shownAnomaly: String?
  private let family: Int
  private let check: HistoryCheck
  /// The newest step of the undo history when the comparison began.
  private(set) var firstUndoStep: UInt64 = 0
  /// The setting's statements that each session needs.
  private var sessionSetup: [SideSetting.Statement] = []
  private var checkedRevision = -1
  private var checkedVerdict = ComparisonVerdict()

  var workbench: Workbench { console.workbench }

  init(_ setting: String, of original: Console) throws(EngineError) {
    guard let current = original.workbench.currentFamily else { throw .noFamilies() }
    let parsed = try SideSetting(setting, for: current)
    (self.setting, family) = (setting, original.workbench.currentFamilyIndex)
    console = try original.copied(output: written, errors: written)
    console.printer.presentation = Presentation(format: .aligned)
    console.watch = Watch()
    console.player.isDriven = original.printer.presentation.hasPrompt
    console.player.isInLockstep = true
    if parsed.topology != nil { _ = try console.workbench.leaveCluster(family) }
    let origin = try Self.reference(for: console)
    if let topology = parsed.topology, topology != "standalone" {
      try console.workbench.replicate(
        family, on: try Topology(parsing: MetaCall.words(of: topology)))
    }
    check = HistoryCheck(
      origin: origin, isSharded: console.workbench.forks(of: family).current == "@sharded")
    for statement in try classify(parsed.statements) { _ = execute(statement, step: 0) }
    firstUndoStep = workbench.newestUndoStep
    history.noteNewest(firstUndoStep)
  }

  /// A copy without faults. If the data is in a cluster, all of its replicas take part in reads.
  private static func reference(for console: Console) throws(EngineError) -> Console {
    let origin = try console.copied(output: TextBuffer(), errors: TextBuffer())
    let nodes = origin.workbench.nodeNames(of: origin.workbench.currentFamilyIndex)
    guard !nodes.isEmpty else { return origin }
    let strongest = origin.workbench.currentFamily?.shellSupport.namedSettings["all"]
    for line in ["\\heal"] + nodes.map({ "\\start \($0)" }) + ["\\advance 10s", strongest ?? ""] {
      _ = origin.runText(line)
    }
    return origin
  }

  /// Tries the statements on a copy, to learn which of them affect only their session.
  /// - Returns: the remaining statements, which change data.
  private func classify(_ statements: [SideSetting.Statement]) throws(EngineError) -> [SideSetting
    .Statement]
  {
    guard !statements.isEmpty else { return [] }
    var setup: [SideSetting.Statement] = []
    let trial = try workbench.copied()
    let session = try trial.currentSession()
    for statement in statements {
      let (before, bytes) = (session.host.engine.changeCount, Array(statement.text.utf8))
      _ = try trial.execute(bytes.span, in: session, console.files)
      let isShared = session.host.engine.changeCount != before && !session.isInTransaction
      if isShared { setup.append(statement) } else { sessionSetup.append(statement) }
    }
    return setup
  }

  /// The verdict on the history so far. It is computed once for each change of the history.
  var verdict: ComparisonVerdict {
    guard checkedRevision != history.revision else { return checkedVerdict }
    let operations = history.operations
    let transactions = RecordedTransaction.all(in: operations)
    check.update(transactions)
    (checkedRevision, checkedVerdict) = (
      history.revision, ComparisonVerdict(operations, transactions, check)
    )
    checkedVerdict.isCluster = workbench.isReplicated(family)
    return checkedVerdict
  }

  /// Makes a session the current one. A single node also serves the clients of other nodes.
  func select(family: Int, session: String) {
    let isServed = !session.contains("@") || workbench.isReplicated(family)
    workbench.switchTo(
      family: family, session: isServed ? session : ClientIdentity(parsing: session).owner)
  }

  /// Synchronizes the history with the undo history after time travel.
  func syncAfterTimeTravel() {
    if history.follow(workbench.newestUndoStep) { check.reset() }
  }

  // Running.

  /// Runs a statement in the current session.
  func run(_ text: String, step: Int) -> RecordedResult {
    let (family, session) = (workbench.currentFamilyIndex, workbench.currentSessionName)
    guard family == self.family, !sessionSetup.isEmpty, !history.hasUsed(session, of: family) else {
      return execute(.init(text: text, isNamed: false), step: step)
    }
    // Going back undoes the setting together with the statement.
    workbench.steps.hold(as: stepName(text))
    defer { workbench.steps.release() }
    for statement in sessionSetup { _ = execute(statement, step: 0) }
    return execute(.init(text: text, isNamed: false), step: step)
  }

  private func execute(_ statement: SideSetting.Statement, step: Int) -> RecordedResult {
    let wasInTransaction = workbench.currentSessionIfOpen?.isInTransaction ?? false
    if let session = workbench.currentSessionIfOpen, session.isWaiting {
      addEmptyUndoStep(named: statement.text)
      record(.event, statement.text, step: step)
      return RecordedResult { () throws(EngineError) in throw .stillWaiting(session.label) }
    }
    let (bytes, undoStep) = (Array(statement.text.utf8), workbench.newestUndoStep)
    let result = RecordedResult { () throws(EngineError) in
      try workbench.execute(bytes.span, in: try workbench.currentSession(), console.files)
    }
    if workbench.currentSessionIfOpen == nil, workbench.newestUndoStep == undoStep {
      addEmptyUndoStep(named: statement.text)
    }
    // The reference must not get a weaker consistency level.
    var operation = operation(statement.isNamed ? .event : .statement, statement.text, step: step)
    operation.wasInTransaction = wasInTransaction
    history.append(operation)
    if !result.isBlocked { complete(result, in: workbench.currentSessionIfOpen, step: step) }
    return result
  }

  /// Adds a placeholder for a step that only other sides could run, so that all sides undo in
  /// lockstep.
  func addEmptyUndoStep(named name: String) {
    guard let host = try? workbench.host(workbench.currentFamilyIndex),
      let session = try? host.hostedSession(named: ClusterCommand.sessionName)
    else { return }
    workbench.steps.hold(as: stepName(name))
    _ = try? host.execute([UInt8]().span, in: session)
    workbench.steps.release()
    if !workbench.isReplicated(workbench.currentFamilyIndex) { host.close(session) }
  }

  private func stepName(_ text: String) -> String {
    Excerpt.line(of: ArraySlice(workbench.hidingPassword(text).utf8), lengthMax: 60)
  }

  /// Records a command that has run.
  func record(_ kind: RecordedOperation.Kind, _ line: String, step: Int) {
    history.append(operation(kind, line, step: step))
    complete(RecordedResult { .message("") }, in: nil, step: step)
  }

  private func operation(_ kind: RecordedOperation.Kind, _ text: String, step: Int)
    -> RecordedOperation
  {
    RecordedOperation(
      kind: kind, text: text, family: workbench.currentFamilyIndex,
      session: workbench.currentSessionName, time: 0, step: step,
      undoStep: workbench.newestUndoStep, clockMilliseconds: workbench.clock.nowMilliseconds,
      hasPassword: workbench.hasPassword(in: text))
  }

  /// Completes the newest operation, or the blocked one of a session.
  func complete(_ result: RecordedResult, in session: HostedSession?, step: Int) {
    history.complete(
      RecordedOperation.Completion(
        time: 0, step: step, value: result.value, failure: result.failure,
        isInTransaction: session?.isInTransaction ?? false),
      in: session?.name, clusterMilliseconds: console.player.clusterTimeMilliseconds ?? 0)
  }
}

extension Workbench {
  /// The number of the step that going back would undo; 0 if there is none.
  var newestUndoStep: UInt64 { pastSteps(countMax: 1).steps.first?.number ?? 0 }
}
