/// Numbers of users, which may be as large as there are any.
extension Int {
  /// How far it is from 0.
  var distance: Int { Int(clamping: magnitude) }

  /// The sum, or the greatest number if that has no room.
  func saturatingAdd(_ other: Int) -> Int {
    let (sum, overflow) = addingReportingOverflow(other)
    return overflow ? (other < 0 ? .min : .max) : sum
  }
}
