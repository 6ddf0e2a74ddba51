import DataFormats
import EngineAPI
import Geo

/// Queries that give scores of their own.
extension QueryCompiler {
  private typealias ScoreFunction = (SegmentReader, UInt32, Float) throws(SearchFault) -> Double?

  func scriptFilter(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let script = try context.script(json["script"] ?? .null)
    let found = Plan.scored(
      .all(score: 0),
      { (reader, document, _) throws(SearchFault) in
        try script.run(DocumentValues.variables(reader.segment, document)).isTrue ? 0 : -1
      }, least: 0)
    return .constant(found, score: boost)
  }

  func scriptScore(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let query = json["query"], let source = json["script"] else {
      throw .parsing("[script_score] requires 'query' and 'script' fields")
    }
    let score = try scripted(source)
    return .scored(
      try compile(query),
      { (reader, document, old) throws(SearchFault) in
        Float(try score(reader, document, old) ?? 0) * boost
      }, least: json["min_score"]?.double.map { Float($0) })
  }

  private func scripted(_ json: JSON) throws(SearchFault) -> ScoreFunction {
    let script = try context.script(json)
    return { (reader, document, score) throws(SearchFault) in
      var variables = DocumentValues.variables(reader.segment, document)
      variables["_score"] = .double(Double(score))
      guard let value = try script.run(variables).number, value >= 0 else {
        throw .illegalArgument("script score query returned an invalid score")
      }
      return value
    }
  }

  // Functions that change a score.

  func functionScore(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let query = try compile(json["query"] ?? ["match_all": .object([])])
    let budget = context.budget
    var functions: [(filter: SegmentFilter?, weight: Double, score: ScoreFunction?)] = []
    let list = json["functions"]?.list ?? [json]
    for entry in list {
      let filter = try entry["filter"].map { (json) throws(SearchFault) in
        SegmentFilter(try compile(json), budget, in: scope)
      }
      let weight = entry["weight"]?.double ?? 1
      guard weight >= 0 else {
        throw .illegalArgument("[weight] cannot be negative for a filtering function")
      }
      functions.append((filter, weight, try function(entry)))
    }
    let mode = json["score_mode"]?.text ?? "multiply"
    let boostMode = json["boost_mode"]?.text ?? "multiply"
    let most = json["max_boost"]?.double ?? .infinity
    return .scored(
      query,
      { (reader, document, old) throws(SearchFault) in
        var values: [(value: Double, weight: Double)] = []
        for function in functions {
          if let filter = function.filter, !(try filter.contains(document, in: reader)) { continue }
          let value = try function.score?(reader, document, old) ?? 1
          values.append((value * function.weight, function.weight))
        }
        let factor = min(most, Self.combined(values, mode))
        let score = Self.boosted(old, values.isEmpty ? 1 : factor, boostMode) * boost
        guard score >= 0 else {
          throw SearchFault(
            "exception",
            "function score query returned an invalid score: \(JavaNumber.text(score)) for doc: "
              + "\(document)", status: 500)
        }
        return score
      }, least: json["min_score"]?.double.map { Float($0) })
  }

  private static func combined(_ values: [(value: Double, weight: Double)], _ mode: String)
    -> Double
  {
    guard let first = values.first?.value else { return 1 }
    switch mode {
    case "sum": return values.reduce(0) { $0 + $1.value }
    case "avg":
      return values.reduce(0) { $0 + $1.value } / max(values.reduce(0) { $0 + $1.weight }, 1e-9)
    case "first": return first
    case "max": return values.map(\.value).max() ?? first
    case "min": return values.map(\.value).min() ?? first
    default: return values.reduce(1) { $0 * $1.value }
    }
  }

  private static func boosted(_ old: Float, _ factor: Double, _ mode: String) -> Float {
    switch mode {
    case "replace": Float(factor)
    case "sum": old + Float(factor)
    case "avg": (old + Float(factor)) / 2
    case "max": max(old, Float(factor))
    case "min": min(old, Float(factor))
    default: old * Float(factor)
    }
  }

  private func function(_ json: JSON) throws(SearchFault) -> ScoreFunction? {
    if let script = json["script_score"]?["script"] { return try scripted(script) }
    if let random = json["random_score"] {
      let seed = UInt64(truncatingIfNeeded: random["seed"]?.int ?? 0)
      return { reader, document, _ in
        let id = reader.segment.stored[Int(document)]?.id ?? ""
        return Double(StableHash.hash(id, seed: seed) >> 11) / 9_007_199_254_740_992
      }
    }
    if let factor = json["field_value_factor"] { return try valueFactor(factor) }
    for kind in ["gauss", "exp", "linear"] {
      guard let entry = json[kind]?.members.first(where: { $0.name != "multi_value_mode" }) else {
        continue
      }
      return try decay(kind, entry.name, entry.value)
    }
    return nil
  }

  private func valueFactor(_ json: JSON) throws(SearchFault) -> ScoreFunction {
    guard let name = json["field"]?.text, let field = mapping.field(name) else {
      throw .parsing("Unable to find a field mapper for field [\(json["field"]?.text ?? "")]")
    }
    let factor = json["factor"]?.double ?? 1
    let missing = json["missing"]?.double
    let modifier = json["modifier"]?.text ?? "none"
    return { (reader, document, _) throws(SearchFault) in
      let stored = reader.segment.fields[field.name]?.numbers?[document].first
      guard let value = stored.map(field.double) ?? missing else {
        throw SearchFault(
          "exception", "Missing value for field [\(field.name)]")
      }
      let scaled = value * factor
      switch modifier {
      case "log": return Math.log10(scaled)
      case "log1p": return Math.log10(scaled + 1)
      case "log2p": return Math.log10(scaled + 2)
      case "ln": return Math.log(scaled)
      case "ln1p": return Math.log(scaled + 1)
      case "ln2p": return Math.log(scaled + 2)
      case "square": return scaled * scaled
      case "sqrt": return scaled.squareRoot()
      case "reciprocal": return 1 / scaled
      default: return scaled
      }
    }
  }

  /// How far a value is from another one: a number, milliseconds or metres.
  private func distance(_ name: String, origin: JSON?) throws(SearchFault) -> (
    SegmentReader, UInt32
  ) -> Double? {
    guard let field = mapping.field(name) else {
      throw .parsing("unknown field [\(name)]")
    }
    if field.type == .geoPoint {
      guard let point = origin.flatMap({ GeoPoint($0) }) else { throw .parsing("no origin") }
      return { reader, document in
        reader.segment.fields[field.name]?.numbers?[document]
          .map { GeoPoint(stored: $0).distance(to: point) }.min()
      }
    }
    let center: Double
    if field.type.isDate {
      let moment = try ValueReader.date(
        origin ?? "now", field, roundsUp: false, now: context.now)
      center = Double(field.type == .dateNanos ? moment.nanosecondCount ?? 0 : moment.milliseconds)
    } else {
      center = origin?.double ?? 0
    }
    let scale: Double = field.type == .dateNanos ? 1e-6 : 1
    return { reader, document in
      reader.segment.fields[field.name]?.numbers?[document]
        .map { (field.double(of: $0) - center).magnitude * scale }.min()
    }
  }

  /// A distance as text, in what ``distance(_:origin:)`` gives for the field.
  private func span(_ json: JSON?, _ name: String) -> Double? {
    guard let text = json?.text else { return nil }
    switch mapping.field(name)?.type {
    case .geoPoint: return Distance.metres(text)
    case .date, .dateNanos: return Duration.milliseconds(text)
    default: return Double(text)
    }
  }

  private func decay(_ kind: String, _ name: String, _ json: JSON) throws(SearchFault)
    -> ScoreFunction
  {
    guard let scale = span(json["scale"], name), scale > 0 else {
      throw .illegalArgument("scale must be > 0.0.")
    }
    let offset = span(json["offset"], name) ?? 0
    let rate = json["decay"]?.double ?? 0.5
    let distance = try distance(name, origin: json["origin"])
    return { reader, document, _ in
      guard let far = distance(reader, document) else { return 1 }
      let beyond = max(0, far - offset)
      switch kind {
      case "gauss":
        return Math.exp(beyond * beyond * Math.log(rate) / (scale * scale))
      case "exp": return Math.exp(Math.log(rate) / scale * beyond)
      default:
        let reach = scale / (1 - rate)
        return max(0, (reach - beyond) / reach)
      }
    }
  }

  func distanceFeature(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    guard let name = json["field"]?.text, let pivot = span(json["pivot"], name) else {
      throw .parsing("[distance_feature] requires 'field', 'origin' and 'pivot'")
    }
    guard mapping.field(name) != nil else { return .nothing }
    let distance = try distance(name, origin: json["origin"])
    return .scored(
      try exists(["field": .string(name)], 0),
      { reader, document, _ in
        let far = distance(reader, document) ?? .infinity
        return boost * Float(pivot / (pivot + far))
      }, least: nil)
  }

  // Places.

  func geoDistance(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let known = [
      "distance", "distance_type", "boost", "_name", "validation_method",
      "ignore_unmapped",
    ]
    guard let member = json.members.first(where: { !known.contains($0.name) }),
      let radius = json["distance"]?.text.flatMap(Distance.metres)
    else { throw .parsing("geo_distance requires 'distance' to be specified") }
    guard let center = GeoPoint(member.value) else {
      throw .parsing("failed to parse [geo_distance] query: no point")
    }
    return try places(member.name, json, boost) { $0.distance(to: center) <= radius }
  }

  func geoBox(_ json: JSON, _ boost: Float) throws(SearchFault) -> Plan {
    let known = ["type", "boost", "_name", "validation_method", "ignore_unmapped"]
    guard let member = json.members.first(where: { !known.contains($0.name) }) else {
      throw .parsing("failed to parse [geo_bounding_box] query")
    }
    return try places(member.name, json, boost, try GeoBox(member.value).contains)
  }

  private func places(
    _ name: String, _ options: JSON, _ boost: Float, _ isInside: @escaping (GeoPoint) -> Bool
  ) throws(SearchFault) -> Plan {
    guard let field = mapping.field(name) else {
      if options["ignore_unmapped"]?.bool == true { return .nothing }
      throw queryFault(.illegalArgument("failed to find geo field [\(name)]"))
    }
    guard field.type == .geoPoint else {
      throw queryFault(.illegalArgument("field [\(name)] is not a geo_point field"))
    }
    return filter(boost) { reader in
      guard let index = reader.segment.fields[field.name] else { return [] }
      return index.documents.filter { document in
        index.numbers?[document].contains { isInside(GeoPoint(stored: $0)) } ?? false
      }
    }
  }
}

extension PlanRunner {
  /// Whether a query finds a document.
  func contains(_ plan: Plan, _ document: UInt32) throws(SearchFault) -> Bool {
    try run(plan).score(of: document) != nil
  }
}
