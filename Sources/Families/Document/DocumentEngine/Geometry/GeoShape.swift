import EngineAPI
import Geo

/// The operand of a geospatial query operator.
///
/// GeoJSON and `$centerSphere` are on the sphere. `$box`, `$polygon` and `$center` are planar, and
/// match only points.
enum GeoShape {
  case geometry(Geometry)
  /// A spherical cap (`$centerSphere`), with its radius in radians.
  case cap(SpherePoint, radius: Double)
  case circle(GeoPoint, radius: Double)
  case planarPolygon([GeoPoint])
  case near(NearQuery)

  /// Parses the operand of `$geoWithin` or `$geoIntersects`.
  init(area value: BSONValue, _ name: String) throws(EngineError) {
    func invalid(_ reason: String) -> EngineError {
      .server(.badValue, reason + ": " + Excerpt.of(ExtendedJSONWriter.text(of: value)))
    }
    // `$uniqueDocs` has had no effect since MongoDB 2.6.
    let shapes = value.document?.removing("$uniqueDocs") ?? [:]
    guard let kind = shapes.firstName, let inner = shapes[kind] else {
      throw invalid("geo query doesn't have any geometry")
    }
    guard shapes.count == 1 else { throw invalid("\(name) doesn't accept multiple shapes") }
    let parts = inner.array ?? inner.document?.map(\.value) ?? []
    let points = parts.compactMap { GeoPoint(pair: $0) }
    let unsupported = invalid("\(name) not supported with provided geometry")
    guard kind == "$geometry" || name != "$geoIntersects" else { throw unsupported }
    switch kind {
    case "$geometry":
      let geometry = try Geometry(inner)
      guard name == "$geoIntersects" || !geometry.polygons.isEmpty else { throw unsupported }
      self = .geometry(geometry)
    case "$box":
      guard parts.count == 2, points.count == 2 else { throw invalid("$box needs two points") }
      let (a, b) = (points[0], points[1])
      self = .planarPolygon([a, GeoPoint(x: b.x, y: a.y), b, GeoPoint(x: a.x, y: b.y)])
    case "$polygon":
      guard points.count == parts.count, points.count >= 3 else {
        throw invalid("Polygon must have at least 3 points")
      }
      self = .planarPolygon(points)
    case "$center", "$centerSphere":
      guard parts.count == 2, let center = GeoPoint(pair: parts[0]), let radius = parts[1].double,
        radius >= 0
      else { throw invalid("\(kind) needs a point and a non-negative radius") }
      guard kind == "$center" || center.isOnEarth else {
        throw invalid("Longitude/latitude is out of bounds")
      }
      self =
        kind == "$center"
        ? .circle(center, radius: radius) : .cap(SpherePoint(center), radius: radius)
    default: throw invalid("unknown geo specifier")
    }
  }

  /// Whether a stored value, or an element of it, is within the shape.
  func contains(_ view: BSONView?, _ context: CommandContext) throws(EngineError) -> Bool {
    for (geometry, _) in Self.geometries(in: view) where try contains(geometry, context) {
      return true
    }
    return false
  }

  func intersects(_ view: BSONView?, _ context: CommandContext) throws(EngineError) -> Bool {
    guard case .geometry(let own) = self else { return false }
    for (geometry, _) in Self.geometries(in: view) where try own.intersects(geometry, context) {
      return true
    }
    return false
  }

  static func geometries(in view: BSONView?) -> [(geometry: Geometry, value: BSONValue)] {
    guard let view, view.type == .document || view.type == .array else { return [] }
    return Geometry.all(in: view.value)
  }

  private func contains(_ geometry: Geometry, _ context: CommandContext) throws(EngineError) -> Bool
  {
    switch self {
    case .geometry(let own): return try own.contains(geometry, context)
    case .cap(let center, let radius): return geometry.isWithin(radius, of: center)
    case .near(let query): return query.distance(to: geometry).map(query.allows) ?? false
    case .circle(let center, let radius):
      return geometry.position.map { center.planarDistance(to: $0) <= radius } ?? false
    case .planarPolygon(let ring):
      guard let point = geometry.position else { return false }
      // The boundary counts as inside.
      return point.isInside(ring)
        || ring.indices.contains {
          GeoSegment(ring[$0], ring[($0 + 1) % ring.count]).contains(point, tolerance: 0)
        }
    }
  }
}
