/// Names that samples draw from.
package enum People {
  package static let names = [
    "Ada", "Ben", "Cleo", "Dan", "Eva", "Finn", "Gina", "Hugo", "Iris", "Jan", "Kim", "Leo", "Mia",
    "Noah", "Olga",
  ]
  package static let cities = ["Berlin", "Lyon", "Oslo", "Porto"]
}

/// A day of the year 2024, in which all samples happen.
package struct Day: Comparable {
  /// From 0, the first of January.
  package let number: Int

  package init(_ number: Int) { self.number = min(max(0, number), 365) }

  private static let monthLengths = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]

  /// `2024-03-09`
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

/// A minute of a day of 2024.
package struct Instant {
  private static let newYearMilliseconds: Int64 = 1_704_067_200_000

  package var day: Day
  /// From 0, midnight.
  package var minute: Int

  /// `2024-03-09 08:05:00`
  package var text: String { "\(day.text) \(twoDigits(minute / 60)):\(twoDigits(minute % 60)):00" }

  /// Since 1970.
  package var milliseconds: Int64 {
    Self.newYearMilliseconds + Int64(day.number * 1440 + minute) * 60_000
  }
}

package func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
