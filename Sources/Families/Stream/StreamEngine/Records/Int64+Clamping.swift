/// Clients choose timestamps freely, so arithmetic on them must clamp instead of overflowing.
/// Additions use `later(by:)`.
extension Int64 {
  /// Returns the difference, saturated to the range of `Int64`.
  func subtractingClamped(_ other: Int64) -> Int64 {
    let (difference, overflows) = subtractingReportingOverflow(other)
    return overflows ? (other < 0 ? .max : .min) : difference
  }
}
