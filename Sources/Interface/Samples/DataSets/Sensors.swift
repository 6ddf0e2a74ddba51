import EngineAPI

/// Sample data: one day of temperature and humidity readings from five sensors, five minutes apart.
package struct Sensors {
  package struct Reading {
    package var sensor: Int, at: Instant
    /// The temperature in tenths of a degree.
    package var temperature: Int
    /// The relative humidity in percent.
    package var humidity: Int
  }

  package static let rooms = ["attic", "cellar", "hall", "kitchen", "office"]
  package static let day = Day(60)

  /// All readings, ordered by time and then by sensor.
  package let readings: [Reading]

  init(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    var temperatures = Self.rooms.map { _ in 170 + random.below(50) }
    var humidities = Self.rooms.map { _ in 40 + random.below(20) }
    var readings: [Reading] = []
    for minute in stride(from: 0, to: 1440, by: 5) {
      for sensor in Self.rooms.indices {
        // The temperature drifts up from 06:00 to 15:00, and down otherwise.
        let drift = minute / 60 >= 6 && minute / 60 < 15 ? 1 : -1
        temperatures[sensor] += random.below(3) - 1 + (minute % 30 == 0 ? drift : 0)
        humidities[sensor] = min(80, max(25, humidities[sensor] + random.below(3) - 1))
        readings.append(
          Reading(
            sensor: sensor + 1, at: Instant(day: Self.day, minute: minute),
            temperature: temperatures[sensor], humidity: humidities[sensor]))
      }
    }
    self.readings = readings
  }

  package var contents: String { "\(Self.rooms.count) sensors, \(readings.count) readings" }
}

/// Formats a count of tenths with one decimal digit: 215 becomes `21.5`.
package func tenths(_ value: Int) -> String { "\(value / 10).\(value % 10)" }
