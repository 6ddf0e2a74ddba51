import EngineAPI
import Testing

@testable import GraphEngine

/// PackStream encoding of the values exchanged with drivers.
@Suite struct PackedValueTests {
  private static let berlin = Temporal.Zone(name: "Europe/Berlin", offsetSeconds: 7200)
  private static let west = Temporal.Zone(name: nil, offsetSeconds: -12_600)

  /// Test values, each with the size of its shortest encoding.
  private static let values: [(value: GraphValue, sizeBytes: Int)] = [
    (.null, 1), (.boolean(true), 1), (.float(.pi), 9),
    (.integer(-16), 1), (.integer(127), 1), (.integer(-17), 2), (.integer(-128), 2),
    (.integer(128), 3), (.integer(-32_768), 3), (.integer(32_768), 5), (.integer(1 << 31), 9),
    (.integer(.min), 9), (.text("fifteen letters"), 16), (.text("sixteen letters."), 18),
    (.text(String(repeating: "x", count: 256)), 259),
    (.text(String(repeating: "x", count: 65_536)), 65_541),
    (.list((0..<16).map { .integer($0) }), 18), (.list(Array(repeating: .null, count: 300)), 303),
    (.map(GraphMap(entries: [.init(name: "a", value: .list([.text("b")]))])), 6),
    (.point(Point(system: .cartesian, coordinates: [1, 2])), 23),
    (.point(Point(system: .wgs84With3D, coordinates: [1, 2, 3])), 32),
    (.temporal(.date(-1)), 3), (.temporal(.localTime(1)), 3), (.temporal(.time(1, west)), 6),
    (.temporal(.localDateTime(-1, 5)), 8), (.temporal(.dateTime(-1, 5, west)), 11),
    (.temporal(.dateTime(19_905, 43_200 * Temporal.nanosecondsPerSecond, berlin)), 22),
    (.temporal(.duration(Duration(months: 1, days: -2, seconds: -3, nanoseconds: 4))), 6),
  ]

  @Test(arguments: [PackStreamWriter.Form(), .init(hasElementIDs: false, usesUTC: false)])
  func `values round-trip and use the shortest encoding`(form: PackStreamWriter.Form) throws {
    for (value, sizeBytes) in Self.values {
      var writer = PackStreamWriter(nil, form)
      writer.beginMap(1)
      writer.write("v")
      let start = writer.bytes.count
      writer.write(value)
      var reader = PackStreamReader(writer.bytes)
      let back = try #require(try reader.map().map["v"])
      #expect(back.key == value.key && back.typeName == value.typeName, "\(value)")
      #expect(writer.bytes.count - start == sizeBytes, "\(value)")
      // Truncated encodings are rejected.
      for count in 1..<min(writer.bytes.count, 40) {
        reader = PackStreamReader(Array(writer.bytes.prefix(count)))
        #expect(throws: EngineError.self) { try reader.map() }
      }
    }
  }
}
