import EngineAPI
import EngineHost
import Workbench

/// The state that scripts share: variables, `\if` blocks, error handling and the stack of files.
public final class ScriptContext {
  /// The maximum nesting depth of `\run`.
  private static let runDepthMax = 16

  public var variables = Variables()
  /// The definitions of `\operation`, by name.
  var operations: [String: [OperationStep]] = [:]
  /// The `\if` stack, which determines whether script lines are run or skipped.
  var conditions = Conditions()
  /// Set while a line that is marked with `!` runs.
  var expectedFailure: ExpectedFailure?
  package var expectsFailure: Bool { expectedFailure != nil }
  /// The cause of the last status other than 0.
  package internal(set) var lastFailure: LineFailure?
  /// The statements that are blocked, by session.
  var blocked: [String: (text: [UInt8], expected: ExpectedFailure?)] = [:]
  /// For each session, the unmarked statements that have failed after a wait, less those that a
  /// recording has announced. The run's status reports them at the end.
  var lateFailureCounts: [String: Int] = [:]
  /// The marked lines that have not failed as expected, until the script reports them.
  var unmetExpectations: [(ExpectedFailure, LineFailure?)] = []
  /// The key given to `\restrict`. While it is set, `\unrestrict` is the only command allowed.
  var restriction: String?
  /// Set by `--keep-going`.
  public var keepsGoing = false
  /// Set by `--seed`, which overrides the seed of a recording.
  public var keepsSeed = false
  /// The value of `\set ON_ERROR_STOP`, which overrides ``keepsGoing``; nil if it is not set.
  var stopsOnError: Bool? { variables["ON_ERROR_STOP"].flatMap(Conditions.boolean) }
  /// The statement that `\g` sends if no text precedes it.
  var previous = PreviousStatement()
  /// The last statement typed, which `\watch 2` repeats.
  var lastTyped: (text: [UInt8], session: HostedSession)?
  let transactions = TransactionSettings()
  /// What the last `\import` has filled, such as `table trips`.
  package var importedTarget: String?
  /// Whether errors reach the user. Those of a file that `\compare here vs there` runs do not.
  var showsErrors = true
  /// The entry that is running, if the user typed it at a terminal.
  public var typedEntry: String?
  /// Whether a script's file extension selects its family; `--family` turns that off.
  public var picksFamilyByExtension = true
  /// The family that the last script's extension selected, if the script did not leave it.
  public internal(set) var lastScriptFamilyIndex: Int?
  var fileFailure = FileFailure()
  /// The paths of the running scripts, outermost first.
  private(set) var paths: [String] = []

  /// The number of running scripts; 0 at the prompt.
  var runDepth: Int { paths.count }

  /// The number of errors so far, apart from expected ones.
  private(set) var errorCount = 0

  func countError() { if !expectsFailure { errorCount += 1 } }

  /// Sets or deletes a variable, and applies it if it is a setting.
  func set(variable name: String, to text: String?, in workbench: Workbench) throws(EngineError) {
    guard name == "ON_ERROR_STOP" || TransactionSettings.names.contains(name) else {
      return variables[name] = text
    }
    let value = text == "" ? "on" : text ?? "off"
    let isOn = Conditions.boolean(of: value)
    guard isOn != nil || name == TransactionSettings.rollback && value.lowercased() == "interactive"
    else {
      throw .usage("unrecognized value \"\(value)\" for \"\(name)\": Boolean expected")
    }
    if name == TransactionSettings.autocommit {
      try transactions.setAutocommit(isOn == true, in: workbench)
    }
    variables[name] = value
  }

  func continues(after failure: ExitStatus) -> Bool {
    failure.allowsContinuing && stopsOnError.map { !$0 } ?? keepsGoing
  }

  /// Sets the status of the running command, whose check has not passed.
  func noteVerdict(_ failure: LineFailure) {
    fileFailure.status = failure == .violation ? .checkFailed : .checkIncomplete
    lastFailure = failure
  }

  func checkDepth() throws(EngineError) {
    guard runDepth < Self.runDepthMax else {
      throw .usage("scripts are nested more than \(Self.runDepthMax) levels deep")
    }
  }

  /// - Returns: the number of `\if` blocks that are open outside the script.
  func enter(_ path: String) -> Int {
    paths.append(path)
    return conditions.depth
  }

  func leave(closingConditionsTo depth: Int) {
    conditions.close(to: depth)
    paths.removeLast()
  }

  /// Resolves a relative path against the directory of the running script.
  func resolve(_ path: String) -> String {
    guard !path.hasPrefix("/"), let script = paths.last,
      let slash = script.lastIndex(of: "/")
    else { return path }
    return String(script[...slash]) + path
  }
}

/// The last statement, if it was in psql's dialect.
struct PreviousStatement {
  /// Longer statements are bulk data, which is not worth copying.
  private static let sizeBytesMax = 1 << 20

  private(set) var text: [UInt8] = []
  private(set) var family = ""
  private(set) var session = ""

  mutating func set(_ statement: Span<UInt8>, family: String, session: String) {
    clear()
    guard statement.count <= Self.sizeBytesMax else { return }
    statement.withUnsafeBufferPointer { text.append(contentsOf: $0) }
    (self.family, self.session) = (family, session)
  }

  mutating func clear() { if !text.isEmpty { text.removeAll(keepingCapacity: true) } }
}

/// The failure of a file or a check that a command ran. The command itself succeeded.
struct FileFailure {
  var status: ExitStatus?

  mutating func take() -> ExitStatus? {
    defer { status = nil }
    return status
  }
}
