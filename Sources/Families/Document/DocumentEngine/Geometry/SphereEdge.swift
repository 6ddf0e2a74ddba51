import EngineAPI

/// The shorter great-circle arc between two points.
struct SphereEdge {
  let start: SpherePoint
  let end: SpherePoint
  /// The unit vector that is perpendicular to the arc and points to its left.
  let normal: SpherePoint

  init(_ start: SpherePoint, _ end: SpherePoint) {
    (self.start, self.end) = (start, end)
    // This equals start × end, and keeps its precision for a short edge.
    normal = (start + end).cross(end - start).normalized
  }

  /// The edges between consecutive points.
  static func chain(_ points: [SpherePoint]) -> [SphereEdge] {
    zip(points, points.dropFirst()).map { SphereEdge($0, $1) }
  }

  var middle: SpherePoint { (start + end).normalized }

  /// The distance in radians to the nearest point of the arc.
  func angle(to point: SpherePoint) -> Double {
    guard normal.cross(start).dot(point) > 0, end.cross(normal).dot(point) > 0 else {
      return min(start.angle(to: point), end.angle(to: point))
    }
    return SpherePoint.angle(sine: normal.dot(point).magnitude, cosine: normal.cross(point).length)
  }

  func contains(_ point: SpherePoint) -> Bool {
    side(of: point) == 0 && angle(to: point) <= SpherePoint.tolerance
  }

  /// Returns 1 if the point is left of the arc, -1 if it is right of it, and 0 if it is on the
  /// great circle.
  private func side(of point: SpherePoint) -> Int {
    let height = normal.dot(point)
    return height > SpherePoint.tolerance ? 1 : height < -SpherePoint.tolerance ? -1 : 0
  }

  /// Whether the arcs pass through each other. Touching does not count.
  func crosses(_ other: SphereEdge) -> Bool {
    let first = side(of: other.start)
    // Two great circles meet at two points. These signs determine whether both arcs reach the same
    // one.
    return first != 0 && side(of: other.end) == -first && other.side(of: end) == first
      && other.side(of: start) == -first
  }

  /// Whether two of the edges cross. A sweep along one axis compares only those that overlap on it.
  static func haveCrossing(_ edges: [SphereEdge]) -> Bool {
    let axis = SpherePoint(x: 0.48, y: 0.6, z: 0.64)
    let spans = edges.map { edge in
      let (a, b, chord) = (edge.start.dot(axis), edge.end.dot(axis), edge.end - edge.start)
      let bulge = chord.dot(chord) / 4
      return (low: min(a, b) - bulge, high: max(a, b) + bulge, edge: edge)
    }.sorted { $0.low < $1.low }
    return spans.indices.contains { first in
      spans[(first + 1)...].lazy.prefix { $0.low <= spans[first].high }
        .contains { $0.edge.crosses(spans[first].edge) }
    }
  }
}
