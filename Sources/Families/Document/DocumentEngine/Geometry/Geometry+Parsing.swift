import EngineAPI
import Geo

extension GeoPoint {
  static let earthRadiusMeters = 6_378_100.0

  /// Reads a legacy pair, `[x, y]` or `{lng: x, lat: y}`. Further elements are allowed.
  init?(pair value: BSONValue?) {
    let parts = value?.array ?? value?.document?.prefix(2).map(\.value) ?? []
    guard parts.count >= 2, let x = parts[0].double, let y = parts[1].double, x.isFinite, y.isFinite
    else { return nil }
    self.init(x: x, y: y)
  }

  var isOnEarth: Bool { x.magnitude <= 180 && y.magnitude <= 90 }
}

/// **Source:** RFC 7946 (GeoJSON); MongoDB 7.0 manual, "GeoJSON Objects".
extension Geometry {
  private static let strictWinding = "urn:x-mongodb:crs:strictwinding:EPSG:4326"
  private static let referenceSystems = [
    "urn:ogc:def:crs:OGC:1.3:CRS84", "EPSG:4326", strictWinding,
  ]

  private static func invalid(_ reason: String, _ value: BSONValue) -> EngineError {
    .server(.badValue, reason + ": " + Excerpt.of(ExtendedJSONWriter.text(of: value)))
  }

  /// Returns the geometries in a stored value, which may be an array of them. Invalid ones are
  /// skipped.
  static func all(in value: BSONValue) -> [(geometry: Geometry, value: BSONValue)] {
    let isSingle = value.array?.first?.isNumber ?? true
    return (isSingle ? [value] : value.array ?? []).compactMap { value in
      (try? Geometry(value, checksRings: false)).map { ($0, value) }
    }
  }

  /// - Parameter checksRings: whether to reject polygons that self-intersect or have misplaced
  ///   holes.
  init(_ value: BSONValue, checksRings: Bool = true) throws(EngineError) {
    self.init()
    if let pair = GeoPoint(pair: value) {
      // A legacy pair may be planar, so its coordinates are not range-checked.
      (position, points) = (pair, pair.isOnEarth ? [SpherePoint(pair)] : [])
      return
    }
    guard let document = value.document else {
      throw Self.invalid("Point must only contain numeric elements", value)
    }
    let members = document["type"] == "GeometryCollection" ? document["geometries"]?.array : [value]
    guard let members, !members.isEmpty else {
      throw Self.invalid("GeometryCollection geometries must be a nonempty array", value)
    }
    for member in members { try add(member) }
    if document["type"] == "Point" { position = GeoPoint(pair: document["coordinates"]) }
    for polygon in polygons where checksRings { try Self.check(polygon, value) }
  }

  /// MongoDB accepts other members in a GeoJSON object, such as `bbox` and `properties`.
  private mutating func add(_ value: BSONValue) throws(EngineError) {
    let document = value.document ?? [:]
    let system = document["crs"].map { $0.document?["properties"]?.document?["name"]?.text ?? "" }
    if let system, !Self.referenceSystems.contains(system) {
      throw Self.invalid("Unknown CRS name", document["crs"] ?? .null)
    }
    let type = document["type"]?.text ?? ""
    let coordinates = document["coordinates"] ?? .null
    guard system != Self.strictWinding || type == "Polygon" else {
      throw Self.invalid("Strict winding order is only supported by Polygon", value)
    }
    for part in type.hasPrefix("Multi") ? try Self.list(coordinates) : [coordinates] {
      switch type {
      case "Point", "MultiPoint": points.append(try Self.point(part))
      case "LineString", "MultiLineString":
        let vertices = try Self.vertices(part)
        guard vertices.count >= 2 else {
          throw Self.invalid("GeoJSON LineString must have at least 2 vertices", part)
        }
        lines.append(SphereEdge.chain(vertices))
      case "Polygon", "MultiPolygon":
        polygons.append(
          SpherePolygon(
            rings: try Self.list(part).map(Self.ring), isWound: system == Self.strictWinding))
      default: throw Self.invalid("unknown GeoJSON type", value)
      }
    }
  }

  private static func list(_ value: BSONValue) throws(EngineError) -> [BSONValue] {
    guard let elements = value.array, !elements.isEmpty else {
      throw invalid("GeoJSON coordinates must be a nonempty array", value)
    }
    return elements
  }

  private static func point(_ value: BSONValue) throws(EngineError) -> SpherePoint {
    guard let point = GeoPoint(pair: value) else {
      throw invalid("Point must only contain numeric elements", value)
    }
    guard point.isOnEarth else { throw invalid("Longitude/latitude is out of bounds", value) }
    return SpherePoint(point)
  }

  /// The points of a list, without consecutive duplicates.
  private static func vertices(_ value: BSONValue) throws(EngineError) -> [SpherePoint] {
    var vertices: [SpherePoint] = []
    for vertex in try list(value).map(point) where vertex != vertices.last {
      vertices.append(vertex)
    }
    return vertices
  }

  private static func ring(_ value: BSONValue) throws(EngineError) -> [SphereEdge] {
    let vertices = try vertices(value)
    guard vertices.first == vertices.last else {
      throw invalid("Loop is not closed, first vertex does not equal last vertex", value)
    }
    guard vertices.count >= 4 else {
      throw invalid("Loop must have at least 3 different vertices", value)
    }
    return SphereEdge.chain(vertices)
  }

  private static func check(_ polygon: SpherePolygon, _ value: BSONValue) throws(EngineError) {
    guard !SphereEdge.haveCrossing(polygon.edges) else {
      throw invalid("Loop is not valid, because its edges cross", value)
    }
    for ring in polygon.rings {
      guard Set(ring.map { [$0.start.x, $0.start.y, $0.start.z] }).count == ring.count else {
        throw invalid("Loop is not valid, because it has duplicate vertices", value)
      }
    }
    let outline = SpherePolygon(rings: [polygon.rings[0]], isWound: polygon.isWound)
    guard polygon.rings.dropFirst().allSatisfy({ outline.locate($0[0].middle) == .inside }) else {
      throw invalid(
        "Secondary loops not contained by first exterior loop - secondary loops must be holes",
        value)
    }
  }
}
