import EngineAPI
import Geo

/// A point on the unit sphere, or a general 3D vector.
struct SpherePoint: Equatable {
  /// Points that are closer than this angle count as the same. It is 6 µm on Earth.
  static let tolerance = 1e-12

  static let zero = SpherePoint(x: 0, y: 0, z: 0)

  var x: Double
  var y: Double
  var z: Double

  static func + (a: Self, b: Self) -> Self { Self(x: a.x + b.x, y: a.y + b.y, z: a.z + b.z) }
  static func - (a: Self, b: Self) -> Self { Self(x: a.x - b.x, y: a.y - b.y, z: a.z - b.z) }
  static func * (a: Self, b: Double) -> Self { Self(x: a.x * b, y: a.y * b, z: a.z * b) }

  func dot(_ other: Self) -> Double { x * other.x + y * other.y + z * other.z }

  func cross(_ other: Self) -> Self {
    Self(x: y * other.z - z * other.y, y: z * other.x - x * other.z, z: x * other.y - y * other.x)
  }

  var length: Double { dot(self).squareRoot() }
  var normalized: Self { length == 0 ? self : self * (1 / length) }

  /// The great-circle distance in radians.
  func angle(to other: Self) -> Double { Self.angle(sine: cross(other).length, cosine: dot(other)) }

  /// The angle in (-π, π] whose sine and cosine are proportional to the arguments.
  static func angle(sine: Double, cosine: Double) -> Double {
    if sine == 0 { return cosine < 0 ? .pi : 0 }
    let angle = Math.atan(sine / cosine.magnitude)
    return cosine >= 0 ? angle : (sine < 0 ? -.pi : .pi) - angle
  }
}

extension SpherePoint {
  init(_ point: GeoPoint) {
    let (latitude, longitude) = (GeoPoint.radians(point.y), GeoPoint.radians(point.x))
    let radius = Math.cos(latitude)
    self.init(
      x: Math.cos(longitude) * radius, y: Math.sin(longitude) * radius, z: Math.sin(latitude))
  }

  /// The longitude and latitude that the vector points to; nil if it has no direction.
  var position: GeoPoint? {
    guard length > Self.tolerance else { return nil }
    return GeoPoint(
      x: GeoPoint.degrees(Self.angle(sine: y, cosine: x)),
      y: GeoPoint.degrees(Self.angle(sine: z, cosine: (x * x + y * y).squareRoot())))
  }
}
