import Rendering
import EngineAPI
import EngineHost
import Workbench

/// psql's variables that put statements into transactions and savepoints.
///
/// **Source:** PostgreSQL 15, `SendQuery` in psql's `common.c`.
final class TransactionSettings {
  static let autocommit = "AUTOCOMMIT"
  static let rollback = "ON_ERROR_ROLLBACK"
  static let names = [autocommit, rollback]

  private static let savepoint = "SAVEPOINT pg_psql_temporary_savepoint"
  /// After these commands the savepoint is gone, or releasing it would also release the user's.
  private static let savepointTags = [
    "COMMIT", "ROLLBACK", "SAVEPOINT", "RELEASE", "PREPARE TRANSACTION",
  ]

  /// By session label.
  private var autocommits: [String: AutocommitSetting] = [:]
  /// The labels of the sessions that hold a savepoint.
  private var guardedSessions: Set<String> = []

  func setAutocommit(_ isOn: Bool, in workbench: Workbench) throws(EngineError) {
    let session = try workbench.currentSession()
    let setting = AutocommitSetting(isOn: isOn, ranIn: session)
    _ = try workbench.execute(Array(setting.statement.utf8).span, in: session)
    autocommits[session.label] = setting
  }

  /// Prepares a session for a statement.
  /// - Returns: the undo step before a savepoint, for ``end(_:after:in:at:)``; nil without one.
  func begin(_ statement: @autoclosure () -> String, in session: HostedSession, at console: Console)
    -> UInt64?
  {
    if !autocommits.isEmpty { applyAutocommit(in: session, before: statement(), console.workbench) }
    return console.script.variables.isEmpty ? nil : setSavepoint(in: session, at: console)
  }

  /// Makes a statement and its savepoint one step for `\undo`.
  func end(_ name: String, after step: UInt64, in session: HostedSession, at console: Console) {
    guard !session.isWaiting else { return }
    endSavepoint(in: session, at: console)
    console.workbench.steps.endScript(named: name, after: step)
  }

  /// Repeats `\set AUTOCOMMIT` if a restart, an undo or a rollback may have reverted it. A real
  /// server ignores the setting, and gets a BEGIN.
  private func applyAutocommit(
    in session: HostedSession, before statement: String, _ workbench: Workbench
  ) {
    guard !session.isWaiting,
      let setting = autocommits[session.label]
    else { return }
    if setting.session !== session, Self.runSilently(setting.statement, in: session, workbench) {
      autocommits[session.label] = AutocommitSetting(isOn: setting.isOn, ranIn: session)
    }
    guard !setting.isOn, !workbench.engines.openHosts.contains(where: { $0 === session.host }),
      !session.isInTransaction,
      !AutocommitSetting.needsNoBegin(statement)
    else { return }
    _ = Self.runSilently("BEGIN", in: session, workbench)
  }

  /// Sets a savepoint if a failure of the next statement should not abort its transaction.
  /// - Returns: the undo step before the savepoint; nil if none was attempted.
  private func setSavepoint(in session: HostedSession, at console: Console) -> UInt64? {
    let (script, workbench) = (console.script, console.workbench)
    guard let mode = script.variables[Self.rollback], console.psqlDialect(of: session) != nil,
      Conditions.boolean(of: mode)
        ?? (console.printer.presentation.hasPrompt && script.runDepth == 0),
      let family = try? workbench.families.requireIndex(named: session.host.family.name)
    else { return nil }
    // A cluster's transaction is on a node. Outside a transaction, SAVEPOINT fails harmlessly.
    let isInTransaction = session.session.transactionStatus.state == .open
    guard isInTransaction || workbench.engines.isReplicated(family) else { return nil }
    let step = workbench.steps.last
    if Self.runSilently(Self.savepoint, in: session, workbench) {
      guardedSessions.insert(session.label)
    }
    return step
  }

  /// Releases the savepoint of the statement that has just ended, rolling back to it on failure.
  func endSavepoint(in session: HostedSession, at console: Console) {
    guard guardedSessions.remove(session.label) != nil, session.isOpen else { return }
    let (status, workbench) = (console.script.variables.status, console.workbench)
    guard !Self.savepointTags.contains(status.tag ?? "") else { return }
    let wasInterrupted = workbench.interrupt.isSet
    if wasInterrupted { workbench.interrupt.clear() }
    defer { if wasInterrupted { workbench.interrupt.set() } }
    if status.hasFailed == true {
      _ = Self.runSilently("ROLLBACK TO \(Self.savepoint)", in: session, workbench)
    }
    _ = Self.runSilently("RELEASE \(Self.savepoint)", in: session, workbench)
  }

  /// - Returns: whether the statement has succeeded.
  static func runSilently(_ statement: String, in session: HostedSession, _ workbench: Workbench)
    -> Bool
  {
    (try? workbench.execute(Array(statement.utf8).span, in: session)) != nil
  }
}

/// `\set AUTOCOMMIT`, which psql keeps in the client and Loupe passes to the session.
private struct AutocommitSetting {
  let isOn: Bool
  /// The session that has the setting for good; nil if it was made in a transaction.
  weak var session: HostedSession?

  init(isOn: Bool, ranIn hosted: HostedSession) {
    self.isOn = isOn
    session = hosted.session.restoreStatements == nil ? nil : hosted
  }

  var statement: String { "SET loupe.autocommit = \(isOn ? "on" : "off")" }

  /// Whether psql sends a statement without a BEGIN. **Source:** `command_no_begin` in `common.c`.
  static func needsNoBegin(_ text: String) -> Bool {
    let lines = text.lowercased().split(whereSeparator: \.isNewline).drop { $0.hasPrefix("--") }
    let words = lines.joined(separator: " ").split { !$0.isLetter && $0 != "_" }
    let start = words.prefix(4).joined(separator: " ") + " "
    return [
      "abort", "begin", "start", "commit", "end", "rollback", "prepare transaction", "vacuum",
      "discard all", "alter system", "create database", "drop database", "create tablespace",
      "drop tablespace", "reindex database", "reindex system",
    ].contains { start.hasPrefix($0 + " ") } || start.contains(" index concurrently ")
  }
}
