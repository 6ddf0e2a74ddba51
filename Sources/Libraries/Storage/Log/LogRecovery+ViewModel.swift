import EngineAPI

extension LogRecovery.Cut {
  /// A sentence that reports how much of the log was truncated, and why.
  public var summary: String {
    "\(counted(sizeBytes, "byte")) of \(file) \(agreeing(sizeBytes, "was", "were")) "
      + "truncated at offset \(offset): \(reason)"
  }
}

/// The recovery report that `\crash` shows for an engine that persists only a log.
extension LogRecovery: ViewModel {
  /// Whether the log had a torn tail. Recovery truncates the tail, so this is reported only once.
  public var claim: Claim? { Claim(tailSummary, .observation) }

  /// Whether the log had a torn tail, phrased for use in every engine's recovery report.
  public var tailSummary: String { cut?.summary ?? "no torn records were found" }

  /// How much was replayed, for the heading of a recovery report.
  public var facts: [String] {
    [counted(recordCount, "record"), "\(sizeBytes) B", counted(segmentCount, "segment")]
  }

  /// Draws the recovery report: how much was replayed, and whether the tail was torn.
  public func figure() -> Figure {
    .panel(
      Figure.Panel(title: "recovery", subject: "log", facts: facts, body: .text(""), claim: claim))
  }
}
