extension Int64 {
  /// Adds `milliseconds` to this timestamp, saturating on overflow.
  public func later(by milliseconds: Int64) -> Int64 {
    let (timestamp, didOverflow) = addingReportingOverflow(milliseconds)
    return didOverflow ? (milliseconds < 0 ? .min : .max) : timestamp
  }
}
