import EngineAPI
import Geo

/// Grids, bounding boxes and centroids of points.
extension Aggregator {
  /// The cells of `geohash_grid` or `geotile_grid`, identified by integers in their sort order.
  struct Grid {
    private let isHash: Bool
    private let precision: Int
    private let box: GeoBox?

    /// Reads `precision` and `bounds`.
    init(_ type: String, _ options: Options) throws(SearchError) {
      isHash = type == "geohash_grid"
      box = try options.object("bounds").map { (json) throws(SearchError) in try GeoBox(json) }
      let text = options.json("precision")?.stringValue
      if isHash, let text, Int(text) == nil, let meters = Distance.meters(text) {
        precision = Self.geohashLength(meters)
      } else {
        precision = try options.int("precision") ?? (isHash ? 5 : 7)
      }
      guard (isHash ? 1...12 : 0...29) ~= precision else {
        throw options.invalidValue(
          "precision",
          isHash
            ? "Invalid geohash aggregation precision of \(precision). Must be between 1 and 12."
            : "Invalid geotile_grid precision of \(precision). Must be between 0 and 29.")
      }
    }

    /// The shortest geohash length whose cell diagonal is at most `meters`.
    private static func geohashLength(_ meters: Double) -> Int {
      let (equator, meridian) = (40_075_016.685, 19_970_326.371)
      let width = meters / (1 + (meridian / equator) * (meridian / equator)).squareRoot()
      return (1...12).first { equator / Math.pow(2, Double((5 * $0 + 1) / 2)) <= width } ?? 13
    }

    /// - Returns: nil for a point outside the bounds.
    func cell(of key: BucketKey) -> BucketKey? {
      let point = GeoPoint(stored: key.integer ?? 0)
      guard box?.contains(point) ?? true else { return nil }
      if isHash { return .term(Array(point.geohash(length: precision).utf8)) }
      let (x, y) = point.tile(zoom: precision)
      return .int(Int64(precision << 58 | x << 29 | y))
    }

    static func name(of cell: BucketKey) -> String {
      guard case .int(let tile) = cell else { return ValueFormat.raw.text(cell) }
      return "\(tile >> 58)/\(tile >> 29 & 0x1FFF_FFFF)/\(tile & 0x1FFF_FFFF)"
    }

    static func tile(named name: String) throws(SearchError) -> BucketKey {
      let parts = name.split(separator: "/").compactMap { Int64($0) }
      guard parts.count == 3, 0...29 ~= parts[0],
        parts[1...].allSatisfy({ 0..<(1 << parts[0]) ~= $0 })
      else { throw .illegalArgument("Invalid geotile_grid key [\(name)]") }
      return .int(parts[0] << 58 | parts[1] << 29 | parts[2])
    }
  }

  func grid(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, [.point], for: definition.type, self)
    let grid = try Grid(definition.type, options)
    let size = try options.int("size", from: 1) ?? 10_000
    // One shard always returns at least `size` cells.
    _ = try options.int("shard_size", from: 1)
    return { (found) throws(SearchError) in
      let cells = try source.groups(found, by: grid.cell).map { ($1.documentCount, $0, $1) }
      let buckets = cells.sorted { ($1.0, $1.1) < ($0.0, $0.1) }.prefix(size).map {
        Bucket(name: Grid.name(of: $0.1), documents: $0.2)
      }
      return try multiBucketResult(buckets, definition)
    }
  }

  private static func points(_ source: ValueSource, _ found: [FoundDocuments]) throws(SearchError)
    -> (latitudes: [Double], longitudes: [Double])
  {
    var points: [GeoPoint] = []
    for part in found {
      try source.forEach(part) { points.append(GeoPoint(stored: $1.integer ?? 0)) }
    }
    return (points.map(\.latitude), points.map(\.longitude))
  }

  private static func point(_ latitude: Double, _ longitude: Double) -> JSON {
    ["lat": .double(latitude), "lon": .double(longitude)]
  }

  func centroid(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, [.point], for: definition.type, self)
    return { (found) throws(SearchError) in
      let (latitudes, longitudes) = try Self.points(source, found)
      let count = Double(latitudes.count)
      let center = Self.point(Self.sum(latitudes) / count, Self.sum(longitudes) / count)
      return AggregationResult(
        definition.type,
        (count > 0 ? [.init("location", center)] : []) + [.init("count", .int(latitudes.count))])
    }
  }

  func bounds(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try ValueSource(options, [.point], for: definition.type, self)
    let wraps = try options.flag("wrap_longitude") ?? true
    return { (found) throws(SearchError) in
      let (latitudes, longitudes) = try Self.points(source, found)
      guard let north = latitudes.max(), let south = latitudes.min(), var west = longitudes.min(),
        var east = longitudes.max()
      else { return AggregationResult(definition.type, []) }
      // The box crosses the date line if that makes it narrower.
      if wraps, let left = longitudes.filter({ $0 >= 0 }).min(),
        let right = longitudes.filter({ $0 < 0 }).max(), 360 - left + right < east - west
      {
        (west, east) = (left, right)
      }
      let box: JSON = [
        "top_left": Self.point(north, west), "bottom_right": Self.point(south, east),
      ]
      return AggregationResult(definition.type, [.init("bounds", box)])
    }
  }
}
