import EngineAPI
import EngineHost
import Topologies
import Workbench

/// Runs the statements of an import, which cannot wait and whose results nobody reads.
struct ImportSession {
  private static let savepoint = "loupe_import"

  private let workbench: Workbench
  private let hostedSession: HostedSession

  init(_ workbench: Workbench, _ hostedSession: HostedSession) {
    self.workbench = workbench
    self.hostedSession = hostedSession
  }

  func execute(_ statement: RawStatement) throws(EngineError) -> Outcome {
    switch statement {
    case .text(let text): try checked(try workbench.execute(text.span, in: hostedSession))
    case .words(let words): try checked(try workbench.execute(.words(words), in: hostedSession))
    }
  }

  /// Turns a wait, or a failure that a result reports, into an error.
  func checked(_ outcome: Outcome) throws(EngineError) -> Outcome {
    if case .response(let response) = outcome, response.status >= 400 {
      let cause = (try? JSON(parsing: response.body))?["error"]
      throw EngineError(
        cause?["type"]?.stringValue ?? "import", .usage,
        cause?["reason"]?.stringValue ?? "the request failed with status \(response.status)")
    }
    guard case .blocked(let holder) = outcome else { return outcome }
    workbench.engines.cancelWait(of: hostedSession)
    if holder == nil, Topology.isReplicated(hostedSession.host.engine) {
      throw EngineError(
        "waiting", .conflict, "the import stopped waiting for other nodes",
        hint: "Its rows may be committed. Check them before you retry, and see \\nodes.")
    }
    throw EngineError(
      "waiting", .conflict, "the import is blocked by \(holder ?? "another session")",
      hint: "Retry the import after its transaction ends.")
  }

  /// Runs a statement to its end, and returns its rows as text.
  @discardableResult
  func rows(_ statement: String) throws(EngineError) -> [[String]] {
    guard case .rows(let source) = try execute(.text(statement)) else { return [] }
    var rows: [[String]] = []
    while let batch = try source.nextBatch() {
      for row in 0..<batch.rowCount {
        rows.append(
          (0..<batch.columnCount).map {
            String(decoding: batch.cell(row: row, column: $0) ?? [], as: UTF8.self)
          })
      }
    }
    return rows
  }

  /// Runs `work` so that its failure leaves an open SQL transaction usable.
  func keepingTransaction<Result>(_ work: () throws(EngineError) -> Result) throws(EngineError)
    -> Result
  {
    guard hostedSession.isInTransaction else { return try work() }
    try rows("SAVEPOINT \(Self.savepoint)")
    do throws(EngineError) {
      let result = try work()
      try rows("RELEASE SAVEPOINT \(Self.savepoint)")
      return result
    } catch {
      guard error.isAboutStatement else { throw error }
      try rows("ROLLBACK TO SAVEPOINT \(Self.savepoint)")
      try rows("RELEASE SAVEPOINT \(Self.savepoint)")
      throw error
    }
  }

  /// Runs `work` also after Ctrl-C, or when memory is short.
  func cleaningUp(_ work: () throws(EngineError) -> Void) throws(EngineError) {
    let wasAsked = workbench.interrupt.isSet
    workbench.interrupt.clear()
    defer { if wasAsked { workbench.interrupt.set() } }
    try hostedSession.host.rollingBack(work)
  }
}

extension EngineError {
  /// Whether the statement itself is at fault, so that an import can go on without it.
  var isAboutStatement: Bool {
    lostSession == nil
      && [.syntax, .reference, .constraint, .unsupported, .usage].contains(category)
  }
}
