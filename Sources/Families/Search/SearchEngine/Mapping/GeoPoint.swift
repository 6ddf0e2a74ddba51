import EngineAPI
import Geo

/// The `geo_point` field type, which stores coordinates to a ten-millionth of a degree.
extension GeoPoint {
  /// Parses `{"lat": 41, "lon": -71}`, `"41,-71"`, `[-71, 41]`, `"POINT (-71 41)"` or a geohash.
  /// - Parameter normalizes: wraps coordinates that are out of range, which are otherwise invalid.
  init?(_ json: JSON, normalizes: Bool = false) {
    guard let given = GeoPoint(unchecked: json), normalizes || given.isValid,
      let point = given.normalized
    else { return nil }
    self = point
  }

  /// - Parameter corner: for a geohash, which corner of its cell to use.
  fileprivate init?(unchecked json: JSON, corner: (isTop: Bool, isRight: Bool) = (false, false)) {
    switch json {
    case .object:
      guard let latitude = json["lat"]?.double, let longitude = json["lon"]?.double else {
        return nil
      }
      self.init(longitude: longitude, latitude: latitude)
    case .array(let values):
      guard 2...3 ~= values.count, let longitude = values[0].double, let latitude = values[1].double
      else { return nil }
      self.init(longitude: longitude, latitude: latitude)
    case .string(let text):
      let numbers = text.split { ", ()".contains($0) }
      if text.uppercased().hasPrefix("POINT"), numbers.count >= 3, let x = Double(numbers[1]),
        let y = Double(numbers[2])
      {
        self.init(longitude: x, latitude: y)
      } else if numbers.count == 2, let y = Double(numbers[0]), let x = Double(numbers[1]) {
        self.init(longitude: x, latitude: y)
      } else if let center = GeoHash.center(of: text) {
        // Longitude takes the first bit and every second one after it.
        let bitCount = 5 * text.utf8.count
        let x = 180 / Double(1 << ((bitCount + 1) / 2))
        let y = 90 / Double(1 << (bitCount / 2))
        self.init(
          longitude: center.longitude + (corner.isRight ? x : -x),
          latitude: center.latitude + (corner.isTop ? y : -y))
      } else {
        return nil
      }
    default: return nil
    }
  }

  fileprivate var isValid: Bool { latitude.magnitude <= 90 && longitude.magnitude <= 180 }

  /// The same point with coordinates in range.
  fileprivate var normalized: GeoPoint? {
    if isValid { return self }
    guard latitude.isFinite, longitude.isFinite else { return nil }
    // A path over a pole comes down on the other side of the globe.
    let angle = Self.wrapped(latitude)
    let crossesPole = angle.magnitude > 90
    return GeoPoint(
      longitude: Self.wrapped(crossesPole ? longitude + 180 : longitude),
      latitude: crossesPole ? (angle < 0 ? -180 : 180) - angle : angle)
  }

  /// The same angle, above -180 and up to 180 degrees.
  private static func wrapped(_ degrees: Double) -> Double {
    let remainder = degrees.remainder(dividingBy: 360)
    return remainder == -180 ? 180 : remainder
  }

  /// The name of the point's cell. The northern and eastern edges belong to the last cells.
  func geohash(length: Int) -> String {
    let inner = GeoPoint(longitude: min(longitude, 180 - 1e-9), latitude: min(latitude, 90 - 1e-9))
    return GeoHash(inner, step: 30).text(length: length)
  }

  /// - Parameter isText: true for WKT such as `POINT (-71 41)`, false for a GeoJSON object.
  func json(isText: Bool) -> JSON {
    isText
      ? .string("POINT (\(longitude) \(latitude))")
      : ["coordinates": [.double(longitude), .double(latitude)], "type": "Point"]
  }

  // Latitude and longitude packed into one integer.

  var stored: Int64 {
    let (y, x) = (Int64((latitude * 1e7).rounded()), Int64((longitude * 1e7).rounded()))
    return y << 32 | Int64(UInt32(truncatingIfNeeded: x))
  }

  init(stored: Int64) {
    self.init(
      longitude: Double(Int32(truncatingIfNeeded: stored)) / 1e7,
      latitude: Double(stored >> 32) / 1e7)
  }

  /// The great-circle distance in meters.
  func distance(to other: GeoPoint) -> Double { angle(to: other) * 6_371_008.7714 }

  /// The distance in meters on an equirectangular projection, which is close for nearby points.
  func planeDistance(to other: GeoPoint) -> Double {
    let radians = Double.pi / 180
    let x = (other.longitude - longitude) * Math.cos((other.latitude + latitude) / 2 * radians)
    let y = other.latitude - latitude
    return (x * x + y * y).squareRoot() * radians * 6_371_008.7714
  }

  /// The column and row of the web map tile that contains the point, at a zoom level from 0 to 29.
  func tile(zoom: Int) -> (x: Int, y: Int) {
    let count = Double(1 << zoom)
    let x = Int(((longitude + 180) / 360 * count).rounded(.down))
    let latitude = min(85.05112878, max(-85.05112878, latitude)) * .pi / 180
    let sine = Math.sin(latitude)
    let y = Int(
      ((0.5 - Math.log((1 + sine) / (1 - sine)) / (4 * .pi)) * count).rounded(.down))
    let last = (1 << zoom) - 1
    return (min(last, max(0, x)), min(last, max(0, y)))
  }
}

/// A bounding box of latitudes and longitudes, which may cross the date line.
struct GeoBox {
  private let north: Double
  private let west: Double
  private let south: Double
  private let east: Double

  /// Parses a box given by two corners or by its four sides.
  /// - Parameter normalizes: wraps coordinates that are out of range, which are otherwise invalid.
  init(_ json: JSON, normalizes: Bool = false) throws(SearchError) {
    var sides: [String: Double] = [:]
    try Options.read(json, of: .query("geo_bounding_box")) { (options) throws(SearchError) in
      try options.unsupported("wkt")
      for side in ["top", "left", "bottom", "right"] { sides[side] = try options.double(side) }
      for (vertical, horizontal) in [
        ("top", "right"), ("bottom", "left"), ("top", "left"), ("bottom", "right"),
      ] {
        let name = "\(vertical)_\(horizontal)"
        guard let corner = options.json(name) else { continue }
        let side = (vertical == "top", horizontal == "right")
        guard let point = GeoPoint(unchecked: corner, corner: side) else {
          try Options.reject(.parsing("failed to parse bounding box: [\(name)] is not a point"))
          continue
        }
        (sides[vertical], sides[horizontal]) = (point.latitude, point.longitude)
      }
    }
    guard let north = sides["top"], let west = sides["left"], let south = sides["bottom"],
      let east = sides["right"]
    else { throw .parsing("failed to parse bounding box") }
    if north < south {
      try Options.reject(.illegalArgument("top is below bottom corner: \(north) vs. \(south)"))
    }
    var corners = [
      GeoPoint(longitude: west, latitude: north), GeoPoint(longitude: east, latitude: south),
    ]
    if !corners.allSatisfy(\.isValid) {
      let wrapped = corners.compactMap(\.normalized)
      if normalizes, wrapped.count == 2 {
        corners = wrapped
      } else {
        try Options.reject(
          .parsing("failed to parse bounding box: a latitude or longitude is out of range"))
      }
    }
    let circlesGlobe = east > west && (east - west).truncatingRemainder(dividingBy: 360) == 0
    (self.north, self.south) = (corners[0].latitude, corners[1].latitude)
    (self.west, self.east) =
      circlesGlobe ? (-180, 180) : (corners[0].longitude, corners[1].longitude)
  }

  func contains(_ point: GeoPoint) -> Bool {
    let isBetween =
      west <= east
      ? point.longitude >= west && point.longitude <= east
      : point.longitude >= west || point.longitude <= east
    return isBetween && point.latitude <= north && point.latitude >= south
  }
}

extension Options {
  /// Whether `validation_method` wraps out-of-range coordinates instead of rejecting them.
  func coercesCoordinates() throws(SearchError) -> Bool {
    try choice("validation_method", ["strict", "coerce", "ignore_malformed"]) == "coerce"
  }
}

/// Distances in requests, such as `5km` or `300`.
enum Distance {
  private static let units: [(name: String, metres: Double)] = [
    ("km", 1000), ("kilometers", 1000), ("nmi", 1852), ("mi", 1609.344), ("miles", 1609.344),
    ("yd", 0.9144), ("ft", 0.3048), ("in", 0.0254), ("cm", 0.01), ("mm", 0.001), ("m", 1),
    ("meters", 1), ("", 1),
  ]

  static func meters(_ text: String) -> Double? {
    let number = text.prefix { $0.isNumber || $0 == "." }
    let name = text.dropFirst(number.count).trimmed
    guard let value = Double(number), let unit = units.first(where: { $0.name == name }) else {
      return nil
    }
    return value * unit.metres
  }
}
