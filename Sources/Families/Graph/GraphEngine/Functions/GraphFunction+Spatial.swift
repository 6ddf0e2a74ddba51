import EngineAPI

extension GraphFunction {
  private static func distance(_ name: String) -> GraphFunction {
    .many(name, 2...2, .float) { (arguments, _) throws(EngineError) in
      guard case .point(let first) = arguments[0], case .point(let second) = arguments[1],
        let distance = first.distance(to: second)
      else { return .null }
      return .float(distance)
    }
  }

  private static func point(of map: GraphMap) throws(EngineError) -> GraphValue {
    let keys = ["x", "y", "z", "longitude", "latitude", "height", "crs", "srid"]
    if map.entries.contains(where: { $0.value.isNull && keys.contains($0.name.lowercased()) }) {
      return .null
    }
    return try Options.read(.map(map), of: "point()", ignoringCase: true) {
      (options) throws(EngineError) in
      let (x, y) = (try options.number("x"), try options.number("y"))
      let (longitude, latitude) = (try options.number("longitude"), try options.number("latitude"))
      let height = try options.number("height")
      let z = try options.number("z") ?? height
      let named = try system(options)
      // Neo4j accepts other keys, so that any map with coordinates can be passed.
      _ = options.remainder()
      let isGeographic = x == nil || y == nil
      guard let first = isGeographic ? longitude : x, let second = isGeographic ? latitude : y
      else {
        throw .argument("A point needs x and y, or longitude and latitude")
      }
      let flat: Point.System = isGeographic ? .wgs84 : .cartesian
      let system = named ?? (z == nil ? flat : isGeographic ? .wgs84With3D : .cartesianWith3D)
      guard system.isGeographic || !isGeographic else {
        throw .argument(
          "Geographic points do not support coordinate reference system: \(system.name)")
      }
      return .point(try point([first, second] + (z.map { [$0] } ?? []), in: system))
    }
  }

  /// The coordinate reference system that `crs` or `srid` names.
  private static func system(_ options: Options) throws(EngineError) -> Point.System? {
    let system: Point.System?
    switch (try options.text("crs"), try options.integer("srid")) {
    case (nil, nil): return nil
    case (let name?, nil): system = Point.System(named: name)
    case (nil, let number?): system = Point.System(rawValue: number)
    default: throw .argument("Cannot specify both CRS and SRID")
    }
    guard let system else { throw .argument("Unknown coordinate reference system") }
    return system
  }

  private static func point(_ coordinates: [Double], in system: Point.System) throws(EngineError)
    -> Point
  {
    guard system.dimensionCount == coordinates.count else {
      throw .argument("\(system.name) has \(system.dimensionCount) coordinates")
    }
    guard coordinates.allSatisfy(\.isFinite) else {
      throw .argument("Cannot create a point with non-finite coordinate values")
    }
    var point = Point(system: system, coordinates: coordinates)
    guard system.isGeographic else { return point }
    guard abs(coordinates[1]) <= 90 else {
      throw .argument("A latitude must be between -90 and 90")
    }
    if abs(coordinates[0]) > 180 {
      point.coordinates[0] = coordinates[0].remainder(dividingBy: 360)
    }
    return point
  }

  static let spatialFunctions: [GraphFunction] = [
    .one("point", [.map, .node, .relationship], .point) { (value, frame) throws(EngineError) in
      try point(of: try Entities.properties(of: value, frame))
    },
    distance("point.distance"),
    .many("point.withinBBox", 3...3, .boolean) { (arguments, _) throws(EngineError) in
      guard case .point(let point) = arguments[0], case .point(let low) = arguments[1],
        case .point(let high) = arguments[2], point.system == low.system, low.system == high.system
      else { return .null }
      return .boolean(
        point.coordinates.indices.allSatisfy { axis in
          let (value, low, high) = (
            point.coordinates[axis], low.coordinates[axis], high.coordinates[axis]
          )
          // A box whose western edge has the greater longitude crosses the 180th meridian.
          let wraps = axis == 0 && point.system.isGeographic && low > high
          return wraps ? low <= value || value <= high : low <= value && value <= high
        })
    },
  ]
}
