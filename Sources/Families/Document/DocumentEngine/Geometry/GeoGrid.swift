import EngineAPI
import Geo

/// Assigns a document's bounding circle to a cell, which is the first 8 bytes of its index key.
///
/// | bits | content |
/// | --- | --- |
/// | 8 | size class: 0 for no location, 1 for a point, then radii up to each power of two |
/// | 56 | the geohash of the center, in a square grid over the index's range of coordinates |
///
/// The keys of one size class form a linear quadtree: the keys of each quadrant are contiguous.
///
/// **Source:** Gargantini, *An Effective Way to Represent Quadtrees*, 1982. **Differs** from
/// MongoDB, which covers a shape with several S2 cells.
struct GeoGrid {
  /// The maximum quadtree depth: the number of times the grid is halved.
  static let stepMax = 28
  static let hashBitCount = UInt64(2 * stepMax)
  static let pointClass: UInt64 = 1
  /// The size class of geometries with no bounding circle. Every search examines them.
  private static let unboundedClass: UInt64 = 0x40
  /// The size class of a radius of 1.
  private static let unitClass = 24
  private static let square = -180.0...180.0

  private let lowerBound: Double
  private let width: Double

  init(_ definition: IndexDefinition) {
    lowerBound = definition.document["min"]?.double ?? -180
    width = (definition.document["max"]?.double ?? 180) - lowerBound
  }

  func cell(of geometries: [Geometry]) -> UInt64 {
    guard !geometries.isEmpty else { return 0 }
    guard let circle = GeoCircle(around: geometries), let x = scaled(circle.center.x),
      let y = scaled(circle.center.y)
    else { return Self.unboundedClass << Self.hashBitCount }
    let sizeClass =
      circle.radius == 0
      ? Self.pointClass : UInt64(max(Self.unitClass + Int(circle.radius.exponent) + 1, 2))
    let hash = GeoHash(GeoPoint(x: x, y: y), step: Self.stepMax, latitudes: Self.square)
    return sizeClass << Self.hashBitCount | hash.bits
  }

  /// Scales a coordinate to the geohash's range. Returns nil if it is outside the grid.
  private func scaled(_ coordinate: Double) -> Double? {
    let fraction = (coordinate - lowerBound) / width
    guard width > 0, width.isFinite, (0...1).contains(fraction) else { return nil }
    // The upper edge belongs to the last cell.
    return min(fraction, 1 - 1e-9) * 360 - 180
  }

  /// A circle that contains all geometries in the quadrant of a cell; nil if there is none.
  /// - Parameter step: the depth of the quadrant, from 1 to ``stepMax``.
  func bounds(of cell: UInt64, step: Int) -> GeoCircle? {
    let sizeClass = cell >> Self.hashBitCount
    guard sizeClass != Self.unboundedClass else { return nil }
    let bits = (cell & (1 << Self.hashBitCount - 1)) >> UInt64(2 * (Self.stepMax - step))
    let middle = GeoHash(bits: bits, step: step, latitudes: Self.square).center
    let center = GeoPoint(
      x: lowerBound + (middle.x + 180) / 360 * width, y: lowerBound + (middle.y + 180) / 360 * width
    )
    let halfDiagonal = width / Double(1 << step) * 0.7072
    let size =
      sizeClass == Self.pointClass
      ? 0 : Double(sign: .plus, exponent: Int(sizeClass) - Self.unitClass, significand: 1)
    let roundingError = (lowerBound.magnitude + width) * 1e-10
    return GeoCircle(center: center, radius: halfDiagonal + size + roundingError)
  }
}
