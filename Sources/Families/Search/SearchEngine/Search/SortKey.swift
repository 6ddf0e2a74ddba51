import EngineAPI
import Geo

/// One key of a search's `sort`.
struct SortKey {
  enum Subject {
    case score, position
    case field(String)
    case distance(String, [GeoPoint], metersPerUnit: Double, isPlane: Bool)
    case script(Script, isNumber: Bool)
  }

  /// How several values of a document become one.
  enum Mode: String, CaseIterable {
    case min, max, sum, avg, median

    func reduce(_ values: [Double]) -> Double? {
      guard !values.isEmpty else { return nil }
      switch self {
      case .min: return values.min()
      case .max: return values.max()
      case .sum: return values.reduce(0, +)
      case .avg: return values.reduce(0, +) / Double(values.count)
      case .median:
        let sorted = values.sorted()
        return (sorted[(sorted.count - 1) / 2] + sorted[sorted.count / 2]) / 2
      }
    }
  }

  /// One level of the nested objects that provide the values.
  struct NestedLevel {
    var path: String
    var filter: JSON?
    var countMax = Int.max
  }

  var subject: Subject
  var isDescending = false
  var missing: JSON?
  var mode: Mode?
  var unmappedType: FieldType?
  var numericType: FieldType?
  var format: DateFormat?
  /// The nested levels, outermost first.
  var nested: [NestedLevel] = []
  let context: SearchContext

  /// Parses `"name"`, `{"name": "desc"}`, `{"name": {"order": "desc"}}`, or an array of these.
  static func keys(_ json: JSON, _ context: SearchContext) throws(SearchError) -> [SortKey] {
    var keys: [SortKey] = []
    for item in json.list {
      if let name = item.text {
        // A URI search passes the sort as `name:desc`.
        let parts = name.split(separator: ":").map(String.init)
        let isKnown = parts.count == 2 && ["asc", "desc"].contains(parts[1])
        keys.append(
          try key(
            isKnown ? parts[0] : name,
            isKnown ? ["order": .string(parts[1])] : .object([]), context))
        continue
      }
      guard item.isObject else { throw .illegalArgument("malformed sort format") }
      for member in item.members {
        let options: JSON = member.value.isObject ? member.value : ["order": member.value]
        keys.append(try key(member.name, options, context))
      }
    }
    return keys
  }

  private static func key(_ name: String, _ json: JSON, _ context: SearchContext)
    throws(SearchError) -> SortKey
  {
    let isSpecial = ["_score", "_geo_distance", "_script"].contains(name)
    return try Options.read(json, of: .object(isSpecial ? name : "field_sort")) {
      (options) throws(SearchError) in
      let order = try options.text("order")?.lowercased() ?? (name == "_score" ? "desc" : "asc")
      guard order == "asc" || order == "desc" else {
        throw .illegalArgument("Unknown SortOrder [\(order)]")
      }
      var key = SortKey(subject: .score, isDescending: order == "desc", context: context)
      if name == "_score" { return key }
      key.mode = try options.choice("mode", Mode.self)
      key.nested = try levels(options)
      if let path = try options.text("nested_path") {
        key.nested = [NestedLevel(path: path, filter: try options.object("nested_filter"))]
      }
      switch name {
      case "_geo_distance": try key.readDistance(options)
      case "_script":
        guard let type = try options.choice("type", ["number", "string"]) else {
          throw .illegalArgument("Required [type]")
        }
        key.subject = .script(
          try context.script(options.required("script")), isNumber: type == "number")
      default: try key.readField(name, options)
      }
      return key
    }
  }

  private static func levels(_ outer: Options, depth: Int = 0) throws(SearchError) -> [NestedLevel]
  {
    guard depth < 50 else { throw .illegalArgument("The sort is nested deeper than 50") }
    return try outer.nested("nested") { (options) throws(SearchError) in
      let level = NestedLevel(
        path: try options.requiredText("path"), filter: try options.object("filter"),
        countMax: try options.int("max_children", from: 0) ?? .max)
      return [level] + (try levels(options, depth: depth + 1))
    } ?? []
  }

  private mutating func readField(_ name: String, _ options: Options) throws(SearchError) {
    subject = name == "_doc" || name == "_shard_doc" ? .position : .field(name)
    missing = try options.text("missing").map { .string($0) }
    if let type = try options.text("unmapped_type") {
      unmappedType = FieldType(rawValue: type == "string" ? "keyword" : type)
      guard unmappedType != nil else {
        throw .illegalArgument("No mapper found for type [\(type)]")
      }
    }
    numericType = try options.choice("numeric_type", ["long", "double", "date", "date_nanos"])
      .flatMap(FieldType.init)
    format = try options.text("format").map(DateFormat.init)
  }

  private mutating func readDistance(_ options: Options) throws(SearchError) {
    guard mode != .sum else {
      throw .illegalArgument("sort_mode [sum] isn't supported for sorting by geo distance")
    }
    let unit = try options.text("unit") ?? "m"
    guard let meters = Distance.meters("1" + unit) else {
      throw .illegalArgument("No distance unit match [\(unit)]")
    }
    let isPlane = try options.choice("distance_type", ["arc", "plane"]) == "plane"
    if try options.flag("ignore_unmapped") == true { unmappedType = .geoPoint }
    let coerces = try options.coercesCoordinates()
    let (name, json) = try QueryCompiler.field(in: options, "_geo_distance")
    let points = try (GeoPoint(json, normalizes: true) == nil ? json.list : [json]).map {
      (json) throws(SearchError) in
      guard let point = GeoPoint(json, normalizes: coerces) else {
        throw SearchError("parse_exception", "[\(json.serialized())] is not a valid point")
      }
      return point
    }
    // For an ascending sort in meters, Elasticsearch always uses the great-circle distance.
    let isNearest =
      !isDescending && mode ?? .min == .min && meters == 1 && points.count == 1 && nested.isEmpty
    subject = .distance(name, points, metersPerUnit: meters, isPlane: isPlane && !isNearest)
  }

  var isScore: Bool { if case .score = subject { true } else { false } }

  /// A value as the `sort` of a hit shows it.
  func json(of value: SortValue, _ mapping: Mapping) -> JSON {
    guard let format, case .field(let name) = subject, case .int(let time) = value,
      time != .min, time != .max, let type = numericType ?? mapping.field(name)?.type, type.isDate
    else { return value.json }
    return .string(
      format.text(
        type == .date
          ? Instant(milliseconds: Instant.clamped(time)) : Instant(nanosecondCount: time)))
  }
}

extension [SortKey] {
  /// The keys, or none if they only sort by descending score, which is the default order.
  var droppingDefault: [SortKey] {
    count == 1 && self[0].isScore && self[0].isDescending ? [] : self
  }
}

/// A hit's value for one sort key.
enum SortValue: Equatable {
  case int(Int64)
  case double(Double)
  case float(Float)
  case text([UInt8])
  /// An IP address as 16 bytes, compared lexicographically.
  case address([UInt8])
  /// A missing value sorts first or last, regardless of the sort direction.
  case missing(isFirst: Bool)

  /// Whether this value sorts before `other`; nil if they are equal.
  func precedes(_ other: SortValue, isDescending: Bool) -> Bool? {
    switch (self, other) {
    case (.missing, .missing): return nil
    case (.missing(let isFirst), _): return isFirst
    case (_, .missing(let isFirst)): return !isFirst
    case (.int(let a), .int(let b)): return a == b ? nil : (a < b) != isDescending
    case (.text(let a), .text(let b)), (.address(let a), .address(let b)):
      return a == b ? nil : a.lexicographicallyPrecedes(b) != isDescending
    default:
      guard let a = number, let b = other.number else { return nil }
      return a == b ? nil : (a < b) != isDescending
    }
  }

  var number: Double? {
    switch self {
    case .int(let value): Double(value)
    case .double(let value): value
    case .float(let value): Double(value)
    default: nil
    }
  }

  var json: JSON {
    switch self {
    case .int(let value): .int(value)
    case .double(let value):
      value.isFinite ? .double(value) : .string(value < 0 ? "-Infinity" : "Infinity")
    case .float(let value): value.isFinite ? .float(value) : SortValue.double(Double(value)).json
    case .text(let bytes): .string(String(decoding: bytes, as: UTF8.self))
    case .address(let bytes): .string(IPAddress.text(of: bytes))
    case .missing: .null
    }
  }
}
