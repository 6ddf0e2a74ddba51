import EngineAPI
import Geo

/// `$near`, `$nearSphere` and `$geoNear`: the documents around a point, nearest first.
///
/// Distances are in meters around a GeoJSON point. Around a legacy pair they are in radians on the
/// sphere, and in the coordinates' own unit in the plane.
struct NearQuery {
  let center: GeoPoint
  let isGeoJSON: Bool
  let isSphere: Bool
  var minimum = 0.0
  var maximum = Double.infinity
  /// The path of the queried field, set by the planner.
  var path = ""

  init(around point: BSONValue, isSphere: Bool, isGeometry: Bool = false) throws(EngineError) {
    let center = (try? Geometry(point))?.position
    isGeoJSON = isGeometry || GeoPoint(pair: point) == nil
    self.isSphere = isSphere || isGeoJSON
    guard let center, center.isOnEarth || !self.isSphere else {
      throw .server(
        .badValue, "invalid point in geo near query: \(ExtendedJSONWriter.text(of: point))")
    }
    self.center = center
  }

  /// Reads `{$near: {$geometry: …, $maxDistance: …}}` or `{$near: [x, y], $maxDistance: …}`.
  init(operators: BSONDocument, _ name: String) throws(EngineError) {
    let value = operators[name] ?? .null
    let isNested = value.document?["$geometry"] != nil
    if isNested, let extra = operators.names.first(where: { $0 != name }) {
      throw .server(
        .badValue,
        "geo near accepts just one argument when querying for a GeoJSON point. Extra field found: "
          + extra)
    }
    let errors = Options.Errors.custom(
      noun: "argument", unknown: isNested ? .badValue : 34413, wrongType: .badValue)
    let (point, least, greatest) = try Options.read(
      isNested ? value.document ?? [:] : operators, of: name, errors: errors
    ) { (options) throws(EngineError) in
      try options.ignoreHint("$uniqueDocs", .any)
      return (
        options.required(isNested ? "$geometry" : name), try options.double("$minDistance"),
        try options.double("$maxDistance")
      )
    }
    try self.init(around: point, isSphere: name != "$near", isGeometry: isNested)
    // A third element of the pair is the maximum distance.
    let third = isNested ? nil : point.array?.dropFirst(2).first?.double
    try bound(minimum: least, maximum: greatest ?? third)
  }

  mutating func bound(minimum: Double?, maximum: Double?) throws(EngineError) {
    (self.minimum, self.maximum) = (minimum ?? 0, maximum ?? .infinity)
    guard self.minimum >= 0, self.maximum >= 0 else {
      throw .server(.badValue, "minDistance and maxDistance must be nonnegative")
    }
  }

  /// The factor that converts coordinate units to the query's distance unit.
  var scale: Double {
    isSphere ? GeoPoint.radians(1) * (isGeoJSON ? GeoPoint.earthRadiusMeters : 1) : 1
  }

  func distance(to geometry: Geometry) -> Double? {
    guard isSphere else { return geometry.position.map(center.planarDistance) }
    let angle = geometry.angle(to: SpherePoint(center))
    return angle.isFinite ? angle * (isGeoJSON ? GeoPoint.earthRadiusMeters : 1) : nil
  }

  /// Whether a distance is within the bounds. If the minimum exceeds the maximum, nothing matches.
  func allows(_ distance: Double) -> Bool { minimum <= distance && distance <= maximum }

  /// Returns the index that the query requires: `2dsphere` for a GeoJSON point, or `2d` for a
  /// planar query.
  func index(in collection: Collection) throws(EngineError) -> Index {
    let index = collection.indexes.first { index in
      !index.definition.isHidden
        && index.definition.fields.contains {
          $0.path == path && ($0.kind == .sphere && isSphere || $0.kind == .plane && !isGeoJSON)
        }
    }
    guard let index else {
      throw Planner.failure(.noQueryExecutionPlans, "unable to find index for $geoNear query")
    }
    return index
  }
}
