import Core

extension LogRecovery.Cut {
  /// What was thrown away, and why.
  public var words: String {
    "\(counted(sizeBytes, "byte")) of \(file) \(agreeing(sizeBytes, "was", "were")) cut "
      + "off at offset \(offset): \(reason)"
  }
}

/// What `\crash` shows of a family that keeps nothing but a log.
extension LogRecovery: Snapshot {
  /// Seen once: what was torn is gone.
  public var claim: Claim? { Claim(cut?.words ?? "no record was torn", .observation) }

  /// What there was, and whether its end was whole.
  public func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "recovery", subject: "log",
        facts: [
          counted(recordCount, "record"), "\(sizeBytes) B", counted(segmentCount, "segment"),
        ],
        body: .text(""), claim: claim))
  }
}
