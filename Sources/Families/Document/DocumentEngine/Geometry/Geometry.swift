import EngineAPI
import Geo

/// A GeoJSON object or a legacy coordinate pair, as points, lines and polygons on the sphere.
///
/// A point on a polygon's boundary is within it. Lines and polygons that only touch a polygon do
/// not intersect it, unless a line shares one of its edges.
struct Geometry {
  var points: [SpherePoint] = []
  var lines: [[SphereEdge]] = []
  var polygons: [SpherePolygon] = []
  /// The coordinates, if the geometry is a single point. Planar queries match only points.
  var position: GeoPoint?

  /// The distance in radians to the nearest point, which is 0 from within a polygon.
  func angle(to point: SpherePoint) -> Double {
    if polygons.contains(where: { $0.locate(point) != .outside }) { return 0 }
    let angles = points.map(point.angle) + edges.map { $0.angle(to: point) }
    return angles.min() ?? .infinity
  }

  /// Whether the whole geometry is within `radius` radians of `center`.
  func isWithin(_ radius: Double, of center: SpherePoint) -> Bool {
    if points.count == 1, position != nil { return center.angle(to: points[0]) <= radius }
    return position == nil && .pi - angle(to: center * -1) <= radius
  }

  var vertices: [SpherePoint] { points + edges.flatMap { [$0.start, $0.end] } }

  private var edges: [SphereEdge] { lines.flatMap { $0 } + polygons.flatMap(\.edges) }

  /// Charges work to the budget, because comparing two geometries costs the product of their sizes.
  private func spend(_ context: CommandContext) throws(EngineError) {
    try context.spend(bytes: polygons.reduce(points.count) { $0 + $1.rings[0].count })
  }

  private func crosses(_ edges: [SphereEdge], _ context: CommandContext) throws(EngineError) -> Bool
  {
    guard !edges.isEmpty else { return false }
    for own in self.edges {
      try context.spend(bytes: edges.count)
      if edges.contains(where: own.crosses) { return true }
    }
    return false
  }

  /// Whether any of the points has the given location (inside, outside or boundary) relative to any
  /// of the polygons.
  private func has(
    _ location: SpherePolygon.Location, _ points: [SpherePoint], _ context: CommandContext
  ) throws(EngineError) -> Bool {
    for point in points where !polygons.isEmpty {
      try spend(context)
      if polygons.contains(where: { $0.locate(point) == location }) { return true }
    }
    return false
  }

  /// Sample points that determine which side of another boundary the edges are on, provided that
  /// they do not cross it.
  private var samples: [SpherePoint] { edges.flatMap { [$0.start, $0.middle, $0.end] } }

  // MARK: - Containment

  /// Whether each part of another geometry is within one of the polygons.
  func contains(_ other: Geometry, _ context: CommandContext) throws(EngineError) -> Bool {
    let parts =
      other.points.map { Geometry(points: [$0]) } + other.lines.map { Geometry(lines: [$0]) }
      + other.polygons.map { Geometry(polygons: [$0]) }
    nextPart: for part in parts {
      for polygon in polygons where try Geometry(polygons: [polygon]).encloses(part, context) {
        continue nextPart
      }
      return false
    }
    return !parts.isEmpty
  }

  /// Whether this single polygon contains one part of another geometry.
  private func encloses(_ part: Geometry, _ context: CommandContext) throws(EngineError) -> Bool {
    let samples = part.samples
    guard try !has(.outside, part.points + samples, context), try !crosses(part.edges, context)
    else { return false }
    guard let inner = part.polygons.first else {
      return part.lines.isEmpty ? true : try has(.inside, samples, context)
    }
    // The part's outline may surround a hole of the polygon, or coincide with one.
    return !polygons[0].pointsBesideRings.contains {
      polygons[0].locate($0) == .outside && inner.locate($0) == .inside
    }
  }

  // MARK: - Intersection

  func intersects(_ other: Geometry, _ context: CommandContext) throws(EngineError) -> Bool {
    if try meets(other, context) { return true }
    if try other.meets(self, context) { return true }
    return try crosses(other.edges, context)
  }

  /// Whether a point or a vertex of the other geometry is on or inside this one.
  private func meets(_ other: Geometry, _ context: CommandContext) throws(EngineError) -> Bool {
    let lineEdges = lines.flatMap { $0 }
    for point in other.points {
      try context.spend(bytes: points.count)
      if points.contains(where: { ($0 - point).length <= SpherePoint.tolerance }) { return true }
    }
    for point in other.points + other.lines.joined().flatMap({ [$0.start, $0.end] }) {
      try context.spend(bytes: lineEdges.count)
      if lineEdges.contains(where: { $0.contains(point) }) { return true }
    }
    guard !polygons.isEmpty else { return false }
    let outline = polygons.flatMap(\.edges)
    for edge in other.lines.joined() {
      try context.spend(bytes: outline.count)
      if outline.contains(where: { $0.middle == edge.middle }) { return true }
    }
    let interior = other.polygons.flatMap { polygon in
      polygon.pointsBesideRings.filter { polygon.locate($0) == .inside }
    }
    if try has(.inside, other.points + interior + other.samples, context) { return true }
    return try has(.boundary, other.points, context)
  }
}
