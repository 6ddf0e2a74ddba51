import Core

/// A position in degrees. Planar geometry treats the longitude as x and the latitude as y.
public struct GeoPoint: Equatable, Sendable {
  public var longitude: Double
  public var latitude: Double

  public init(longitude: Double, latitude: Double) {
    (self.longitude, self.latitude) = (longitude, latitude)
  }

  public init(x: Double, y: Double) { (longitude, latitude) = (x, y) }

  public var x: Double { longitude }
  public var y: Double { latitude }

  public static func radians(_ degrees: Double) -> Double { degrees * (.pi / 180) }
  public static func degrees(_ radians: Double) -> Double { radians / (.pi / 180) }

  /// The order of the floating-point operations in ``angle(to:_:)``. It decides the last digits of
  /// a distance, which databases print.
  public enum Rounding: Sendable {
    /// Subtract the coordinates, then convert the differences to radians.
    case subtractFirst
    /// Convert the coordinates to radians, then subtract them.
    case convertFirst
    /// Convert the latitudes first, but subtract the longitudes first.
    case convertLatitudesFirst
    /// Like `convertFirst`, but multiply by π before dividing by 180.
    case multiplyByPiFirst
  }

  /// The central angle in radians, by the haversine formula. Multiply it by a sphere's radius to
  /// get the great-circle distance.
  public func angle(to other: GeoPoint, _ rounding: Rounding = .subtractFirst) -> Double {
    func radians(_ degrees: Double) -> Double {
      rounding == .multiplyByPiFirst ? degrees * .pi / 180 : Self.radians(degrees)
    }
    let (from, to) = (radians(latitude), radians(other.latitude))
    let north = rounding == .subtractFirst ? radians(other.latitude - latitude) : to - from
    let east =
      rounding == .subtractFirst || rounding == .convertLatitudesFirst
      ? radians(other.longitude - longitude) : radians(other.longitude) - radians(longitude)
    let (u, v) = (Math.sin(north / 2), Math.sin(east / 2))
    let haversine = u * u + Math.cos(from) * Math.cos(to) * v * v
    return 2 * Math.asin(min(1, haversine.squareRoot()))
  }

  /// The Euclidean distance, in the unit of the coordinates.
  public func planarDistance(to other: GeoPoint) -> Double {
    ((x - other.x) * (x - other.x) + (y - other.y) * (y - other.y)).squareRoot()
  }

  /// Whether a planar polygon contains the point, by ray casting. The ring need not repeat its
  /// first vertex. The result for a point on the boundary is unspecified.
  public func isInside(_ ring: [GeoPoint]) -> Bool {
    guard var last = ring.last else { return false }
    var isInside = false
    for vertex in ring {
      if (vertex.y > y) != (last.y > y),
        x < (last.x - vertex.x) * (y - vertex.y) / (last.y - vertex.y) + vertex.x
      {
        isInside.toggle()
      }
      last = vertex
    }
    return isInside
  }
}
