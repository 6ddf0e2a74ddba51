/// Overflow-safe operations for user-supplied integers, which may have any value.
extension Int {
  /// The absolute value, clamped to `Int.max`.
  var clampedMagnitude: Int { Int(clamping: magnitude) }

  /// Returns the sum, clamped to the range of `Int` on overflow.
  func saturatingAdd(_ other: Int) -> Int {
    let (sum, overflow) = addingReportingOverflow(other)
    return overflow ? (other < 0 ? .min : .max) : sum
  }
}
