import EngineAPI
import Geo

/// A bounding circle. Its radius is in the unit of the coordinates, which is degrees on the sphere.
///
/// Two positions are never farther apart on the sphere than in the plane of longitude and latitude.
/// A circle that contains positions in the plane therefore contains them on the sphere too.
struct GeoCircle {
  /// Up to this radius a circle is convex on the sphere, so if it contains the vertices of a line
  /// or polygon, it contains the whole shape.
  static let radiusMax = 32.0

  let center: GeoPoint
  let radius: Double
}

extension GeoCircle {
  /// - Returns: nil if the geometries are too far apart, or one may cover most of the sphere.
  init?(around geometries: [Geometry]) {
    guard let first = geometries.first,
      let center = first.position ?? first.vertices.reduce(.zero, +).position
    else { return nil }
    var radius = 0.0
    for geometry in geometries {
      if let position = geometry.position {
        radius = max(radius, center.planarDistance(to: position))
        continue
      }
      guard !geometry.polygons.contains(where: \.isWound) else { return nil }
      let angles = geometry.vertices.map(SpherePoint(center).angle)
      radius = max(radius, GeoPoint.degrees(angles.max() ?? 0))
    }
    guard radius <= Self.radiusMax else { return nil }
    self.init(center: center, radius: radius)
  }
}

extension GeoShape {
  /// A circle that every matching geometry overlaps, and whether that circle is spherical rather
  /// than planar.
  var bounds: (circle: GeoCircle, isSphere: Bool)? {
    switch self {
    case .geometry(let geometry):
      return GeoCircle(around: [geometry]).map { ($0, true) }
    case .cap(let center, let radius):
      return center.position.map { (GeoCircle(center: $0, radius: GeoPoint.degrees(radius)), true) }
    case .circle(let center, let radius):
      return (GeoCircle(center: center, radius: radius), false)
    case .planarPolygon(let ring):
      let count = Double(ring.count)
      let center = GeoPoint(
        x: ring.reduce(0) { $0 + $1.x / count }, y: ring.reduce(0) { $0 + $1.y / count })
      return (GeoCircle(center: center, radius: ring.map(center.planarDistance).max() ?? 0), false)
    case .near:
      return nil
    }
  }
}
