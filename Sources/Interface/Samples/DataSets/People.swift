/// The names and cities used in the sample data.
package enum People {
  package static let names = [
    "Ada", "Ben", "Cleo", "Dan", "Eva", "Finn", "Gina", "Hugo", "Iris", "Jan", "Kim", "Leo", "Mia",
    "Noah", "Olga",
  ]
  package static let cities = ["Berlin", "Lyon", "Oslo", "Porto"]
}

/// A day in 2024, the year of all sample data.
package struct Day: Comparable {
  /// The zero-based day of the year: 0 is January 1.
  package let number: Int

  package init(_ number: Int) { self.number = min(max(0, number), 365) }

  private static let monthLengths = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]

  /// The date in ISO format, such as `2024-03-09`.
  package var text: String {
    var (day, month) = (number, 0)
    while day >= Self.monthLengths[month] {
      day -= Self.monthLengths[month]
      month += 1
    }
    return "2024-\(twoDigits(month + 1))-\(twoDigits(day + 1))"
  }

  package static func < (first: Day, second: Day) -> Bool { first.number < second.number }
}

/// A timestamp in 2024, with one-minute precision.
package struct Instant {
  private static let newYearMilliseconds: Int64 = 1_704_067_200_000

  package var day: Day
  /// Minutes since midnight.
  package var minute: Int

  /// The timestamp formatted like `2024-03-09 08:05:00`.
  package var text: String { "\(day.text) \(twoDigits(minute / 60)):\(twoDigits(minute % 60)):00" }

  /// Milliseconds since the Unix epoch.
  package var milliseconds: Int64 {
    Self.newYearMilliseconds + Int64(day.number * 1440 + minute) * 60_000
  }
}

package func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
