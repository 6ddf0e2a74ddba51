import DataFormats
import Geo

/// A spatial point in Cartesian or geographic coordinates.
struct Point: Equatable, Sendable {
  /// A coordinate reference system. The raw value is its SRID.
  enum System: Int, Sendable {
    case wgs84 = 4326, wgs84With3D = 4979, cartesian = 7203, cartesianWith3D = 9157

    var dimensionCount: Int { self == .wgs84 || self == .cartesian ? 2 : 3 }
    var isGeographic: Bool { self == .wgs84 || self == .wgs84With3D }

    var name: String {
      switch self {
      case .wgs84: "wgs-84"
      case .wgs84With3D: "wgs-84-3d"
      case .cartesian: "cartesian"
      case .cartesianWith3D: "cartesian-3d"
      }
    }

    init?(named name: String) {
      let all: [System] = [.wgs84, .wgs84With3D, .cartesian, .cartesianWith3D]
      guard let system = all.first(where: { $0.name == name.lowercased() }) else { return nil }
      self = system
    }
  }

  private static let earthRadiusMeters = 6_378_140.0

  var system: System
  /// `x, y`, or longitude and latitude in degrees, followed by an optional height.
  var coordinates: [Double]

  subscript(name: String) -> GraphValue? {
    let height = system.dimensionCount == 3 ? coordinates[2] : nil
    return switch name {
    case "x": .float(coordinates[0])
    case "y": .float(coordinates[1])
    case "z": height.map { .float($0) }
    case "longitude" where system.isGeographic: .float(coordinates[0])
    case "latitude" where system.isGeographic: .float(coordinates[1])
    case "height" where system.isGeographic: height.map { .float($0) }
    case "crs": .text(system.name)
    case "srid": .integer(Int64(system.rawValue))
    default: nil
    }
  }

  /// The distance in meters for geographic points, else in coordinate units; nil if the systems
  /// differ.
  func distance(to other: Point) -> Double? {
    guard system == other.system else { return nil }
    guard system.isGeographic else {
      return zip(coordinates, other.coordinates).map { ($0 - $1) * ($0 - $1) }.reduce(0, +)
        .squareRoot()
    }
    let angle = GeoPoint(x: coordinates[0], y: coordinates[1]).angle(
      to: GeoPoint(x: other.coordinates[0], y: other.coordinates[1]), .convertLatitudesFirst)
    guard system == .wgs84With3D else { return angle * Self.earthRadiusMeters }
    let height = (coordinates[2] + other.coordinates[2]) / 2
    let arc = angle * (Self.earthRadiusMeters + height)
    let rise = coordinates[2] - other.coordinates[2]
    return (arc * arc + rise * rise).squareRoot()
  }

  static func precedes(_ a: Point, _ b: Point) -> Bool {
    a.system == b.system
      ? a.coordinates.lexicographicallyPrecedes(b.coordinates)
      : a.system.rawValue < b.system.rawValue
  }

  /// The point as Cypher text: `point({x: 1.0, y: 2.0, crs: 'cartesian'})`.
  var text: String {
    let names = system.isGeographic ? ["longitude", "latitude", "height"] : ["x", "y", "z"]
    let parts = zip(names, coordinates).map { "\($0): \(JavaNumber.text($1))" }
    return "point({" + parts.joined(separator: ", ") + ", crs: '\(system.name)'})"
  }
}
