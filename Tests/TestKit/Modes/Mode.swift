import EngineAPI
import EngineHost

/// Another way to run a case, which must give the results of the plain run.
public struct Mode {
  /// Why the result of a matching statement may differ.
  public struct Rule: Sendable {
    let reason: String
    let pattern: TextPattern

    public init(_ reason: String, _ pattern: TextPattern) {
      (self.reason, self.pattern) = (reason, pattern)
    }
  }

  /// Runs a statement, and may use its plain result to decide how.
  public typealias Execution = (ModeCase.Statement, _ plain: StepResult, CaseRun) throws ->
    StepResult

  public var name: String
  /// Wraps the family, for example in a cluster.
  public var family: (Family) throws -> Family = { $0 }
  public var forcedPath: ForcedPath?
  public var execute: Execution
  /// Why a case cannot go on with this step; nil if it can.
  public var obstacle: (ModeCase.Step, _ plain: StepResult) -> String? = { _, _ in nil }
  public var rules: [Rule] = []
  /// Members of results that are not compared.
  public var ignoredFields: Set<String> = []
  /// False if errors have other codes, so that only success and failure are compared.
  public var keepsErrorCodes = true
  /// Whether results may come in another order, unless the statement asks for one.
  public var reorders = false
  /// Matches the errors that are a clear refusal; nil if the mode must refuse nothing.
  public var refusal: TextPattern?

  public init(_ name: String, execute: @escaping Execution) {
    (self.name, self.execute) = (name, execute)
  }

  /// A mode that applies to every statement, without steps of its own.
  public init(_ name: String, forcing path: ForcedPath? = nil) {
    self.init(name) { statement, _, run in
      run.effectCount += 1
      return run.execute(statement)
    }
    forcedPath = path
  }

  /// A copy with changed properties.
  public func with(_ change: (inout Mode) -> Void) -> Mode {
    var mode = self
    change(&mode)
    return mode
  }
}

/// The modes that every family has. They act on each statement that is not a plain read.
extension Mode {
  /// Recovers a new engine from the files, and restores its sessions, whenever none is in a
  /// transaction.
  public static func reopened(afterCheckpoint: Bool) -> Mode {
    Mode(afterCheckpoint ? "checkpoint" : "log") { statement, plain, run in
      let result = run.execute(statement)
      guard !plain.isRead, result.isSettled, run.host.engine.restoreStatements != nil else {
        return result
      }
      if afterCheckpoint { _ = try run.host.perform(.checkpoint) }
      run.host.takeImage()
      run.host = try run.host.copied(as: run.configuration)
      run.effectCount += 1
      return result
    }.with { $0.obstacle = dependsOnHistory }
  }

  /// Undoes each statement. Then it alternately redoes it, and runs it again.
  public static var undone: Mode {
    Mode("undo") { statement, plain, run in
      guard !plain.isRead else { return run.execute(statement) }
      shortenReplays(run)
      let start = run.host.journal.end
      let result = run.execute(statement)
      try run.host.rewind(to: start)
      if run.effectCount.isMultiple(of: 2) { return run.execute(statement) }
      try run.host.redo()
      return result
    }.with { $0.obstacle = dependsOnHistory }
  }

  /// Forks before each statement, runs it on both sides, and goes on in the fork.
  public static var forked: Mode {
    Mode("fork") { statement, plain, run in
      guard !plain.isRead else { return run.execute(statement) }
      shortenReplays(run)
      let fork = try run.host.copied(as: run.configuration)
      _ = run.execute(statement)
      run.host = fork
      return run.execute(statement)
    }.with { $0.obstacle = dependsOnHistory }
  }

  /// Takes images far more often than the program does, so that a case takes linear time.
  private static func shortenReplays(_ run: CaseRun) {
    run.effectCount += 1
    if run.host.journal.end.event > 8 { run.host.takeImage() }
  }

  private static func dependsOnHistory(_ step: ModeCase.Step, _: StepResult) -> String? {
    switch step {
    case .crash, .undo: "the case crashes or undoes, and the mode has synced its files"
    default: nil
    }
  }
}
