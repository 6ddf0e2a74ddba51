import Geo

/// Redis stores a position as a sorted-set score: a geohash of 52 bits, which a double holds
/// exactly. Its grid ends at latitude ±85.05112878°, like the Mercator square.
///
/// **Source:** Redis, geohash.c and geohash_helper.c.
extension GeoHash {
  static let stepMax = 26
  static let longitudes = -180.0...180.0
  static let mercatorLatitudes = -85.05112878...85.05112878

  init(mercator point: GeoPoint, step: Int = stepMax) {
    self.init(point, step: step, latitudes: Self.mercatorLatitudes)
  }

  init(score: Double) {
    let bits = score >= 0 && score < 0x1p64 ? UInt64(score) : 0
    self.init(bits: bits, step: Self.stepMax, latitudes: Self.mercatorLatitudes)
  }

  /// The scores of all positions in the cell.
  var scores: ScoreRange {
    let shift = UInt64(52 - step * 2)
    return ScoreRange(
      minimum: Double(bits << shift), maximum: Double((bits + 1) << shift), excludesMaximum: true)
  }

  /// The standard geohash that GEOHASH returns. Redis pads it to eleven characters.
  var standardText: String { GeoHash(center, step: Self.stepMax).text(length: 10) + "0" }
}

extension GeoPoint {
  static let earthRadiusMeters = 6372797.560856

  /// The great-circle distance in meters.
  func distance(to other: GeoPoint) -> Double {
    if Self.radians(longitude) == Self.radians(other.longitude) {
      return latitudeDistance(to: other)
    }
    return angle(to: other, .convertFirst) * Self.earthRadiusMeters
  }

  func latitudeDistance(to other: GeoPoint) -> Double {
    Self.earthRadiusMeters * abs(Self.radians(other.latitude) - Self.radians(latitude))
  }
}
