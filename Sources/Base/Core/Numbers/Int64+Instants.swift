extension Int64 {
  /// Adds `milliseconds` to this timestamp, saturating on overflow.
  public func later(by milliseconds: Int64) -> Int64 {
    let (moment, isBeyond) = addingReportingOverflow(milliseconds)
    return isBeyond ? (milliseconds < 0 ? .min : .max) : moment
  }
}
