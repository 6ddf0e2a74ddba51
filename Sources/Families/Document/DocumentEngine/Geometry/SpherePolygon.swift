/// An area on the sphere: an outer ring and its holes, with great-circle edges.
struct SpherePolygon {
  enum Location { case outside, boundary, inside }

  /// The rings, each a closed chain of edges. The first is the outer ring.
  let rings: [[SphereEdge]]
  /// Whether the interior is to the left of the outer ring (strict winding). Otherwise it is the
  /// smaller of the two sides.
  var isWound = false

  var edges: [SphereEdge] { rings.flatMap { $0 } }

  func locate(_ point: SpherePoint) -> Location {
    if rings.contains(where: { $0.contains { $0.contains(point) } }) { return .boundary }
    let area = Self.area(of: rings[0], awayFrom: point)
    guard isWound ? area < 0 : area.magnitude > 2 * .pi else { return .outside }
    let isInHole = rings.dropFirst().contains {
      Self.area(of: $0, awayFrom: point).magnitude > 2 * .pi
    }
    return isInHole ? .outside : .inside
  }

  /// The area of the side of a ring that does not contain a point: positive if it is the left side.
  ///
  /// It is the sum of the signed triangles between each edge and the point's antipode.
  /// **Source:** Van Oosterom and Strackee, *The Solid Angle of a Plane Triangle*, 1983.
  private static func area(of ring: [SphereEdge], awayFrom point: SpherePoint) -> Double {
    ring.reduce(0) { sum, edge in
      let (a, b) = (edge.start - point, edge.end - point)
      return sum + 2 * SpherePoint.angle(sine: -point.dot(a.cross(b)), cosine: a.dot(b))
    }
  }

  /// For each ring, the points just inside and just outside of its first edge.
  var pointsBesideRings: [SpherePoint] {
    rings.flatMap { ring in
      [-100, 100].map {
        (ring[0].middle + ring[0].normal * ($0 * SpherePoint.tolerance)).normalized
      }
    }
  }
}
