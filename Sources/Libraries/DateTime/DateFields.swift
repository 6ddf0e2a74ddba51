/// The fields that a parser found in a text. A month, if present, is from 1 to 12.
public struct DateFields: Equatable, Sendable {
  public var year = 1970
  public var month: Int?
  public var day: Int?
  public var hour: Int?
  public var minute: Int?
  public var second: Int?
  public var nanosecond: Int?

  public init() {}

  /// Fills in the missing fields with their minimum values.
  /// - Parameter roundsUp: use the maximum values for the time of day, so that `2024-02` is the end
  ///   of February 1.
  public func resolved(roundsUp: Bool = false) -> LocalDateTime {
    var time = LocalDateTime()
    time.year = year
    time.month = month ?? 1
    time.day = day ?? 1
    time.hour = hour ?? (roundsUp ? 23 : 0)
    time.minute = minute ?? (roundsUp ? 59 : 0)
    time.second = second ?? (roundsUp ? 59 : 0)
    time.nanosecond = nanosecond ?? (roundsUp ? 999_999_999 : 0)
    return time
  }
}
