import EngineAPI
import Geo

extension GeoPoint {
  static let earthRadiusMeters = 6_378_100.0

  /// Reads `[x, y]`, `{lng: x, lat: y}` or a GeoJSON point.
  init?(_ value: BSONValue?) {
    var numbers = value?.array?.map(\.double)
    if let document = value?.document {
      numbers = document["coordinates"]?.array?.map(\.double) ?? document.map { $0.value.double }
    }
    guard let numbers, numbers.count >= 2, let x = numbers[0], let y = numbers[1] else {
      return nil
    }
    self.init(x: x, y: y)
  }
}

/// What queries ask places about: an area, or the neighbourhood of a point.
///
/// **Differs** from MongoDB: the edges of areas are straight in longitude and latitude, not the
/// shortest way on the sphere. For areas of a city's size the two are the same.
enum GeoShape {
  case circle(GeoPoint, radius: Double, isSphere: Bool)
  /// Rings of which the first is the outline, and the others holes.
  case polygons([[[GeoPoint]]])
  case near(NearQuery)

  /// The neighbourhood of a point, nearest first.
  struct NearQuery {
    var center: GeoPoint
    /// In meters on the sphere, in the plane's own unit else.
    var minimum: Double
    var maximum: Double
    var isSphere: Bool
    /// The field, which the planner fills in.
    var path = ""

    func distance(to point: GeoPoint) -> Double {
      isSphere
        ? center.angle(to: point) * GeoPoint.earthRadiusMeters : center.planarDistance(to: point)
    }
  }

  private static func fault(_ reason: String) -> EngineError { .server(.badValue, reason) }

  /// Reads the operand of `$geoWithin` or `$geoIntersects`.
  init(area value: BSONValue) throws(EngineError) {
    guard let (name, inner) = value.document?.first(where: { $0.name != "$uniqueDocs" }) else {
      throw Self.fault("$geoWithin requires a geometry")
    }
    switch name {
    case "$geometry": self = .polygons(try Self.polygons(inner))
    case "$box":
      guard let corners = inner.array?.compactMap({ GeoPoint($0) }), corners.count == 2 else {
        throw Self.fault("$box needs two points")
      }
      let (a, b) = (corners[0], corners[1])
      self = .polygons([[[a, GeoPoint(x: b.x, y: a.y), b, GeoPoint(x: a.x, y: b.y), a]]])
    case "$polygon":
      guard let points = inner.array?.compactMap({ GeoPoint($0) }), points.count >= 3 else {
        throw Self.fault("$polygon needs at least 3 points")
      }
      self = .polygons([[points]])
    case "$center", "$centerSphere":
      guard let parts = inner.array, parts.count == 2, let center = GeoPoint(parts[0]),
        let radius = parts[1].double, radius >= 0
      else { throw Self.fault("\(name) needs a point and a radius") }
      self = .circle(center, radius: radius, isSphere: name == "$centerSphere")
    default:
      throw Self.fault("unknown geo specifier: \(name): \(ExtendedJSONWriter.text(of: inner))")
    }
  }

  private static func polygons(_ value: BSONValue) throws(EngineError) -> [[[GeoPoint]]] {
    let document = value.document
    guard let type = document?["type"]?.text, let coordinates = document?["coordinates"]?.array
    else { throw fault("unknown GeoJSON type: \(ExtendedJSONWriter.text(of: value))") }
    func polygon(_ rings: [BSONValue]) throws(EngineError) -> [[GeoPoint]] {
      let found = rings.map { $0.array?.compactMap { GeoPoint($0) } ?? [] }
      guard !found.isEmpty, found.allSatisfy({ $0.count >= 4 && $0.first == $0.last }) else {
        throw fault("Polygon coordinates must be loops: the first point must be the last")
      }
      return found
    }
    switch type {
    case "Polygon": return [try polygon(coordinates)]
    case "MultiPolygon":
      var found: [[[GeoPoint]]] = []
      for part in coordinates { found.append(try polygon(part.array ?? [])) }
      return found
    case "Point", "LineString", "MultiPoint":
      // Something without an area: only what lies on it meets it.
      let points = type == "Point" ? [document?["coordinates"] ?? .null] : coordinates
      return [[points.compactMap { GeoPoint($0) }]]
    default: throw fault("unknown GeoJSON type: \(type)")
    }
  }

  /// Reads `$near: {$geometry: …, $maxDistance: …}` and `$near: [x, y], $maxDistance: …`.
  init(near value: BSONValue, operators: BSONDocument, _ name: String) throws(EngineError) {
    let geometry = value.document?["$geometry"]
    guard let center = GeoPoint(geometry ?? value) else {
      throw Self.fault("invalid point in geo near query \(ExtendedJSONWriter.text(of: value))")
    }
    let isSphere = geometry != nil || name == "$nearSphere"
    // Beside a pair of numbers, distances on the sphere are angles.
    let unit = isSphere && geometry == nil ? GeoPoint.earthRadiusMeters : 1
    let source = geometry == nil ? operators : value.document ?? [:]
    func bound(_ name: String) throws(EngineError) -> Double? {
      guard let value = source[name] else { return nil }
      guard let number = value.double, number >= 0 else {
        throw Self.fault("\(name) must be non-negative")
      }
      return number * unit
    }
    self = .near(
      NearQuery(
        center: center, minimum: try bound("$minDistance") ?? 0,
        maximum: try bound("$maxDistance") ?? .infinity, isSphere: isSphere))
  }

  // MARK: - Tests

  func contains(_ view: BSONView?) -> Bool {
    guard let points = Self.points(of: view) else { return false }
    return points.allSatisfy(contains)
  }

  func intersects(_ view: BSONView?) -> Bool {
    guard let points = Self.points(of: view) else { return false }
    if points.contains(where: contains) { return true }
    // The value may be around the whole area.
    guard case .polygons(let polygons) = self, points.count > 3 else { return false }
    let other = GeoShape.polygons([[points]])
    return polygons.contains { polygon in (polygon.first ?? []).contains(where: other.contains) }
  }

  /// All corners of a value; nil if it is no place.
  static func points(of view: BSONView?) -> [GeoPoint]? {
    guard let view, view.type == .document || view.type == .array else { return nil }
    let value = view.value
    if let point = GeoPoint(value) { return [point] }
    guard let coordinates = value.document?["coordinates"] ?? value.array.map({ .array($0) }) else {
      return nil
    }
    var points: [GeoPoint] = []
    func collect(_ value: BSONValue) {
      if let point = GeoPoint(value) {
        points.append(point)
      } else {
        for part in value.array ?? [] { collect(part) }
      }
    }
    collect(coordinates)
    return points.isEmpty ? nil : points
  }

  func contains(_ point: GeoPoint) -> Bool {
    switch self {
    case .circle(let center, let radius, let isSphere):
      return (isSphere ? center.angle(to: point) : center.planarDistance(to: point)) <= radius
    case .near(let query):
      return query.allows(query.distance(to: point))
    case .polygons(let polygons):
      return polygons.contains { rings in
        guard let outline = rings.first, Self.contains(outline, point) else { return false }
        return !rings.dropFirst().contains { Self.contains($0, point) }
      }
    }
  }

  /// The boundary counts as inside.
  private static func contains(_ ring: [GeoPoint], _ point: GeoPoint) -> Bool {
    if ring.contains(point) || point.isInside(ring) { return true }
    return ring.indices.contains {
      GeoSegment(ring[$0], ring[($0 + 1) % ring.count]).contains(point, tolerance: 0)
    }
  }
}
