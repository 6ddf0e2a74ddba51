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
  private(set) var areas: [[[GeoPoint]]] = []

  private static let depthMax = 20

  init(_ json: JSON) throws(SearchFault) { try add(json, depth: 0) }

  private static func fault(_ reason: String) -> SearchFault {
    SearchFault("parse_exception", reason)
  }

  private mutating func add(_ json: JSON, depth: Int) throws(SearchFault) {
    guard depth < Self.depthMax else {
      throw Self.fault("shapes nested deeper than \(Self.depthMax)")
    }
    if let text = json.stringValue {
      var reader = ShapeText(text)
      return try add(try reader.shape(), depth: depth + 1)
    }
    guard let type = json["type"]?.text?.lowercased() else {
      throw Self.fault("shape type not included")
    }
    let places = json["coordinates"] ?? .null
    switch type {
    case "point": points.append(try Self.point(places))
    case "multipoint": points += try Self.points(places)
    case "linestring": lines.append(try Self.line(places))
    case "multilinestring": for line in places.list { lines.append(try Self.line(line)) }
    case "polygon": areas.append(try Self.area(places))
    case "multipolygon": for area in places.list { areas.append(try Self.area(area)) }
    case "envelope":
      let corners = try Self.points(places)
      guard corners.count == 2, corners[0].x <= corners[1].x, corners[0].y >= corners[1].y else {
        throw Self.fault("[envelope] requires its upper left and lower right corners")
      }
      let (a, b) = (corners[0], corners[1])
      areas.append([[a, GeoPoint(x: b.x, y: a.y), b, GeoPoint(x: a.x, y: b.y), a]])
    case "geometrycollection":
      for shape in json["geometries"]?.list ?? [] { try add(shape, depth: depth + 1) }
    case "circle":
      throw .illegalArgument(
        "[circle] is not supported; the [circle] processor converts it to a polygon")
    default: throw Self.fault("unknown geo_shape [\(type)]")
    }
  }

  private static func point(_ json: JSON) throws(SearchFault) -> GeoPoint {
    guard 2...3 ~= json.list.count, let x = json.list[0].double, let y = json.list[1].double else {
      throw fault("a coordinate must have two numbers: longitude and latitude")
    }
    guard y.magnitude <= 90 else {
      throw .illegalArgument("invalid latitude \(y); must be between -90.0 and 90.0")
    }
    guard x.magnitude <= 180 else {
      throw .illegalArgument("invalid longitude \(x); must be between -180.0 and 180.0")
    }
    return GeoPoint(x: x, y: y)
  }

  private static func points(_ json: JSON) throws(SearchFault) -> [GeoPoint] {
    try json.list.map { (place) throws(SearchFault) in try point(place) }
  }

  private static func line(_ json: JSON) throws(SearchFault) -> [GeoPoint] {
    let points = try points(json)
    guard points.count >= 2 else {
      throw fault("invalid number of points in LineString (found [\(points.count)] - must be >= 2)")
    }
    return points
  }

  private static func area(_ json: JSON) throws(SearchFault) -> [[GeoPoint]] {
    let rings = try json.list.map { (ring) throws(SearchFault) in try points(ring) }
    for ring in rings {
      guard ring.count >= 4 else {
        throw fault("invalid number of points in LinearRing (found [\(ring.count)] - must be >= 4)")
      }
      guard ring.first == ring.last else {
        throw fault("invalid LinearRing found (coordinates are not closed)")
      }
    }
    guard !rings.isEmpty else { throw fault("a polygon must have an outer ring") }
    return rings
  }

  // Spatial relations.

  /// Absorbs rounding errors when testing whether a point is on an edge.
  private static let tolerance = 1e-12

  private static func edges(of line: [GeoPoint]) -> [GeoSegment] {
    zip(line, line.dropFirst()).map { GeoSegment($0, $1) }
  }

  private var edges: [GeoSegment] { (lines + areas.flatMap { $0 }).flatMap(Self.edges) }

  private var vertices: [GeoPoint] { points + (lines + areas.flatMap { $0 }).flatMap { $0 } }

  func covers(_ point: GeoPoint) -> Bool {
    if points.contains(point)
      || edges.contains(where: { $0.contains(point, tolerance: Self.tolerance) })
    {
      return true
    }
    return areas.contains { rings in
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
    let holes = other.areas.flatMap { $0.dropFirst() }
    return !holes.contains { hole in
      areas.contains { hole[0].isInside($0[0]) }
    }
  }
}

/// Parses well-known text (WKT): `MULTIPOINT (1 2, 3 4)`, `BBOX (west, east, north, south)`.
private struct ShapeText {
  private let text: [UInt8]
  private var place = 0

  init(_ text: String) { self.text = Array(text.utf8) }

  private mutating func skip(_ sign: UInt8) -> Bool {
    while place < text.count, ASCII.isSpace(text[place]) { place += 1 }
    guard place < text.count, text[place] == sign else { return false }
    place += 1
    return true
  }

  private func fault() -> SearchFault {
    SearchFault("parse_exception", "invalid shape at byte \(place)")
  }

  private mutating func word() -> String {
    while place < text.count, ASCII.isSpace(text[place]) { place += 1 }
    let start = place
    while place < text.count, !ASCII.isSpace(text[place]), !"(),".utf8.contains(text[place]) {
      place += 1
    }
    return String(decoding: text[start..<place], as: UTF8.self)
  }

  /// - Returns: the equivalent GeoJSON.
  mutating func shape(depth: Int = 0) throws(SearchFault) -> JSON {
    let type = word().lowercased()
    if type == "geometrycollection" {
      guard skip(UInt8(ascii: "(")), depth < 20 else { throw fault() }
      var shapes: [JSON] = []
      repeat { shapes.append(try shape(depth: depth + 1)) } while skip(UInt8(ascii: ","))
      guard skip(UInt8(ascii: ")")) else { throw fault() }
      return ["type": "geometrycollection", "geometries": .array(shapes)]
    }
    var places = try list(depth: 0)
    if type == "point" { places = places.list.first ?? .null }
    if type == "bbox" || type == "envelope" {
      let numbers = places.list.flatMap(\.list)
      guard numbers.count == 4 else { throw fault() }
      return [
        "type": "envelope", "coordinates": [[numbers[0], numbers[2]], [numbers[1], numbers[3]]],
      ]
    }
    // Each point of a multipoint may have its own parentheses.
    if type == "multipoint" {
      places = .array(places.list.map { $0.list.count == 1 ? $0.list[0] : $0 })
    }
    return ["type": .string(type), "coordinates": places]
  }

  /// Parses a parenthesized list of coordinates or nested lists.
  private mutating func list(depth: Int) throws(SearchFault) -> JSON {
    guard skip(UInt8(ascii: "(")), depth < 5 else { throw fault() }
    var elements: [JSON] = []
    repeat {
      if skip(UInt8(ascii: "(")) {
        place -= 1
        elements.append(try list(depth: depth + 1))
        continue
      }
      var numbers: [JSON] = []
      while true {
        let digits = word()
        if digits.isEmpty { break }
        guard let number = Double(digits) else { throw fault() }
        numbers.append(.double(number))
      }
      guard !numbers.isEmpty else { throw fault() }
      elements.append(.array(numbers))
    } while skip(UInt8(ascii: ","))
    guard skip(UInt8(ascii: ")")) else { throw fault() }
    return .array(elements)
  }
}
