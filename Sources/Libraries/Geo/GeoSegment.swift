/// A line segment that is straight in longitude and latitude, not a great-circle arc.
public struct GeoSegment: Sendable {
  public var a: GeoPoint
  public var b: GeoPoint

  public init(_ a: GeoPoint, _ b: GeoPoint) { (self.a, self.b) = (a, b) }

  /// The cross product, which is positive for a point to the left.
  private func side(_ point: GeoPoint) -> Double {
    (b.x - a.x) * (point.y - a.y) - (b.y - a.y) * (point.x - a.x)
  }

  /// - Parameter tolerance: the largest cross product that counts as collinear.
  public func contains(_ point: GeoPoint, tolerance: Double) -> Bool {
    side(point).magnitude <= tolerance && min(a.x, b.x) <= point.x && point.x <= max(a.x, b.x)
      && min(a.y, b.y) <= point.y && point.y <= max(a.y, b.y)
  }

  /// Whether the segments pass through each other. Touching does not count.
  public func crosses(_ other: GeoSegment) -> Bool {
    side(other.a) * side(other.b) < 0 && other.side(a) * other.side(b) < 0
  }

  /// Whether the segments cross or touch.
  public func intersects(_ other: GeoSegment, tolerance: Double) -> Bool {
    guard max(a.x, b.x) >= min(other.a.x, other.b.x), max(other.a.x, other.b.x) >= min(a.x, b.x)
    else { return false }
    return crosses(other) || contains(other.a, tolerance: tolerance)
      || contains(other.b, tolerance: tolerance) || other.contains(a, tolerance: tolerance)
      || other.contains(b, tolerance: tolerance)
  }
}
