extension Int64 {
  /// The moment so many milliseconds behind this one; the last there is where it lies beyond.
  public func later(by milliseconds: Int64) -> Int64 {
    let (moment, isBeyond) = addingReportingOverflow(milliseconds)
    return isBeyond ? (milliseconds < 0 ? .min : .max) : moment
  }
}
