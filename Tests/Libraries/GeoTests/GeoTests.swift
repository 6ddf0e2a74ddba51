import Geo
import Testing

@Suite struct GeoTests {
  @Test(arguments: [
    ("u4pruydqqvj", 10.40744, 57.64911), ("ezs42", -5.6, 42.6),
    ("sqc8b49rny", 13.361389, 38.115556),
    ("s", 0, 0), ("000000000000", -180, -90),
  ])
  func `a point and its cell's center have the same geohash`(text: String, x: Double, y: Double)
    throws
  {
    for point in [GeoPoint(x: x, y: y), try #require(GeoHash.center(of: text))] {
      #expect(GeoHash(point, step: 30).text(length: text.count) == text)
    }
  }

  @Test func `a geohash decodes to the center of its cell`() {
    #expect(GeoHash.center(of: "s") == GeoPoint(x: 22.5, y: 22.5))
    #expect(GeoHash.center(of: "s0") == GeoPoint(x: 5.625, y: 2.8125))
    for text in ["", "a", "S", "é", "0000000000000"] { #expect(GeoHash.center(of: text) == nil) }
  }

  @Test func `neighbors wrap around the date line`() {
    let east = GeoHash(GeoPoint(x: 179, y: 1), step: 4)
    #expect(east.neighbor(east: 1, north: -1) == GeoHash(GeoPoint(x: -179, y: -1), step: 4))
  }

  @Test(
    arguments: [
      .subtractFirst, .convertFirst, .convertLatitudesFirst, .multiplyByPiFirst,
    ] as [GeoPoint.Rounding])
  func `every rounding gives the central angle`(rounding: GeoPoint.Rounding) {
    for (x, y, degrees) in [(0.0, 0.0, 0.0), (90, 0, 90), (45, 45, 60), (180, 0, 180)] {
      let angle = GeoPoint(x: 0, y: 0).angle(to: GeoPoint(x: x, y: y), rounding)
      #expect(abs(GeoPoint.degrees(angle) - degrees) < 1e-12)
    }
  }

  @Test func `a concave polygon excludes its notch`() {
    let ring = [(0, 0), (4, 0), (4, 4), (2, 2), (0, 4)].map { GeoPoint(x: $0, y: $1) }
    for (x, y, isInside) in [(1.0, 2.0, true), (2, 1, true), (2, 3, false), (-1, 2, false)] {
      #expect(GeoPoint(x: x, y: y).isInside(ring) == isInside)
    }
  }

  @Test func `segments that touch intersect but do not cross`() {
    let diagonal = GeoSegment(GeoPoint(x: 0, y: 0), GeoPoint(x: 4, y: 4))
    for (y, crosses, intersects) in [(3.0, true, true), (2, false, true), (1, false, false)] {
      let other = GeoSegment(GeoPoint(x: 2, y: 0), GeoPoint(x: 2, y: y))
      #expect(diagonal.crosses(other) == crosses)
      #expect(diagonal.intersects(other, tolerance: 0) == intersects)
    }
  }
}
