import EngineAPI

/// Where a consumer starts to read a stream: the value of `x-stream-offset`.
enum StreamOffset: Equatable {
  case first, last, next
  case offset(UInt64)
  /// A timestamp in milliseconds since the Unix epoch.
  case time(Int64)

  /// - Returns: nil for an invalid value.
  init?(_ value: FieldValue?, now: Int64) {
    let value = value ?? .text("next")
    switch (value, value.string) {
    case (_, "first"): self = .first
    case (_, "last"): self = .last
    case (_, "next"): self = .next
    case (.integer(let number, _), _): self = .offset(UInt64(clamping: number))
    case (.timestamp(let seconds), _):
      self = .time(min(Int64(clamping: seconds), .max / 1000) * 1000)
    case (_, let text):
      guard let age = text.flatMap(Self.milliseconds(ofAge:)) else { return nil }
      self = .time(max(0, now) - age)
    }
  }

  /// Parses an age such as `7D`, which is also the syntax of `x-max-age`.
  static func milliseconds(ofAge text: String) -> Int64? {
    let day: Int64 = 86_400_000
    let units: [Character: Int64] = [
      "Y": 365 * day, "M": 30 * day, "D": day, "h": 3_600_000, "m": 60_000, "s": 1000,
    ]
    guard let unit = text.last.flatMap({ units[$0] }), text.first != "+",
      let count = Int64(text.dropLast()), count > 0
    else { return nil }
    return min(count, .max / unit) * unit
  }
}
