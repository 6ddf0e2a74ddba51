import EngineAPI
import Geo

/// A geometry of points, lines and polygons. Edges are straight in longitude and latitude.
///
///     {"type": "Polygon", "coordinates": [[[0, 0], [4, 0], [4, 3], [0, 0]]]}
///     POLYGON ((0 0, 4 0, 4 3, 0 0))
///
/// **Source:** RFC 7946; OGC Simple Feature Access for WKT. **Differs:** edges never cross the
/// antimeridian.
struct GeoShape: Equatable {
  private(set) var points: [GeoPoint] = []
  private(set) var lines: [[GeoPoint]] = []
  /// Polygons, each as its outer ring followed by its holes.
  private(set) var polygons: [[[GeoPoint]]] = []

  private static let depthMax = 20

  init(_ json: JSON) throws(SearchError) { try add(json, depth: 0) }

  private static func parseError(_ reason: String) -> SearchError {
    SearchError("parse_exception", reason)
  }

  private mutating func add(_ json: JSON, depth: Int) throws(SearchError) {
    guard depth < Self.depthMax else {
      throw Self.parseError("shapes nested deeper than \(Self.depthMax)")
    }
    if let text = json.stringValue {
      var reader = WKTParser(text)
      return try add(try reader.shape(), depth: depth + 1)
    }
    guard let type = json["type"]?.text?.lowercased() else {
      throw Self.parseError("shape type not included")
    }
    let coordinates = json["coordinates"] ?? .null
    switch type {
    case "point": points.append(try Self.point(coordinates))
    case "multipoint": points += try Self.points(coordinates)
    case "linestring": lines.append(try Self.line(coordinates))
    case "multilinestring": for line in coordinates.list { lines.append(try Self.line(line)) }
    case "polygon": polygons.append(try Self.polygon(coordinates))
    case "multipolygon": for area in coordinates.list { polygons.append(try Self.polygon(area)) }
    case "envelope":
      let corners = try Self.points(coordinates)
      guard corners.count == 2, corners[0].x <= corners[1].x, corners[0].y >= corners[1].y else {
        throw Self.parseError("[envelope] requires its upper left and lower right corners")
      }
      let (a, b) = (corners[0], corners[1])
      polygons.append([[a, GeoPoint(x: b.x, y: a.y), b, GeoPoint(x: a.x, y: b.y), a]])
    case "geometrycollection":
      for shape in json["geometries"]?.list ?? [] { try add(shape, depth: depth + 1) }
    case "circle":
      throw .illegalArgument(
        "[circle] is not supported; the [circle] processor converts it to a polygon")
    default: throw Self.parseError("unknown geo_shape [\(type)]")
    }
  }

  private static func point(_ json: JSON) throws(SearchError) -> GeoPoint {
    guard 2...3 ~= json.list.count, let x = json.list[0].double, let y = json.list[1].double else {
      throw parseError("a coordinate must have two numbers: longitude and latitude")
    }
    guard y.magnitude <= 90 else {
      throw .illegalArgument("invalid latitude \(y); must be between -90.0 and 90.0")
    }
    guard x.magnitude <= 180 else {
      throw .illegalArgument("invalid longitude \(x); must be between -180.0 and 180.0")
    }
    return GeoPoint(x: x, y: y)
  }

  private static func points(_ json: JSON) throws(SearchError) -> [GeoPoint] {
    try json.list.map { (position) throws(SearchError) in try point(position) }
  }

  private static func line(_ json: JSON) throws(SearchError) -> [GeoPoint] {
    let points = try points(json)
    guard points.count >= 2 else {
      throw parseError(
        "invalid number of points in LineString (found [\(points.count)] - must be >= 2)")
    }
    return points
  }

  private static func polygon(_ json: JSON) throws(SearchError) -> [[GeoPoint]] {
    let rings = try json.list.map { (ring) throws(SearchError) in try points(ring) }
    for ring in rings {
      guard ring.count >= 4 else {
        throw parseError(
          "invalid number of points in LinearRing (found [\(ring.count)] - must be >= 4)")
      }
      guard ring.first == ring.last else {
        throw parseError("invalid LinearRing found (coordinates are not closed)")
      }
    }
    guard !rings.isEmpty else { throw parseError("a polygon must have an outer ring") }
    return rings
  }

  // Spatial relations.

  /// Absorbs rounding errors when testing whether a point is on an edge.
  private static let tolerance = 1e-12

  private static func edges(of line: [GeoPoint]) -> [GeoSegment] {
    zip(line, line.dropFirst()).map { GeoSegment($0, $1) }
  }

  private var edges: [GeoSegment] { (lines + polygons.flatMap { $0 }).flatMap(Self.edges) }

  private var vertices: [GeoPoint] { points + (lines + polygons.flatMap { $0 }).flatMap { $0 } }

  func covers(_ point: GeoPoint) -> Bool {
    if points.contains(point)
      || edges.contains(where: { $0.contains(point, tolerance: Self.tolerance) })
    {
      return true
    }
    return polygons.contains { rings in
      point.isInside(rings[0]) && !rings.dropFirst().contains { point.isInside($0) }
    }
  }

  func intersects(_ other: GeoShape) -> Bool {
    if vertices.contains(where: other.covers) || other.vertices.contains(where: covers) {
      return true
    }
    let others = other.edges
    return edges.contains { edge in
      others.contains { edge.intersects($0, tolerance: Self.tolerance) }
    }
  }

  func isWithin(_ other: GeoShape) -> Bool {
    let (own, others) = (edges, other.edges)
    let middles = own.map { GeoPoint(x: ($0.a.x + $0.b.x) / 2, y: ($0.a.y + $0.b.y) / 2) }
    guard (vertices + middles).allSatisfy(other.covers) else { return false }
    if own.contains(where: { edge in others.contains(where: edge.crosses) }) { return false }
    // This shape is not within `other` if it encloses one of that shape's holes.
    let holes = other.polygons.flatMap { $0.dropFirst() }
    return !holes.contains { hole in
      polygons.contains { hole[0].isInside($0[0]) }
    }
  }
}

/// Parses well-known text (WKT): `MULTIPOINT (1 2, 3 4)`, `BBOX (west, east, north, south)`.
private struct WKTParser {
  private let text: [UInt8]
  private var offset = 0

  init(_ text: String) { self.text = Array(text.utf8) }

  private mutating func skip(_ sign: UInt8) -> Bool {
    while offset < text.count, ASCII.isSpace(text[offset]) { offset += 1 }
    guard offset < text.count, text[offset] == sign else { return false }
    offset += 1
    return true
  }

  private func parseError() -> SearchError {
    SearchError("parse_exception", "invalid shape at byte \(offset)")
  }

  private mutating func word() -> String {
    while offset < text.count, ASCII.isSpace(text[offset]) { offset += 1 }
    let start = offset
    while offset < text.count, !ASCII.isSpace(text[offset]), !"(),".utf8.contains(text[offset]) {
      offset += 1
    }
    return String(decoding: text[start..<offset], as: UTF8.self)
  }

  /// - Returns: the equivalent GeoJSON.
  mutating func shape(depth: Int = 0) throws(SearchError) -> JSON {
    let type = word().lowercased()
    if type == "geometrycollection" {
      guard skip(UInt8(ascii: "(")), depth < 20 else { throw parseError() }
      var shapes: [JSON] = []
      repeat { shapes.append(try shape(depth: depth + 1)) } while skip(UInt8(ascii: ","))
      guard skip(UInt8(ascii: ")")) else { throw parseError() }
      return ["type": "geometrycollection", "geometries": .array(shapes)]
    }
    var coordinates = try list(depth: 0)
    if type == "point" { coordinates = coordinates.list.first ?? .null }
    if type == "bbox" || type == "envelope" {
      let numbers = coordinates.list.flatMap(\.list)
      guard numbers.count == 4 else { throw parseError() }
      return [
        "type": "envelope", "coordinates": [[numbers[0], numbers[2]], [numbers[1], numbers[3]]],
      ]
    }
    // Each point of a multipoint may have its own parentheses.
    if type == "multipoint" {
      coordinates = .array(coordinates.list.map { $0.list.count == 1 ? $0.list[0] : $0 })
    }
    return ["type": .string(type), "coordinates": coordinates]
  }

  /// Parses a parenthesized list of coordinates or nested lists.
  private mutating func list(depth: Int) throws(SearchError) -> JSON {
    guard skip(UInt8(ascii: "(")), depth < 5 else { throw parseError() }
    var elements: [JSON] = []
    repeat {
      if skip(UInt8(ascii: "(")) {
        offset -= 1
        elements.append(try list(depth: depth + 1))
        continue
      }
      var numbers: [JSON] = []
      while true {
        let digits = word()
        if digits.isEmpty { break }
        guard let number = Double(digits) else { throw parseError() }
        numbers.append(.double(number))
      }
      guard !numbers.isEmpty else { throw parseError() }
      elements.append(.array(numbers))
    } while skip(UInt8(ascii: ","))
    guard skip(UInt8(ascii: ")")) else { throw parseError() }
    return .array(elements)
  }
}
